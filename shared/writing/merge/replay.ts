/** Brings rows to their wanted state with the operations that the table uses. */
import { paragraphNumber } from '#shared/plan/paragraphNumbers.ts'
import type { Changes } from '../fields/rewrite.ts'
import type { Operation, RowRef } from '../operations.ts'
import { write } from '../write.ts'
import { locate } from './locate.ts'
import { missingMoves } from './order.ts'
import { hasChosenKind } from './rowEdits.ts'
import {
  fieldsOf,
  hasSameValue,
  hasSum,
  type PlanRow,
  rowsIn,
  sentenceIn,
  withoutNumber,
  wordsIn,
} from './rows.ts'
import { blockIn, type Version, type Versioner } from './version.ts'
import type { Merge, Wanted } from './wanted.ts'

type Found = ReadonlyMap<Wanted, PlanRow>
type Round = (wanted: Wanted, found: Found, version: Version) => Operation[]

const refOf = ({ block, kind, index }: PlanRow): RowRef => ({ block, kind, index })

const isStated = (row: PlanRow | undefined): boolean => row?.sum?.role === 'stated'

/** The wanted fields that `row` lacks. With `byWords`, also those that it has in other words. */
function changesOf({ values }: Wanted, row: PlanRow, byWords: boolean): Changes {
  return Object.fromEntries(
    fieldsOf(row).flatMap((field) => {
      const source = values[field] ?? row
      const words = wordsIn(source, field)
      const differs = !hasSameValue(source, row, field) || (byWords && words !== wordsIn(row, field))
      return differs ? [[field, words]] : []
    }),
  )
}

const deleting: Round = (wanted, found) => {
  const row = found.get(wanted)
  if (row === undefined || wanted.model !== undefined || !wanted.isDeleted) return []
  return [isStated(row) ? { type: 'budget', words: '' } : { type: 'delete', entry: refOf(row) }]
}

const converting: Round = (wanted, found) => {
  const [row, { model }] = [found.get(wanted), wanted]
  if (!row || !model || !hasChosenKind(wanted) || row.kind === model.kind) return []
  return [{ type: 'kind', of: refOf(row), kind: model.kind }]
}

const rewording: Round = (wanted, found) => {
  const [row, { what }] = [found.get(wanted), wanted]
  if (row === undefined || what === undefined) return []
  // A typed number follows from the row's place in this text.
  const { words } = sentenceIn(row)
  const numbered = (paragraphNumber(words)?.text ?? '') + withoutNumber(what)
  return numbered === words ? [] : [{ type: 'set', entry: refOf(row), changes: { what: numbered } }]
}

const setting =
  (byWords: boolean): Round =>
  (wanted, found) => {
    const row = found.get(wanted)
    const changes = row && wanted.model ? changesOf(wanted, row, byWords) : {}
    if (row === undefined || Object.keys(changes).length === 0) return []
    return [
      isStated(row)
        ? { type: 'budget', words: changes.budget ?? '' }
        : { type: 'set', entry: refOf(row), changes },
    ]
  }

const adding =
  (newId: Versioner['newId']): Round =>
  (wanted, found, version) => {
    const { model, what } = wanted
    // A row that no side added or removed can only have been misread.
    if (model === undefined || found.has(wanted) || (wanted.base && wanted.ours && wanted.theirs)) return []
    if (isStated(model)) return [{ type: 'budget', words: wordsIn(model, 'budget') }]
    const { block, kind, entry, index } = model
    // A sum that is no cost must not become one, and one that the text has must not be doubled.
    if (index < 0 || hasSum(version, model)) return []
    const blocks = blockIn(version)
    const mates = rowsIn(model.version).filter((row) => row.kind === kind)
    const near = mates.slice(0, mates.indexOf(model) + 1).findLast((row) => blocks.has(row.block))?.block
    const values = fieldsOf(model).map((field) => [field, wordsIn(model, field)] as const)
    // An item's months are given apart, so that its sentence gets no date that its heading has.
    const own = values.filter(([field, words]) => words !== '' && (field !== 'due' || kind === 'goal'))
    return [
      {
        type: 'add',
        id: blocks.has(block) ? newId() : block,
        kind,
        changes: { what: what ?? sentenceIn(model).words, ...Object.fromEntries(own) },
        ...(entry && 'months' in entry && { months: entry.months }),
        near,
      },
    ]
  }

/** The moves that give the scope's rows the order that a side gave them. Where the writer refuses one, its neighbour may move instead. */
function reorderings(all: readonly Wanted[], scope: readonly Wanted[], found: Found): Operation[] {
  return missingMoves(all, found).flatMap(({ wanted, place, other }): Operation[] => {
    const [own, beside] = [found.get(wanted), found.get(other)]
    if (!own || !beside || !(scope.includes(wanted) || scope.includes(other))) return []
    const opposite = place === 'after' ? 'before' : 'after'
    return [
      { type: 'reorder', entry: refOf(own), place, other: refOf(beside) },
      { type: 'reorder', entry: refOf(beside), place: opposite, other: refOf(own) },
    ]
  })
}

/** Each move may call for another. */
const MAX_MOVES = 8

/**
 * Writes the rows of `scope`, which is a part of `all`. Totals and row numbers are left as they are. The caller checks
 * the result, because the writer may refuse an operation.
 */
export function replay({ versioner, all }: Merge, start: Version, scope: readonly Wanted[]): Version {
  if (scope.length === 0) return start
  let version = start
  const run = (operations: readonly Operation[]): boolean => {
    const usable = operations.filter((one) => !('entry' in one) || one.entry.index >= 0)
    if (usable.length === 0) return false
    const { steps, verdicts, firstDerived } = write(version.text, usable, versioner.newId).change
    version = versioner.apply(version, { steps: steps.slice(0, firstDerived), verdicts })
    return steps.length > 0
  }
  let found = locate(all, version)
  // A new sentence may bring old values along, so the fields follow it. One field can also move another.
  for (const round of [
    deleting,
    converting,
    rewording,
    adding(versioner.newId),
    setting(true),
    setting(false),
  ])
    if (run(scope.flatMap((wanted) => round(wanted, found, version)))) found = locate(all, version)
  for (
    let moves = 0;
    moves < MAX_MOVES && reorderings(all, scope, found).some((move) => run([move]));
    moves++
  )
    found = locate(all, version)
  return version
}
