import type { Transaction } from '@tiptap/pm/state'
import type { Fix } from '#shared/plan/decisions/fix.ts'
import { fixChanges } from '#shared/plan/decisions/fixAttributes.ts'

/** Sets a block's corrections, writing only the attributes that change. */
export function setFix(transaction: Transaction, position: number, fix: Fix): Transaction {
  for (const [name, value] of fixChanges(transaction.doc.nodeAt(position)?.attrs ?? {}, fix))
    transaction.setNodeAttribute(position, name, value)
  return transaction
}
