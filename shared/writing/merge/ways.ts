/** Chooses how a dispute is settled. The first of `RULES` that applies decides, and if none does, the merge asks. */
import type { Block } from '#shared/plan/blocks/block.ts'
import { fieldsIn } from '#shared/plan/fields/fields.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { keepingBoth } from '#shared/text/merge/applying/keepBoth.ts'
import { SIDES } from '#shared/text/merge/node.ts'
import { fillsLine } from '../costs/costWords.ts'
import { withDerived } from './derived.ts'
import { type Deviation, findDeviations, spoilsOthers } from './deviations.ts'
import { type Dispute, isRelisted } from './disputes.ts'
import { hasNote } from './follow.ts'
import { isReplayable } from './replayChecks.ts'
import { hasOtherColumns } from './reshaped.ts'
import { changesKind, isDropped, rewordersOf } from './rowEdits.ts'
import { fieldsOfRow, hasSameValue, rowsOfBlock, sentenceIn, fieldWordsIn } from './rows.ts'
import { blocksByIdIn, type Version } from './version.ts'
import { isTotal, type Merge, type WantedRow, withOurs } from './wanted.ts'

/**
 * - `words`: the merged words stay, with any conflicts that they have.
 * - `replay`: our edits are made again on their text, and each contest becomes a conflict about that one value.
 * - `ask`: their blocks stay, and our blocks become one conflict.
 */
export type MergeStrategy = 'words' | 'replay' | 'ask'

type Rule = { name: string; way: MergeStrategy; applies: (dispute: Dispute, merge: Merge) => boolean }

/** In the examples, Anna's version is theirs, and Ben's is ours. */
const RULES: Rule[] = [
  {
    // Anna deletes the column of owners, which does not mean that she cleared each owner.
    name: 'changed columns',
    way: 'words',
    applies: ({ ids }, { versions }) =>
      SIDES.some((side) => hasOtherColumns(versions.base.tree.body, versions[side].tree.body, ids)),
  },
  {
    // Both add a task to May's cell, and the words would number both tasks 3.
    name: 'renumbered cell',
    way: 'replay',
    applies: ({ rows, cover }, merge) =>
      rows.some((row) => isRelisted(merge.versions, row)) && isReplayable(merge, cover, 'ours'),
  },
  {
    // Anna changes 300元 to 500元 and Ben to 800元, and the words ask about just that figure.
    name: 'right already',
    way: 'words',
    applies: (dispute, merge) => dispute.deviations.length === 0 && asksOnlyContests(dispute, merge),
  },
  {
    // Anna deletes two tasks of a paragraph, and Ben edits both. Deciding one would put the other card out of date.
    name: 'two deletions',
    way: 'ask',
    applies: (dispute, merge) => hasTwoDeletions(dispute) && !isProseDispute(dispute, merge),
  },
  {
    // Anna swaps two tasks of a paragraph, and Ben gives one a budget, which the words put behind the other.
    name: 'table edits',
    way: 'replay',
    applies: (dispute, merge) =>
      !isProseDispute(dispute, merge) && isReplayable(merge, dispute.cover, 'ours'),
  },
  {
    // Anna retypes a task's month and Ben its sum, and the table would have written both texts to the letter.
    name: 'retyped values',
    way: 'replay',
    applies: ({ rows, cover, isReshaped }, merge) =>
      !isReshaped &&
      !rows.some((row) => isReworded(row) || isDeletedWithOthers(row)) &&
      SIDES.every((side) => isReplayable(merge, cover, side, { toTheLetter: true })),
  },
  {
    // Anna types "in May" before a task and Ben "in June" behind it, and the words keep both without asking.
    name: 'hidden clash',
    way: 'ask',
    applies: ({ rows, deviations, conflicts, isReshaped }) =>
      conflicts.length === 0 && !isReshaped && (rows.some(hasTwoValues) || deviations.some(losesTime)),
  },
  {
    // Anna moves a task down its list and Ben moves it up, and the words keep one of the moves without asking.
    name: 'lost move',
    way: 'ask',
    applies: ({ deviations, conflicts, isReshaped }) =>
      conflicts.length === 0 && !isReshaped && deviations.some(losesMove),
  },
  {
    // Each adds a clause to one sentence. If the reader now finds other rows there, the words are still what they meant.
    name: 'prose',
    way: 'words',
    applies: isProseDispute,
  },
  {
    // Ben types a paragraph with a sum, which no longer reads as a cost because Anna deleted the heading above it.
    name: 'new blocks',
    way: 'words',
    applies: ({ ids }, { versions }) =>
      SIDES.some((side) =>
        [...ids].every((id) => !blocksByIdIn(versions.base).has(id) && !blocksByIdIn(versions[side]).has(id)),
      ),
  },
  {
    // Anna deletes a task, and Ben types a remark in it. The words keep her text, and offer his.
    name: 'asked already',
    way: 'words',
    applies: (dispute, merge) =>
      dispute.conflicts.length > 0 && dispute.deviations.every(isTheirs) && offersOurRows(dispute, merge),
  },
]

export const chooseWay = (dispute: Dispute, merge: Merge, { mayReplay = true } = {}): MergeStrategy =>
  RULES.find(({ way, applies }) => (mayReplay || way !== 'replay') && applies(dispute, merge))?.way ?? 'ask'

const isReworded = (wanted: WantedRow): boolean => rewordersOf(wanted).length > 0

/** Whether the words have one conflict for each contest. Without a contest, they may ask what rows cannot answer, such as a format. */
function asksOnlyContests(dispute: Dispute, merge: Merge): boolean {
  const { rows, conflicts } = dispute
  const contests = rows.flatMap(({ contested }) => contested)
  if (contests.length > 0) return conflicts.length === contests.length && offersOurRows(dispute, merge)
  return (
    conflicts.some(keepingBoth) || conflicts.every(({ kind }) => kind === 'attribute' || kind === 'position')
  )
}

/** Whether choosing our version in each conflict of the words gives the dispute's rows, with our values. */
function offersOurRows({ rows, merged, conflicts }: Dispute, merge: Merge): boolean {
  // A conflict of words stores no decisions, so a task that we dropped or made a cost could come back as a task.
  if (rows.some(({ ours, contested }) => contested.includes('row') && isDropped(ours))) return false
  const patches = conflicts.map(({ patch }) => patch)
  const result = applyChanges(patches, merged.tree.body)
  if (!('body' in result)) return false
  const chosen = merge.versioner.withBody(merged, result.body)
  const ours = withOurs(merge, rows)
  // Without a contest, the question may be whether a deleted row comes back with the remark that we typed in it.
  const hasContest = rows.some(({ contested }) => contested.length > 0)
  const checked = ours.rows.filter(({ model, ours: own }) => hasContest || model || !own)
  const hasRows = (text: Version): boolean =>
    !findDeviations(ours.all, text).some(({ wanted }) => checked.includes(wanted)) &&
    !spoilsOthers(ours.all, merged, text, ours.rows)
  // Working out the 合计 takes another reading, and matters only to lines that count while it agrees.
  return hasRows(chosen) || hasRows(withDerived(merge, chosen).version)
}

/** Whether a deviation only means that our edit waits in a conflict, while the text has the row as they left it. */
function isTheirs({ wanted: { theirs, model }, row, what }: Deviation): boolean {
  if (row === undefined || theirs === undefined) return row === theirs
  if (what === 'row') return model === undefined
  if (what === 'what' || what === 'wording') return sentenceIn(theirs).gist === sentenceIn(row).gist
  return fieldsOfRow(row).every((field) => field !== what || hasSameValue(theirs, row, field))
}

/** Whether a contested row shares its paragraph. Its card would not show the other sentences that were deleted with it. */
const isDeletedWithOthers = ({ base, contested }: WantedRow): boolean =>
  !!base && contested.includes('row') && rowsOfBlock(base.version, base.block).length > 1

function hasTwoDeletions({ rows }: Dispute): boolean {
  const blocks = rows.flatMap(({ base, contested }) =>
    base && contested.includes('row') ? blocksByIdIn(base.version).get(base.block) : [],
  )
  return blocks.some((block, at) => !block?.cell && blocks.indexOf(block) < at)
}

/** Whether a row has a real contest. Two new clauses that each bring a value, such as a sum, can both hold. */
function hasTwoValues(wanted: WantedRow): boolean {
  const { base, ours, theirs, contested } = wanted
  const rows = isReworded(wanted) ? [base, ours, theirs] : [ours, theirs]
  return contested.some((field) =>
    field === 'row'
      ? !isReworded(wanted)
      : field === 'what' || rows.every((row) => row && fieldWordsIn(row, field)),
  )
}

/** Whether a row has a time on both sides and none now: 并慰问 was typed behind 5月走访, which the other side deleted. */
const losesTime = ({ wanted: { ours, theirs }, row, what }: Deviation): boolean =>
  what === 'due' && row?.cells.time === '' && [ours, theirs].every((one) => !!one?.cells.time)

/** Whether two rows of the base are in the wrong order. Nobody moved a new row, so it may stand on either side of a moved one. */
const losesMove = ({ wanted, other }: Deviation): boolean => !!wanted.base && !!other?.base

const labelsOf = (block: Block | undefined): string =>
  fieldsIn(block?.text ?? '')
    .map(({ start, to }) => block?.text.slice(start, to))
    .join()

/** Whether a row is a line of the budget: 合计：900元, the total budget, or a cost that fills its line. */
function isBudgetLine(wanted: WantedRow): boolean {
  const { sum, version } = wanted.model ?? wanted.base ?? {}
  if (!sum || !version) return false
  return isTotal(wanted) || sum.role === 'stated' || (sum.role === 'cost' && fillsLine(version.text, sum))
}

/** A dispute is prose unless it has a cell, a changed label, a note, a change of kind, or a line of the budget that was not reshaped. */
export function isProseDispute({ ids, rows, isReshaped }: Dispute, { versions }: Merge): boolean {
  const holdsFields = (id: string): boolean =>
    Object.values(versions).some((version) => {
      const block = blocksByIdIn(version).get(id)
      return block && (block.cell || labelsOf(block) !== labelsOf(blocksByIdIn(versions.base).get(id)))
    })
  const isEditedInTable = ({ base, ...own }: WantedRow): boolean =>
    !!base && SIDES.some((side) => hasNote(base, versions[side]) || changesKind(base, own[side]))
  return (
    ![...ids].some(holdsFields) && (isReshaped || !rows.some(isBudgetLine)) && !rows.some(isEditedInTable)
  )
}
