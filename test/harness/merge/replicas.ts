import * as Y from 'yjs'
import { disableFormattingCleanup } from '../../../client/sync/yjs/formattingCleanup.ts'
import type { MergeLog } from '#shared/text/merge/merging/conflict.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { applyToPlan, type PlanChange } from '#shared/writing/merge/applyToPlan.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'

/** A replica of these documents, merged by Yjs alone. */
export function fork(clientID: number, ...sources: Y.Doc[]): Y.Doc {
  const doc = new Y.Doc()
  disableFormattingCleanup(doc)
  for (const source of sources) Y.applyUpdate(doc, Y.encodeStateAsUpdate(source))
  doc.clientID = clientID
  return doc
}

export type Merge = (base: Y.Doc, ours: Y.Doc, theirs: Y.Doc) => MergeLog & { doc: Y.Doc }

export const plainYjs: Merge = (_base, ours, theirs) => ({
  doc: fork(ours.clientID, ours, theirs),
  conflicts: [],
})

/** What a returning client does: take the server's updates, then write the repair. */
export const threeWay: Merge = (base, ours, theirs) => {
  const { tree, conflicts } = mergePlans(readTree(base), readTree(ours), readTree(theirs))
  const doc = fork(ours.clientID, ours, theirs)
  writeTree(doc, tree)
  return { doc, conflicts }
}

/** Writes the changes unless something is in their way. */
export function writeChanges(doc: Y.Doc, changes: readonly StoredChange[]): PlanChange {
  const result = applyToPlan(changes, readTree(doc))
  if (result.outcome === 'applied') writeTree(doc, result.tree)
  return result
}
