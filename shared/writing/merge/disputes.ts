/** Finds the places where the merge of words does not give the wanted rows, or asks more than the rows do. */
import type { Block } from '#shared/plan/block.ts'
import { fieldsIn } from '#shared/plan/fields.ts'
import { decidedRole } from '#shared/plan/verdicts.ts'
import { keepingBoth } from '#shared/text/merge/applying/keepBoth.ts'
import { DisjointSets } from '#shared/text/merge/matching/clusters.ts'
import type { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { mapVersions, type Side, SIDES, type Versions } from '#shared/text/merge/node.ts'
import { fillsLine } from '../costs/costWords.ts'
import { areAsked, isAskedAsBy, type WordMerge } from './asked.ts'
import { type Deviation, findDeviations } from './deviations.ts'
import { hasTitleVerdict } from './follow.ts'
import { reshapedIds } from './reshaped.ts'
import { blockIdsOf, differingCells } from './revert.ts'
import { isTouched, rewordersOf } from './rowEdits.ts'
import { fieldsOf, lineOf, type PlanRow, serialsIn, wordsIn, wordsOfLine } from './rows.ts'
import { blockIn, type Version } from './version.ts'
import { isTotal, type Wanted } from './wanted.ts'

/**
 * How a dispute is settled. A side's name: its edits there are taken back, and its rows written again. `words`: the merge
 * of words stays. `offered`: their blocks get our uncontested values, and our blocks become one conflict, so our other
 * words are not lost. `conflict`: the same, but their blocks stay as they are.
 */
export type Way = Side | 'words' | 'offered' | 'conflict'

export type Dispute = {
  /** The blocks of its lines, in any version. */
  ids: Set<string>
  rows: Wanted[]
  /** No label, cell or listed sum shows that the table was used, so the edits may be prose that only resembles table edits. */
  mayBeProse: boolean
  /** The best first. The last cannot fail. */
  ways: Way[]
  /** Whether the conflicts of the words already offer all that this way would. */
  isAsked?: (way: 'offered' | 'conflict') => boolean
}

/** The blocks that choosing a conflict's other version changes. */
function blocksOf({ kind, patch }: Conflict): string[] {
  if (patch.cell !== null) return [patch.cell]
  if (kind !== 'row' && kind !== 'table')
    return [...patch.move, ...[...patch.from, ...patch.to].flatMap(blockIdsOf)]
  return differingCells(patch.from, patch.to)
}

const idsOfLine = (row: PlanRow | undefined): string[] =>
  row ? lineOf(row.version, row.block).map(({ id }) => id) : []

export const idsOfRow = ({ base, ours, theirs }: Wanted): string[] => [base, ours, theirs].flatMap(idsOfLine)

/** Whether both sides gave a row another name, or a field another value. Two new clauses of prose can both hold. */
function hasTwoValues({ base, ours, theirs, contested }: Wanted, isReworded: boolean): boolean {
  const rows = isReworded ? [base, ours, theirs] : [ours, theirs]
  return contested.some(
    (field) =>
      field === 'what' || (field !== 'row' && rows.every((row) => row && wordsIn(row, field) !== '')),
  )
}

/** Whether a side typed a new value among words that are contested. It then stands or falls with those words. */
const hasValueInRivalWords = ({ base, ours, theirs, contested }: Wanted): boolean =>
  !!base &&
  contested.includes('what') &&
  fieldsOf(base).some(
    (field) => wordsIn(base, field) === '' && [ours, theirs].some((row) => row && wordsIn(row, field) !== ''),
  )

/** A clause may take its month from the one before it, which the other side has deleted. */
const losesTime = ({ wanted: { ours, theirs }, row, what }: Deviation): boolean =>
  what === 'due' && row?.cells.time === '' && [ours, theirs].every((one) => !!one?.cells.time)

const endOf = (version: Version, block: string): string | undefined =>
  blockIn(version).get(block)?.text.at(-1)

/**
 * False if a block may have been split or joined, so that it cannot be taken back alone: a neighbour that is no row came
 * or went, or a new one has its full stop.
 */
function isWhole({ versions, all }: WordMerge, id: string): boolean {
  const texts = Object.values(versions)
  const around = texts.map(({ text: { blocks } }) => {
    const at = blocks.findIndex((block) => block.id === id)
    return at < 0 ? null : [blocks[at - 1]?.id ?? '', blocks[at + 1]?.id ?? '']
  })
  const end = endOf(versions.base, id)
  const takesEnd = (other: string): boolean =>
    !blockIn(versions.base).has(other) &&
    texts.some((one) => endOf(one, other) === end && endOf(one, id) !== end)
  const isExplained = (other: string): boolean =>
    other === '' ||
    texts.every((one) => blockIn(one).has(other)) ||
    (all.some(({ base, model }) => (base ?? model)?.block === other) && !takesEnd(other))
  return around.every((ids) => ids?.every(isExplained))
}

/** Whether a row joined, left or changed its place in a cell that both sides edited, so that its numbers may be off. */
function isRelisted(versions: Versions<Version>, { base, ours, theirs }: Wanted): boolean {
  const rows = [base, ours, theirs]
  if (rows.every((row) => row?.block === base?.block && row?.index === base?.index)) return false
  return rows.some((row) => {
    const [old, ...sides] = [versions.base, versions.ours, versions.theirs].map(
      (one) => row && blockIn(one).get(row.block),
    )
    return old?.cell !== undefined && sides.every((block) => block !== undefined && block.text !== old.text)
  })
}

const labelsOf = (block: Block | undefined): string =>
  fieldsIn(block?.text ?? '')
    .map(({ start, to }) => block?.text.slice(start, to))
    .join()

/** Whether a block is a cell, or a side changed its labelled fields. */
function showsTable({ base, ours, theirs }: Versions<Version>, id: string): boolean {
  const [old, ...sides] = [base, ours, theirs].map((version) => blockIn(version).get(id))
  return (
    [old, ...sides].some((block) => block?.cell) ||
    sides.some((block) => block && labelsOf(block) !== labelsOf(old))
  )
}

/** Whether a verdict shows that a side changed the row in the table. A row that both lack may only have gone unrecognised. */
function isChangedInTable(versions: Versions<Version>, { base, ours, theirs }: Wanted): boolean {
  if (!base || !(ours ?? theirs)) return false
  // Only the table takes a decision along to a sum's new words.
  const hasMovedDecision = (row: PlanRow | undefined): boolean =>
    !!row?.sum &&
    isTouched(base, row) &&
    !!decidedRole(row.sum.sum, row.version.verdicts) &&
    !decidedRole(row.sum.sum, base.version.verdicts)
  return SIDES.some((side) => hasTitleVerdict(base, versions[side])) || [ours, theirs].some(hasMovedDecision)
}

/** The heading that a side wrote along with a row, as for a plan's first cost. */
function newHeadingOf({ model }: Wanted, base: Version): string[] {
  const blocks = model?.version.text.blocks ?? []
  const above = blocks[blocks.findIndex(({ id }) => id === model?.block) - 1]
  return above?.kind === 'heading' && !blockIn(base).has(above.id) ? [above.id] : []
}

/** Whether a side added, deleted or moved a table's rows other than these blocks'. A row's conflict finds its place by those. */
function hasOtherRows(versions: Versions<Version>, blocks: readonly string[]): boolean {
  const { base, ours, theirs } = mapVersions(versions, ({ text }) =>
    text.blocks.flatMap(({ id, cell }) => (cell && !blocks.includes(id) ? id : [])).join(),
  )
  return ours !== base || theirs !== base
}

/** A total, the total budget, or a cost that has a line to itself. */
function isListedSum(wanted: Wanted): boolean {
  const { sum, version } = wanted.model ?? wanted.base ?? {}
  if (!sum || !version) return false
  return isTotal(wanted) || sum.role === 'stated' || (sum.role === 'cost' && fillsLine(version.text, sum))
}

/** Whether the other side's edits reached a new row's line, which is then made of words that the base had. */
const hasOldWords = ({ base, model }: Wanted, version: Version): boolean =>
  !base &&
  !!model &&
  blockIn(version).has(model.block) &&
  wordsOfLine({ ...model, version }) !== wordsOfLine(model)

/** Whether one side deleted a row with its block, and the other changed a value there. */
const isEditedAndDeleted = (
  { base, ours, theirs, contested }: Wanted,
  versions: Versions<Version>,
): boolean =>
  contested.includes('row') &&
  base?.block === (ours ?? theirs)?.block &&
  !blockIn(ours ? versions.theirs : versions.ours).has(base?.block ?? '')

const ABOUT_WORDS: ReadonlySet<Conflict['kind']> = new Set(['text', 'row', 'table'])

export function findDisputes(merge: WordMerge, conflicts: readonly Conflict[]): Dispute[] {
  const { versions, all, merged } = merge
  // Two new blocks that are alike have their own card, which offers to keep both.
  const rivals = new Set(conflicts.filter(keepingBoth).flatMap(blocksOf))
  const deviations = findDeviations(all, merged).filter(
    ({ wanted }) => !rivals.has(wanted.model?.block ?? '') || wanted.model?.sum?.role === 'stated',
  )
  const asked = conflicts.filter(({ kind }) => kind !== 'front' && kind !== 'column')
  const contested = all.filter((wanted) => wanted.contested.length > 0)
  const relisted = all.filter((wanted) => isRelisted(versions, wanted))
  if (deviations.length + asked.length + contested.length + relisted.length === 0) return []

  const sets = new DisjointSets<string>()
  const seen = new Set<string>()
  const join = (ids: readonly string[]): void => {
    for (const id of ids) {
      sets.union(id, ids[0] ?? id)
      seen.add(id)
    }
  }
  const rowOfTable = (id: string): string[] =>
    Object.values(versions).flatMap((one) =>
      (blockIn(one).get(id)?.cell ? lineOf(one, id) : []).map((cell) => cell.id),
    )
  for (const wanted of all) join(idsOfRow(wanted))
  for (const { wanted, row, what } of deviations) {
    const heading = what === 'row' && row && !wanted.base ? newHeadingOf(wanted, versions.base) : []
    join([...idsOfRow(wanted), ...idsOfLine(row), ...heading])
  }
  for (const conflict of asked) join(blocksOf(conflict).flatMap((id) => [id, ...rowOfTable(id)]))
  const groupOf = (ids: readonly string[]): string => sets.find(ids[0] ?? '')
  const rows = Map.groupBy(all, (wanted) => groupOf(idsOfRow(wanted)))
  const wrong = Map.groupBy(deviations, ({ wanted }) => groupOf(idsOfRow(wanted)))
  const cards = Map.groupBy(asked, (conflict) => groupOf(blocksOf(conflict)))
  const members = Map.groupBy(seen, (id) => sets.find(id))
  const groups = new Set([
    ...wrong.keys(),
    ...cards.keys(),
    ...[...contested, ...relisted].map((one) => groupOf(idsOfRow(one))),
  ])

  let reshaped: ReadonlySet<string> | undefined
  const isReshaped = (id: string): boolean =>
    (reshaped ??= new Set(
      SIDES.flatMap((side) => reshapedIds(versions.base.tree.body, versions[side].tree.body)),
    )).has(id)
  const isSerial = (id: string): boolean => Object.values(versions).some((one) => serialsIn(one).has(id))

  return [...groups].flatMap((group): Dispute[] => {
    const [own = [], faults = [], questions = []] = [rows.get(group), wrong.get(group), cards.get(group)]
    const blocks = members.get(group) ?? []
    const isFromTable =
      blocks.some((id) => showsTable(versions, id)) || own.some((one) => isChangedInTable(versions, one))
    const mayBeProse =
      !isFromTable && !own.some((wanted) => isListedSum(wanted) && !hasOldWords(wanted, merged))
    const dispute = (...ways: Way[]): Dispute[] => [{ ids: new Set(blocks), rows: own, mayBeProse, ways }]
    if (own.length === 0 && !blocks.some(isSerial)) return []
    const contests = own.flatMap((wanted) => wanted.contested).length
    const hasRivals = blocks.some((id) => rivals.has(id))
    // A format or a position is asked about whatever the rows say.
    const counted = questions.filter(({ kind }) => contests > 0 || (ABOUT_WORDS.has(kind) && !hasRivals))
    const isExact = faults.length === 0 && counted.length === contests && areAsked(merge, own, questions)
    const isDisplaced =
      own.some((wanted) => relisted.includes(wanted)) ||
      (questions.some(({ kind }) => kind === 'row') && hasOtherRows(versions, blocks))
    if (isExact && !isDisplaced) return []
    // A deleted row beside a new one can look like words that were cut and pasted.
    if (blocks.some(isReshaped)) {
      const isNewSum = own.every(isListedSum) && own.some(({ base }) => !base)
      const isWrong =
        (isFromTable && contests + faults.length + counted.length > 0) ||
        (!mayBeProse && (questions.length === 0 ? faults.length > 0 : isNewSum))
      return isWrong && !blocks.some((id) => blockIn(versions.base).get(id)?.cell)
        ? dispute('ours', 'theirs', 'words')
        : []
    }
    if (mayBeProse) {
      // One row's card would not show the other words of a block that was deleted in the text.
      const isShared = own.filter(({ base }) => base).length > 1
      if (isShared && questions.length > 0 && own.some((one) => isEditedAndDeleted(one, versions))) return []
      const isReworded = own.some((wanted) => rewordersOf(wanted).length > 0)
      const isUnasked =
        questions.length === 0 &&
        (own.some((wanted) => hasTwoValues(wanted, isReworded)) || faults.some(losesTime))
      // The words let a deletion override the removal of a value.
      const losesEdit =
        questions.length === 0 &&
        !isReworded &&
        own.length === 1 &&
        own.every((one) => isEditedAndDeleted(one, versions))
      const last = losesEdit || (isUnasked && blocks.every((id) => isWhole(merge, id))) ? 'conflict' : 'words'
      const staysProse = isReworded && (!isUnasked || own.some(hasValueInRivalWords))
      return staysProse ? dispute(last) : dispute('ours', last)
    }
    if (isExact) return dispute('ours', 'theirs', 'words')
    const isAsked = (way: 'offered' | 'conflict'): boolean => isAskedAsBy(way, merge, own, faults, questions)
    return dispute('ours', 'theirs', 'offered', 'conflict').map((one) => ({ ...one, isAsked }))
  })
}
