/** Read-only access to the internal item lists of Yjs. */
import * as Y from 'yjs'

export type Struct = Y.Item | Y.GC
export type IdSet = Y.Transaction['deleteSet']

export const structContaining = (doc: Y.Doc, id: Y.ID): Struct => Y.getItem(doc.store, id)

export const isLive = (struct: Struct): boolean => !struct.deleted

export const itemKey = ({ client, clock }: Y.ID, offset = 0): string => `${client}:${clock + offset}`

export const itemText = ({ content }: Y.Item): string =>
  content instanceof Y.ContentString ? content.str : ''

export const typeOf = (struct: Struct): unknown =>
  struct instanceof Y.Item && struct.content instanceof Y.ContentType ? struct.content.type : null

/** The item of the type that contains this one; null at the top level. */
export const parentItem = ({ parent }: Y.Item): Y.Item | null =>
  parent instanceof Y.AbstractType ? parent._item : null

/** The children of a type in order, deleted ones included. */
export function* itemsOf(type: Y.XmlText | Y.XmlElement): Generator<Y.Item> {
  for (let item = type._start; item !== null; item = item.right) yield item
}

/** Every id in `set` that is not in `except`. */
export function* idsExcept(set: IdSet, except: IdSet): Generator<Y.ID> {
  for (const [client, ranges] of set.clients)
    for (const { clock, len } of ranges)
      for (let offset = 0; offset < len; offset++) {
        const id = Y.createID(client, clock + offset)
        if (!Y.isDeleted(except, id)) yield id
      }
}

/** Undo restores content as a copy. Follows those copies to the latest, or to the first inside `parent`. */
export function latestCopy(doc: Y.Doc, id: Y.ID, parent?: Y.XmlText): { id: Y.ID; struct: Struct } {
  const struct = structContaining(doc, id)
  if (!(struct instanceof Y.Item) || struct.redone === null || struct.parent === parent) return { id, struct }
  const { client, clock } = struct.redone
  return latestCopy(doc, Y.createID(client, clock + id.clock - struct.id.clock), parent)
}
