import { PROGRESS_WORDS } from '#shared/plugins/year/progress/words.ts'
import { useLanguage } from '../../../i18n/language.ts'
import { progressWords } from './messages.ts'

/** The screens' labels, and the terms that they share with exports. */
export function useWords() {
  const lang = useLanguage()
  return { lang, words: progressWords[lang], terms: PROGRESS_WORDS[lang] }
}

export const dotted = (...parts: (string | false | null | undefined)[]): string =>
  parts.filter(Boolean).join(' · ')
