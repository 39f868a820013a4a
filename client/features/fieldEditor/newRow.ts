/** A new item as a row of the plan's table. */
import type { EditorState, Transaction } from '@tiptap/pm/state'
import { isSameValue } from '#shared/reading/reader/items/readerState.ts'
import { rowAddition } from '../../editor/commands/addRow.ts'
import type { NewEntry } from '../../editor/readings/fixRequest.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { type Draft, draftOf } from './draft.ts'
import { formatField } from './fieldWords.ts'
import { fieldFormWords } from './messages.ts'
import { openEntry } from './openEntry.ts'

/** The row to add, and the fields to write in it then. Null if no table takes it, or it would not read back right. */
export function newRow(
  state: EditorState,
  { opened, words: { what = '', ...words }, lang }: Draft,
  entry: NewEntry,
): { transaction: Transaction; fields: Draft } | null {
  const typed = typedPlanOf(state)
  if (typed === undefined || entry.kind !== 'monthlyItem') return null
  const { block } = opened
  const due = words.due ?? formatField('due', { months: [...entry.months] }, lang)
  // An empty time cell would repeat the time above it.
  const time = due || fieldFormWords[lang].undecided
  const transaction = rowAddition(state, typed, entry, { id: block, task: what, time })
  const next = transaction && typedPlanOf(state.apply(transaction))
  const added = next && openEntry(next, { block, kind: entry.kind, index: 0 })
  if (!added || next.plan.monthly.length !== typed.plan.monthly.length + 1) return null
  if (
    !isSameValue(
      next.plan.monthly.filter((item) => item.block !== block),
      typed.plan.monthly,
    )
  )
    return null
  const fields = draftOf(added, added.entry.context.cell?.words === time ? words : { ...words, due })
  return { transaction, fields }
}
