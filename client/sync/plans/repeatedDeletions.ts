/**
 * Deletions in a recovery file that the server has too, although it shows the words. Either an earlier file brought
 * them through another browser and somebody put the words back, or a colleague rewrote the words first. A deletion has
 * no author, so only a person can tell.
 */
import * as Y from 'yjs'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { describe } from '#shared/text/merge/merging/conflict.ts'
import { idsOf } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { containerItem } from '#shared/text/yjsInternals.ts'
import { deletedByBoth } from '../yjs/deletedByBoth.ts'
import { docOf } from '../yjs/updates.ts'

/** Tests whether the file only deletes an item: it writes nothing in its place, and has not moved its block. */
function onlyDeletes(ours: Y.Doc, base: Y.Snapshot): (item: Y.Item) => boolean {
  const blocks = new Set(readTree(ours).body.flatMap(idsOf))
  const isNew = ({ id, length }: Y.Item): boolean => id.clock + length > (base.sv.get(id.client) ?? 0)
  const adjoinsNew = (item: Y.Item, side: 'left' | 'right'): boolean => {
    let next = item[side]
    while (next?.deleted) next = next[side]
    return next !== null && isNew(next)
  }
  const isDeletion = (item: Y.Item): boolean => {
    const parent = containerItem(item.parent)
    if (parent?.deleted) return isDeletion(parent)
    const id: unknown =
      item.content instanceof Y.ContentType && Y.typeMapGetSnapshot(item.content.type, 'id', base)
    if (typeof id === 'string' && blocks.has(id)) return false
    return !isNew(item) && !adjoinsNew(item, 'left') && !adjoinsNew(item, 'right')
  }
  return isDeletion
}

/** `base` with those deletions, or null if merging them would take no words from `here`. */
export function withRepeatedDeletions(
  base: Uint8Array,
  unsynced: Uint8Array,
  here: Y.Doc,
): Uint8Array | null {
  const ours = docOf(base, { gc: false })
  const [before, baseTree] = [Y.snapshot(ours), readTree(docOf(base))]
  Y.applyUpdate(ours, unsynced)
  const isDeletion = onlyDeletes(ours, before)
  const repeated = Y.createDeleteSet()
  for (const [client, ranges] of deletedByBoth(ours, here, before.sv).clients) {
    const own = ranges.filter(({ clock }) => {
      const id = Y.createID(client, clock)
      const item = Y.getItem(ours.store, id)
      return item instanceof Y.Item && clock < (before.sv.get(client) ?? 0) && isDeletion(item)
    })
    if (own.length > 0) repeated.clients.set(client, own)
  }
  const snapshot = Y.createSnapshot(Y.mergeDeleteSets([before.ds, repeated]), before.sv)
  const deleted = Y.createDocFromSnapshot(ours, snapshot, docOf())
  const now = readTree(here)
  const { tree } = mergePlans(baseTree, readTree(deleted), now)
  return describe(tree.body) === describe(now.body) ? null : Y.encodeStateAsUpdate(deleted)
}
