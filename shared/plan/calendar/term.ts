import type { MonthlyItem, Period, Plan } from '../plan.ts'

/** 二月份：… on the line of the schedule's heading is read as prose, but belongs to the schedule. */
const LABELLED = /^[\d一二三四五六七八九十]{1,2}月份?[:：]/u

const scheduleOf = (items: readonly MonthlyItem[]): MonthlyItem[] =>
  items.filter(
    ({ source, months, quote }) => months.length > 0 && (source === 'block' || LABELLED.test(quote)),
  )

const startOf = (item: MonthlyItem | undefined): number => item?.months[0] ?? 0

/** The month that a schedule starts with if it runs over New Year (9, 10, 12, 1, 3 → 9), else January. */
export function firstMonth(items: readonly MonthlyItem[]): number {
  const inOrder = scheduleOf(items).map(startOf)
  const drops = inOrder.filter((month, index) => month < (inOrder[index - 1] ?? 0)).length
  const [first = 1] = inOrder
  return drops === 1 && (inOrder.at(-1) ?? 12) < first ? first : 1
}

/** A schedule may begin or end this many months outside its year. */
const OVERHANG = 2

const shifted = (part: MonthlyItem[], shift: number) =>
  new Map(
    part
      .filter(({ recurrence, months }) => recurrence === null && months.length === 1)
      .map((item) => [item, shift]),
  )

/** The items before (-1) or after (1) the year that starts in month `first`: 12, 1, …, 12 opens in the December before. */
export function yearShifts(items: readonly MonthlyItem[], first: number): Map<MonthlyItem, number> {
  const schedule = scheduleOf(items)
  const places = schedule.map((item) => (startOf(item) - first + 12) % 12)
  const drops = places.flatMap((place, index) => (place < (places[index - 1] ?? 0) ? index : []))
  const [drop, other] = drops
  const [opening = 0, closing = 0] = [places[0], places.at(-1)]
  if (drop === undefined || other !== undefined || closing < opening) return new Map()
  if (opening >= 12 - OVERHANG) return shifted(schedule.slice(0, drop), -1)
  return closing < OVERHANG && (places[drop - 1] ?? 0) >= 12 - OVERHANG
    ? shifted(schedule.slice(drop), 1)
    : new Map()
}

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
