import { type RefObject, useEffect } from 'react'
import type { Thread } from '#shared/record/threads.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'

/** A short card that only scrolls past has not been read. */
const READING_MS = 2_000

const isCut = (part: Element): boolean => part.scrollHeight > part.clientHeight + 1

/**
 * Marks a thread as read once its card is on screen. A short card must stay there, and show all of the thread.
 * Observers do not fire in a background tab.
 */
export function useMarkRead(
  card: RefObject<HTMLElement | null>,
  commenting: Commenting,
  thread: Thread,
  isShort: boolean,
): void {
  useEffect(() => {
    const element = card.current
    if (element === null || !commenting.isUnread(thread)) return undefined
    if (isShort && thread.replies.length > 0) return undefined
    let timer: ReturnType<typeof setTimeout> | undefined
    const markIfWhole = (): void => {
      if (![...element.querySelectorAll('.clamp')].some(isCut)) commenting.markRead([thread])
    }
    const observer = new IntersectionObserver((entries) => {
      clearTimeout(timer)
      if (!entries.at(-1)?.isIntersecting) return
      if (isShort) timer = setTimeout(markIfWhole, READING_MS)
      else commenting.markRead([thread])
    })
    observer.observe(element)
    return () => {
      clearTimeout(timer)
      observer.disconnect()
    }
  }, [card, commenting, thread, isShort])
}
