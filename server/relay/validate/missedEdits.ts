/** Works out which edits the author of an update had not seen, when its sender names no log position (RULES W13). */
import * as Y from 'yjs'
import { FRONT } from '#shared/text/roots.ts'
import { containerItem, nextClock, structAt, structsIn, structsSince } from '#shared/text/yjsInternals.ts'
import type { RangeSet } from './rangeSet.ts'
import type { UpdateSummary } from './validateUpdate.ts'

/** What the relay knows of a sender that cannot merge. */
export type Sender = {
  /** The client id of its Y.Doc, if its presence has named one. */
  client: number | null
  /** It made the update before it had synced. */
  isBacklog: boolean
  /** Its state vector, if the update is its first backlog and so has its whole delete set. */
  vector: Uint8Array | null
  unread: readonly Uint8Array[]
}

export const REFUSED_CLIENT = 0xffff_ffff

/**
 * An update without content, for a copy that is refused. That copy may go on to read the edit that it clashed with, and
 * would then seem to have missed nothing. The mark is never logged, so every later backlog of the copy has it.
 */
export function refusalMark(): Uint8Array {
  const doc = new Y.Doc()
  doc.clientID = REFUSED_CLIENT
  const front = doc.getMap(FRONT)
  front.set('refused', true)
  front.delete('refused')
  return Y.encodeStateAsUpdate(doc)
}

/** A copy that is loaded into a connected Y.Doc has its edits under another client id. */
export const isLiveTyping = ({ client, isBacklog }: Sender, { next }: UpdateSummary): boolean =>
  !isBacklog && (client === null || [...next.keys()].every((writer) => writer === client))

/** Whether the update inserts only behind its author's last character, where it can clash only with an unread edit. */
export const onlyTypesOn = (sender: Sender, summary: UpdateSummary): boolean =>
  isLiveTyping(sender, summary) &&
  summary.structs.every(
    ({ client, from, references: [id] }) => id?.client === client && id.clock === from - 1,
  )

/** The block whose words an item with this parent is part of. Null for an item that is a block itself. */
export function blockOfWords(parent: unknown, { content }: Y.Item): unknown {
  if (parent instanceof Y.XmlText) return containerItem(parent)?.parent
  return content instanceof Y.ContentType && content.type instanceof Y.XmlText ? parent : null
}

/** The blocks whose words have an edit that a copy with this state vector and delete set lacks. */
export function rewordedSince(doc: Y.Doc, vector: Uint8Array, deleted: RangeSet): Set<unknown> {
  const seen = Y.decodeStateVector(vector)
  const blocks = new Set<unknown>()
  for (const item of structsSince(doc)) {
    const { client, clock } = item.id
    const end = clock + item.length
    const isLacking = end > (seen.get(client) ?? 0) || (item.deleted && !deleted.covers(client, clock, end))
    if (isLacking && item instanceof Y.Item && item.parentSub === null)
      blocks.add(blockOfWords(item.parent, item))
  }
  blocks.delete(null)
  return blocks
}

/**
 * Tells the items that an update gives no sign of. Its author had seen what it refers to or deletes, the neighbours of
 * that, and all that their authors had written before.
 */
export function unshownBy(
  doc: Y.Doc,
  { structs, deletions, next }: UpdateSummary,
): (item: Y.Item) => boolean {
  const referred = structs
    .flatMap(({ references }) => references)
    .filter(({ client, clock }) => clock < nextClock(doc, client))
    .map(({ client, clock }) => structAt(doc, Y.createID(client, clock)))
  const removed = deletions.flatMap((range) => [...structsIn(doc, range)]).filter((one) => !one.deleted)
  const clocks = new Map(next)
  for (const item of [...referred, ...removed])
    for (const id of item instanceof Y.Item ? [item.id, item.origin, item.rightOrigin] : [])
      if (id !== null) clocks.set(id.client, Math.max(id.clock, clocks.get(id.client) ?? 0))
  // The rest of a run that an edit has split was written with its start.
  return ({ id: { client, clock }, origin }) =>
    clock > (clocks.get(client) ?? -1) && !Y.compareIDs(origin, Y.createID(client, clock - 1))
}
