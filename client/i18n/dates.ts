import { currentLanguage, type Language, localeOf } from './language.ts'

export const formatScreenDate = (isoDate: string, language: Language): string =>
  new Date(isoDate).toLocaleDateString(localeOf(language), { dateStyle: 'long', timeZone: 'UTC' })

/** `month` is YYYY-MM. */
export const formatMonth = (month: string, language: Language): string =>
  new Date(month).toLocaleDateString(localeOf(language), { year: 'numeric', month: 'long', timeZone: 'UTC' })

/** Two months (YYYY-MM) and those between them: 2027年1—12月, Sept 2026 – Jul 2027. */
export function formatMonthRange(from: string, to: string, language: Language): string {
  const [first, last] = [new Date(from), new Date(to)]
  if (language === 'en')
    return new Intl.DateTimeFormat(localeOf(language), {
      year: 'numeric',
      month: 'short',
      timeZone: 'UTC',
    }).formatRange(first, last)
  const [start, end] = [formatMonth(from, language), formatMonth(to, language)]
  if (from === to) return start
  return from.slice(0, 4) === to.slice(0, 4)
    ? `${start.slice(0, -1)}—${last.getUTCMonth() + 1}月`
    : `${start}—${end}`
}

export const formatTime = (at: number, language: Language = currentLanguage()): string =>
  new Date(at).toLocaleString(localeOf(language), { dateStyle: 'medium', timeStyle: 'short' })

/** A day of this year as words: 3月1日. */
export const dayOf = (at: number): string =>
  new Date(at).toLocaleDateString(localeOf(), { month: 'long', day: 'numeric' })

/** An ISO date as words, with its year unless that is this year. */
export const dayOfDate = (isoDate: string): string =>
  isoDate.startsWith(String(new Date().getFullYear()))
    ? dayOf(new Date(`${isoDate}T12:00`).getTime())
    : formatScreenDate(isoDate, currentLanguage())
