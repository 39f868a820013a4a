import type { Editor } from '@tiptap/core'
import { useCallback, useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import type { BlockId, EventId } from '#shared/plan/ids.ts'
import { isAdoptionEvent } from '#shared/record/adoption/events.ts'
import { unanswered } from '#shared/record/consultation/progress.ts'
import { mayComment } from '#shared/record/permissions.ts'
import { ProgressEvent } from '#shared/record/progress/events.ts'
import type { Thread } from '#shared/record/threads.ts'
import { threadAt } from '../../editor/comments/commentDecorations.ts'
import { scrollToThread } from '../../editor/comments/commentExtension.ts'
import { type Commenting, NEW } from '../../editor/comments/commenting.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Observable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useFragment } from '../../lib/router.ts'
import { CommentsTools, type Filter } from './CommentsTools.tsx'
import { NewComment } from './NewComment.tsx'
import { RefusedList } from './RefusedList.tsx'
import { RevisionBar } from './RevisionBar.tsx'
import { ThreadCard } from './ThreadCard.tsx'
import { groupAt, groupsOf, groupTargetedAt, type TypedText } from './threadGroups.ts'
import { type Row, ThreadList } from './ThreadList.tsx'
import { Button } from '../../ui/Button.tsx'
import { useIsVolatile } from '../../ui/useIsVolatile.ts'
import { useNames } from '../../ui/useNames.ts'
import { useNow } from '../../ui/useNow.ts'
import { openNextUnanswered, useAnswering } from './useAnswering.ts'
import { useFocusAfterResolve } from './useFocusAfterResolve.ts'
import { useSortedThreads, useWriting } from './useWriting.ts'
import { useRights } from './useRights.ts'
import './comments.css'

type CommentsPanelProps = {
  commenting: Commenting
  session: PlanSession
  editor: Editor | null
  editable: boolean
  typed: TypedText
  onGo: (block: BlockId) => void
}

const useObservable = <T,>({ subscribe, get }: Observable<T>): T => useSyncExternalStore(subscribe, get)

/** 意见: the user's rejected comments, then the threads by section in text order, then those whose text was deleted. */
export function CommentsPanel({ commenting, session, editor, editable, typed, onGo }: CommentsPanelProps) {
  const words = useMessages(commentWords)
  const { journal } = commenting
  const threads = useObservable(journal.threads)
  const waiting = useObservable(journal.waiting)
  const places = useObservable(commenting.places)
  const active = useObservable(commenting.active)
  const focusRequest = useObservable(commenting.asked)
  const chain = useObservable(journal.chain)
  const isProjected = useObservable(journal.isProjected)
  const isVolatile = useIsVolatile(journal)
  const names = useNames(journal, threads)
  const rights = useRights(session, editable)
  const now = useNow()
  const writing = useWriting(journal)
  const isAnswering = useObservable(commenting.answering) > 0
  const toAnswer = isAnswering ? unanswered(threads).length : 0
  useAnswering(commenting, editor, threads)
  const [chosen, setFilter] = useState<Filter | null>(null)
  // Once the text is frozen, the threads are a record.
  const filter = chosen ?? (mayComment('chair', rights.stage) ? 'open' : 'all')
  const { panel, moveFocus } = useFocusAfterResolve()
  const onResolved = useCallback(
    (thread: EventId, isDone: boolean): void => {
      moveFocus(thread)
      if (isDone && commenting.answering.get() > 0) openNextUnanswered(commenting, thread)
    },
    [moveFocus, commenting],
  )
  // A snapshot of the read marks, so that a card keeps its unread label while it is being read.
  const [marks, setMarks] = useState(commenting.readMarks.get)
  const markAllRead = (): void => {
    commenting.markRead(threads)
    setMarks(commenting.readMarks.get())
  }
  const clearLabel = (id: string | null): void => {
    const read = id === null ? undefined : commenting.readMarks.get()[id]
    if (id !== null && read !== undefined && filter !== 'unread') setMarks({ ...marks, [id]: read })
  }

  // Refused votes are shown above the text, and refused reports with the progress.
  const refusals = waiting.filter(
    ({ body, refused }) =>
      refused !== null && !isAdoptionEvent(body) && !ProgressEvent.safeParse(body).success,
  )
  const refusalCount = refusals.length
  useEffect(() => {
    const scroller = panel.current?.closest('.plan-panel')
    if (refusalCount > 0) scroller?.scrollTo(0, 0)
    // The other tabs share this scroller.
    return () => scroller?.scrollTo(0, 0)
  }, [panel, refusalCount])

  const filtered = useMemo(
    () => ({
      open: new Set(threads.filter(({ resolved }) => !resolved)),
      unread: new Set(threads.filter((thread) => commenting.isUnread(thread, marks))),
      all: new Set(threads),
    }),
    [threads, commenting, marks],
  )
  const listed = useMemo(() => {
    const unsent = new Set(writing.unsent)
    const shown = threads.filter((one) => filtered[filter].has(one) || one.id === active || unsent.has(one))
    return [...new Set([...shown, ...unsent])]
  }, [threads, filtered, filter, active, writing.unsent])
  const { anchored, gone } = useSortedThreads(listed, places, writing.current)
  const { drafts } = journal
  const isWriting = useSyncExternalStore(drafts.subscribe, () => Boolean(drafts.get().get(NEW)?.anchor))

  const card = (thread: Thread) => {
    const place = places.get(thread.id)
    const part = groupTargetedAt(typed, place)
    return (
      <ThreadCard
        thread={thread}
        place={place}
        // A month's card quotes the month, which sets it apart from the cards of its items.
        heading={part && part.kind !== 'month' ? part.heading || words.whole : null}
        commenting={commenting}
        names={names}
        rights={rights}
        now={now}
        isActive={thread.id === active}
        isUnread={filtered.unread.has(thread)}
        isWaiting={waiting.some(
          ({ body, refused }) =>
            refused === null && body.kind !== 'reply' && 'thread' in body && body.thread === thread.id,
        )}
        onResolved={onResolved}
        onGo={onGo}
      />
    )
  }
  const { byBlock } = groupsOf(typed)
  const rows = anchored.map((thread): Row => ({
    id: thread.id,
    // A card that is being written in stays under its heading when its words are deleted.
    group:
      groupAt(typed, places.get(thread.id)) ?? (thread.anchor ? byBlock.get(thread.anchor.block) : undefined),
    content: card(thread),
  }))
  const goneRows = gone.map((thread): Row => ({ id: thread.id, group: undefined, content: card(thread) }))
  if (isWriting) {
    // The form heads its section's threads.
    const group = groupAt(typed, places.get(NEW))
    const next = group ? rows.findIndex((row) => (row.group?.order ?? Infinity) >= group.order) : 0
    const content = <NewComment rights={rights} commenting={commenting} text={typed} />
    rows.splice(next < 0 ? rows.length : next, 0, { id: NEW, group, content })
  }
  const linked = new URLSearchParams(useFragment()).get('comment')
  const target = active !== null && active === linked && places.has(active) ? active : null
  useEffect(() => {
    if (editor !== null && target !== null) scrollToThread(editor, commenting, target)
  }, [editor, commenting, target])
  // A card is revealed again once the editor has found its place.
  const listProps = {
    active: active ?? (isAnswering ? null : NEW),
    focusRequest: places.has(active ?? NEW) ? focusRequest : -1,
    onGo,
  }
  return (
    <div
      className="panel stack compact comments"
      ref={panel}
      onClick={({ target }) => clearLabel(threadAt(target))}
      onClickCapture={({ target }) => {
        const thread = isAnswering ? threadAt(target) : null
        if (thread !== null) commenting.active.set(thread)
      }}
      onFocus={writing.onFocus}
    >
      {isVolatile && <p className="warning-note">{words.notStored}</p>}
      {chain === 'broken' && <p className="warning-note">{words.broken}</p>}
      {!isProjected && <RefusedList journal={journal} refused={refusals} />}
      <CommentsTools
        {...{ session, commenting, rights, filter }}
        counts={{ open: filtered.open.size, unread: filtered.unread.size, all: threads.length }}
        hasInternal={[...filtered.open].some(({ internal }) => internal)}
        onFilter={setFilter}
        onMarkAllRead={markAllRead}
        mayBegin={rights.comment && !isWriting && typed.blocks.length > 0}
      />
      {toAnswer > 0 && (
        <div className="row between comments-answering">
          <span role="status">{words.toAnswer(toAnswer)}</span>
          <Button small onClick={() => openNextUnanswered(commenting, active)}>
            {words.next}
          </Button>
        </div>
      )}
      <RevisionBar threads={threads} commenting={commenting} editable={editable} />
      {/* The page already has a notice for a deleted plan. */}
      {!rights.comment && !rights.isGone && (
        <p className="soft">{rights.role === 'reader' ? words.mayNotRole : words.mayNotStage}</p>
      )}
      {threads.length + listed.length === 0 && !isWriting && (
        <div className="panel-empty">
          <p>{words.empty}</p>
          <p>{rights.comment ? words.emptyHint : words.emptyRead}</p>
        </div>
      )}
      {threads.length > 0 && rows.length + gone.length === 0 && (
        <p className="soft">{filter === 'unread' ? words.noneUnread : words.noneOpen}</p>
      )}
      <ThreadList key={chosen} label={words.list} rows={rows} {...listProps} />
      {gone.length > 0 && (
        <section>
          <h3 className="thread-group">{words.goneTitle}</h3>
          <ThreadList label={words.goneTitle} rows={goneRows} {...listProps} />
        </section>
      )}
    </div>
  )
}
