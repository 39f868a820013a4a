import type { Month, Period } from '#shared/plan/plan.ts'
import { yearMonth } from '../values/time/years.ts'

/** School years and semesters have no fixed months, so their period comes from the plan's schedule. */

/** A period with the words that state it. */
export type StatedPeriod = Period & { text: string }

/** What the body of a plan says about its period. */
export type Schedule = {
  /** The distinct months of its item blocks, or else of the items in its prose. */
  readonly months: readonly Month[]
  /** The months come from item blocks, so their order is meaningful. */
  readonly isOrdered: boolean
  /** The periods of its stages. Lazy, because most plans state their period in the title. */
  readonly stages: () => readonly StatedPeriod[]
}

/** A school year that starts in this month or later ends in the next calendar year. */
export const FIRST_AUTUMN_MONTH = 7

/** A school year or semester, from its first to its last scheduled month. `match` captures year and term. */
export function schoolPeriod(match: RegExpExecArray, schedule: Schedule, yearOffset = 0): StatedPeriod {
  const first = Number(match[1]) + yearOffset
  const term = match[2] ?? match[3]
  const isSecond = term === '下' || term === '二' || term === '2'
  // Months from prose are unordered. A semester's can be sorted, but a whole year's first month is unknown.
  const begin = isSecond ? 1 : FIRST_AUTUMN_MONTH
  const position = (month: number): number => (month - begin + 12) % 12
  const months = schedule.isOrdered
    ? schedule.months
    : schedule.months.toSorted((a, b) => position(a) - position(b))
  const [from] = months
  if (from === undefined || (term === undefined && !schedule.isOrdered))
    return { from: null, to: null, text: match[0].trim() }
  const start = first + (isSecond || (from < FIRST_AUTUMN_MONTH && term === undefined) ? 1 : 0)
  return periodFromMonths(start, match[0].trim(), months)
}

/** The period from the first of the months, in year `start`, to the month furthest after it. */
export function periodFromMonths(start: number, text: string, months: readonly number[]): StatedPeriod {
  const [from = 1] = months
  const position = (month: number): number => (month - from + 12) % 12
  const to = months.toSorted((a, b) => position(a) - position(b)).at(-1) ?? from
  return { from: yearMonth(start, from), to: yearMonth(start + (to < from ? 1 : 0), to), text }
}

/** A semester named by its season (2026年秋季). An autumn one may end in the next year. */
export function seasonPeriod(text: string, year: number, schedule: Schedule): StatedPeriod {
  const isAutumn = text.includes('秋')
  const key = (month: number): number => (isAutumn && month < 6 ? month + 12 : month)
  const sorted = schedule.months.toSorted((a, b) => key(a) - key(b))
  const [from] = sorted
  const to = sorted.at(-1)
  if (from === undefined || to === undefined) return { from: null, to: null, text }
  const at = (month: number): string => yearMonth(year + (key(month) > 12 ? 1 : 0), month)
  return { from: at(from), to: at(to), text }
}
