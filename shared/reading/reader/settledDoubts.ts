/** An entered value draws no question, so a field in brackets settles the doubt about it. So does a member's decision. */
import type { Front } from '#shared/plan/blocks/block.ts'
import type { FieldName } from '#shared/plan/fields/fields.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { isRightAsRead } from '#shared/plan/decisions/parts.ts'
import { hasOwnField, type Reading } from './fields/spans.ts'
import { DOUBTED } from './fields/doubts.ts'

/** These doubts come from the rest of the plan. Any other about a labelled figure comes from its own digits. */
const FROM_CONTEXT: Partial<Record<string, FieldName>> = { 'month-number': 'due', 'lost-dash': 'target' }

/** Null if no field can settle the doubt. */
function settlingField(entry: Reading, { fields }: Front): FieldName | null {
  const { reason = '', readings = [] } = entry.doubt ?? {}
  const named = FROM_CONTEXT[reason] ?? DOUBTED[reason]
  if (named !== undefined) return named
  // Brackets that were imported may have lost a dash in copying. A plan that came with any does not get the annex.
  if (fields !== 'annex' || reason === 'two-values') return null
  return 'task' in entry || readings.some((one) => Number(one) === entry.amount?.value) ? 'budget' : 'target'
}

/** An unchanged entry stays the same object. */
const undoubted = memoizeWeak((entry: Reading): Reading => ({ ...entry, doubt: null }))

export function withoutSettledDoubt<T extends Reading>(entry: T, text: string, front: Front): T {
  if (entry.doubt && isRightAsRead(entry, front.decisions)) return undoubted(entry) as T
  const field = settlingField(entry, front)
  return field !== null && hasOwnField(text, entry, field) ? (undoubted(entry) as T) : entry
}
