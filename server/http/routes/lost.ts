import { lostApi, type LostInPlan } from '#shared/wire/routes/lost.ts'
import type { Deps } from '../../features/deps.ts'
import { listLost, reviewLost } from '../../features/lost/review.ts'
import { takeLost } from '../../features/lost/takeLost.ts'
import { canSeePlan } from '../../features/plans/access.ts'
import { planRow } from '../../features/plans/planRows.ts'
import { ApiError } from '../../lib/apiError.ts'
import { requireDiskQuota } from '../../features/plans/diskQuota.ts'
import type { Handle } from './router.ts'

/** What devices hold and a restore took away. */
export function lostRoutes(handle: Handle, deps: Deps): void {
  const { store, ops, epoch } = deps

  handle(lostApi.offer, async ({ by, plan, body }) => {
    const storage = requireDiskQuota(deps, by)
    const { events } = await body()
    const { outcome, written, hasErased } = await takeLost({ ...deps, clock: ops.clock }, by, plan.id, events)
    storage.consume(written)
    if (hasErased) await store.maintenance.checkpoint().catch(ops.fault)
    return outcome
  })

  handle(lostApi.list, async ({ by }) => {
    const lists: LostInPlan[] = []
    for (const [id, events] of await listLost(store, by)) {
      const plan = await store.plans.find(id)
      if (plan !== null) lists.push({ plan: id, title: (await planRow(deps, plan)).title, events })
    }
    return lists
  })

  handle(lostApi.review, async ({ by, plan, body }) => reviewLost(deps, by, plan.id, (await body()).events))

  handle(lostApi.presence, async ({ by, params }) => {
    const { id } = params()
    const committee = await store.plans.committeeOf(id)
    if (committee === null) return { presence: 'missing' as const, epoch }
    if (committee !== by.committee) throw new ApiError('not-found')
    const isVisible = (await store.plans.find(id)) !== null && (await canSeePlan(store, by, id))
    return { presence: isVisible ? ('visible' as const) : ('hidden' as const), epoch }
  })
}
