import type { FileContents, FileHash } from '#shared/plan/files/file.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { SummaryRef } from '#shared/plan/blocks/summaryRef.ts'
import { mayCreatePlan, mayDeletePlan } from '#shared/record/permissions.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { actAs, type Services } from '../people/authorize.ts'
import { requireName } from '../people/names.ts'
import { actOnPlan, type Caller, canSeePlan, requirePlan } from './access.ts'
import { inheritFiles } from './files.ts'

/** A plan's validated first update and the Yjs client ids and files in it. */
export type FirstUpdate = {
  update: Uint8Array
  clients: readonly number[]
  files?: readonly FileHash[]
  /** The content of those files that come with the plan. */
  images?: FileContents
  summary?: SummaryRef | undefined
}

/** Inserts and audits a plan, in the caller's transaction. */
export async function insertPlanRecord(
  store: Store,
  by: Pick<Session, 'committee' | 'user' | 'session'>,
  id: PlanId,
  update: Uint8Array,
  at: number,
): Promise<void> {
  await store.plans.create({
    id,
    committee: by.committee,
    author: by.user,
    session: by.session,
    first: update,
    at,
  })
  await store.journal.audit(by, at, { kind: 'plan-created', plan: id })
}

/** An imported summary may name a plan that the caller does not have. It then stays unlinked, and closes nothing. */
async function linkSummary(store: Store, caller: Caller, id: PlanId, ref: SummaryRef): Promise<void> {
  const plan = await store.plans.find(ref.plan)
  const isOwnPlan = plan?.committee === caller.committee && plan.summary === null && plan.id !== id
  await store.plans.setSummary(
    id,
    ref.kind,
    isOwnPlan && (await canSeePlan(store, caller, plan.id)) ? plan.id : null,
  )
}

/** Stores a new plan with its authorship, images and first version, in the caller's transaction. */
export async function storePlan(
  store: Store,
  caller: Caller,
  id: PlanId,
  { update, clients, files = [], images = new Map(), summary }: FirstUpdate,
  at: number,
  versionName?: string,
): Promise<void> {
  await insertPlanRecord(store, caller, id, update, at)
  const refusal = await store.clientIds.claim(id, caller, clients, at)
  if (refusal !== null) throw new ApiError(refusal)
  await inheritFiles(store, caller, id, files)
  for (const [hash, image] of images) await store.files.add(id, { ...image, hash })
  if (summary) await linkSummary(store, caller, id, summary)
  if (versionName !== undefined)
    await store.versions.save(id, 1, {
      kind: 'named',
      name: requireName(versionName, 'versionName'),
      author: caller.user,
    })
}

/** Idempotent by id: `created` is false if the plan already existed. */
export function createStoredPlan(
  services: Services,
  by: Session,
  id: PlanId,
  first: FirstUpdate,
  versionName?: string,
): Promise<{ plan: PlanRecord; created: boolean }> {
  const { store } = services
  return actAs(services, by, mayCreatePlan, async (caller, at) => {
    if (!(await canSeePlan(store, caller, id))) throw new ApiError('not-allowed')
    const created = !(await store.plans.isIdTaken(id))
    if (created) await storePlan(store, caller, id, first, at, versionName)
    return { plan: await requirePlan(store, caller, id), created }
  })
}

export function deletePlan(services: Services, by: Session, id: PlanId): Promise<void> {
  const { plans, journal } = services.store
  return actOnPlan(services, by, id, async (caller, plan, at) => {
    const isCreator = plan.createdBy === caller.user
    if (!mayDeletePlan(caller.role, isCreator, plan.stage))
      throw new ApiError(mayDeletePlan(caller.role, isCreator, 'draft') ? 'plan-frozen' : 'not-allowed')
    await plans.remove(id, at)
    await journal.audit(caller, at, { kind: 'plan-deleted', plan: id })
  })
}
