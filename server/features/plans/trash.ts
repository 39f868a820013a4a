import type { PlanId } from '#shared/plan/ids.ts'
import { mayCreatePlan, mayDeletePlan } from '#shared/record/permissions.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { Store } from '../../store/store.ts'
import type { DeletedPlan, PlanRecord } from '../../store/text/plans.ts'
import { actAs, type Services } from '../people/authorize.ts'
import { requirePlan } from './access.ts'

/** Whoever may delete a plan may restore it. */
export const listTrash = async (store: Store, { committee, role, user }: Session): Promise<DeletedPlan[]> =>
  (await store.plans.listDeleted(committee)).filter(({ createdBy }) =>
    mayDeletePlan(role, createdBy === user, 'draft'),
  )

/** Idempotent: a plan that is not deleted is returned as it is. */
export function restorePlan(services: Services, by: Session, id: PlanId): Promise<PlanRecord> {
  const { store } = services
  return actAs(services, by, mayCreatePlan, async (caller, at) => {
    const deleted = (await listTrash(store, caller)).find((plan) => plan.id === id)
    if (deleted !== undefined) {
      // An adopted plan has at most one amendment.
      if (deleted.amends !== null && (await store.plans.amendmentOf(deleted.amends)) !== null)
        throw new ApiError('conflict')
      await store.plans.restore(id)
      await store.journal.audit(caller, at, { kind: 'plan-restored', plan: id })
    }
    return requirePlan(store, caller, id)
  })
}
