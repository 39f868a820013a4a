import type { z } from 'zod'
import type { OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import type { PlanDocument } from './planDocument.ts'
import { documentStateOf } from './state.ts'

/** An operation on a plan's goals, items and costs, as the HTTP API takes it. */
export type OperationInput = z.input<typeof OperationRequest.out>

/**
 * Returns a new document with all the operations applied, each of which refers to `document.plan`. Throws GongniError
 * if any is wrong.
 */
export function applyOperations(document: PlanDocument, operations: readonly OperationInput[]): PlanDocument {
  return documentStateOf(document).apply(operations)
}
