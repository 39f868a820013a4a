import { type ReactNode, useId } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { readingWords } from '../../../i18n/readings.ts'
import { Button } from '../../../ui/Button.tsx'
import { usePlanLang } from '../../../ui/planLang.ts'
import type { GridContext } from '../gridContext.ts'
import { buttonsOf, pressAnswer } from './answers.ts'
import { askedIn } from './asked.ts'
import { questionPrompt } from '../../answers/questionPrompt.ts'

type Props = { grid: GridContext; onGo: (block: BlockId) => void }

/** The totals of the text that their parts do not add up to, and that no row shows. */
export function WrongTotalNotes({ grid, onGo }: Props): ReactNode {
  const { editor, typed, selection } = grid
  const { goTo } = useMessages(readingWords)
  const lang = usePlanLang()
  const id = useId()
  const totals = askedIn(typed).filter(({ kind, row }) => kind === 'wrong-total' && row === null)
  return totals.map((question, index) => (
    <div key={question.key} className="row note tone-warn task-money" data-question={question.key}>
      <Button variant="link" lang={lang} title={goTo(question.quote)} onClick={() => onGo(question.block)}>
        {question.quote}
      </Button>
      <p id={id + index}>{questionPrompt(question)}</p>
      {(editor ? buttonsOf(question) : [])
        .filter(({ isDecision }) => !typed.isWordsOnly || !isDecision)
        .map(({ label }) => (
          <Button
            key={label}
            small
            aria-describedby={id + index}
            onClick={({ currentTarget }) => {
              pressAnswer(grid, question, label, currentTarget)
              // The answer removes its own button.
              selection.refocus()
            }}
          >
            {label}
          </Button>
        ))}
    </div>
  ))
}
