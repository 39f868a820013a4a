import type { Goal, MonthlyItem } from '#shared/plan/plan.ts'
import { formatDeadline, formatMonths, partInWords } from '#shared/reading/render/notes.ts'
import { type CorrectableField, LABELLED_AS } from './fixRequest.ts'
import { editorWords } from '../messages/editor.ts'
import { currentLanguage } from '../../i18n/language.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { amountLabel, targetWords, typedFieldWords } from './targetWords.ts'

/** One thing that was read, with its field in the form. An open chip needs a decision. */
export type Chip = {
  words: string
  field: CorrectableField | null
  isOpen: boolean
  /** An owner's name. */
  quote?: string
  /** The question, for a reading that is in doubt. */
  why?: string
}

function doubtChips({ doubt }: Goal | MonthlyItem, field: CorrectableField | null): Chip[] {
  // A second date is seldom the entry's own, so only the notes of 检查 have it. An undecided sum is amber itself.
  if (doubt === null || doubt.reason === 'two-dates' || doubt.reason === 'unclear-sum') return []
  const why = messagesNow(readingWords).why(doubt.reason, doubt.readings)
  return [{ words: messagesNow(editorWords).doubt, why, field, isOpen: true }]
}

/** The chip of a field's value, or else of the words that it was kept as. */
function fieldChips(entry: Goal | MonthlyItem, field: CorrectableField, value?: string | null): Chip[] {
  const words = value ?? typedFieldWords(entry, LABELLED_AS[field])
  return words ? [{ words, field, isOpen: field === 'pending' }] : []
}

function ownerChips(entry: Goal | MonthlyItem): Chip[] {
  if (entry.owners.length === 0) return fieldChips(entry, 'owners')
  const { owner } = messagesNow(editorWords)
  return entry.owners.map((quote) => ({ words: owner(quote), quote, field: 'owners', isOpen: false }))
}

/** A goal's chips: ≥20家, 6月下旬. */
export function goalChips(goal: Goal): Chip[] {
  const reading = messagesNow(readingWords)
  return [
    ...fieldChips(goal, 'figure', targetWords(goal, reading)),
    ...fieldChips(
      goal,
      'deadline',
      partInWords(goal) ?? (formatDeadline(goal.deadline, currentLanguage()) || null),
    ),
    ...ownerChips(goal),
    ...fieldChips(goal, 'amount', goal.amount && amountLabel(goal.amount, reading)),
    ...doubtChips(goal, 'figure'),
  ]
}

/** A monthly item's chips: 3月中旬, 待定, 负责人：王. `headingMonths` are not repeated unless corrected. */
export function itemChips(item: MonthlyItem, headingMonths?: unknown): Chip[] {
  const words = messagesNow(editorWords)
  const reading = messagesNow(readingWords)
  const { months, part } = item
  const lang = currentLanguage()
  const when =
    partInWords(item) ??
    (reading.list(months.map((month) => formatMonths([month], part, lang))) || formatMonths([], part, lang))
  const isInHeading = part === null && months.join() === headingMonths && !item.fixed.includes('months')
  return [
    ...fieldChips(item, 'months', isInHeading ? null : when || null),
    ...fieldChips(item, 'recurrence', item.recurrence?.text),
    ...fieldChips(item, 'pending', item.pending ? words.pending : ''),
    ...fieldChips(item, 'amount', item.amount && amountLabel(item.amount, reading)),
    ...ownerChips(item),
    ...doubtChips(item, null),
  ]
}
