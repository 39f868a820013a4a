import { useSyncExternalStore } from 'react'
import type { Journal } from '../../sync/record/journal.ts'

/** How many unsent comments and reports are at risk because the store has failed to take one of them. */
export function useVolatileEvents({ waiting, stored, isStoreBroken }: Journal): number {
  const count = useSyncExternalStore(waiting.subscribe, () => waiting.get().length)
  const isStored = useSyncExternalStore(stored.subscribe, stored.get)
  const isBroken = useSyncExternalStore(isStoreBroken.subscribe, isStoreBroken.get)
  return isBroken && !isStored ? count : 0
}
