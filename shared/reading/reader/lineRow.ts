/** Makes the reading of a line agree with what the line was decided to be. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { isDoubtful } from './fields/doubts.ts'
import type { Readings } from './fields/placed.ts'
import { lineDateIn } from './phrases/lineDates.ts'
import { looseMonths } from './phrases/looseMonths.ts'
import { lineRowOf } from './items/rowOfLine.ts'
import { type RowSum, rowSums, totalOf } from './sums/rowSums.ts'
import { parseTime, spellTime, type TimeConventions } from './values/time.ts'

/** The rate of a line with no other cost stays the row's amount, and the account says how often it is paid. */
function costsOf(block: Block): RowSum[] {
  const sums = rowSums(block)
  const prices = sums.filter(({ shape }) => shape === 'plain')
  return prices.length > 0 ? prices : sums.filter(({ shape }) => shape === 'rate').slice(0, 1)
}

/** The words of a row's cost, if they are one figure that a new one can replace. */
function priceOf([only, other]: readonly RowSum[]): Pick<Readings, 'price'> {
  if (only === undefined || other !== undefined || only.isWorked) return { price: null }
  return { price: { start: only.sum.start, end: only.end } }
}

const QUARTER = 3

/** A task has the month that its line names in any case, also under a quarter's heading. */
function withMonths(item: MonthlyItem): MonthlyItem {
  const isOpen = item.months.length === 0 || item.months.length === QUARTER
  const [phrase, other] = isOpen ? looseMonths(item.quote) : []
  const fits =
    item.months.length === 0 || (!other && phrase?.months.every((month) => item.months.includes(month)))
  return phrase && fits ? { ...item, months: phrase.months, part: phrase.part } : item
}

/** A task without a month has that of its 04/06. It is asked about while nothing says which number comes first. */
function withLineDate(item: MonthlyItem, conventions: TimeConventions): MonthlyItem {
  const date = item.months.length === 0 && item.recurrence === null ? lineDateIn(item.quote) : undefined
  if (date === undefined) return item
  const readings = spellTime(date.words, conventions.isEnglish ? 'en' : 'zh-Hans', conventions)
  const [time = '', other] = readings
  if (other !== undefined) return { ...item, doubt: { reason: 'date-order', readings } }
  const months = parseTime(time, conventions)?.months
  return months ? { ...item, months: [...months], time } : item
}

/** The 400元 and 52人 of 每人400元，共52人 are no targets. */
const isFigureOfCost = ({ value }: Goal, costs: readonly RowSum[]): boolean =>
  value !== null &&
  costs.some(
    ({ sum, isWorked }) =>
      sum.amount.value === value ||
      (isWorked && sum.amount.value % value === 0 && sum.quote.includes(String(value))),
  )

const withoutTarget = (goal: Goal, text: string): Goal => ({
  ...goal,
  start: 0,
  quote: text,
  metric: text,
  comparator: '=',
  value: null,
  valueMax: null,
  unit: null,
  doubt: null,
})

/** An undecided line keeps its reading, and so does a paragraph whose list or heading makes it a row (`isPlaced`). */
export function asLineRow<T extends Readings>(
  written: Block,
  found: T,
  isPlaced: boolean,
  conventions: TimeConventions,
): T {
  const row = lineRowOf(written)
  if (row === undefined || written.cell || (row === 'none' && isPlaced)) return found
  if (row !== 'goal' && row !== 'task') return { ...found, goals: [], monthly: [] }
  // Offsets are those of the text without struck words here.
  const block = 'offsets' in written ? { ...written, offsets: undefined } : written
  const costs = costsOf(block)
  const amount = totalOf(costs.map(({ sum }) => sum.amount))
  const money = { ...priceOf(costs), sumStarts: rowSums(block).map(({ sum }) => sum.start) }
  if (row === 'task') {
    const monthly = found.monthly.map((item) =>
      withLineDate({ ...withMonths(item), amount, doubt: isDoubtful(item) ? null : item.doubt }, conventions),
    )
    // 招募新成员，力争达到20人 also sets a target. Beside a price, a figure is its count.
    const goals = rowSums(block).length > 0 ? [] : found.goals
    return { ...found, goals, monthly, ...money }
  }
  const [own] = found.goals
  if (own === undefined) return found
  const [first = withoutTarget(own, block.text), ...others] = found.goals.filter(
    (goal) => !isFigureOfCost(goal, costs),
  )
  return {
    ...found,
    goals: [{ ...first, ...(amount && { amount }) }, ...others],
    monthly: [],
    ...money,
  }
}
