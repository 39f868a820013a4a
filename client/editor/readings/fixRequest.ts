import type { FieldName } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { EntryRef } from '#shared/writing/operations.ts'

/** The fields of a goal or an item. */
export const FIX_FIELDS = [
  'figure',
  'deadline',
  'months',
  'pending',
  'owners',
  'recurrence',
  'amount',
] as const
export type CorrectableField = (typeof FIX_FIELDS)[number]
/** The label that the text has for each. */
export const LABELLED_AS: Record<CorrectableField, FieldName> = {
  figure: 'target',
  deadline: 'due',
  months: 'due',
  pending: 'status',
  owners: 'owners',
  recurrence: 'frequency',
  amount: 'budget',
}
/** A goal or an item to add: at the cursor, or where the plan keeps the others. */
export type NewEntry = {
  kind: 'goal' | 'monthlyItem'
  months: readonly number[]
  atCursor: boolean
  /** The entry goes into this block's section or table, in its month's place. */
  after?: BlockId
}
export type { EntryRef }
/** A request for an entry's fields. */
export type FixRequest = EntryRef & {
  field: CorrectableField | null
  anchor: HTMLElement
  /** The block does not exist until its form is saved. */
  adding?: NewEntry
}

const EVENT = 'gongni-fix'

export function openFields(detail: FixRequest): void {
  document.dispatchEvent(new CustomEvent(EVENT, { detail }))
}

/** Opens an entry's fields next to `anchor`. */
export function requestFix(anchor: HTMLElement, entry: EntryRef, field: CorrectableField | null): void {
  openFields({ ...entry, field, anchor })
}

/** Subscribes to `requestFix`. Returns the unsubscribe function. */
export function onFixRequest(listener: (asked: FixRequest) => void): () => void {
  const heard = (event: Event): void => {
    if (event instanceof CustomEvent) listener(event.detail as FixRequest)
  }
  document.addEventListener(EVENT, heard)
  return () => document.removeEventListener(EVENT, heard)
}
