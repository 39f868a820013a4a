import type { Language } from '../../../i18n/language.ts'

/** 2026年3月 for '2026-03'. */
export const formatMonth = (month: string, language: Language): string =>
  new Date(month).toLocaleDateString(language, { year: 'numeric', month: 'long', timeZone: 'UTC' })
