import * as Y from 'yjs'

/** Applies updates from the relay in one transaction. An observer that throws must not stop the sync. */
export function applyRemote(doc: Y.Doc, updates: readonly Uint8Array[], origin: unknown): void {
  try {
    Y.transact(doc, () => updates.forEach((update) => Y.applyUpdate(doc, update)), origin, false)
  } catch (cause) {
    console.error('applying an update:', cause)
  }
}
