import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { type Progress, rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { withFilesFor } from '#shared/record/audience.ts'
import type { Role } from '#shared/record/roles.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { readRecordState } from '../../../store/record/recordState.ts'
import type { Store } from '../../../store/store.ts'
import type { PlanRecord } from '../../../store/text/plans.ts'
import { adoptedVersions, upToVersionInForce } from '../../../features/adoption/versions.ts'
import { knownMembers } from '../../../features/people/renaming.ts'
import { LruCache } from '../../../lib/lruCache.ts'
import { readBaseline } from './baselines.ts'

const MAX_CACHED = 64

/** By the signatures of the version in force and of the first one's corrections, and the closing. */
const caches = new WeakMap<Store, LruCache<string, Baseline>>()

/** Whether progress is kept for this document. */
export const isTracked = (plan: PlanRecord): boolean => isAdopted(plan.stage) && plan.summary === null

/** Progress draws on all adopted versions of a plan, and is not for guests (RULES J12). */
export async function seesEveryVersion(store: Store, plan: PlanId, user: UserId): Promise<boolean> {
  for (const { id } of await adoptedVersions(store, plan))
    if (!(await store.permissions.seesAsMember(id, user))) return false
  return store.permissions.sees(plan, user)
}

/** Null until the plan is adopted, and for a summary. */
export async function loadBaseline(store: Store, id: PlanId): Promise<Baseline | null> {
  const [root, ...amendments] = await upToVersionInForce(store, await adoptedVersions(store, id))
  const seal = root && (await store.frozenTexts.sealOf((amendments.at(-1) ?? root).id))
  if (!seal || !isTracked(root)) return null
  const first = amendments.length > 0 ? await store.frozenTexts.sealOf(root.id) : seal
  const closed = root.stage === 'closed' && (await readRecordState(store, root.id)).progress.closed?.event
  const key = [seal.signature, first?.corrections?.at(-1)?.signature, closed].join()
  const cache = caches.get(store) ?? new LruCache<string, Baseline>(MAX_CACHED)
  caches.set(store, cache)
  const baseline = cache.get(key) ?? (await readBaseline(store, [root, ...amendments]))
  cache.set(key, baseline, 1)
  return baseline
}

/** The progress of a plan, given any of its versions; null until it is adopted. The caller checks access, and `role` limits the files. */
export async function loadProgress(store: Store, id: PlanId, role: Role = 'chair'): Promise<Progress | null> {
  const baseline = await loadBaseline(store, id)
  const plan = await store.plans.find(id)
  if (baseline === null || plan === null) return null
  const { progress } = await readRecordState(store, baseline.root)
  return rollUp(baseline, withFilesFor(progress, role), await knownMembers(store, plan.committee))
}
