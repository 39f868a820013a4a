import { currentLanguage, type Language, localeOf } from './language.ts'

export const formatDate = (isoDate: string, language: Language): string =>
  new Date(isoDate).toLocaleDateString(localeOf(language), { dateStyle: 'long', timeZone: 'UTC' })

/** `month` is YYYY-MM. */
export const formatMonth = (month: string, language: Language): string =>
  new Date(month).toLocaleDateString(localeOf(language), { year: 'numeric', month: 'long', timeZone: 'UTC' })

export const formatTime = (at: number, language: Language = currentLanguage()): string =>
  new Date(at).toLocaleString(localeOf(language), { dateStyle: 'medium', timeStyle: 'short' })

/** A day of this year as words: 3月1日. */
export const dayOf = (at: number): string =>
  new Date(at).toLocaleDateString(localeOf(), { month: 'long', day: 'numeric' })

/** An ISO date as words, with its year unless that is this year. */
export const dayOfDate = (isoDate: string): string =>
  isoDate.startsWith(String(new Date().getFullYear()))
    ? dayOf(new Date(`${isoDate}T12:00`).getTime())
    : formatDate(isoDate, currentLanguage())
