/** Changes, deletes and reorders costs. */
import type { Sum } from '#shared/plan/plan.ts'
import { workingStart } from '#shared/reading/reader/values.ts'
import { deleteBlock } from '../entries/deleteEntry.ts'
import type { ChangedWords } from '../fields/rewrite.ts'
import { entryRemovalEdits } from '../entries/lists.ts'
import type { OperationRefusal, Reorder } from '../operations.ts'
import { moveLine } from '../entries/reorder.ts'
import { deleteRow } from '../schedule/tableRows.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import {
  amountWords,
  asTitle,
  colonFor,
  fillsLine,
  replacing,
  costTitleSpan,
  wordsOfCost,
} from './costWords.ts'
import type { PlacedSum } from './sums.ts'
import { countAs } from './typedSum.ts'

/** The （100元×40人） after a sum, which a new amount would contradict. */
const WORKING = /^ ?[（(][^（()）]*[×*＊][^（()）]*[)）]/u

/** Whether a cost has no such field. Clearing one is no mistake, since a pasted row has empty cells. */
export const hasOtherFields = ({ what: _what, budget: _budget, ...others }: ChangedWords): boolean =>
  Object.values(others).some((words) => words.trim() !== '')

/** A cost that was a task is shown with that task's words, not with those just before its sum. */
export const shownSum = ({ first }: WorkingCopy, { sum }: PlacedSum): Sum =>
  first.plan.costs?.find(({ block, start }) => block === sum.block && start === sum.start) ?? sum

function setTitle(copy: WorkingCopy, cost: PlacedSum, title: string): void {
  const own = costTitleSpan({ ...cost, sum: shownSum(copy, cost) }) ?? costTitleSpan(cost)
  const empty = cost.line.blocks.find(({ text }) => text === '')
  const { block, start } = copy.passageNow(cost.words)
  const now = own && copy.passageNow(own)
  // A title that ends in a figure or a Latin letter would run into its sum.
  const touchesSum =
    now?.block === block && now.end === start && /[\p{N}a-z一二三四五六七八九十]$/iu.test(title)
  if (now) copy.apply(replacing(now, touchesSum ? title + colonFor(title) : title))
  else if (empty) copy.apply(replacing({ block: empty.id, start: 0, end: 0 }, title))
  else copy.apply(replacing({ block, start, end: start }, title + colonFor(title)))
}

export function setCost(copy: WorkingCopy, cost: PlacedSum, changes: ChangedWords): OperationRefusal | null {
  const title = changes.what === undefined ? cost.sum.title : asTitle(changes.what)
  const amount = changes.budget === undefined ? undefined : amountWords(copy.first, changes.budget, cost.sum)
  if (hasOtherFields(changes)) return 'noSuchField'
  if (title === '' && changes.what !== undefined) return 'needsWhat'
  if (amount === null) return 'needsAmount'
  if (amount && amount.words !== cost.sum.quote && cost.shape === 'partial') {
    if (title !== cost.sum.title) setTitle(copy, cost, title)
    return countAs(copy, cost, amount.words)
  }
  const { length } = copy.steps
  if (amount && amount.words !== cost.sum.quote) {
    const words = copy.passageNow(cost.words)
    const { text = '' } = copy.block(words.block) ?? {}
    const [working = ''] = WORKING.exec(text.slice(words.end)) ?? []
    // The 3桶× before a sum goes too, unless the title has those words.
    const titled = costTitleSpan(cost)
    const { block, end } = titled ? copy.passageNow(titled) : { block: null, end: 0 }
    const start = Math.max(workingStart(text, words), block === words.block && end <= words.start ? end : 0)
    copy.apply(replacing({ ...words, start, end: words.end + working.length }, amount.words))
  }
  if (title !== cost.sum.title) setTitle(copy, cost, title)
  if (copy.steps.length > length) copy.expectSum({ words: cost.words, since: 0, role: 'cost' })
  return null
}

/** Removes a sum with its line or row, or else with its own words. */
export function deleteSum(copy: WorkingCopy, cost: PlacedSum): void {
  const { block, start, end } = copy.passageNow(wordsOfCost(copy.first, cost))
  const { text = '', cell } = copy.block(block) ?? {}
  if (fillsLine(copy.first, cost)) return cell ? deleteRow(copy, block) : deleteBlock(copy, block)
  const edits = cost.line.isRow
    ? [{ from: start, to: end, text: '' }]
    : entryRemovalEdits(text, { start, end }, [])
  for (const edit of edits) copy.apply({ type: 'edit', block, ...edit })
  if (!cell && !/[\p{L}\p{N}]/u.test(copy.block(block)?.text ?? '')) deleteBlock(copy, block)
}

export function reorderCosts(
  copy: WorkingCopy,
  cost: PlacedSum,
  place: Reorder['place'],
  other: PlacedSum,
): OperationRefusal | null {
  if (cost === other) return null
  const isMoved =
    cost.line.scope === other.line.scope &&
    [cost, other].every((one) => fillsLine(copy.first, one)) &&
    moveLine(copy, cost.sum.block, place, other.sum.block)
  return isMoved ? null : 'fixedOrder'
}
