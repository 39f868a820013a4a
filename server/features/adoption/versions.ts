/** Which of a document's adopted versions stand, once corrections may have made some void. */
import type { PlanId } from '#shared/plan/ids.ts'
import { currentRound } from '#shared/record/adoption/rounds.ts'
import { isVoided, type Seal } from '#shared/record/adoption/seal.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { readRecordState } from '../../store/record/recordState.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'

export const isVoid = async (store: Store, { id, stage }: PlanRecord): Promise<boolean> =>
  isAdopted(stage) && isVoided(await store.frozenTexts.sealOf(id))

/** The seal of the version that this one amends: the nearest earlier one that is not void. */
export async function amendedSeal(store: Store, plan: PlanRecord | null): Promise<Seal | null> {
  if (!plan?.amends) return null
  const seal = await store.frozenTexts.sealOf(plan.amends)
  return isVoided(seal) ? amendedSeal(store, await store.plans.find(plan.amends)) : seal
}

/** The same version's id. A vote fixes it, whatever is corrected later. */
export async function amendedVersion(store: Store, plan: PlanRecord): Promise<PlanId | null> {
  if (plan.amends === null) return null
  const round = currentRound((await readRecordState(store, plan.id)).rounds)
  return (round ? round.amends : await amendedSeal(store, plan))?.plan ?? null
}

/** The version that follows this one: the nearest later one that is not void, at any stage. */
export async function nextVersion(store: Store, plan: PlanId): Promise<PlanRecord | null> {
  const next = await store.plans.amendmentOf(plan)
  return next !== null && (await isVoid(store, next)) ? nextVersion(store, next.id) : next
}

/** Whether this adopted version, or a later one, stands. */
export const isInForce = async (store: Store, plan: PlanRecord): Promise<boolean> =>
  !(await isVoid(store, plan)) || isAdopted((await nextVersion(store, plan.id))?.stage ?? 'draft')

/** Adopted versions, oldest first, up to the one in force. All of them if none is. */
export async function upToVersionInForce(store: Store, versions: PlanRecord[]): Promise<PlanRecord[]> {
  for (const [index, version] of [...versions.entries()].toReversed())
    if (!(await isVoid(store, version))) return versions.slice(0, index + 1)
  return versions
}

/** A plan's adopted versions, oldest first, given any of its versions. */
export async function adoptedVersions(store: Store, id: PlanId): Promise<PlanRecord[]> {
  let plan = await store.plans.find(id)
  while (plan?.amends) plan = await store.plans.find(plan.amends)
  const versions: PlanRecord[] = []
  for (; plan !== null && isAdopted(plan.stage); plan = await store.plans.amendmentOf(plan.id))
    versions.push(plan)
  return versions
}
