/** Which dates a new event may carry, and which a form asks about (RULES V11). Stored events are never checked. */
import { dayAt, dayNumber, isoDate } from '#shared/plan/calendar/days.ts'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { parseDate } from '#shared/plan/calendar/spans.ts'
import type { DateSpan } from './progress/events.ts'

const YEAR_DAYS = 366
/** The year of the first Trade Union Law. */
const FIRST_MEETING = '1950-01-01'

/** Dates outside `possible` are refused. Those outside `likely` are confirmed first. */
export type DateLimits = { possible: DateSpan; likely: DateSpan }

export const isWithin = (date: string, { first, last }: DateSpan): boolean => first <= date && date <= last

const daysSince1970 = (date: string): number =>
  dayNumber(parseDate(date)) - dayNumber(parseDate('1970-01-01'))

/** Stays within four-digit years, which compare as text. */
function addDays(date: string, days: number): string {
  const day = Math.max(daysSince1970('0001-01-01'), daysSince1970(date) + days)
  return isoDate(dayAt(Math.min(day, daysSince1970('9999-12-31')) * DAY_MS))
}

const widened = ({ first, last }: DateSpan, before: number, after: number): DateSpan => ({
  first: addDays(first, -before),
  last: addDays(last, after),
})

const around = (today: string, before: number, after: number): DateSpan =>
  widened({ first: today, last: today }, before, after)

const including = ({ first, last }: DateSpan, date: string): DateSpan => ({
  first: date < first ? date : first,
  last: date > last ? date : last,
})

/** Last year's number is the usual slip, so a full year ago is asked about. */
export const heldMeetingDates = (today: string): DateLimits => ({
  possible: { first: FIRST_MEETING, last: today },
  likely: around(today, 364, 0),
})

export const plannedMeetingDates = (today: string): DateLimits => ({
  possible: { first: FIRST_MEETING, last: addDays(today, 2 * YEAR_DAYS) },
  likely: around(today, 364, 180),
})

/** The end of a consultation, a notice period, a vote or a 公示. */
export const deadlineDates = (today: string): DateLimits => ({
  possible: around(today, 0, YEAR_DAYS),
  likely: around(today, 0, 90),
})

/** When work was done, for a plan that covers `period`. */
export const reportDates = (period: DateSpan, today: string): DateLimits => ({
  possible: widened(including(period, today), 2 * YEAR_DAYS, 0),
  likely: widened(period, 90, 180),
})

/** When work is due after it was postponed, re-timed or added. */
export const dueDates = (period: DateSpan, today: string): DateLimits => ({
  possible: widened(including(period, today), 2 * YEAR_DAYS, 3 * YEAR_DAYS),
  likely: widened(period, 31, YEAR_DAYS),
})

/** A federation's last day for the documents of `year`. */
export const submissionDates = (year: number): DateLimits => ({
  possible: { first: `${year - 1}-01-01`, last: `${Math.min(year + 2, 9999)}-12-31` },
  likely: { first: `${year - 1}-07-01`, last: `${Math.min(year + 1, 9999)}-12-31` },
})
