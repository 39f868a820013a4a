import type { MonthlyItem, Period, Plan } from '#shared/plan/plan.ts'
import { firstMonth } from '#shared/plan/term.ts'

/** One month of the plan's period, in its order; the year is null where the plan does not say it. */
export type TermMonth = { month: number; year: number | null }

const YEAR = 12

const months = (from: number, count: number, year: number | null): TermMonth[] =>
  Array.from({ length: count }, (_, index) => ({
    month: ((from - 1 + index) % YEAR) + 1,
    year: year === null ? null : year + Math.floor((from - 1 + index) / YEAR),
  }))

/**
 * The months to show, in order: those of the plan's period, over New Year in a school year; twelve without
 * a year where the text names none, or where the period is longer and a month alone does not tell which.
 */
export function termOf(period: Period, items: readonly MonthlyItem[]): TermMonth[] {
  const [fromYear, from] = (period.from ?? '').split('-').map(Number)
  const [toYear, to] = (period.to ?? '').split('-').map(Number)
  if (fromYear === undefined || from === undefined || toYear === undefined || to === undefined) {
    return months(firstMonth(items), YEAR, null)
  }
  const count = (toYear - fromYear) * YEAR + (to - from) + 1
  return count < 1 || count > YEAR ? months(1, YEAR, null) : months(from, count, fromYear)
}

/** All twelve months, those of the plan's period first. */
export const monthOrder = ({ period, monthly }: Plan): number[] =>
  months(termOf(period, monthly)[0]?.month ?? 1, YEAR, null).map(({ month }) => month)
