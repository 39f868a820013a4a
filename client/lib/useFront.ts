import { useCallback, useSyncExternalStore } from 'react'
import type * as Y from 'yjs'
import { FRONT } from '#shared/text/roots.ts'

/** Follows a value of a document's front. `read` must give the same value until the front changes. */
export function useFront<T>(doc: Y.Doc, read: () => T): T {
  const subscribe = useCallback(
    (listener: () => void) => {
      doc.getMap(FRONT).observe(listener)
      return () => doc.getMap(FRONT).unobserve(listener)
    },
    [doc],
  )
  return useSyncExternalStore(subscribe, read)
}
