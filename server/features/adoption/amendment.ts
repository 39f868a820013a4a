import { PlanId } from '#shared/plan/ids.ts'
import { mayCreatePlan } from '#shared/record/permissions.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { randomId } from '../../store/secrets.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import type { Services } from '../people/authorize.ts'
import { actOnPlan, requirePlan } from '../plans/access.ts'
import { inheritFiles } from '../plans/files.ts'
import { insertPlanRecord } from '../plans/lifecycle.ts'
import { runPlanJob } from '../plans/runPlanJob.ts'

async function lastInChain(store: Store, plan: PlanRecord): Promise<PlanRecord> {
  const next = await store.plans.amendmentOf(plan.id)
  return next === null ? plan : lastInChain(store, next)
}

/**
 * Returns the amendment in progress, or starts one from the latest adopted version. It keeps that version's Yjs
 * history, so that edits made against it can be merged in. `bytes` is the size of the copy.
 */
export async function createAmendment(
  services: Services,
  by: Session,
  adopted: PlanId,
): Promise<{ plan: PlanRecord; created: boolean; bytes: number }> {
  const { store } = services
  const isAdopted = async ({ id }: PlanRecord) => (await store.frozenTexts.sealOf(id)) !== null
  const findLast = async (caller: Session, plan: PlanRecord): Promise<PlanRecord> => {
    if (!mayCreatePlan(caller.role)) throw new ApiError('not-allowed')
    if (plan.stage === 'closed') throw new ApiError('year-closed')
    if (!(await isAdopted(plan))) throw new ApiError('conflict')
    return requirePlan(store, caller, (await lastInChain(store, plan)).id)
  }
  const base = await actOnPlan(services, by, adopted, findLast)
  if (!(await isAdopted(base))) return { plan: base, created: false, bytes: 0 }
  // Between the transactions, because it waits for a worker. An adopted text cannot change.
  const { state, files } = await runPlanJob('copy', { plan: base.id, user: by.user }, () =>
    store.texts.encoded(base.id),
  )
  return actOnPlan(services, by, adopted, async (caller, plan, at) => {
    const last = await findLast(caller, plan)
    if (last.id !== base.id) return { plan: last, created: false, bytes: 0 }
    const id = PlanId.parse(randomId())
    await insertPlanRecord(store, caller, id, state, at)
    await inheritFiles(store, caller, id, files)
    await store.plans.setAmends(id, last.id)
    if (last.summary) await store.plans.setSummary(id, last.summary, last.summarises)
    await store.clientIds.inherit(id, last.id)
    return { plan: await requirePlan(store, caller, id), created: true, bytes: state.byteLength }
  })
}
