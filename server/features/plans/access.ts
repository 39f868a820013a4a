import type { PlanId } from '#shared/plan/ids.ts'
import { seesAllPlans } from '#shared/record/visibility.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import { isTokenSession, tokenIdOf } from '../../store/people/tokenSession.ts'
import type { Store } from '../../store/store.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { actAs, anyRole, type Services } from '../people/authorize.ts'

export type Caller = Pick<Session, 'committee' | 'user' | 'session' | 'role'>

/** For a plan of the caller's committee, or one about to be created. An API token sees those it is bound to. */
export async function canSeePlan(
  store: Store,
  { session, user, role }: Caller,
  plan: PlanId,
): Promise<boolean> {
  if (isTokenSession(session)) return store.apiTokens.isBound(tokenIdOf(session), plan)
  return seesAllPlans(role) || store.permissions.sees(plan, user)
}

/** Most recently edited first. */
export async function visiblePlans(store: Store, caller: Session): Promise<PlanRecord[]> {
  const visible: PlanRecord[] = []
  for (const plan of await store.plans.list(caller.committee))
    if (await canSeePlan(store, caller, plan.id)) visible.push(plan)
  return visible
}

/** The plan, if the caller may see it. Forbidden and missing plans are both 'not-found'. */
export async function requirePlan(store: Store, caller: Session, id: PlanId): Promise<PlanRecord> {
  const plan = await store.plans.find(id)
  if (plan?.committee !== caller.committee || !(await canSeePlan(store, caller, id)))
    throw new ApiError('not-found')
  return plan
}

/** A unit of work on one plan. Until it ends, nobody else can change the role, stage, text or record it reads. */
export const actOnPlan = <T>(
  services: Services,
  by: Session,
  id: PlanId,
  work: (caller: Session, plan: PlanRecord, at: number) => Promise<T>,
): Promise<T> =>
  actAs(services, by, anyRole, async (caller, at) =>
    work(caller, await requirePlan(services.store, caller, id), at),
  )
