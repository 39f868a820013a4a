/** Makes and changes documents. The first `readDocument` loads this file. */
import * as Y from 'yjs'
import { BlockId } from '#shared/plan/ids.ts'
import { checkReport, type ReportEntry } from '#shared/questions/report.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { firstFault } from '#shared/wire/firstFault.ts'
import type { Text } from '#shared/writing/change/change.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { type OperationFault, writeRequests } from '#shared/writing/requests/request.ts'
import { keepingPeriod } from '#shared/writing/period.ts'
import type { StoredPlan } from '../features/export/exportJob.ts'
import { planOfFile } from '../features/export/planOfFile.ts'
import { randomId } from '../store/secrets.ts'
import { docOfLog } from '../store/text/apply.ts'
import { GongniError } from './error.ts'
import type { PlanDocument } from './planDocument.ts'
import { type FileFacts, readBytes, plainTypedPlan } from './reading.ts'
import { documentStates } from './state.ts'

const newId = (): BlockId => BlockId.parse(randomId())

function refusal(faults: readonly OperationFault[]): GongniError {
  const message = faults.map(({ index, reason }) => `Operation ${index}: ${reason}`).join('\n')
  return new GongniError('invalid-operations', message, faults)
}

function parseAll(operations: readonly unknown[]): OperationRequest[] {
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

function withOperations(stored: StoredPlan, facts: FileFacts, operations: readonly unknown[]): PlanDocument {
  const requests = parseAll(operations)
  const doc = docOfLog(stored.id, stored.updates)
  const written = writeRequests(blocksOfDoc(doc), requests, newId)
  if ('faults' in written) throw refusal(written.faults)
  keepingPeriod(doc, () => applyToDoc(doc, written.change, newId))
  return createDocument({ ...stored, updates: [Y.encodeStateAsUpdate(doc)] }, blocksOfDoc(doc), facts)
}

function createDocument(stored: StoredPlan, text: Text, { omitted, planCount }: FileFacts): PlanDocument {
  const document = Object.freeze({ plan: plainTypedPlan(text), omitted, planCount }) as PlanDocument
  documentStates.set(document, {
    stored,
    apply: (operations) => withOperations(stored, document, operations),
  })
  return document
}

export const checkStoredPlan = ({ id, updates }: StoredPlan): ReportEntry[] =>
  checkReport(blocksOfDoc(docOfLog(id, updates)))

export async function documentOfBytes(
  bytes: Uint8Array,
  name: string,
  people: readonly string[],
): Promise<PlanDocument> {
  const { text, ...facts } = await readBytes(bytes, name, people)
  return createDocument(planOfFile(name, text), text, facts)
}
