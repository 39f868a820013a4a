/** Sends pending creations. Separate from createPlan.ts so that the plan page does not load the importer. */
import { toBase64 } from 'lib0/buffer'
import type { PlanId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { ResponseError, isRetryable, NetworkError } from '../../api/errors.ts'
import { type Creation, pendingCreations, settleCreation } from '../storage/deviceIndex.ts'
import { getEntry, thenClose } from '../storage/idb.ts'
import type { CopyOwner } from '../planSession.ts'
import { openPlanDatabase, type UpdateRow } from '../storage/rows.ts'

/** With `versionName`, the server saves the initial text as a named version. */
export type CreationRequest = Creation & { versionName?: string | undefined }

export type CreationResult =
  | { kind: 'created' }
  | { kind: 'unreachable' }
  | { kind: 'refused'; code: RefusalCode }
export const UNREACHABLE: CreationResult = { kind: 'unreachable' }

/** One attempt, without retry. */
export async function sendCreation(
  me: CopyOwner,
  { plan, first, versionName }: Pick<CreationRequest, 'plan' | 'first' | 'versionName'>,
): Promise<CreationResult> {
  try {
    await call(planApi.create, { body: { id: plan, first: toBase64(first), versionName }, from: me.user.id })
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
const markFirst = (me: CopyOwner, plan: PlanId): Promise<void> =>
  thenClose(openPlanDatabase(me.user.id, plan), (db) =>
    db.inStore('readwrite', 'rows', async (rows) => {
      const row = await getEntry<UpdateRow>(rows, plan)
      if (row !== undefined) rows.put({ ...row, pending: false })
    }),
  ).catch((cause: unknown) => console.warn('creating the plan:', cause))

/** Sends all pending creations. */
export async function sendCreations(me: CopyOwner): Promise<void> {
  // In parallel, so that a dead network costs one timeout.
  await Promise.all((await pendingCreations(me.user.id)).map((creation) => sendCreation(me, creation)))
}
