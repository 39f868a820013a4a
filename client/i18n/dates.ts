import { currentLanguage, type Language } from './language.ts'

/** The value of a `datetime-local` input. */
export const localDateTime = (at: number): string =>
  new Date(at - new Date(at).getTimezoneOffset() * 60_000).toISOString().slice(0, 16)

export const today = (): string => localDateTime(Date.now()).slice(0, 10)

export const daysFromNow = (days: number): string => localDateTime(Date.now() + days * 86_400_000)

export const formatDate = (isoDate: string, language: Language): string =>
  new Date(isoDate).toLocaleDateString(language, { dateStyle: 'long', timeZone: 'UTC' })

export const formatTime = (at: number, language: Language = currentLanguage()): string =>
  new Date(at).toLocaleString(language, { dateStyle: 'medium', timeStyle: 'short' })

/** A day of this year as words: 3月1日. */
export const dayOf = (at: number): string =>
  new Date(at).toLocaleDateString(currentLanguage(), { month: 'long', day: 'numeric' })
