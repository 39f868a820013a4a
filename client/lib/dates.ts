import { DAY_MS } from '#shared/plan/calendar/durations.ts'

/** The value of a `datetime-local` input. */
export const localDateTime = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16)

export const today = (): string => localDateTime(Date.now()).slice(0, 10)

export const daysFromNow = (days: number): string => localDateTime(Date.now() + days * DAY_MS)
