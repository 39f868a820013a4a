import { useEffect, useRef, useState, useSyncExternalStore } from 'react'
import { MAX_COMMENT_LENGTH } from '#shared/plan/validation/limits.ts'
import { CommentDecision } from '#shared/record/consultation.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { Role, Stage } from '#shared/record/roles.ts'
import type { Thread } from '#shared/record/threads.ts'
import { audienceOfThread } from '#shared/record/visibility.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { answerKey } from '../../sync/record/recordStore.ts'
import { Button } from '../../ui/Button.tsx'
import { CopyButton } from '../../ui/CopyButton.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { TextArea } from '../../ui/Field.tsx'
import { submitOnCtrlEnter } from '../../ui/submitOnCtrlEnter.ts'
import { AudienceLabel } from '../../ui/ThreadAudience.tsx'
import { useMe } from '../../ui/useMe.ts'
import { useUserNames } from '../../ui/useNames.ts'
import { useTask } from '../../ui/useTask.ts'
import { consultationWords } from './messages.ts'
import type { AcceptTarget } from '../../editor/comments/acceptSuggestion.ts'
import { Form } from '../../ui/Form.tsx'
import { sendAnswer } from './sendAnswer.ts'
import './consultation.css'

type Props = {
  target: AcceptTarget
  thread: Thread
  role: Role
  stage: Stage
  /** False shows an existing answer, but offers no first one. */
  isOffered?: boolean
  onAnswered?: (decision: CommentDecision) => void
}

/** A thread's one decision. 采纳 takes a click; the others ask for a reason, which starts as the user's reply. */
export function ThreadAnswer({ target, thread, role, stage, isOffered = true, onAnswered }: Props) {
  const { journal } = target
  const { user } = useMe()
  const words = useMessages(consultationWords)
  const common = useMessages(commonWords)
  const { decisions } = useMessages(REPORT_WORDS)
  const answer = useSyncExternalStore(journal.state.subscribe, () =>
    journal.state.get().consultation.answers.get(thread.id),
  )
  const names = useUserNames(journal, answer ? [answer.author] : [])
  const root = useRef<HTMLDivElement>(null)
  const task = useTask()
  const key = answerKey(thread.id)
  const draft = useSyncExternalStore(journal.drafts.subscribe, () => journal.drafts.get().get(key))
  // The reason is stored on this device like a reply. An empty one is no draft, so the open form is remembered here.
  const [chosen, setChosen] = useState(
    () => CommentDecision.options.find((one) => journal.drafts.isBegun(`${key} ${one}`)) ?? null,
  )
  const [takesFocus, setTakesFocus] = useState(false)
  const picked = draft?.decision ?? chosen
  // A card that is drawn anew in another layout reopens the form.
  useEffect(() => (picked ? journal.drafts.show(`${key} ${picked}`) : undefined), [journal, key, picked])
  const form = picked === null ? null : { decision: picked, text: draft?.text ?? '' }
  const setForm = (next: typeof form): void => {
    setChosen(next?.decision ?? null)
    setTakesFocus(true)
    journal.keepDraft({ key, anchor: null, text: '', ...next })
  }
  const [isStale, setStale] = useState(false)
  // The card itself shows that a suggestion was accepted.
  const isShown = answer !== undefined && (isOffered || !(thread.accepted && answer.text === ''))
  const isErased = thread.text === null && thread.replies.length === 0
  const mayDecide = mayWrite(role, stage) && (isOffered || isShown) && !isErased
  if (!isShown && !mayDecide && form === null) return null

  const unsentReply = (): string | undefined => journal.drafts.get().get(thread.id)?.text.trim() || undefined
  const close = (): void => {
    setForm(null)
    root.current?.focus()
  }
  const send = (decision: CommentDecision, text: string): void =>
    task.run(async () => {
      const left = await sendAnswer(target, [thread], { decision, text }, isStale ? [thread] : [])
      setStale(left.length > 0)
      if (left.length > 0) return
      const reply = unsentReply()
      if (reply !== undefined && text.includes(reply))
        journal.keepDraft({ key: thread.id, text: '', anchor: null })
      close()
      onAnswered?.(decision)
    })
  const choose = (decision: CommentDecision): void => {
    if (form !== null) setForm({ ...form, decision })
    // An unsent reply may be meant as the answer, or only as thanks. The form lets her say which.
    else if (decision === 'accepted' && unsentReply() === undefined) send(decision, '')
    else {
      const sent = thread.replies.findLast(({ author, word }) => author === user.id && !word)?.text
      setForm({ decision, text: unsentReply() ?? sent ?? '' })
    }
  }
  const needsReason = form?.decision !== 'accepted'
  const submit = (): void => {
    if (form !== null && mayDecide) send(form.decision, form.text.trim())
  }
  return (
    <div
      ref={root}
      tabIndex={-1}
      className="stack gap-2 thread-decision"
      data-choosing={!isShown && form === null}
    >
      {isShown && (
        <div className="note thread-answer" data-decision={answer.decision}>
          <p className="prewrap">
            <strong>{decisions[answer.decision]}</strong> ·{' '}
            {answer.at === null ? words.unsent : names.get(answer.author)}
            {answer.text && `\n${answer.text}`}
          </p>
          {mayDecide && form === null && (
            <Button
              variant="quiet"
              small
              onClick={() => setForm({ decision: answer.decision, text: answer.text })}
            >
              {words.changeAnswer}
            </Button>
          )}
        </div>
      )}
      {mayDecide && (answer === undefined || form !== null) && (
        <div className="row gap-1" role="group" aria-label={words.decide}>
          {CommentDecision.options.map((decision) => (
            <Button
              key={decision}
              small
              variant={decision === (form?.decision ?? 'accepted') ? 'secondary' : 'quiet'}
              aria-pressed={form === null ? undefined : decision === form.decision}
              // The second click of a double click would confirm the warning unread, or hit the next card.
              onClick={({ detail }) => detail < 2 && choose(decision)}
            >
              {words.choices[decision]}
            </Button>
          ))}
        </div>
      )}
      {isStale && (
        <p className="warning-note" role="alert">
          {words.wordsChanged}
        </p>
      )}
      <ErrorNote error={task.error} />
      {form !== null && (
        <Form className="stack gap-2" onSubmit={submit} onKeyDown={submitOnCtrlEnter}>
          <TextArea
            autoFocus={takesFocus}
            label={needsReason ? words.reason : words.note}
            maxLength={MAX_COMMENT_LENGTH}
            value={form.text}
            onChange={(text) => setForm({ ...form, text })}
          />
          <div className="row">
            <AudienceLabel audience={audienceOfThread(journal.state.get(), thread.id)} />
          </div>
          {!mayDecide && (
            <p className="warning-note" role="alert">
              {words.cannotAnswer}
            </p>
          )}
          <div className="row end">
            {!mayDecide && <CopyButton small text={form.text} />}
            <Button variant="quiet" small onClick={close}>
              {common.cancel}
            </Button>
            <Button
              type="submit"
              variant="primary"
              small
              disabled={!mayDecide || (needsReason && form.text.trim() === '')}
            >
              {words.answer}
            </Button>
          </div>
        </Form>
      )}
    </div>
  )
}
