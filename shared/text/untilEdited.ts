import type * as Y from 'yjs'

/** Memoizes a reading of a document until its next update. */
export function untilEdited<T>(read: (doc: Y.Doc) => T): (doc: Y.Doc) => T {
  const known = new WeakMap<Y.Doc, T>()
  return (doc) => {
    if (!known.has(doc)) {
      known.set(doc, read(doc))
      doc.once('update', () => known.delete(doc))
    }
    return known.get(doc) as T
  }
}
