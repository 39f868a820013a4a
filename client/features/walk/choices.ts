import { type FixFields, sumFix } from '../../../shared/plan/fix.ts'
import { fieldsOf, type Question } from '../../../shared/reading/questions.ts'
import type { readingWords } from '../../i18n/readings.ts'
import type { walkWords } from './messages.ts'
import { amountWords } from '../../editor/readings/targetWords.ts'

/** What a chosen reading corrects: a figure, or an item's months or sum. */
export function chosenFields(
  question: Question & { kind: 'doubt' | 'months' | 'amount' },
  index: number,
): FixFields | null {
  if (question.kind === 'amount') return { amount: sumFix(question.amount) }
  if (question.kind === 'months') {
    const months = question.choices[index]
    return months === undefined ? null : { months: [...months] }
  }
  const chosen = question.choices[index]
  return chosen === undefined ? null : fieldsOf(chosen, question.goal)
}

/** What can be accepted: the readings of a figure or of months, what prose may become, or the way to a month; what is done in the text is done. */
export function choicesOf(
  question: Question,
  isSettled: boolean,
  words: (typeof walkWords)['en'],
  reading: (typeof readingWords)['en'],
): readonly string[] {
  switch (question.kind) {
    case 'doubt':
      return question.choices
    case 'amount':
      return [amountWords(question.amount, reading)]
    case 'months':
      return question.choices.map((months) => reading.list(months.map(reading.month)))
    case 'year':
      return isSettled ? [] : question.choices
    case 'cell':
    case 'tasks':
      return [words.right]
    case 'unread':
      return [words.keep]
    case 'undated':
      return [words.pickMonth]
    case 'prose':
      return isSettled ? [] : [words.right, ...question.kinds.map((kind) => words[kind])]
  }
}
