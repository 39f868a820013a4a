import type { BlockId } from '#shared/plan/ids.ts'

/** The correctable fields of a reading. */
export const FIX_FIELDS = [
  'figure',
  'deadline',
  'months',
  'pending',
  'owners',
  'recurrence',
  'amount',
] as const
export type FixField = (typeof FIX_FIELDS)[number]
/** A request to correct a reading. `goal` is the goal's index in the block. */
export type FixRequest = {
  block: BlockId
  field: FixField | null
  anchor: HTMLElement
  goal: number
  /** The cursor stays in the text, and a key pressed there closes the form. */
  keepsCursor: boolean
}

const EVENT = 'gongni-fix'

/** Opens the correction form next to `anchor`. */
export function requestFix(
  anchor: HTMLElement,
  block: BlockId,
  field: FixField | null,
  goal = 0,
  keepsCursor = false,
): void {
  const detail: FixRequest = { block, field, anchor, goal, keepsCursor }
  document.dispatchEvent(new CustomEvent(EVENT, { detail }))
}

/** Tags the element that opens this correction. */
export function markFixTrigger(element: HTMLElement, field: FixField | null, goal: number): void {
  element.dataset['fixField'] = field ?? ''
  element.dataset['fixGoal'] = `${goal}`
}

export const isFixTrigger = ({ dataset }: HTMLElement, { field, goal }: FixRequest): boolean =>
  dataset['fixField'] === (field ?? '') && dataset['fixGoal'] === `${goal}`

/** Subscribes to `requestFix`. Returns the unsubscribe function. */
export function onFixRequest(listener: (asked: FixRequest) => void): () => void {
  const heard = (event: Event): void => {
    if (event instanceof CustomEvent) listener(event.detail as FixRequest)
  }
  document.addEventListener(EVENT, heard)
  return () => document.removeEventListener(EVENT, heard)
}
