import type { Editor } from '@tiptap/core'
import { useCallback, useEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react'
import { isAdoptionEvent } from '../../../shared/adoption/events.ts'
import { ProgressEvent } from '../../../shared/progress/events.ts'
import type { Block } from '../../../shared/plan/block.ts'
import type { BlockId, EventId } from '../../../shared/plan/ids.ts'
import type { Plan } from '../../../shared/plan/plan.ts'
import type { Thread } from '../../../shared/record/threads.ts'
import { threadAt } from '../../editor/comments/commentDecorations.ts'
import { scrollToThread, threadTop } from '../../editor/comments/commentExtension.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import type { Observable } from '../../lib/observable.ts'
import type { PlanSession } from '../../sync/planSession.ts'
import { useFragment } from '../../lib/router.ts'
import { arrange } from './arrange.ts'
import { NewComment } from './NewComment.tsx'
import { RefusedList } from './RefusedList.tsx'
import { ThreadCard } from './ThreadCard.tsx'
import { ThreadList } from './ThreadList.tsx'
import { useNames } from '../../ui/useNames.ts'
import { Button } from '../../ui/Button.tsx'
import { Checkbox } from '../../ui/Field.tsx'
import { useRights } from './useRights.ts'
import './comments.css'

/** When a resolved thread leaves the list, the focus goes to the next one, else to the choice of what is shown. */
function useFocusAfter() {
  const panel = useRef<HTMLDivElement>(null)
  const left = useRef<{ card: Element; next: Element | null } | null>(null)
  useEffect(() => {
    if (left.current === null) return
    const { card, next } = left.current
    // Not resolved yet; or it stays in the list and keeps the focus.
    if (card.isConnected && card.getAttribute('data-resolved') === 'false') return
    left.current = null
    if (card.isConnected || document.activeElement !== document.body) return
    const place = next?.isConnected === true ? next : panel.current?.querySelector('.comments-filter')
    place?.querySelector('button')?.focus()
  })
  const leaving = useCallback((thread: EventId): void => {
    const cards = [...(panel.current?.querySelectorAll('.thread') ?? [])]
    const at = cards.findIndex((card) => card.getAttribute('data-thread') === thread)
    const card = cards[at]
    if (card !== undefined) left.current = { card, next: cards[at + 1] ?? cards[at - 1] ?? null }
  }, [])
  return { panel, leaving }
}

type CommentsPanelProps = {
  commenting: Commenting
  session: PlanSession
  editor: Editor | null
  editable: boolean
  typed: { plan: Plan; blocks: readonly Block[] }
  onGo: (block: BlockId) => void
}

const useLive = <T,>({ subscribe, get }: Observable<T>): T => useSyncExternalStore(subscribe, get)

const FILTERS = ['open', 'unread', 'all'] as const

/** Whether the panel stands beside the text (plan.css). */
const wideScreen = matchMedia('(min-width: 1200px)')
const isWideScreen: Observable<boolean> = {
  get: () => wideScreen.matches,
  subscribe: (listener) => {
    wideScreen.addEventListener('change', listener)
    return () => wideScreen.removeEventListener('change', listener)
  },
}

const MINUTE_MS = 60_000

/** The time now, moving on by the minute. */
function useNow(): number {
  const [now, setNow] = useState(() => Date.now())
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), MINUTE_MS)
    return () => clearInterval(timer)
  }, [])
  return now
}

/** 评论: every thread in the order of the text, those whose words are gone after them, one's own refused ones first. */
export function CommentsPanel({ commenting, session, editor, editable, typed, onGo }: CommentsPanelProps) {
  const words = useMessages(commentWords)
  const { journal } = commenting
  const threads = useLive(journal.threads)
  const waiting = useLive(journal.waiting)
  const places = useLive(commenting.places)
  const active = useLive(commenting.active)
  const asked = useLive(commenting.asked)
  const chain = useLive(journal.chain)
  const isStored = useLive(journal.stored)
  const names = useNames(journal, threads)
  const rights = useRights(session, editable)
  const now = useNow()
  const [filter, setFilter] = useState<(typeof FILTERS)[number]>('open')
  const { panel, leaving } = useFocusAfter()
  const isWide = useLive(isWideScreen)
  const [wantsAligned, setWantsAligned] = useState(true)
  const isAligned = isWide && wantsAligned && threads.length > 0
  const topOf = useCallback(
    (thread: string) => editor && threadTop(editor, commenting, thread),
    [editor, commenting],
  )
  // The marks from when the panel opened: a card keeps its label while it is being read.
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

  const groups = useMemo(
    () => ({
      open: new Set(threads.filter(({ resolved }) => !resolved)),
      unread: new Set(threads.filter((thread) => commenting.isUnread(thread, marks))),
      all: new Set(threads),
    }),
    [threads, commenting, marks],
  )
  const { anchored, gone } = useMemo(
    () =>
      arrange(
        threads.filter((thread) => groups[filter].has(thread) || thread.id === active),
        places,
      ),
    [threads, groups, filter, active, places],
  )
  const headings = new Map(typed.plan.sections.map(({ block, heading }) => [block, heading]))
  const wordsOf = (block: BlockId): string => typed.blocks.find(({ id }) => id === block)?.text ?? ''

  const card = (thread: Thread) => {
    const place = places.get(thread.id)
    return (
      <ThreadCard
        thread={thread}
        place={place}
        heading={place?.kind === 'section' ? (headings.get(place.block) ?? wordsOf(place.block)) : null}
        commenting={commenting}
        names={names}
        rights={rights}
        now={now}
        isActive={thread.id === active}
        isUnread={groups.unread.has(thread)}
        isWaiting={waiting.some(
          ({ body, refused }) =>
            refused === null && body.kind !== 'reply' && 'thread' in body && body.thread === thread.id,
        )}
        onResolved={leaving}
        onGo={onGo}
      />
    )
  }
  const linked = new URLSearchParams(useFragment()).get('comment')
  const target = active !== null && active === linked && places.has(active) ? active : null
  useEffect(() => {
    if (editor !== null && target !== null) scrollToThread(editor, commenting, target)
  }, [editor, commenting, target])
  // A card is revealed again once the editor has found its place.
  const listProps = { active, asked: active === null || places.has(active) ? asked : -1, card }
  return (
    <div
      className="panel stack compact comments"
      data-aligned={isAligned}
      ref={panel}
      onClick={({ target }) => clearLabel(threadAt(target))}
    >
      {!isStored && <p className="warning-note">{words.notStored}</p>}
      {chain === 'broken' && <p className="warning-note">{words.broken}</p>}
      <RefusedList journal={journal} refused={refusals} />
      {rights.comment ? (
        <NewComment commenting={commenting} sections={typed.plan.sections} wordsOf={wordsOf} />
      ) : (
        // Of a deleted plan the page itself says so.
        !rights.isGone && (
          <p className="soft">{rights.role === 'reader' ? words.mayNotRole : words.mayNotStage}</p>
        )
      )}
      {threads.length === 0 ? (
        <div className="panel-empty">
          <p>{words.empty}</p>
          <p>{rights.comment ? words.emptyHint : words.emptyRead}</p>
        </div>
      ) : (
        <div className="row between gap-1 comments-tools">
          <div className="row comments-filter" role="group" aria-label={words.show}>
            {FILTERS.map((one) => (
              <Button key={one} small aria-pressed={filter === one} onClick={() => setFilter(one)}>
                {one === 'unread' ? `${words.unread} ${groups.unread.size}` : words[one](groups[one].size)}
              </Button>
            ))}
          </div>
          {isWide && <Checkbox label={words.align} checked={wantsAligned} onChange={setWantsAligned} />}
          {groups.unread.size > 0 && (
            <Button variant="link" small onClick={markAllRead}>
              {words.markAllRead}
            </Button>
          )}
        </div>
      )}
      {threads.length > 0 && anchored.length + gone.length === 0 && (
        <p className="soft">{filter === 'unread' ? words.noneUnread : words.noneOpen}</p>
      )}
      <ThreadList
        key={filter}
        label={words.list}
        threads={anchored}
        topOf={isAligned ? topOf : null}
        {...listProps}
      />
      {gone.length > 0 && (
        <section>
          <h2>{words.goneTitle}</h2>
          <ThreadList label={words.goneTitle} threads={gone} topOf={null} {...listProps} />
        </section>
      )}
      {chain === 'unchecked' && <p className="soft">{words.unchecked}</p>}
    </div>
  )
}
