import type { Period } from '../plan.ts'

/** From its last quarter on, a year's plan is the model for the next one. */
const LAST_QUARTER = 3

const monthNumber = (month: string): number => Number(month.slice(0, 4)) * 12 + Number(month.slice(5, 7))

/** By how many years a period must move to be worth adopting in `month` (YYYY-MM). 0 if it is current, or unknown. */
export function yearsBehind({ from, to }: Pick<Period, 'from' | 'to'>, month: string): number {
  if (to === null) return 0
  const isYear = from !== null && monthNumber(to) - monthNumber(from) >= 11
  const monthsLate = monthNumber(month) - monthNumber(to) + (isYear ? LAST_QUARTER : 0)
  return Math.max(0, Math.ceil(monthsLate / 12))
}
