import type { PlanId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { currentRound, type Round, wasAdopted } from '#shared/record/adoption/rounds.ts'
import type { Seal } from '#shared/record/adoption/seal.ts'
import type { FrozenCopy } from '#shared/wire/adoption.ts'
import { planScope } from '../../store/record/journal.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'

export type StoredFrozen = { round: Round; seq: number; canonical: string; seal: Seal | null }

/** A round's text. Rejects rather than return a damaged copy. */
export async function loadCopy(store: Store, plan: PlanId, round: Round): Promise<FrozenCopy> {
  const copy = await store.frozenTexts.find(plan, round.id)
  if (copy === null || fingerprintOf(copy.canonical) !== round.fingerprint)
    throw new Error(`the frozen text of plan ${plan}, round ${round.id} is missing or damaged`)
  return copy
}

/** Whether a recovery from devices could not find this earlier round's text. */
export const isLost = async (store: Store, plan: PlanId, { id }: Round): Promise<boolean> =>
  (await store.journal.gaps(planScope(plan))).rounds.includes(id)

/** The open or adopted round with its text, or null if the plan is not frozen. */
export async function loadFrozen(store: Store, plan: PlanId): Promise<StoredFrozen | null> {
  const round = currentRound((await readRecordState(store, plan)).rounds)
  if (round === null) return null
  const seal = wasAdopted(round) ? await store.frozenTexts.sealOf(plan) : null
  return { ...(await loadCopy(store, plan, round)), round, seal }
}
