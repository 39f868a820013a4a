import { fromBase64 } from 'lib0/buffer'
import * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { recoveryApi } from '#shared/wire/routes/recovery.ts'
import { call } from '../../api/call.ts'
import { ResponseError } from '../../api/errors.ts'
import type { LocalCopy } from '../storage/localCopy.ts'
import { contains } from '../yjs/updates.ts'

/**
 * The server's epoch, if its committee was recovered with all that the lost server had acknowledged to this device.
 * The copy can then sync on, instead of being set aside. Throws NetworkError.
 */
export async function recoveredEpoch(user: UserId, plan: PlanId, copy: LocalCopy): Promise<string | null> {
  const base = await call(recoveryApi.base, { params: { plan }, from: user }).catch((error: unknown) => {
    // The connection reports the same refusal.
    if (error instanceof ResponseError && ['not-found', 'signed-out'].includes(error.code)) return null
    throw error
  })
  if (base === null) return null
  const recovered = Y.decodeSnapshot(fromBase64(base.snapshot))
  return copy.rows().every(({ pending, update }) => pending || contains(recovered, update))
    ? base.epoch
    : null
}
