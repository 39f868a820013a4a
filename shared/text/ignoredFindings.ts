/** Findings that a writer chose to ignore, and sentences that she confirmed. Keys of `front`: synced, but never adopted. */
import type * as Y from 'yjs'
import { FRONT } from './roots.ts'

/** Includes the format's version. */
const PREFIX = 'ignored.1.'

export const isIgnored = (doc: Y.Doc, key: string): boolean => doc.getMap(FRONT).has(PREFIX + key)

export function setIgnored(doc: Y.Doc, keys: readonly string[], ignored: boolean): void {
  const front = doc.getMap(FRONT)
  doc.transact(() => {
    for (const key of keys)
      if (ignored) front.set(PREFIX + key, '1')
      else front.delete(PREFIX + key)
  })
}
