import { daysInMonth, isoDate } from '#shared/plan/calendar/days.ts'
import { parseDate, parseMonth } from '#shared/plan/calendar/spans.ts'
import type { DateSpan } from '#shared/record/progress/events.ts'
import { formatMonth } from '../../../../i18n/dates.ts'
import type { Language } from '../../../../i18n/language.ts'

/** Labels by YYYY-MM: the months of `span`, `extra` more, and those of `dates`. */
export function monthOptions(
  span: DateSpan,
  dates: readonly string[],
  lang: Language,
  extra = 0,
): Record<string, string> {
  const days = [...dates]
  for (let { month } = parseDate(span.first); month <= parseDate(span.last).month + extra; month++)
    days.push(isoDate({ month, day: 1 }))
  const months = [...new Set(days.map((date) => date.slice(0, 7)))].sort()
  return Object.fromEntries(months.map((month) => [month, formatMonth(month, lang)]))
}

/** All days of these months, given as YYYY-MM. */
export const monthSpan = (from: string, to = from): DateSpan => ({
  first: `${from}-01`,
  last: `${to}-${daysInMonth(parseMonth(to))}`,
})

/** The month of the span that is nearest to a day. */
export const nearestMonth = ({ first, last }: DateSpan, day: string): string =>
  (day < first ? first : day > last ? last : day).slice(0, 7)
