import { type Context, Hono } from 'hono'
import { z } from 'zod'
import { MAX_EXCHANGES_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import type { Deps } from '../../features/deps.ts'
import { unlessMoving } from '../../features/move/departure.ts'
import { visiblePlans } from '../../features/plans/access.ts'
import { tokenOf } from '../../http/routes/auth.ts'
import { readJson } from '../../http/routes/body.ts'
import { errorResponse } from '../../http/routes/errors.ts'
import { ApiError } from '../../lib/apiError.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import { acquireResponseSlot } from '../../ops/limits/responseSlot.ts'
import type { ServerPlugin } from '../types.ts'

/** Streamable HTTP without sessions: each request is checked against its token, so revoking holds at once. */
export function mcpRoutes(deps: Deps<ServerPlugin>): Hono {
  const rate = new RateLimiter(MAX_EXCHANGES_PER_MINUTE, deps.now)
  // The last place where a client looks for OpenID settings is below the endpoint.
  const routes = new Hono().get('/mcp/.well-known/*', (c) => errorResponse(c, 'not-found'))
  return routes.all('/mcp', async (c: Context) => {
    c.header('cache-control', 'no-store')
    const by = await tokenOf(deps, c)
    if (by === null) throw new ApiError('signed-out')
    if (c.req.method !== 'POST') return c.body(null, 405, { allow: 'POST' })
    if (!rate.allows(by.user)) throw new ApiError('too-many')
    // The tools name no plan, so a token for several is of no use here.
    const [plan, other] = await visiblePlans(deps.store, by)
    if (plan === undefined || other !== undefined) throw new ApiError(plan ? 'not-allowed' : 'not-found')
    c.set('plan', plan.id)
    acquireResponseSlot(deps, c, by.user, by.session, plan.id)
    const parsedBody = await readJson(c, z.unknown())
    // An older protocol allows many calls in one request, and each has a cost.
    if (Array.isArray(parsedBody) && !parsedBody.slice(1).every(() => rate.allows(by.user)))
      throw new ApiError('too-many')
    // Most servers never need the SDK, so it is loaded by the first request.
    const { serveMcp } = await import('./serve.ts')
    return unlessMoving(deps.store, by.committee, () =>
      serveMcp({ deps, by, plan: plan.id }, c.req.raw, parsedBody),
    )
  })
}
