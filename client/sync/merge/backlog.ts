import * as Y from 'yjs'
import type { PlanEventBody } from '#shared/record/events.ts'
import { commentedText, hasStoredPositions, mergePositions } from '#shared/text/carryPositions.ts'
import { type Conflict, MAX_CLIENTS } from '#shared/text/merge/merging/conflict.ts'
import { changedKeys, sameList, sameNode } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { FRONT } from '#shared/text/roots.ts'
import { isDecisionKey } from '#shared/text/decisionKeys.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { followsWords } from '#shared/text/period.ts'
import { itemsSince, type WrittenStruct } from '../yjs/structStore.ts'
import { lastReading } from './lastReading.ts'

export type MergedBacklog = {
  /** The edits that turn the Yjs result into the merge result; null when they are the same. */
  repair: Uint8Array | null
  /** Whether any of our edits took effect. */
  hasMerged: boolean
  conflicts: PlanEventBody[]
}

/** Merges `ours` with the relay's updates. Consumes `base`, leaves `ours` alone, and writes as Yjs client `client`. */
export function mergeBacklog(
  base: Y.Doc,
  ours: Y.Doc,
  updates: readonly Uint8Array[],
  client: number,
): MergedBacklog {
  const baseTree = readTree(base)
  const baseFront = base.getMap(FRONT).toJSON()
  const baseClocks = Y.decodeStateVector(Y.encodeStateVector(base))
  for (const update of updates) Y.applyUpdate(base, update)
  const known = lastReading.get(ours)?.()
  const theirs = readTree(base)
  const { tree, conflicts } = mergePlans(baseTree, readTree(ours), theirs, known)
  // A conflict may store decisions for its other choice, which are no merged edit.
  const hasMerged =
    !sameList(tree.body, theirs.body, sameNode) ||
    changedKeys(tree.front, theirs.front).some(
      (key) => !followsWords(key, tree.front[key]) && (conflicts.length === 0 || !isDecisionKey(key)),
    )
  const written = conflicts.length === 0 ? [] : itemsSince(base, baseClocks)
  const commented = [base, ours].some(hasStoredPositions) ? [base, ours].map(commentedText) : []

  // With our edits too, the document is what Yjs alone would give.
  Y.applyUpdate(base, Y.encodeStateAsUpdate(ours, Y.encodeStateVector(base)))
  const repairs: Uint8Array[] = []
  base.clientID = client
  base.on('update', (update: Uint8Array) => repairs.push(update))
  base.transact(() => {
    writeTree(base, tree)
    mergePositions(base, baseFront, commented)
  })
  return {
    repair: repairs.length === 0 ? null : Y.mergeUpdates(repairs),
    hasMerged,
    conflicts: conflicts.map((conflict) => ({
      kind: 'conflict-opened',
      conflict: { ...conflict, clients: writersOf(conflict, written) },
      theirsBy: [],
    })),
  }
}

/** Who wrote the version in the text: those who typed its words, or else those who changed its block. */
function writersOf({ kind, block, theirs }: Conflict, written: readonly WrittenStruct[]): number[] {
  // Whoever wrote next to a deletion need not be who deleted.
  if (theirs === '') return []
  const here = written.filter((one) => one.blocks.includes(kind === 'front' ? null : block))
  const typed = here.filter(({ text }) => text !== null && (theirs.includes(text) || text.includes(theirs)))
  const writers = kind === 'text' && typed.length > 0 ? typed : here
  return [...new Set(writers.map(({ client }) => client))].slice(0, MAX_CLIENTS)
}
