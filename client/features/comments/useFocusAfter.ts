import { useCallback, useEffect, useRef } from 'react'
import type { EventId } from '../../../shared/plan/ids.ts'

/** When a resolved thread leaves the list, the focus goes to the next one, else to the choice of what is shown. */
export function useFocusAfter() {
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
