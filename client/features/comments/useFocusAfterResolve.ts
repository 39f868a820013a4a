import { useCallback, useEffect, useRef } from 'react'
import type { EventId } from '#shared/plan/ids.ts'

/** When a resolved thread leaves the list, focuses the next one, or else the filter. */
export function useFocusAfterResolve() {
  const panel = useRef<HTMLDivElement>(null)
  const resolvedCard = useRef<{ card: Element; next: Element | null } | null>(null)
  useEffect(() => {
    if (resolvedCard.current === null) return
    const { card, next } = resolvedCard.current
    // The card has not re-rendered as resolved yet.
    if (card.isConnected && card.getAttribute('data-resolved') === 'false') return
    resolvedCard.current = null
    if (card.isConnected || document.activeElement !== document.body) return
    const fallback =
      next instanceof HTMLElement && next.isConnected
        ? (next.querySelector<HTMLElement>('button.thread-quote') ?? next)
        : panel.current?.querySelector<HTMLElement>('.comments-filter button')
    fallback?.focus()
  })
  const moveFocus = useCallback((thread: EventId): void => {
    const cards = [...(panel.current?.querySelectorAll('.thread') ?? [])]
    const index = cards.findIndex((card) => card.getAttribute('data-thread') === thread)
    const card = cards[index]
    if (card !== undefined)
      resolvedCard.current = { card, next: cards[index + 1] ?? cards[index - 1] ?? null }
  }, [])
  return { panel, moveFocus }
}
