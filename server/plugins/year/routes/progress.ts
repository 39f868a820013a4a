import type { PlanId } from '#shared/plan/ids.ts'
import { isYearOpen } from '#shared/record/progress.ts'
import { progressApi } from '#shared/plugins/year/routes/progress.ts'
import { adoptedVersions, isInForce } from '../../../features/adoption/versions.ts'
import type { Deps } from '../../../features/deps.ts'
import { requirePlan, visiblePlans } from '../../../features/plans/access.ts'
import { isTracked, loadBaseline } from '../progress/loadProgress.ts'
import { ApiError } from '../../../lib/apiError.ts'
import { withReadQuota } from '../../../ops/limits/readQuota.ts'
import { acquireResponseSlot } from '../../../ops/limits/responseSlot.ts'
import type { Handle } from '../../../http/routes/router.ts'

/** Baselines. Reports are events of the record. */
export function progressRoutes(handle: Handle, deps: Deps): void {
  const { store } = deps

  handle(progressApi.open, async ({ by }) => {
    const open: PlanId[] = []
    for (const plan of by.guest ? [] : await visiblePlans(store, by))
      if (isTracked(plan) && isYearOpen(plan.stage) && !plan.amends && (await isInForce(store, plan)))
        open.push(plan.id)
    return open
  })

  handle(progressApi.baseline, async ({ c, by, plan, query }) => {
    if (by.guest) throw new ApiError('not-found')
    const baseline = await withReadQuota(deps, by.user, () => loadBaseline(store, plan.id))
    if (baseline === null) throw new ApiError('not-found')
    // An API token may have only one of the versions.
    for (const { id } of await adoptedVersions(store, plan.id)) await requirePlan(store, by, id)
    const closing = baseline.closed?.event ?? 'open'
    const { known, from = baseline.span.first, closed = closing } = query()
    if (known === baseline.current && from === baseline.span.first && closed === closing) return null
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    return baseline
  })
}
