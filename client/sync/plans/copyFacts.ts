import type { UserId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import type { PlanRow } from '#shared/wire/api.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { call } from '../../api/call.ts'
import { readFacts, saveFacts } from '../storage/heldFacts.ts'

/**
 * Keeps a plan's origin, seal and frozen text for a recovery. The frozen text cannot be derived from the text later,
 * because a later version may read it differently. Throws ApiError or NetworkError.
 */
export async function copyFacts(user: UserId, row: PlanRow): Promise<void> {
  const { id: plan, stage, seq, createdBy, createdAt, amends } = row
  // A correction adds to the seal and shows in no row.
  const asOf = [stage, seq, row.isVoid, isAdopted(stage) && new Date().toDateString()].join()
  const held = await readFacts(user, plan)
  if (held?.asOf === asOf) return
  const request = { params: { plan }, from: user }
  const seal = (isAdopted(stage) && (await call(adoptionApi.info, request)).seal) || undefined
  let frozen = held?.frozen
  if (seal === undefined && stage !== 'ballot') frozen = undefined
  else if (frozen === undefined || fingerprintOf(frozen) !== seal?.fingerprint)
    frozen = (await call(adoptionApi.frozen, request)).canonical
  await saveFacts(user, plan, { asOf, row: { createdBy, createdAt, amends }, seal, frozen })
}
