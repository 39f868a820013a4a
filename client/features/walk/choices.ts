import type { Question } from '#shared/reading/reader/questions.ts'
import type { readingWords } from '../../i18n/readings.ts'
import type { walkWords } from './messages.ts'
import { amountWords } from '../../editor/readings/targetWords.ts'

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
