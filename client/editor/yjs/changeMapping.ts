import type { Node } from '@tiptap/pm/model'
import type { Transaction } from '@tiptap/pm/state'
import { Mapping, StepMap } from '@tiptap/pm/transform'
import { isLocalEdit } from './binding.ts'

/** From the first to the last difference of two texts. Null if they are equal. */
export function changedRange(
  before: Node,
  after: Node,
): { from: number; oldEnd: number; newEnd: number } | null {
  const from = before.content.findDiffStart(after.content)
  const end = before.content.findDiffEnd(after.content)
  if (from === null || end === null) return null
  // With repeated characters, the common start and end overlap.
  const overlap = Math.max(0, from - Math.min(end.a, end.b))
  return { from, oldEnd: end.a + overlap, newEnd: end.b + overlap }
}

/** A change from Yjs replaces the whole document, which would lose every position. This maps only what differs. */
export function changeMapping(transaction: Transaction): Mapping {
  if (isLocalEdit(transaction)) return transaction.mapping
  const range = changedRange(transaction.before, transaction.doc)
  if (range === null) return new Mapping()
  const { from, oldEnd, newEnd } = range
  return new Mapping([new StepMap([from, oldEnd - from, newEnd - from])])
}
