/** Makes one text from the devices' copies of it. */
import * as Y from 'yjs'
import { freeze } from '#shared/record/adoption/freeze.ts'
import { fingerprintOf, FrozenPlan } from '#shared/record/adoption/frozen.ts'
import type { Conflict } from '#shared/text/merge/conflict.ts'
import { mergeTrees } from '#shared/text/merge/merge.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { applyAll } from '../../store/text/apply.ts'
import { type Copy, fromBase64 } from './readRecoveryFile.ts'

function docOf(...texts: (string | undefined)[]): Y.Doc {
  const doc = new Y.Doc()
  applyAll(
    doc,
    texts.flatMap((text) => (text === undefined ? [] : [fromBase64(text)])),
  )
  return doc
}

/** All that the lost server had acknowledged to any of the devices. */
export const syncedText = (copies: readonly Copy[]): Y.Doc => docOf(...copies.map(({ text }) => text))

/** Adds a device's unsynced edits by the three-way merge that the device itself would have run. */
export function addUnsynced(doc: Y.Doc, { text, unsynced }: Copy): Conflict[] {
  if (unsynced === undefined) return []
  const before = Y.snapshot(doc)
  const [base, ours, theirs] = [readTree(docOf(text)), readTree(docOf(unsynced)), readTree(doc)]
  applyAll(doc, [fromBase64(unsynced)])
  if (Y.equalSnapshots(before, Y.snapshot(doc))) return []
  const { tree, conflicts } = mergeTrees(base, ours, theirs)
  doc.transact(() => writeTree(doc, tree))
  return conflicts
}

/** The frozen form with this fingerprint: a device's copy of it, or else the text read again. */
export function findFrozen(fingerprint: string, doc: Y.Doc, copies: readonly Copy[]): string | null {
  for (const { frozen } of copies)
    if (frozen !== undefined && fingerprintOf(frozen) === fingerprint)
      return FrozenPlan.safeParse(JSON.parse(frozen)).success ? frozen : null
  const read = freeze(doc)
  return read.fingerprint === fingerprint ? read.canonical : null
}
