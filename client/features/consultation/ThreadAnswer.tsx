import { useState, useSyncExternalStore } from 'react'
import { REPORT_WORDS } from '../../../shared/consultation/words.ts'
import { mayWrite } from '../../../shared/record/permissions.ts'
import type { Role, Stage } from '../../../shared/record/roles.ts'
import { consultationWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useUserNames } from '../../ui/useNames.ts'
import { Button } from '../../ui/Button.tsx'
import { AnswerDialog } from './dialogs.ts'
import type { AnswerTarget } from './sendAnswer.ts'
import type { ThreadProps } from './ThreadSummary.tsx'
import './consultation.css'

type Props = Pick<ThreadProps, 'thread'> & { target: AnswerTarget; role: Role; stage: Stage }

/** A thread's answer on its card. Writers get a button to give one during a consultation, or to change it. */
export function ThreadAnswer({ target, thread, role, stage }: Props) {
  const { journal } = target
  const words = useMessages(consultationWords)
  const { decisions } = useMessages(REPORT_WORDS)
  const answer = useSyncExternalStore(journal.state.subscribe, () =>
    journal.state.get().consultation.answers.get(thread.id),
  )
  const names = useUserNames(journal, answer ? [answer.author] : [])
  const [isOpen, setOpen] = useState(false)
  // The card itself shows that a suggestion was accepted.
  const isShown = answer !== undefined && !(thread.accepted && answer.text === '')
  return (
    <>
      {isShown && (
        <p className="note prewrap thread-answer" data-decision={answer.decision}>
          <strong>{decisions[answer.decision]}</strong> ·{' '}
          {answer.at === null ? words.unsent : names.get(answer.author)}
          {answer.text && `\n${answer.text}`}
        </p>
      )}
      {mayWrite(role, stage) && (isShown || stage === 'consultation') && (
        <Button small aria-haspopup="dialog" onClick={() => setOpen(true)}>
          {answer ? words.changeAnswer : words.decide}
        </Button>
      )}
      {isOpen && (
        <AnswerDialog target={target} thread={thread} names={names} onClose={() => setOpen(false)} />
      )}
    </>
  )
}
