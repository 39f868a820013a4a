import { type ReactNode, useEffect, useEffectEvent, useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import type { EventId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import { commentWords } from './messages.ts'
import { useMessages } from '../../i18n/messages.ts'
import { firstBelow, scrollCardToAnchor, spaceCards, type TopOf } from './alignCards.ts'
import { Button } from '../../ui/Button.tsx'

const PAGE_SIZE = 30
/** Cards rendered on either side of the one in view, at least. */
const OVERSCAN = 8

type ThreadListProps = {
  label: string
  threads: readonly Thread[]
  active: EventId | null
  /** The active card is brought into view when this changes. */
  focusRequest: number
  /** If set, cards align with their quoted text and follow its scrolling. */
  topOf: TopOf | null
  card: (thread: Thread) => ReactNode
}

const textScroller = (): Element | null => document.querySelector('.plan-main')

/** Renders a window of the threads, so that thousands cost no more than thirty. */
export function ThreadList({ label, threads, active, focusRequest, topOf, card }: ThreadListProps) {
  const words = useMessages(commentWords)
  const list = useRef<HTMLUListElement>(null)
  const [range, setRange] = useState({ from: 0, to: PAGE_SIZE })
  // Stays mounted when new comments shift the window.
  const [focused, setFocused] = useState<EventId | null>(null)
  const from = Math.max(0, Math.min(range.from, threads.length - PAGE_SIZE))
  const to = Math.min(range.to, threads.length)
  const activeIndex = threads.findIndex(({ id }) => id === active)
  const panelOf = () => list.current?.closest('.plan-panel')

  // No card moves while the user writes in one.
  const isWriting = (): boolean => panelOf()?.querySelector('.thread textarea:focus') instanceof Element

  const updateSpacing = (): void => {
    const [text, panel] = [textScroller(), panelOf()]
    if (isWriting()) return
    if (list.current && text && panel && topOf) spaceCards(list.current, text, panel, topOf)
  }
  const reveal = (index: number, keepVisible: boolean): void => {
    const [thread, panel] = [threads[index], panelOf()]
    if (!thread || !list.current || !panel || isWriting()) return
    const start = Math.max(0, index - OVERSCAN)
    if (index < from || Math.min(index + OVERSCAN, threads.length) > to)
      flushSync(() => setRange({ from: start, to: start + PAGE_SIZE }))
    updateSpacing()
    scrollCardToAnchor(list.current, panel, thread.id, topOf?.(thread.id) ?? null, keepVisible)
  }
  const followScroll = (keepVisible: boolean): void => {
    const view = textScroller()?.getBoundingClientRect()
    if (!view || !topOf || panelOf()?.querySelector('textarea:focus, .comments-new, .comments-refused'))
      return
    const top = active === null || activeIndex < 0 ? null : topOf(active)
    const isActiveInView = top !== null && top >= view.top && top < view.bottom
    reveal(isActiveInView ? activeIndex : firstBelow(threads, topOf, view.top), keepVisible)
    // At the start of the text, show the panel's own start with its notices.
    if (!isActiveInView && textScroller()?.scrollTop === 0) panelOf()?.scrollTo(0, 0)
  }
  const onLayout = useEffectEvent(updateSpacing)
  const onScroll = useEffectEvent(() => followScroll(false))
  const onFocusRequest = useEffectEvent(() =>
    activeIndex < 0 ? active === null && followScroll(true) : reveal(activeIndex, true),
  )

  useEffect(() => {
    const text = textScroller()
    if (topOf === null || text === null || list.current === null || threads.length === 0) return undefined
    let frame = 0
    const observer = new ResizeObserver(() => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => onLayout())
    })
    for (const element of [list.current.parentElement, ...text.children])
      if (element) observer.observe(element)
    const listener = (): void => onScroll()
    text.addEventListener('scroll', listener)
    return () => {
      cancelAnimationFrame(frame)
      observer.disconnect()
      text.removeEventListener('scroll', listener)
    }
  }, [topOf, threads])

  const request = threads.length === 0 ? null : [focusRequest, active, activeIndex < 0, topOf === null].join()
  useEffect(() => {
    if (request === null) return undefined
    const frame = requestAnimationFrame(() => onFocusRequest())
    return () => cancelAnimationFrame(frame)
  }, [request])

  return (
    <>
      {from > 0 && (
        <Button small onClick={() => setRange({ from: from - PAGE_SIZE, to })}>
          {words.earlier(from)}
        </Button>
      )}
      <ul ref={list} className="list stack threads" aria-label={label}>
        {threads
          .filter(({ id }, index) => (index >= from && index < to) || id === focused || id === active)
          .map((thread) => (
            <li key={thread.id} data-id={thread.id} onFocus={() => setFocused(thread.id)}>
              {card(thread)}
            </li>
          ))}
      </ul>
      {to < threads.length && (
        <Button small onClick={() => setRange({ from, to: to + PAGE_SIZE })}>
          {words.later(threads.length - to)}
        </Button>
      )}
    </>
  )
}
