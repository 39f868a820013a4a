import { useState } from 'react'
import { useRoute } from 'wouter'
import type { Question } from '#shared/questions/question.ts'
import { QUESTION_WORDS } from '#shared/questions/words.ts'
import { useMessages } from '../../i18n/messages.ts'
import { usePlanLang } from '../../ui/planLang.ts'
import { usePaged } from '../../ui/usePaged.tsx'
import { questionWords } from './questionMessages.ts'

type Props = { questions: readonly Question[]; onGo: (question: Question) => void }

/** A longer list starts collapsed, so that the other findings stay in view. */
const MAX_EXPANDED = 8

/** The open questions. Each leads to the place where it is answered. */
export function QuestionList({ questions, onGo }: Props) {
  const words = useMessages(questionWords)
  const { asks } = useMessages(QUESTION_WORDS)
  const lang = usePlanLang()
  const { shown, moreButton } = usePaged(questions)
  // Beside the table it would repeat the rows' questions. A list that led there stays open for the next one.
  const [isTableShown] = useRoute('/plan/:id/table')
  const [startsClosed] = useState(isTableShown)
  if (questions.length === 0) return null
  return (
    <details className="check-group" open={!startsClosed && questions.length <= MAX_EXPANDED}>
      <summary>{words.count(questions.length)}</summary>
      <ul className="list check-list">
        {shown.map((question, index) => (
          <li key={`${question.block} ${index}`}>
            <button type="button" className="check-place" onClick={() => onGo(question)}>
              <span lang={lang}>{question.quote}</span>{' '}
              <small className="text-warn">{asks[question.kind]}</small>
            </button>
          </li>
        ))}
      </ul>
      {moreButton}
    </details>
  )
}
