/** Leads to a place in the task table from outside it. The request waits until a table is on the screen. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Decision } from '#shared/reading/table/decisions.ts'
import { createObservable } from '../../lib/observable.ts'

/**
 * `top` is the first cell, `next` the next open question, and `sums` the first one about a sum. `total` is the total
 * budget in the head, and `combination` the question below it.
 */
export type TableTarget =
  | { kind: 'top' | 'next' | 'sums' | 'total' | 'combination' }
  | { kind: 'cell'; block: BlockId; quote: string; column: 'title' | 'time' | 'owners' }
  | { kind: 'row'; row: string }
  | Decision

export const tableTarget = createObservable<TableTarget | null>(null)
