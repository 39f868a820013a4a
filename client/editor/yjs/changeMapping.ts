import type { Transaction } from '@tiptap/pm/state'
import { Mapping, StepMap } from '@tiptap/pm/transform'
import { isLocalEdit } from './binding.ts'

/** A change from Yjs replaces the whole document, which would lose every position. This maps only what differs. */
export function changeMapping(transaction: Transaction): Mapping {
  if (isLocalEdit(transaction)) return transaction.mapping
  const { before, doc } = transaction
  const start = before.content.findDiffStart(doc.content)
  const end = before.content.findDiffEnd(doc.content)
  if (start === null || end === null) return new Mapping()
  // With repeated characters, the common start and end overlap.
  const from = Math.min(start, end.a, end.b)
  return new Mapping([new StepMap([start, end.a - from, end.b - from])])
}
