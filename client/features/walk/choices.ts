import { type FixFields, sumFix } from '#shared/plan/fix.ts'
import { fieldsOf, type Question } from '#shared/reading/reader/questions.ts'
import type { readingWords } from '../../i18n/readings.ts'
import type { walkWords } from './messages.ts'
import { amountWords } from '../../editor/readings/targetWords.ts'

/** The correction for a choice: a figure, months or an amount. */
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

/** The labels of a question's choices. Choices that edit the text are offered only once. A gap has its own. */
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
    case 'prose':
    case 'cell':
    case 'tasks':
      return [words.right, words.wrong]
    case 'column':
    case 'lines':
    case 'figures':
    case 'unread':
      return []
    case 'undated':
      return [words.pickMonth]
  }
}
