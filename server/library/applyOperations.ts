import * as Y from 'yjs'
import type { z } from 'zod'
import { BlockId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { firstFault } from '#shared/wire/firstFault.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { OperationRequest } from '#shared/writing/operationSchema.ts'
import { type OperationFault, writeRequests } from '#shared/writing/request.ts'
import { randomId } from '../store/secrets.ts'
import { docOf } from '../store/text/apply.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'
import { createDocument, stateOf } from './state.ts'

/** An operation on a plan's goals, items and costs, as the HTTP API takes it. */
export type Operation = z.input<typeof OperationRequest>

const newId = (): BlockId => BlockId.parse(randomId())

function refusal(faults: readonly OperationFault[]): GongniError {
  const message = faults.map(({ index, reason }) => `Operation ${index}: ${reason}`).join('\n')
  return new GongniError('invalid-operations', message, faults)
}

function parseAll(operations: readonly Operation[]): OperationRequest[] {
  if (!Array.isArray(operations)) throw new GongniError('invalid-argument', 'Expected a list of operations.')
  const faults: OperationFault[] = []
  const requests = Array.from<unknown>(operations).flatMap((operation, index) => {
    const parsed = OperationRequest.safeParse(operation)
    if (parsed.success) return parsed.data
    const { field, reason } = firstFault(parsed.error.issues, operation)
    faults.push({ index, reason: field === '' ? reason : `\`${field}\`: ${reason}` })
    return []
  })
  if (faults.length > 0) throw refusal(faults)
  return requests
}

/**
 * Returns a new document with all the operations applied, each of which refers to `document.plan`. Throws GongniError
 * if any is wrong.
 */
export function applyOperations(document: PlanDocument, operations: readonly Operation[]): PlanDocument {
  const state = stateOf(document)
  const requests = parseAll(operations)
  const doc = docOf(state.id, state.updates)
  const written = writeRequests(blocksOfDoc(doc), requests, newId)
  if ('faults' in written) throw refusal(written.faults)
  applyToDoc(doc, written.change, newId)
  return createDocument({ ...state, updates: [Y.encodeStateAsUpdate(doc)] }, blocksOfDoc(doc), document)
}
