import { useEffect, useMemo, useState } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { isAdoptionEvent } from '#shared/record/adoption/events.ts'
import { mayComment } from '#shared/record/permissions.ts'
import { ProgressEvent } from '#shared/record/progress/events.ts'
import type { Thread } from '#shared/record/threads.ts'
import { threadAt } from '../../editor/comments/commentDecorations.ts'
import { isNewCommentKey, useNewKeys } from '../../editor/comments/newComments.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { useObservable } from '../../lib/useObservable.ts'
import { CommentsTools, type CommentFilter } from './CommentsTools.tsx'
import { NewComment } from './NewComment.tsx'
import { RefusedList } from './RefusedList.tsx'
import { RevisionBar } from './RevisionBar.tsx'
import { comparePlaces } from './sortThreads.ts'
import { ThreadCard } from './ThreadCard.tsx'
import { groupAt, groupsOf } from './threadGroups.ts'
import { type ThreadListRow, ThreadList } from './ThreadList.tsx'
import { useFocusAfterResolve } from './useFocusAfterResolve.ts'
import { type CommentsProps, useThreadCards } from './useThreadCards.tsx'
import { useSortedThreads, useWriting } from './useWriting.ts'

type Props = CommentsProps & {
  /** Beside the table, which has many controls of its own, cards are short until chosen. */
  isCompact: boolean
}

/** 意见: the user's rejected comments, then the threads by section in text order, then those whose text was deleted. */
export function CommentsPanel({ isCompact, ...props }: Props) {
  const { commenting, session, editable, typed, onGo } = props
  const words = useMessages(commentWords)
  const { journal } = commenting
  const threads = useObservable(journal.threads)
  const waiting = useObservable(journal.waiting)
  const places = useObservable(commenting.places)
  const active = useObservable(commenting.active)
  const focusRequest = useObservable(commenting.asked)
  const isProjected = useObservable(journal.isProjected)
  const { rights, propsOf, warnings } = useThreadCards(props)
  const writing = useWriting(journal)
  const [chosen, setFilter] = useState<CommentFilter | null>(null)
  // Once the text is frozen, the threads are a record.
  const filter = chosen ?? (mayComment('chair', rights.stage) ? 'open' : 'all')
  const { panel, moveFocus } = useFocusAfterResolve()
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
  const forms = useNewKeys(journal).split(',').filter(isNewCommentKey)
  const isWriting = forms.length > 0
  const current = useObservable(commenting.chosen)

  const card = (thread: Thread) => (
    <ThreadCard
      {...propsOf(thread)}
      isListed
      isShort={isCompact && thread.id !== active && !writing.unsent.includes(thread)}
      isUnread={filtered.unread.has(thread)}
      onResolved={moveFocus}
    />
  )
  const { byBlock } = groupsOf(typed)
  const rows = anchored.map((thread): ThreadListRow => ({
    id: thread.id,
    // A card that is being written in stays under its heading when its words are deleted.
    group:
      groupAt(typed, places.get(thread.id)) ?? (thread.anchor ? byBlock.get(thread.anchor.block) : undefined),
    content: card(thread),
  }))
  const goneRows = gone.map((thread): ThreadListRow => ({
    id: thread.id,
    group: undefined,
    content: card(thread),
  }))
  for (const key of forms.toSorted((a, b) => comparePlaces(places.get(b), places.get(a)))) {
    // A form heads its section's threads.
    const group = groupAt(typed, places.get(key))
    const next = group ? rows.findIndex((row) => (row.group?.order ?? Infinity) >= group.order) : 0
    const content = (
      <NewComment
        draftKey={key}
        rights={rights}
        commenting={commenting}
        text={typed}
        focus={key === current ? focusRequest : null}
      />
    )
    rows.splice(next < 0 ? rows.length : next, 0, { id: key, group, content })
  }
  // A card is revealed again once the editor has found its place.
  const listProps = {
    active: current,
    focusRequest: current !== null && places.has(current) ? focusRequest : -1,
    onGo: isCompact ? undefined : (block: BlockId) => onGo(block, false),
  }
  const choose = (target: EventTarget): void => {
    const thread = isCompact ? threadAt(target) : null
    if (thread !== null) commenting.active.set(thread)
  }
  return (
    <div
      className="panel stack compact comments"
      ref={panel}
      onClick={({ target }) => clearLabel(threadAt(target))}
      onClickCapture={({ target }) => choose(target)}
      onFocus={(event) => {
        writing.onFocus(event)
        if (event.target.matches(':focus-visible')) choose(event.target)
      }}
    >
      {warnings}
      {!isProjected && <RefusedList journal={journal} refused={refusals} />}
      <CommentsTools
        {...{ session, commenting, rights, filter, isCompact }}
        counts={{ open: filtered.open.size, unread: filtered.unread.size, all: threads.length }}
        hasInternal={[...filtered.open].some(({ internal }) => internal)}
        onFilter={setFilter}
        onMarkAllRead={markAllRead}
        mayBegin={rights.comment && !isWriting && typed.blocks.length > 0}
      />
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
