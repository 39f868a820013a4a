import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { formatDeadline, formatMonths, partInWords } from '#shared/reading/render/notes.ts'
import { type CorrectableField, LABELLED_AS } from './fixRequest.ts'
import { editorWords } from '../messages/editor.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { amountLabel, targetWords, typedFieldWords } from './targetWords.ts'

/** One thing that was read, in words, with its field in the form. */
export type FieldLabel = {
  words: string
  field: CorrectableField
  /** An owner's name. */
  quote?: string
}

/** The label of a field's value, or else of the words that it was kept as. */
function fieldLabels(
  entry: Goal | MonthlyItem,
  field: CorrectableField,
  value?: string | null,
): FieldLabel[] {
  const words = value ?? typedFieldWords(entry, LABELLED_AS[field])
  return words ? [{ words, field }] : []
}

function ownerLabels(entry: Goal | MonthlyItem): FieldLabel[] {
  if (entry.owners.length === 0) return fieldLabels(entry, 'owners')
  const { owner } = messagesNow(editorWords)
  return entry.owners.map((quote) => ({ words: owner(quote), quote, field: 'owners' }))
}

/** A goal's labels: ≥20家, 6月下旬. */
export function goalLabels(goal: Goal): FieldLabel[] {
  const reading = messagesNow(readingWords)
  return [
    ...fieldLabels(goal, 'figure', targetWords(goal, reading)),
    ...fieldLabels(
      goal,
      'deadline',
      partInWords(goal) ?? (formatDeadline(goal.deadline, currentLanguage()) || null),
    ),
    ...ownerLabels(goal),
    ...fieldLabels(goal, 'amount', goal.amount && amountLabel(goal.amount, reading)),
  ]
}

/** A monthly item's labels: 3月中旬, 待定, 负责人：王. `headingMonths` are not repeated unless corrected. */
export function itemLabels(item: MonthlyItem, headingMonths?: unknown): FieldLabel[] {
  const words = messagesNow(editorWords)
  const reading = messagesNow(readingWords)
  const { months, part } = item
  const lang = currentLanguage()
  const when =
    partInWords(item) ??
    (reading.list(months.map((month) => formatMonths([month], part, lang))) || formatMonths([], part, lang))
  const isInHeading = part === null && months.join() === headingMonths && !item.fixed.includes('months')
  return [
    ...fieldLabels(item, 'months', isInHeading ? null : when || null),
    ...fieldLabels(item, 'recurrence', item.recurrence?.text),
    ...fieldLabels(item, 'pending', item.pending ? words.pending : ''),
    ...fieldLabels(item, 'amount', item.amount && amountLabel(item.amount, reading)),
    ...ownerLabels(item),
  ]
}
