import { type RefObject, useEffect } from 'react'
import type { Thread } from '../../../shared/record/threads.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'

/** Marks a thread as read once its card is on screen. Observers do not fire in a background tab. */
export function useMarkRead(
  card: RefObject<HTMLElement | null>,
  commenting: Commenting,
  thread: Thread,
): void {
  useEffect(() => {
    if (card.current === null || !commenting.isUnread(thread)) return undefined
    const observer = new IntersectionObserver((entries) => {
      if (entries.some(({ isIntersecting }) => isIntersecting)) commenting.markRead([thread])
    })
    observer.observe(card.current)
    return () => observer.disconnect()
  }, [card, commenting, thread])
}
