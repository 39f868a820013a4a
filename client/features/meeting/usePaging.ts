import { type RefObject, useLayoutEffect, useRef, useState } from 'react'
import { isImeKey } from '../../lib/ime.ts'
import { useListener } from '../../lib/useListener.ts'

/** The share of the screen that one step scrolls, so that a line cut at the edge is seen whole. */
const STEP = 0.8

const DIRECTIONS: Record<string, 1 | -1> = {
  ArrowRight: 1,
  ArrowDown: 1,
  PageDown: 1,
  ' ': 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  PageUp: -1,
}

/** Where a section opens: at its top, at its end when paging back, or at its first comment. */
type Entry = 'top' | 'end' | 'mark'

export type MeetingPaging = {
  index: number
  scroller: RefObject<HTMLElement | null>
  /** The section continues below the screen. */
  hasMore: boolean
  measure: () => void
  turn: (direction: 1 | -1) => void
  show: (index: number, entry?: Entry) => void
}

const remaining = ({ scrollHeight, scrollTop, clientHeight }: Element): number =>
  scrollHeight - scrollTop - clientHeight

/** Text fields and other dialogs keep their keys, and a focused button its space bar. */
function isForControl({ key, target }: KeyboardEvent, text: Element | null): boolean {
  if (!(target instanceof Element)) return false
  const overlay = target.closest('[role$="dialog"], [role="listbox"], [role="menu"]')
  if (overlay !== null && !overlay.contains(text)) return true
  return target.matches(key === ' ' ? 'input, textarea, button, summary' : 'input, textarea')
}

const isInRoomField = ({ target }: KeyboardEvent, text: Element | null): boolean =>
  target instanceof HTMLTextAreaElement && target.closest('[role="dialog"]')?.contains(text) === true

/** Pages through sections with a keyboard or a clicker. A section taller than the screen is read to its end first. */
export function usePaging(count: number): MeetingPaging {
  const scroller = useRef<HTMLElement>(null)
  const [place, setPlace] = useState<{ index: number; entry: Entry }>({ index: 0, entry: 'top' })
  const [hasMore, setHasMore] = useState(false)
  const index = Math.max(0, Math.min(place.index, count - 1))
  const measure = (): void => setHasMore(scroller.current !== null && remaining(scroller.current) > 1)
  const show = (next: number, entry: Entry = 'top'): void => {
    if (next >= 0 && next < count) setPlace({ index: next, entry })
  }
  const turn = (direction: 1 | -1): void => {
    const text = scroller.current
    if (text !== null && (direction > 0 ? remaining(text) : text.scrollTop) > 1)
      text.scrollBy(0, direction * STEP * text.clientHeight)
    else show(index + direction, direction > 0 ? 'top' : 'end')
  }

  useLayoutEffect(() => {
    const text = scroller.current
    text?.scrollTo(0, place.entry === 'end' ? text.scrollHeight : 0)
    if (place.entry === 'mark') text?.querySelector('mark')?.scrollIntoView({ block: 'center' })
  }, [place])
  useLayoutEffect(measure)

  const onKeyDown = (event: KeyboardEvent): void => {
    const { key, shiftKey, ctrlKey, altKey, metaKey } = event
    if (key === 'Escape' && isInRoomField(event, scroller.current)) {
      // It leaves the field, not the meeting, so that a half-typed reason is kept.
      event.stopPropagation()
      if (!isImeKey(event)) scroller.current?.focus()
    }
    if (ctrlKey || altKey || metaKey || isForControl(event, scroller.current)) return
    const direction = key === ' ' && shiftKey ? -1 : DIRECTIONS[key]
    if (direction !== undefined) turn(direction)
    else if (key === 'Home' || key === 'End') show(key === 'Home' ? 0 : count - 1)
    else return
    event.preventDefault()
  }
  // A dialog stops the arrow keys from bubbling.
  useListener(['keydown'], onKeyDown, { capture: true })
  useListener(['resize'], measure)
  return { index, scroller, hasMore, measure, turn, show }
}
