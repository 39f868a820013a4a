import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { parseFrozen } from '#shared/record/adoption/frozen.ts'
import { type Baseline, READING, RELEASED_READING } from '#shared/record/progress/baseline.ts'
import { type AdoptedVersion, buildBaselineAs } from '#shared/plugins/year/progress/baseline/build.ts'
import { WHOLE_VALUES } from '#shared/plugins/year/progress/baseline/budget.ts'
import { withReread } from '#shared/plugins/year/progress/baseline/keptBudgets.ts'
import { asFirstReading, closeBaseline } from '#shared/plugins/year/progress/closing.ts'
import { type Progress, rollUp } from '#shared/plugins/year/progress/rollUp.ts'
import { withFilesFor } from '#shared/record/audience.ts'
import type { Role } from '#shared/record/roles.ts'
import { isAdopted } from '#shared/record/visibility.ts'
import { readRecordState } from '../../../store/record/recordState.ts'
import type { Store } from '../../../store/store.ts'
import type { PlanRecord } from '../../../store/text/plans.ts'
import { loadFrozen } from '../../../features/adoption/frozenPlan.ts'
import { adoptedVersions, upToVersionInForce } from '../../../features/adoption/versions.ts'
import { knownMembers } from '../../../features/people/renaming.ts'
import { wasClosedBySecondRelease } from './closedBy.ts'

const MAX_CACHED = 64

/** By the signatures of the version in force and of the first one's corrections, and the closing. Least recently used first. */
const cache = new Map<string, Baseline>()

/** Whether progress is kept for this document. */
export const isTracked = (plan: PlanRecord): boolean => isAdopted(plan.stage) && plan.summary === null

/** Progress draws on all adopted versions of a plan, and is not for guests (RULES J12). */
export async function seesEveryVersion(store: Store, plan: PlanId, user: UserId): Promise<boolean> {
  for (const { id } of await adoptedVersions(store, plan))
    if (!(await store.permissions.seesAsMember(id, user))) return false
  return store.permissions.sees(plan, user)
}

async function loadVersion(store: Store, { id }: PlanRecord): Promise<AdoptedVersion> {
  const stored = await loadFrozen(store, id)
  if (!stored?.round.end?.date) throw new Error(`adopted plan ${id} has no adopted round`)
  const recordedAs = stored.round.corrections?.[0]?.before.date
  const { reading, tracksTable, omitsMeasures, at } = stored.round
  const adoptedOn = stored.round.end.date
  return {
    id,
    frozen: parseFrozen(stored.canonical),
    adoptedOn,
    recordedAs,
    reading,
    tracksTable,
    omitsMeasures,
    frozenAt: at ?? undefined,
  }
}

/** Reads the versions' texts. A closed year keeps its baseline, or is read as the release that closed it did. */
async function readBaseline(store: Store, root: PlanRecord, amendments: PlanRecord[]): Promise<Baseline> {
  const read = async (reading: number): Promise<Baseline> =>
    buildBaselineAs(
      reading,
      await loadVersion(store, root),
      ...(await Promise.all(amendments.map((plan) => loadVersion(store, plan)))),
    )
  const state = root.stage === 'closed' ? await readRecordState(store, root.id) : null
  if (!state?.progress.closed) return read(READING)
  const { event, reading } = state.progress.closed
  const close = async (): Promise<Baseline> => {
    const baseline = await read(reading ?? RELEASED_READING)
    const isFirst = reading === undefined && (await wasClosedBySecondRelease(store, root, baseline, state))
    return closeBaseline(isFirst ? asFirstReading(baseline) : baseline, state.progress, event)
  }
  const closed = (await store.closedYears.find(root.id, event)) ?? (await close())
  return closed.reading < WHOLE_VALUES ? withReread(closed, await read(WHOLE_VALUES)) : closed
}

/** Null until the plan is adopted, and for a summary. */
export async function loadBaseline(store: Store, id: PlanId): Promise<Baseline | null> {
  const [root, ...amendments] = await upToVersionInForce(store, await adoptedVersions(store, id))
  const seal = root && (await store.frozenTexts.sealOf((amendments.at(-1) ?? root).id))
  if (!seal || !isTracked(root)) return null
  const first = amendments.length > 0 ? await store.frozenTexts.sealOf(root.id) : seal
  const closed = root.stage === 'closed' && (await readRecordState(store, root.id)).progress.closed?.event
  const key = [seal.signature, first?.corrections?.at(-1)?.signature, closed].join()
  const baseline = cache.get(key) ?? (await readBaseline(store, root, amendments))
  cache.delete(key)
  cache.set(key, baseline)
  const [oldest = ''] = cache.keys()
  if (cache.size > MAX_CACHED) cache.delete(oldest)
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
