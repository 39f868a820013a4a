/** Between the form's fields, which hold words, and the values that the typed plan has. */
import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { type EntryKind, type FieldValues, parseField } from '#shared/reading/reader/entries.ts'
import { formatAmount, formatDeadline, formatMonths } from '#shared/reading/render/notes.ts'
import { FIX_FIELDS, type CorrectableField, LABELLED_AS } from '../../editor/readings/fixRequest.ts'
import { readingWords } from '../../i18n/readings.ts'
import { fieldFormWords } from './messages.ts'

type Lang = Plan['lang']

/** A field's name in requests and messages. */
export const requestedField = (kind: EntryKind, name: FieldName): CorrectableField =>
  FIX_FIELDS.find((field) => LABELLED_AS[field] === name && (field !== 'deadline' || kind === 'goal')) ??
  'figure'

/** A field's value in words that read as it again; '' if it has none. */
export function formatField(name: FieldName, values: FieldValues, lang: Lang): string {
  const words = readingWords[lang]
  const { comparator = '=', value = null, valueMax = null, unit, months = [], part = null, time } = values
  switch (name) {
    case 'target':
      if (comparator === 'zero') return words.zero
      if (value === null) return comparator === 'all' ? words.all : ''
      return formatAmount(
        { comparator: comparator === 'all' ? '=' : comparator, value, valueMax, unit: unit ?? '' },
        lang,
      )
    case 'due':
      if (time && parseField('monthlyItem', name, time) !== null) return time
      return (
        formatDeadline(values.deadline, lang) ||
        words.list(months.map((month) => formatMonths([month], part, lang)))
      )
    case 'frequency':
      return values.recurrence?.text ?? ''
    case 'status':
      return values.pending === true ? fieldFormWords[lang].undecided : ''
    case 'owners':
      return words.list(values.owners ?? [])
    case 'budget':
      return values.amount ? formatAmount(values.amount, lang) : ''
  }
}
