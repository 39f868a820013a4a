/**
 * The only access to Yjs's struct store and private fields in server/ and shared/. Check this file and its callers,
 * which read the returned items, when upgrading Yjs (docs/develop/yjs-internals.md).
 */
import * as Y from 'yjs'

/** The clocks [from, to) of one client. */
export type ClockRange = { client: number; from: number; to: number }

/** Whether the document has buffered updates whose dependencies are missing. */
export const hasPendingUpdates = ({ store }: Y.Doc): boolean =>
  store.pendingStructs !== null || store.pendingDs !== null

export const nextClock = (doc: Y.Doc, client: number): number => Y.getState(doc.store, client)

/** The struct that contains an id. Throws if the id is unknown. */
export const structAt = (doc: Y.Doc, id: Y.ID): Y.Item | Y.GC => Y.getItem(doc.store, id)

/** The known structs that overlap a range, in clock order. */
export function* structsIn(doc: Y.Doc, { client, from, to }: ClockRange): Generator<Y.Item | Y.GC> {
  const structs = doc.store.clients.get(client)
  if (structs === undefined || from >= nextClock(doc, client)) return
  for (let index = Y.findIndexSS(structs, from); index < structs.length; index++) {
    const struct = structs[index]
    if (struct === undefined || struct.id.clock >= to) return
    yield struct
  }
}

/** Looks up a root type without creating it. */
export const rootType = (doc: Y.Doc, name: string): unknown => doc.share.get(name)

/** The item that holds a type; null for a root or a detached type. */
export const containerItem = (type: Y.XmlElement | Y.XmlText): Y.Item | null => type._item

/** The head of a text's linked list of items, which includes deleted ones. */
export const firstItem = (text: Y.XmlText): Y.Item | null => text._start
