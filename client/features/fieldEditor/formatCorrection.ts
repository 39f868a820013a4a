import type { Correction } from '#shared/plan/decisions/correction.ts'
import { formatMonths } from '#shared/reading/render/notes.ts'
import type { Language } from '../../i18n/language.ts'
import { formatField, requestedField } from './fieldWords.ts'
import { fieldFormWords } from './messages.ts'

/** A correction with the form's label for its field: 目标值 15人次. */
export function formatCorrection({ field, values }: Correction, language: Language): string {
  const words = fieldFormWords[language]
  const label = words[requestedField('deadline' in values ? 'goal' : 'monthlyItem', field)]
  const value = formatField(field, values, language) || formatMonths([], values.part ?? null, language)
  return `${label} ${value || words.none}`
}
