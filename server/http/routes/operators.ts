import { type Context, Hono, type MiddlewareHandler } from 'hono'
import { matchedRoutes } from 'hono/route'
import { requestId } from 'hono/request-id'
import { isLocalRequest } from '../../lib/clientAddress.ts'
import { RateLimiter } from '../../ops/limits/rateLimiter.ts'
import type { Ops } from '../../ops/ops.ts'
import { errorResponse } from './errors.ts'

/** Per error code and minute: anyone can cause errors, and the log may share a disk with the data. */
const MAX_LOGGED_ERRORS = 120

/** Liveness, readiness and metrics. */
export function operatorRoutes(ops: Ops): Hono {
  const routes = new Hono()
  routes.get('/healthz', (c) => c.text('ok\n'))
  routes.get('/readyz', async (c) => {
    const checks = await ops.ready()
    const isReady = Object.values(checks).every(Boolean)
    // A wrong clock is no reason to take the server out of service.
    const fault = isReady ? await ops.clock.fault() : null
    const warnings = fault === null ? undefined : [`clock-${fault}`]
    return c.json({ ...checks, warnings }, isReady ? 200 : 503)
  })
  routes.get('/metrics', async (c) => {
    if (!ops.metricsForAll && !isLocalRequest(c)) return errorResponse(c, 'not-found')
    const { registry } = ops.metrics
    return c.body(await registry.metrics(), 200, { 'content-type': registry.contentType })
  })
  return routes
}

/** The pattern of the first handler that is not middleware, which takes `next` as well. */
const routeOf = (c: Context): string =>
  matchedRoutes(c).find(({ handler }) => handler.length < 2)?.path ?? '/*'

/** Logs and counts requests by route pattern, because a URL may contain a secret. */
export function logged({ log, metrics }: Ops, now: () => number): MiddlewareHandler[] {
  const rate = new RateLimiter(MAX_LOGGED_ERRORS, now)
  return [
    requestId({ headerName: '' }),
    async (c, next) => {
      const start = performance.now()
      await next()
      const refusal = c.get('refusal')
      if (refusal !== undefined) metrics.refused('http', refusal)
      const fields = {
        request: c.get('requestId'),
        method: c.req.method,
        route: routeOf(c),
        status: c.res.status,
        ms: Math.round(performance.now() - start),
        plan: c.get('plan'),
        refusal,
      }
      if (refusal === undefined) log.debug(fields, 'request')
      else log[rate.allows(refusal) ? 'info' : 'debug'](fields, 'refused')
    },
  ]
}
