/** Sends pending creations. Separate from createPlan.ts so that the plan page does not load the importer. */
import type { PlanId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { ResponseError, isRetryable, NetworkError } from '../../api/errors.ts'
import { type Creation, pendingCreations, settleCreation } from '../storage/deviceIndex.ts'
import { requestResult } from '../storage/idb.ts'
import type { CopyOwner } from '../planSession.ts'
import { openPlanDatabase, type UpdateRow } from '../storage/rows.ts'

/** With `versionName`, the server saves the initial text as a named version. */
export type CreationRequest = Creation & { versionName?: string | undefined }

export type CreationResult =
  | { kind: 'created' }
  | { kind: 'unreachable' }
  | { kind: 'refused'; code: RefusalCode }
export const UNREACHABLE: CreationResult = { kind: 'unreachable' }

export const base64 = (bytes: Uint8Array): string => {
  let binary = ''
  for (const byte of bytes) binary += String.fromCharCode(byte)
  return btoa(binary)
}

/** One attempt, without retry. */
export async function sendCreation(
  me: CopyOwner,
  { plan, first, versionName }: Pick<CreationRequest, 'plan' | 'first' | 'versionName'>,
): Promise<CreationResult> {
  try {
    await call(planApi.create, { body: { id: plan, first: base64(first), versionName }, from: me.user.id })
  } catch (error) {
    if (error instanceof ResponseError && !isRetryable(error.code)) {
      await settleCreation(me.user.id, plan, error.code)
      return { kind: 'refused', code: error.code }
    }
    if (error instanceof ResponseError || error instanceof NetworkError) return UNREACHABLE
    throw error
  }
  await markFirst(me, plan)
  await settleCreation(me.user.id, plan, null)
  return { kind: 'created' }
}

/** Marks the first row as acknowledged. If this fails, the next sync does it. */
async function markFirst(me: CopyOwner, plan: PlanId): Promise<void> {
  const db = openPlanDatabase(me.user.id, plan)
  try {
    await db.run('readwrite', 'rows', async (tx) => {
      const rows = tx.objectStore('rows')
      const row = await requestResult(rows.get(plan) as IDBRequest<UpdateRow | undefined>)
      if (row !== undefined) rows.put({ ...row, pending: false })
    })
  } catch (cause) {
    console.warn('creating the plan:', cause)
  } finally {
    db.close()
  }
}

/** Sends all pending creations. */
export async function sendCreations(me: CopyOwner): Promise<void> {
  // In parallel, so that a dead network costs one timeout.
  await Promise.all((await pendingCreations(me.user.id)).map((creation) => sendCreation(me, creation)))
}
