import { MAX_EXCHANGES_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import { operationsApi } from '#shared/wire/routes/operations.ts'
import type { Deps } from '../../features/deps.ts'
import { operate } from '../../features/operations/operate.ts'
import { waitForChange } from '../../features/operations/waitForChange.ts'
import { requirePlan } from '../../features/plans/access.ts'
import { ApiError } from '../../lib/apiError.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import type { Handle } from './router.ts'

/** Changing a plan and waiting for changes, for programs. */
export function operationRoutes(handle: Handle, deps: Deps): void {
  const rate = new RateLimiter(MAX_EXCHANGES_PER_MINUTE, deps.now)

  handle(operationsApi.apply, async ({ by, plan, body }) => {
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    const request = await body()
    // The plan may have changed while the body was arriving.
    return operate(deps, by, await requirePlan(deps.store, by, plan.id), request)
  })

  handle(operationsApi.head, async ({ c, by, plan, query }) => {
    const { wait, ...known } = query()
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    const timeUp = new AbortController()
    const timer = setTimeout(() => timeUp.abort(), wait * 1000)
    const signal = AbortSignal.any([timeUp.signal, c.req.raw.signal])
    return waitForChange(deps, by, plan.id, known, signal).finally(() => clearTimeout(timer))
  })
}
