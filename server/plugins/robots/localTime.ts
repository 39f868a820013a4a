import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/plan/calendar/durations.ts'

/** Robots post between these times of day. 飞书 is overloaded on the full hour. */
const MORNING_MS = 8 * HOUR_MS + 5 * MINUTE_MS
const NIGHT_MS = 21 * HOUR_MS

export type LocalTime = { date: string; sinceMidnight: number }

export function localTime(at: number, timeZone: string): LocalTime {
  // Swedish dates are ISO 8601.
  const [date = '', time] = new Date(at).toLocaleString('sv', { timeZone }).split(' ')
  return { date, sinceMidnight: Date.parse(`1970-01-01T${time}Z`) + (at % 1000) }
}

export function isNight(at: number, timeZone: string): boolean {
  const { sinceMidnight } = localTime(at, timeZone)
  return sinceMidnight < MORNING_MS || sinceMidnight >= NIGHT_MS
}

/** The first end of a night after `at`; an hour off when the clocks change. */
export const nextMorning = (at: number, timeZone: string): number =>
  at + DAY_MS - ((localTime(at, timeZone).sinceMidnight - MORNING_MS + DAY_MS) % DAY_MS)

/** Shortly before the night that ends at `morning`. */
export const eveningBefore = (morning: number): number => morning - 12 * HOUR_MS

export function startOfMonth(at: number, timeZone: string): number {
  const { date, sinceMidnight } = localTime(at, timeZone)
  return at - sinceMidnight - (Number(date.slice(8)) - 1) * DAY_MS
}
