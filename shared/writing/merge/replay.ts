/** Writes wanted rows with the table's own operations, such as "set this task's budget to 900元". */
import type { BlockId } from '#shared/plan/ids.ts'
import { paragraphNumber, withoutParagraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { ChangedWords } from '../fields/rewrite.ts'
import type { Operation, RowRef } from '../operations.ts'
import { writeInMerge } from '../write.ts'
import { locateRows } from './locate.ts'
import { missingMoves } from './order.ts'
import { hasChosenKind } from './rowEdits.ts'
import {
  fieldsOfRow,
  hasSameValue,
  hasSum,
  type VersionedRow,
  rowsIn,
  sentenceIn,
  fieldWordsIn,
} from './rows.ts'
import { blocksByIdIn, type Version, type Versioner } from './version.ts'
import type { Merge, WantedRow } from './wanted.ts'

type Found = ReadonlyMap<WantedRow, VersionedRow>
type Round = (wanted: WantedRow, found: Found, version: Version) => Operation[]

const refOf = ({ block, kind, index }: VersionedRow): RowRef => ({ block, kind, index })

const isStated = (row: VersionedRow | undefined): boolean => row?.sum?.role === 'stated'

/** The fields in which `row` lacks the wanted value. With `byWords`, 3000元 for 0.3万元 counts too. */
function changesOf({ values }: WantedRow, row: VersionedRow, byWords: boolean): ChangedWords {
  return Object.fromEntries(
    fieldsOfRow(row).flatMap((field) => {
      const source = values[field] ?? row
      const words = fieldWordsIn(source, field)
      const differs = !hasSameValue(source, row, field) || (byWords && words !== fieldWordsIn(row, field))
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
  // The row keeps the 2、 that it has in this text.
  const { words } = sentenceIn(row)
  const numbered = (paragraphNumber(words)?.text ?? '') + withoutParagraphNumber(what)
  return numbered === words
    ? []
    : [{ type: 'set', entry: refOf(row), changes: { what: numbered }, isInWords: true }]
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
        : { type: 'set', entry: refOf(row), changes, isInWords: true },
    ]
  }

/** Whether an entry belongs in a paragraph or a line of goals that the text has. The writer would add it somewhere else. */
const isClause = ({ entry, block }: VersionedRow, version: Version): boolean =>
  !!entry && ['paragraph', 'goal'].includes(blocksByIdIn(version).get(block)?.kind ?? '')

const adding =
  (newId: Versioner['newId']): Round =>
  (wanted, found, version) => {
    const { model, what } = wanted
    // If every version has the row, its words are there and only misread, so adding it would double them.
    if (model === undefined || found.has(wanted) || (wanted.base && wanted.ours && wanted.theirs)) return []
    if (isStated(model)) return [{ type: 'budget', words: fieldWordsIn(model, 'budget') }]
    const { block, index } = model
    // A dismissed sum must not be added as a cost, nor a sum that the text already has.
    if (index < 0 || hasSum(version, model)) return []
    const blocks = blocksByIdIn(version)
    if (isClause(model, version)) return []
    return [addition(model, what, blocks.has(block) ? newId() : block, version)]
  }

/** The operation that adds a side's row, near the last row before it whose block this text has. */
function addition(model: VersionedRow, what: string | undefined, id: BlockId, version: Version): Operation {
  const { kind, entry } = model
  const mates = rowsIn(model.version).filter((row) => row.kind === kind)
  const near = mates
    .slice(0, mates.indexOf(model) + 1)
    .findLast((row) => blocksByIdIn(version).has(row.block))?.block
  const values = fieldsOfRow(model).map((field) => [field, fieldWordsIn(model, field)] as const)
  // An item's time is passed as `months`, so that it gets no 5月 in its words under the heading 5月.
  const own = values.filter(([field, words]) => words !== '' && (field !== 'due' || kind === 'goal'))
  const changes = { what: what ?? sentenceIn(model).words, ...Object.fromEntries(own) }
  return { type: 'add', id, kind, changes, near, ...(entry && 'months' in entry && { months: entry.months }) }
}

/** The moves that give the scope's rows the order that a side gave them. Where the writer refuses one, its neighbour may move instead. */
function reorderings(all: readonly WantedRow[], scope: readonly WantedRow[], found: Found): Operation[] {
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

/** A replay makes at most this many moves. If the order is then still wrong, the merge asks. */
const MAX_MOVES = 8

/**
 * Writes the rows of `scope`, which is a part of `all`. Totals and row numbers are left as they are. The caller checks
 * the result, because the writer may refuse an operation.
 */
export function replayRows({ versioner, all }: Merge, start: Version, scope: readonly WantedRow[]): Version {
  if (scope.length === 0) return start
  let version = start
  const run = (operations: readonly Operation[]): boolean => {
    const usable = operations.filter((one) => !('entry' in one) || one.entry.index >= 0)
    if (usable.length === 0) return false
    const { steps, decisions, firstDerived } = writeInMerge(version.text, usable, versioner.newId)
    version = versioner.apply(version, { steps: steps.slice(0, firstDerived), decisions })
    return steps.length > 0
  }
  let found = locateRows(all, version)
  // A renamed sentence may have old values, so the fields come after it. The last round restores any that another field displaced.
  for (const round of [
    deleting,
    converting,
    rewording,
    adding(versioner.newId),
    setting(true),
    setting(false),
  ])
    if (run(scope.flatMap((wanted) => round(wanted, found, version)))) found = locateRows(all, version)
  for (
    let moves = 0;
    moves < MAX_MOVES && reorderings(all, scope, found).some((move) => run([move]));
    moves++
  )
    found = locateRows(all, version)
  return version
}
