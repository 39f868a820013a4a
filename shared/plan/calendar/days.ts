/** Calendar arithmetic without time zones. */
import type { Month } from '../plan.ts'
import { DAY_MS } from './durations.ts'

/** Months since January of year 0. */
export type MonthIndex = number
export type Day = { month: MonthIndex; day: number }
/** Both ends are included. */
export type DaySpan = { first: Day; last: Day }

export const monthIndex = (year: number, month: Month): MonthIndex => year * 12 + month - 1
export const yearOf = (index: MonthIndex): number => Math.floor(index / 12)
export const monthOf = (index: MonthIndex): Month => (index % 12) + 1

/** Days since 1 March of year 0, a Wednesday. Counting from March puts the leap day last. */
export function dayNumber({ month, day }: Day): number {
  const year = yearOf(month - 2)
  const leapDays = Math.floor(year / 4) - Math.floor(year / 100) + Math.floor(year / 400)
  return year * 365 + leapDays + Math.floor((153 * ((month - 2) % 12) + 2) / 5) + day - 1
}

/** The day in UTC of a time in milliseconds since 1970. */
export function dayAt(time: number): Day {
  const days = Math.floor(time / DAY_MS)
  const target = dayNumber({ month: monthIndex(1970, 1), day: 1 }) + days
  let month = monthIndex(1970, 1) + Math.floor(days / 30.436875) - 1
  while (dayNumber({ month: month + 1, day: 1 }) <= target) month += 1
  return { month, day: target - dayNumber({ month, day: 1 }) + 1 }
}

/** 0 is Monday. */
export const weekdayOf = (day: Day): number => (dayNumber(day) + 2) % 7

export const daysInMonth = (month: MonthIndex): number =>
  dayNumber({ month: month + 1, day: 1 }) - dayNumber({ month, day: 1 })

export const nextDay = ({ month, day }: Day): Day =>
  day < daysInMonth(month) ? { month, day: day + 1 } : { month: month + 1, day: 1 }

export function findDay({ first, last }: DaySpan, matches: (day: Day) => boolean): Day | null {
  for (let day = first; dayNumber(day) <= dayNumber(last); day = nextDay(day)) if (matches(day)) return day
  return null
}

const pad = (value: number, length = 2): string => String(value).padStart(length, '0')

export const isoDate = ({ month, day }: Day): string => `${isoMonth(month)}-${pad(day)}`
export const isoMonth = (month: MonthIndex): string => `${pad(yearOf(month), 4)}-${pad(monthOf(month))}`

/** Whether each of the inner spans lies within one of the outer ones. */
export const includesDays = (outer: readonly DaySpan[], inner: readonly DaySpan[]): boolean =>
  inner.every(({ first, last }) =>
    outer.some(
      (span) => dayNumber(span.first) <= dayNumber(first) && dayNumber(last) <= dayNumber(span.last),
    ),
  )
