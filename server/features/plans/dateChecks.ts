/** Refuses impossible dates. The limits are in shared/record/dates.ts. */
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { type DateLimits, deadlineDates, isWithin } from '#shared/record/dates.ts'
import type { DateSpan } from '#shared/record/progress/events.ts'
import { ApiError } from '../../lib/apiError.ts'
import { requireSoundClock } from './clockChecks.ts'
import type { EventContext } from './hookTypes.ts'

const dateAt = (at: number, utcOffset: number): string =>
  new Date(at + utcOffset * 3_600_000).toISOString().slice(0, 10)

/** The committee's time zone is unknown, so any date that is current somewhere counts as today. */
export const todayAt = (at: number): DateSpan => ({ first: dateAt(at, -12), last: dateAt(at, 14) })

export function requireDates({ possible }: DateLimits, ...dates: (string | null | undefined)[]): void {
  if (dates.some((date) => date && !isWithin(date, possible))) throw new ApiError('date-invalid')
}

/** A time may have passed while its event waited offline, but by no more than it could lie ahead. */
export function requireNearTimes(at: number, ...times: (number | null)[]): void {
  const reach = Date.parse(deadlineDates(todayAt(at).last).possible.last) + 2 * DAY_MS - at
  if (times.some((time) => time !== null && Math.abs(time - at) > reach)) throw new ApiError('date-invalid')
}

/** The day on which an event arrives: the device's, if that is today. Throws if the server's clock is wrong. */
export async function arrivalDay(context: EventContext, deviceDate: string): Promise<string> {
  const isToday = isWithin(deviceDate, todayAt(context.at))
  await requireSoundClock(context, isToday ? null : deviceDate)
  return isToday ? deviceDate : dateAt(context.at, 0)
}
