import { shallowEqual, type Observable } from '../../lib/observable.ts'
import { PAUSES } from '../../lib/pauses.ts'
import type { SyncState } from '../planSession.ts'
import { type SaveStatus, saveStatusOf, statusRank } from './saveStatus.ts'

/**
 * Shows a worse status immediately and a better one after a delay. Kept outside React, whose commits walk the whole
 * text to preserve the selection.
 */
export function debouncedStatus(facts: Observable<SyncState>): Observable<SaveStatus> {
  const listeners = new Set<() => void>()
  let shown = saveStatusOf(facts.get())
  let due = shown
  let timer: ReturnType<typeof setTimeout> | undefined

  const show = (): void => {
    if (shallowEqual(shown, due)) return
    shown = due
    for (const listener of listeners) listener()
  }
  const refresh = (): void => {
    const chip = saveStatusOf(facts.get())
    if (shallowEqual(chip, due)) return
    due = chip
    clearTimeout(timer)
    if (statusRank(chip) <= statusRank(shown)) show()
    else timer = setTimeout(show, PAUSES.betterStatus)
  }
  let forget: (() => void) | null = null
  return {
    get: () => shown,
    subscribe: (listener) => {
      if (listeners.size === 0) forget = facts.subscribe(refresh)
      listeners.add(listener)
      refresh()
      return () => {
        listeners.delete(listener)
        if (listeners.size > 0) return
        forget?.()
        clearTimeout(timer)
      }
    },
  }
}
