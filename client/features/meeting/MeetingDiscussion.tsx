import { unanswered } from '#shared/record/consultation/progress.ts'
import { suggestedText, type Thread } from '#shared/record/threads.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useStage } from '../../sync/session/useStage.ts'
import { Button } from '../../ui/Button.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useNames } from '../../ui/useNames.ts'
import { SuggestedChange } from '../comments/SuggestedChange.tsx'
import { ThreadAnswer } from '../consultation/ThreadAnswer.tsx'
import { stageWords } from '../stage/messages.ts'
import { meetingWords } from './messages.ts'
import type { MeetingSection } from './sections.ts'
import type { MeetingPaging } from './usePaging.ts'

type Props = {
  session: PlanSession
  sections: readonly MeetingSection[]
  paging: MeetingPaging
  onFreeze: () => void
}

const NONE: Thread[] = []

/** The open comments of the section on screen, each with its decision, and the way on to the vote. */
export function MeetingDiscussion({ session, sections, paging: { index, show }, onFreeze }: Props) {
  const { role } = useMe()
  const words = useMessages(meetingWords)
  const { submit } = useMessages(stageWords).step
  const { stage } = useStage(session)
  const threads = sections[index]?.threads ?? NONE
  const names = useNames(session.journal, threads)
  const total = sections.reduce((sum, section) => sum + unanswered(section.threads).length, 0)
  const here = unanswered(threads).length
  const others = sections.flatMap((section, place) =>
    place !== index && unanswered(section.threads).length > 0 ? [place] : [],
  )
  const next = others.find((place) => place > index) ?? others[0]
  return (
    <>
      <h2 aria-live="polite">
        {here > 0 ? words.comments(here) : total > 0 ? words.noComments : words.allDecided}
      </h2>
      <ul className="list stack grow room-comments">
        {threads.map((thread) => {
          const suggestion = suggestedText(thread)
          const remarks = [thread, ...thread.replies].filter((one) => one === thread || one.text)
          return (
            <li key={thread.id} data-thread={thread.id} className="stack gap-2">
              <blockquote>
                {suggestion ? (
                  <SuggestedChange doc={session.doc} suggested={thread} />
                ) : (
                  <span className="clamp">{thread.anchor?.quote}</span>
                )}
              </blockquote>
              {remarks.map(({ id, author, word, text }) => (
                <p key={id} className="prewrap">
                  <span className="soft">{word?.author || names.get(author)}</span> {text}
                </p>
              ))}
              <ThreadAnswer target={session} thread={thread} role={role} stage={stage} />
            </li>
          )
        })}
      </ul>
      {next !== undefined && (
        <Button onClick={() => show(next, 'mark')}>{words.nextComment(total - here)}</Button>
      )}
      {role === 'chair' && (
        <Button variant={total === 0 ? 'primary' : 'quiet'} aria-haspopup="dialog" onClick={onFreeze}>
          {submit}
        </Button>
      )}
    </>
  )
}
