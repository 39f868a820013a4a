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

/** The structs that a state vector lacks, wholly or in part; by default all. */
export const structsSince = (doc: Y.Doc, clocks?: ReadonlyMap<number, number>): (Y.Item | Y.GC)[] =>
  [...doc.store.clients.keys()].flatMap((client) => [
    ...structsIn(doc, { client, from: clocks?.get(client) ?? 0, to: Infinity }),
  ])

/** The characters of a struct. Deleted ones are there until Yjs collects them. */
export const textOfStruct = (struct: unknown): string =>
  struct instanceof Y.Item && struct.content instanceof Y.ContentString ? struct.content.str : ''

/** Looks up a root type without creating it. */
export const rootType = (doc: Y.Doc, name: string): unknown => doc.share.get(name)

/** The item that holds a node of the text; null for a root, a detached node or anything else. */
export const containerItem = (node: unknown): Y.Item | null =>
  node instanceof Y.XmlElement || node instanceof Y.XmlText ? node._item : null

/** The head of a node's linked list of items, which includes deleted ones. */
export const firstItem = (node: Y.XmlElement | Y.XmlText): Y.Item | null => node._start

/** The id of the last value that a key or attribute was given, even if that is deleted. */
export const lastEntry = (type: Y.AbstractType<unknown>, key: string): Y.ID | null =>
  type._map.get(key)?.lastId ?? null

/** Every item under the chosen keys of a map, overwritten and deleted ones included. */
export function mapItems(map: Y.Map<unknown>, isChosen: (key: string) => boolean): Y.Item[] {
  const items: Y.Item[] = []
  for (const [key, last] of map._map)
    if (isChosen(key)) for (let item: Y.Item | null = last; item !== null; item = item.left) items.push(item)
  return items
}

/** The items that hold the present values of an element's chosen attributes, by name. */
export const attributeItems = (
  element: Y.XmlElement,
  isChosen: (name: string) => boolean,
): [string, Y.Item][] => [...element._map].filter(([name, item]) => !item.deleted && isChosen(name))

/** A link's target where a link begins, null where one ends, and undefined for any other item. */
const linkAt = ({ content, deleted }: Y.Item): unknown =>
  !deleted && content instanceof Y.ContentFormat && content.key === 'link' ? content.value : undefined

function isEmptyLink(struct: Y.Item | Y.GC): struct is Y.Item {
  if (!(struct instanceof Y.Item) || (linkAt(struct) ?? null) === null) return false
  for (let next = struct.right; next !== null && linkAt(next) === undefined; next = next.right)
    if (!next.deleted && next.countable) return false
  return true
}

/** The marks that begin a link whose words are all deleted. Yjs leaves them after concurrent edits. */
export const emptyLinks = (doc: Y.Doc): Y.Item[] => structsSince(doc).filter(isEmptyLink)

/** Runs `encode` while these items are blank: a map's entry has another key and no value, and a mark is its own end. */
export function withBlankItems<T>(items: readonly Y.Item[], keyOf: (id: Y.ID) => string, encode: () => T): T {
  const originals = items.map((item) => ({ item, parentSub: item.parentSub, content: item.content }))
  try {
    for (const { item, parentSub, content } of originals) {
      if (parentSub !== null) item.parentSub = keyOf(item.id)
      if (content instanceof Y.ContentFormat) item.content = Object.assign(content.copy(), { value: null })
      else if (!item.deleted) item.content = new Y.ContentAny(Array.from({ length: item.length }, () => ''))
    }
    return encode()
  } finally {
    for (const { item, ...fields } of originals) Object.assign(item, fields)
  }
}

/** Runs `encode` while these attributes have other values. */
export function withAttributeValues<T>(values: ReadonlyMap<Y.Item, string>, encode: () => T): T {
  const originals = Array.from(values.keys(), (item) => ({ item, content: item.content }))
  try {
    for (const [item, value] of values)
      item.content = new Y.ContentAny(Array.from({ length: item.length }, () => value))
    return encode()
  } finally {
    for (const { item, content } of originals) item.content = content
  }
}
