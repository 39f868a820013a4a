/** Finds edits that Yjs alone would merge wrongly, as it makes 45000元 of 4000元 and 5000元 (RULES W13). */
import * as Y from 'yjs'
import {
  type ClockRange,
  containerItem,
  nextClock,
  rootType,
  structAt,
  structsIn,
} from '#shared/text/yjsInternals.ts'
import { RangeSet } from './rangeSet.ts'
import { scanUpdate } from './scanUpdate.ts'

/** What a sender had not received: all that its state vector and its backlog's delete set lack, or these updates. */
export type Missed = { vector: Uint8Array } | { updates: readonly Uint8Array[] }

const nameOf = (item: Y.Item | null): string => (item === null ? '' : `${item.id.client}:${item.id.clock}`)

/** The item of an element or a text node; null for a root. */
const itemOf = (type: unknown): Y.Item | null =>
  type instanceof Y.XmlElement || type instanceof Y.XmlText ? containerItem(type) : null

/** Names what an item changes: one attribute or map entry, or one block's words. Null for a whole block. */
function placeOf(
  { parent, parentSub }: { parent: unknown; parentSub: string | null },
  content: unknown,
): string | null {
  const holder = itemOf(parent)
  if (parentSub !== null) return `${nameOf(holder)} ${parentSub}`
  if (parent instanceof Y.XmlText) return nameOf(itemOf(holder?.parent))
  return content instanceof Y.ContentType && content.type instanceof Y.XmlText ? nameOf(holder) : null
}

function missedStructs(doc: Y.Doc, missed: Missed, deleted: RangeSet): (Y.Item | Y.GC)[] {
  if ('updates' in missed) {
    const ranges: ClockRange[] = []
    const add = (client: number, from: number, to: number): void => void ranges.push({ client, from, to })
    for (const update of missed.updates) scanUpdate(update, { struct: add, deletion: add })
    return ranges.flatMap((range) => [...structsIn(doc, range)])
  }
  const seen = Y.decodeStateVector(missed.vector)
  return [...Y.decodeStateVector(Y.encodeStateVector(doc))].flatMap(([client, to]) =>
    [...structsIn(doc, { client, from: 0, to })].filter(
      ({ id: { clock }, length, deleted: isDeleted }) =>
        clock + length > (seen.get(client) ?? 0) ||
        (isDeleted && !deleted.covers(client, clock, clock + length)),
    ),
  )
}

/**
 * Whether an update changes the same words, attribute or map entry as an edit that its sender missed, or one of the two
 * deletes a block that the other edits. The update must be well-formed and have no gap.
 */
export function clashes(
  doc: Y.Doc,
  update: Uint8Array,
  deletions: readonly ClockRange[],
  missed: Missed,
): boolean {
  const deleted = new RangeSet()
  for (const { client, from, to } of deletions) deleted.add(client, from, to)
  const places = new Set<string | null>()
  const holders = new Set<Y.Item>()
  for (const item of missedStructs(doc, missed, deleted)) {
    if (!(item instanceof Y.Item)) continue
    places.add(placeOf(item, item.content))
    for (let above = itemOf(item.parent); above !== null; above = itemOf(above.parent)) holders.add(above)
  }
  places.delete(null)

  const isKnown = (id: unknown): id is Y.ID => id instanceof Y.ID && id.clock < nextClock(doc, id.client)
  const insertionClashes = (item: Y.Item): boolean => {
    const { id, length, origin, rightOrigin, parent, parentSub, content } = item
    if (id.clock < nextClock(doc, id.client) || deleted.covers(id.client, id.clock, id.clock + length))
      return false
    if (typeof parent === 'string')
      return places.has(placeOf({ parent: rootType(doc, parent), parentSub }, content))
    // An item that refers only to new ones is in their place.
    const reference = [origin, rightOrigin, parent].find(isKnown)
    if (reference === undefined) return false
    const known = structAt(doc, reference)
    // Yjs would drop what is written into a deleted block.
    if (!(known instanceof Y.Item)) return true
    if (reference !== parent) return places.has(placeOf(known, content))
    return (
      !(known.content instanceof Y.ContentType) ||
      places.has(placeOf({ parent: known.content.type, parentSub }, content))
    )
  }
  const deletionClashes = (item: Y.Item | Y.GC): boolean =>
    item instanceof Y.Item && !item.deleted && (holders.has(item) || places.has(placeOf(item, item.content)))

  return (
    deletions.some((range) => [...structsIn(doc, range)].some(deletionClashes)) ||
    Y.decodeUpdate(update).structs.some((struct) => struct instanceof Y.Item && insertionClashes(struct))
  )
}
