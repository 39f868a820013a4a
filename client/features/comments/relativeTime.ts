import { DAY_MS, HOUR_MS, MINUTE_MS } from '#shared/plan/calendar/durations.ts'
import { type Language, localeOf } from '../../i18n/language.ts'

/** Making a formatter costs far more than using it, and each card that scrolls into view needs one. */
const formatters: Partial<Record<Language, Intl.RelativeTimeFormat>> = {}

/** A relative time, or a date after a week. A time ahead of this device's clock is also `justNow`. */
export function formatRelativeTime(at: number, now: number, language: Language, justNow: string): string {
  const ago = now - at
  if (ago < MINUTE_MS) return justNow
  const formatter = (formatters[language] ??= new Intl.RelativeTimeFormat(language, { numeric: 'always' }))
  if (ago < HOUR_MS) return formatter.format(-Math.floor(ago / MINUTE_MS), 'minute')
  if (ago < DAY_MS) return formatter.format(-Math.floor(ago / HOUR_MS), 'hour')
  if (ago < 7 * DAY_MS) return formatter.format(-Math.floor(ago / DAY_MS), 'day')
  const isThisYear = new Date(at).getFullYear() === new Date(now).getFullYear()
  return new Date(at).toLocaleDateString(localeOf(language), {
    ...(isThisYear ? {} : { year: 'numeric' }),
    month: 'long',
    day: 'numeric',
  })
}
