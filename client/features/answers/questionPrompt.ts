import type { Question } from '#shared/questions/question.ts'
import { QUESTION_WORDS } from '#shared/questions/words.ts'
import { messagesNow } from '../../i18n/messages.ts'
import { readingWords } from '../../i18n/readings.ts'
import { sumText } from '../fieldEditor/readingText.ts'
import { tableQuestionWords } from './questionMessages.ts'

/** What the table says beside a question's buttons. A sum's own button asks, so its text is only the reason, or ''. */
export function questionPrompt(question: Question): string {
  const words = messagesNow(tableQuestionWords)
  const { why } = messagesNow(readingWords)
  if (question.kind === 'wrong-total')
    return words.wrongTotal(sumText(question.sum.amount), sumText(question.parts))
  if (question.kind === 'doubt' && question.entry.doubt)
    return why(question.entry.doubt.reason, question.entry.doubt.readings)
  if (question.kind === 'work') return why('reworded', [])
  if (question.kind !== 'sum') return messagesNow(QUESTION_WORDS).asks[question.kind]
  const reasons: Partial<Record<string, string>> = words.reasons
  // The sum's own button asks what an `unclear-sum` would.
  const doubt = question.doubt?.reason === 'unclear-sum' ? null : question.doubt
  return (
    reasons[question.isForeign ? 'foreign' : question.sum.reason] ??
    (doubt ? why(doubt.reason, doubt.readings) : '')
  )
}
