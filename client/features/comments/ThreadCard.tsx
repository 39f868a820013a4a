import { memo, useRef, useState, useSyncExternalStore } from 'react'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { type CommentDecision, threadDecision } from '#shared/record/consultation.ts'
import { isOpinion } from '#shared/record/threadOutcomes.ts'
import { REPORT_WORDS } from '#shared/record/consultation/words.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { quoteOf, type Remark, suggestedText, type Thread } from '#shared/record/threads.ts'
import { audienceOfThread } from '#shared/record/visibility.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { ThreadAnswer } from '../consultation/ThreadAnswer.tsx'
import { useCardId } from '../../editor/comments/cardId.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { takeBackWordings } from '../../editor/comments/takeBackWording.ts'
import { commentWords } from './messages.ts'
import { disagreementWords } from '../../i18n/disagreements.ts'
import { useMessages } from '../../i18n/messages.ts'
import { CommentForm } from './CommentForm.tsx'
import type { Names } from './mentions.ts'
import { OpenThreadButton } from './OpenThreadButton.tsx'
import { RemarkView } from './RemarkView.tsx'
import { Suggestion } from './Suggestion.tsx'
import { SuggestedChange } from './SuggestedChange.tsx'
import { useDisagreement } from './useDisagreement.ts'
import { useMarkRead } from './useMarkRead.ts'
import type { Rights } from './useRights.ts'
import { Button } from '../../ui/Button.tsx'
import { ErrorNote } from '../../ui/ErrorNote.tsx'
import { usePlanLang } from '../../ui/planLang.ts'
import { InternalMark } from '../../ui/ThreadAudience.tsx'
import { useTask } from '../../ui/useTask.ts'

/** Only a quote's first lines are shown, but the browser would lay out all of it. */
const MAX_QUOTE_LENGTH = 2_000

export type ThreadCardProps = {
  thread: Thread
  /** Only the list quotes the passage. */
  isListed: boolean
  /** A short card has no replies and no buttons. */
  isShort: boolean
  place: ResolvedAnchor | undefined
  /** For a comment on a whole section, which has no quote: the heading that it is listed under. */
  heading: string | null
  /** For a comment on a month: its heading today, which may have been retyped. */
  month: string | null
  commenting: Commenting
  names: Names
  rights: Rights
  now: number
  isActive: boolean
  isUnread: boolean
  /** A change of its status is in the outbox. */
  isWaiting: boolean
  onGo: (block: BlockId, isEditing?: boolean) => void
  /** It was resolved and may leave the list. Unless `isDone`, the text still has to be changed by hand. */
  onResolved: ((thread: EventId, isDone: boolean) => void) | undefined
}

/** One thread: its quote, remarks and actions. */
export const ThreadCard = memo(function ThreadCard(props: ThreadCardProps) {
  const { thread, place, heading, commenting, names, rights, now, isActive, isUnread, isWaiting } = props
  const { isListed, isShort } = props
  const { journal } = commenting
  const words = useMessages(commentWords)
  const disagrees = useMessages(disagreementWords)
  const lang = usePlanLang()
  const card = useRef<HTMLElement>(null)
  const report = useMessages(REPORT_WORDS)
  const replyButton = useRef<HTMLButtonElement>(null)
  // A restored draft is shown without taking the focus.
  const [reply, setReply] = useState<'closed' | 'restored' | 'opened'>(
    journal.drafts.isBegun(thread.id) ? 'restored' : 'closed',
  )
  const hasDraft = useSyncExternalStore(journal.drafts.subscribe, () => journal.drafts.get().has(thread.id))
  const obstacle = thread.text === null ? 'erased' : rights.comment ? null : 'closed'
  // A reply that the chair erases while its author is editing it keeps its form.
  const [edited, setEdited] = useState<Remark | null>(null)
  const isEditedGone = edited !== null && ![thread, ...thread.replies].some(({ id }) => id === edited.id)
  const replies = isEditedGone ? [...thread.replies, { ...edited, text: null }] : thread.replies
  const decision = useSyncExternalStore(
    journal.state.subscribe,
    () => journal.state.get().consultation.answers.get(thread.id)?.decision,
  )
  const audience = useSyncExternalStore(journal.state.subscribe, () =>
    audienceOfThread(journal.state.get(), thread.id),
  )
  const quote = heading ?? props.month ?? quoteOf(thread).slice(0, MAX_QUOTE_LENGTH)
  const name = names.get(thread.author) ?? words.unknown
  const isOrphaned = place?.kind === 'orphan'
  const mentionsMe = [thread, ...thread.replies].some(({ mentions }) => mentions?.some(rights.owns))
  const needsAnswer = rights.isConsulted && isOpinion(thread)
  const isSuggestion = suggestedText(thread) !== null
  const closeLabel = !isSuggestion ? words.resolve : rights.edit ? words.decline : words.withdraw
  const cardId = useCardId(commenting, thread.id)
  useMarkRead(card, commenting, thread, isShort)
  // An empty reply would otherwise take the focus when the card is chosen again.
  if (isShort && reply !== 'closed') setReply('closed')

  const closing = useTask()
  const printed = threadDecision(thread, decision && { decision })
  const disagreement = useDisagreement(commenting.doc, thread, rights.edit ? printed : null)

  const onResolved = (): void => props.onResolved?.(thread.id, true)
  const onSettled = (isDone: boolean): void => {
    // The card stays beside the words that are to be changed.
    if (!isDone) commenting.active.set(thread.id)
    props.onResolved?.(thread.id, isDone)
  }
  const isTakenBack = (): boolean => !journal.state.get().threads.byId.get(thread.id)?.applied
  const onAnswered = (answer: CommentDecision): void => {
    if (!journal.drafts.get().has(thread.id)) setReply('closed')
    onSettled(answer === 'rejected' ? isTakenBack() : answer === 'accepted' && isSuggestion)
  }
  const close = async (): Promise<void> => {
    const declines = isSuggestion && rights.edit
    const body = { kind: 'resolve', thread: thread.id, ...(declines && { declines }) } as const
    const isDone =
      !(declines && thread.applied) || (await takeBackWordings(commenting, [thread.id], () => body))
    journal.propose(body)
    onSettled(isDone)
  }
  const awaitsEdit =
    !disagreement &&
    (decision === 'accepted' || decision === 'partly-accepted') &&
    !thread.accepted &&
    place?.kind === 'range' &&
    !place.changed &&
    !place.isLineEdited &&
    mayWrite(rights.role, rights.stage)
  const onGo = (isEditing: boolean): void => {
    commenting.active.set(thread.id)
    commenting.isSheetOpen.set(true)
    if (place !== undefined && place.kind !== 'orphan') props.onGo(place.block, isEditing)
  }
  const closeReply = (): void => {
    const next = replyButton.current ?? card.current
    next?.focus()
    setReply('closed')
  }
  const remark = (one: Remark) => (
    <RemarkView
      key={one.id}
      isShort={isShort}
      remark={one}
      journal={journal}
      names={names}
      now={now}
      card={card}
      audience={audience}
      isOwn={rights.owns(one.author)}
      obstacle={rights.comment ? (thread.resolved ? 'resolved' : null) : 'closed'}
      onEditing={setEdited}
      mayErase={rights.owns(one.author) || (rights.role === 'chair' && !rights.isGone)}
    />
  )
  const summary = (
    <>
      {isSuggestion && (
        <div className="clamp suggestion">
          <SuggestedChange doc={commenting.doc} suggested={thread} isLabelled />
        </div>
      )}
      {replies.length > 0 && <p className="hint">{words.replies(replies.length)}</p>}
    </>
  )
  const details = (
    <>
      <Suggestion
        thread={thread}
        commenting={commenting}
        mayAccept={rights.edit}
        needsAnswer={needsAnswer}
        onAccepted={onResolved}
      />
      {replies.length > 0 && <div className="thread-replies">{replies.map(remark)}</div>}
      <div className="row gap-1 thread-foot">
        <ThreadAnswer
          target={commenting}
          thread={thread}
          role={rights.isGone ? 'reader' : rights.role}
          stage={rights.stage}
          isOffered={needsAnswer}
          onAnswered={onAnswered}
        />
        {(awaitsEdit || (disagreement && !isOrphaned)) && (
          <Button variant="quiet" small onClick={() => onGo(true)}>
            {words.editText}
          </Button>
        )}
        {rights.resolve(thread) && (thread.resolved || !needsAnswer) && (
          <Button
            variant="quiet"
            small
            onClick={({ detail }) => {
              // The second click of a double click would land on the next card.
              if (detail > 1) return
              if (thread.resolved) journal.propose({ kind: 'reopen', thread: thread.id })
              else closing.run(close)
            }}
          >
            {thread.resolved ? words.reopen : closeLabel}
          </Button>
        )}
        {obstacle === null && (
          <Button
            ref={replyButton}
            variant="quiet"
            small
            aria-expanded={reply !== 'closed'}
            onClick={() => setReply(reply === 'closed' ? 'opened' : 'closed')}
          >
            {words.reply}
          </Button>
        )}
        <OpenThreadButton thread={thread} journal={journal} rights={rights} />
      </div>
      <ErrorNote error={closing.error} />
      {(reply !== 'closed' || (obstacle !== null && hasDraft)) && (
        <CommentForm
          journal={journal}
          draftKey={thread.id}
          audience={audience}
          label={words.reply}
          send={words.sendReply}
          obstacle={obstacle}
          onCancel={obstacle === null ? undefined : closeReply}
          onSend={(content) => {
            journal.propose({ kind: 'reply', thread: thread.id, ...content })
            // Otherwise the card would leave the list with the reply.
            if (thread.resolved) commenting.active.set(thread.id)
            closeReply()
          }}
          focus={reply === 'opened' ? 0 : null}
        />
      )}
    </>
  )
  return (
    <article
      ref={card}
      id={cardId}
      role="comment"
      tabIndex={isListed && !isShort ? -1 : 0}
      data-short={isShort}
      className="box padded thread"
      data-thread={thread.id}
      data-active={isActive}
      data-resolved={thread.resolved}
      aria-label={words.thread(name, quote)}
    >
      {isUnread && (
        <span className="thread-unread" role="img" aria-label={words.unread} title={words.unread} />
      )}
      {isOrphaned && thread.anchor !== null && (
        <>
          <p className="soft">{words.gone}</p>
          <blockquote className="clamp thread-quote" lang={lang}>
            {quote}
          </blockquote>
        </>
      )}
      {isListed && isShort && !isOrphaned && heading === null && (
        <blockquote className="truncate thread-quote" lang={lang}>
          {quote}
        </blockquote>
      )}
      {isListed && !isShort && !isOrphaned && thread.anchor !== null && heading === null && (
        <Button
          variant="bare"
          className="clamp thread-quote"
          aria-label={words.goTo(quote)}
          onClick={() => onGo(false)}
        >
          <span lang={lang}>{quote}</span>
        </Button>
      )}
      <div className="row gap-1">
        {thread.internal && <InternalMark />}
        {mentionsMe && <span className="panel-chip">{words.mentionsMe}</span>}
        {thread.resolved && !(rights.isConsulted && decision) && (
          <span className="panel-chip">
            {thread.accepted && printed === 'accepted'
              ? words.acceptedBy(names.get(thread.accepted.author) ?? words.unknown)
              : needsAnswer && thread.outcome !== 'declined'
                ? report.resolved
                : isSuggestion
                  ? words.declined
                  : words.resolved}
          </span>
        )}
        {place?.kind === 'range' && place.changed && !thread.accepted && (
          <span className="panel-chip tone-warn">{words.changed}</span>
        )}
        {awaitsEdit && <span className="panel-chip tone-warn">{words.awaitsEdit}</span>}
        {isWaiting && <span className="panel-chip tone-warn">{words.waiting}</span>}
      </div>
      {disagreement && (
        <p className="warning-note" role="status">
          {disagrees[disagreement.text](report.decisions[disagreement.decision])}
        </p>
      )}
      {remark(thread)}
      {isShort ? summary : details}
    </article>
  )
})
