/** Leads to a place in the task table from outside it. The request waits until a table is on the screen. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Question } from '#shared/questions/question.ts'
import { createObservable } from '../../lib/observable.ts'

/** `top` is the first cell, `next` the next open question, and `total` the total budget in the head. */
export type TableTarget =
  | { kind: 'top' | 'next' | 'total' }
  | { kind: 'cell'; block: BlockId; quote: string; column: 'title' | 'time' | 'owners' }
  | { kind: 'row'; row: string }
  | { kind: 'question'; question: Question }

export const tableTarget = createObservable<TableTarget | null>(null)
