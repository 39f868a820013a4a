/** Asks whether the costs include the budgets of the goals and items. Until then the plan has no total. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { type Amount, ceilingOf, type Sum } from '#shared/plan/plan.ts'
import { moneyOfPlan } from '#shared/reading/budget/remainder.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { BALANCE_LABELS, balanceLines, sumsByCurrency } from '#shared/reading/reader/sums.ts'
import type { PlanReading } from '#shared/reading/reader/read.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { TaskTable } from '#shared/reading/table/table.ts'
import { applyToText, type Change, type Step } from '#shared/writing/change/change.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { colonFor, replacing, withValue } from '#shared/writing/costs/costWords.ts'
import { isTotalOfLines, type PlacedSum, sumsOfPlan } from '#shared/writing/costs/sums.ts'
import { readText, write } from '#shared/writing/write.ts'
import type { QuestionOf } from './question.ts'

/** Its place is the last cost, because the switch that answers it stands below the costs. */
export function combinationQuestions({ combination, costs }: TaskTable): QuestionOf<'combination'>[] {
  const cost = costs.at(-1)
  return combination === 'undecided' && cost
    ? [{ kind: 'combination', block: cost.block, start: cost.start, quote: cost.title, row: null }]
    : []
}

/** The 合计 of the budget's lines, if the text has no other total budget. */
const totalLineOf = (reading: PlanReading): PlacedSum | undefined =>
  sumsOfPlan(reading).find((one) => one.role === 'stated' && isTotalOfLines(one))

const isSumOf = ({ amount }: Sum, parts: readonly Amount[]): boolean => {
  const [total, second] = sumsByCurrency(parts)
  return total !== undefined && second === undefined && ceilingOf(total) === ceilingOf(amount)
}

/** `inText` adds up the budget's lines alone, and `total` has the tasks' costs on top. */
export type TwoTotals = { inText: Sum; total: Amount }

/** Null unless the text's 合计 leaves out the tasks' costs that the plan's total has. */
export function twoTotalsOf(reading: PlanReading): TwoTotals | null {
  const inText = totalLineOf(reading)?.sum
  const { totals, costs, combination } = moneyOfPlan(reading.plan)
  const [total, second] = totals
  if (!inText || !total || second || combination !== 'added' || isSumOf(inText, totals)) return null
  return isSumOf(
    inText,
    costs.map(({ amount }) => amount),
  )
    ? { inText, total }
    : null
}

const totalEdit = ({ plan }: ReadText, { sum, words }: PlacedSum, total: Amount): Step =>
  replacing(words, (total.valueMax === null && withValue(sum, total.value)) || showAmount(total, plan.lang))

/** Gives the budget a line for the tasks, and its 合计 the plan's total. A table is left to its author. */
function addingTasks(text: ReadText, newId: () => BlockId): Step[] {
  const { plan, front } = text
  const [totals, line] = [twoTotalsOf(text), totalLineOf(text)]
  const [tasks] = sumsByCurrency([...totalBudget(plan).costs.values()])
  if (!totals || !tasks || line?.line.blocks[0]?.kind !== 'paragraph' || line.line.sums.length > 1) return []
  const edit = totalEdit(text, line, totals.total)
  if (balanceLines(plan, 'tasks').length > 0) return [edit]
  const title = BALANCE_LABELS[plan.lang][front.fields === 'annex' ? 'annexed' : 'tasks']
  const words =
    title +
    colonFor(title) +
    showAmount({ ...tasks, comparator: '=', value: ceilingOf(tasks), valueMax: null }, plan.lang)
  const block: Block = { id: newId(), kind: 'paragraph', text: words, lead: null, tail: null }
  return [edit, { type: 'insert', blocks: [block], before: line.sum.block }]
}

/** A 合计 that had the tasks' costs on top goes back to the sum of its lines. */
function removingTasks(before: ReadText, after: ReadText): Step[] {
  const [old, line] = [totalLineOf(before), totalLineOf(after)]
  const { totals, combination } = moneyOfPlan(after.plan)
  const wasRight = old && isSumOf(old.sum, moneyOfPlan(before.plan).totals)
  if (!wasRight || !line || !totals[0] || combination !== 'included' || isSumOf(line.sum, totals)) return []
  return [totalEdit(after, line, totals[0])]
}

/** The answer. A 合计 in the text follows it, so that the paper has one total. */
export function combinationChange(text: ReadText, includesEntries: boolean, newId: () => BlockId): Change {
  const { change } = write(text, [{ type: 'costsInclude', entries: includesEntries }], newId)
  const after = readText(applyToText(text, change))
  const steps = includesEntries ? removingTasks(text, after) : addingTasks(after, newId)
  return { ...change, steps: [...change.steps, ...steps] }
}
