import type { MonthlyItem, Part } from '#shared/plan/plan.ts'
import type { TermMonth } from '#shared/plan/term.ts'

/** A third of a month, or `undivided` for items that name none. */
export type Lane = Part | 'undivided'
export type MonthSlot = TermMonth & {
  /** The month is outside the plan's period but has an item. */
  outside: boolean
  /** Only lanes that hold an item; early, mid, late, then undivided. */
  lanes: { lane: Lane; items: MonthlyItem[] }[]
}
export type MonthLayout = { recurring: MonthlyItem[]; undated: MonthlyItem[]; months: MonthSlot[] }

const LANES: readonly Lane[] = ['early', 'mid', 'late', 'undivided']

/**
 * Groups items by month and lane, in term order and then text order. An item with two months appears in both.
 * Months outside the term come last.
 */
export function layOutMonths(items: readonly MonthlyItem[], term: readonly TermMonth[]): MonthLayout {
  const inTerm = new Set(term.map(({ month }) => month))
  const outside = [...new Set(items.flatMap((item) => item.months))]
    .filter((month) => !inTerm.has(month))
    .sort((a, b) => a - b)
  const slotOf = (termMonth: TermMonth, isOutside: boolean): MonthSlot => {
    const monthItems = items.filter((item) => item.months.includes(termMonth.month))
    const lanes = LANES.map((lane) => ({
      lane,
      items: monthItems.filter((item) => (item.part ?? 'undivided') === lane),
    })).filter((lane) => lane.items.length > 0)
    return { ...termMonth, outside: isOutside, lanes }
  }
  return {
    recurring: items.filter((item) => item.months.length === 0 && item.recurrence !== null),
    undated: items.filter((item) => item.months.length === 0 && item.recurrence === null),
    months: [
      ...term.map((termMonth) => slotOf(termMonth, false)),
      ...outside.map((month) => slotOf({ month, year: null }, true)),
    ],
  }
}
