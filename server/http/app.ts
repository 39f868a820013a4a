import { Hono } from 'hono'
import { secureHeaders } from 'hono/secure-headers'
import { SERVER_HEADER } from '#shared/wire/release.ts'
import type { Deps } from '../features/deps.ts'
import { ApiError } from '../lib/apiError.ts'
import { FailedAttemptLimiter } from '../ops/limits/failedAttemptLimiter.ts'
import type { Routes, ServerPlugin } from '../plugins/types.ts'
import type { UpgradeContext } from '../relay/transport/upgrade.ts'
import { accessRoutes } from './routes/access.ts'
import { adoptionRoutes } from './routes/adoption.ts'
import { archiveRoutes } from './routes/archive.ts'
import { requireCaller, requireOwnOrigin, requirePathPlan } from './routes/auth.ts'
import { allowOwnFrame, clientRoutes, inlineScriptSources } from './routes/client.ts'
import { erasureRoutes } from './routes/erasure.ts'
import { errorResponse } from './routes/errors.ts'
import { eventRoutes } from './routes/events.ts'
import { exchangeRoutes } from './routes/exchange.ts'
import { exportRoutes } from './routes/exports.ts'
import { fileRoutes } from './routes/files.ts'
import { importRoutes } from './routes/imports.ts'
import { inboxRoutes } from './routes/inbox.ts'
import { inviteRoutes } from './routes/invites.ts'
import { joinRoutes } from './routes/join.ts'
import { joinRequestRoutes } from './routes/joinRequests.ts'
import { loginRoutes } from './routes/logins.ts'
import { lostRoutes } from './routes/lost.ts'
import { memberRoutes } from './routes/members.ts'
import { moveRoutes } from './routes/move.ts'
import { openApiRoutes } from './routes/openApi.ts'
import { operationRoutes } from './routes/operations.ts'
import { logged, operatorRoutes } from './routes/operators.ts'
import { planRoutes } from './routes/plans.ts'
import { publishingRoutes } from './routes/publishing.ts'
import { recoveryRoutes } from './routes/recovery.ts'
import { apiRouter } from './routes/router.ts'
import { searchRoutes } from './routes/search.ts'
import { serverRoutes } from './routes/server.ts'
import { sessionRoutes } from './routes/session.ts'
import { startRoutes } from './routes/start.ts'
import { templateRoutes } from './routes/templates.ts'
import { tokenRoutes } from './routes/tokens.ts'
import { trashRoutes } from './routes/trash.ts'
import { versionRoutes } from './routes/versions.ts'

type Env = { Bindings: Partial<UpgradeContext> }

const API: readonly Routes[] = [
  startRoutes,
  recoveryRoutes,
  joinRoutes,
  joinRequestRoutes,
  loginRoutes,
  sessionRoutes,
  serverRoutes,
  memberRoutes,
  moveRoutes,
  erasureRoutes,
  inviteRoutes,
  tokenRoutes,
  accessRoutes,
  inboxRoutes,
  planRoutes,
  importRoutes,
  templateRoutes,
  trashRoutes,
  searchRoutes,
  eventRoutes,
  lostRoutes,
  versionRoutes,
  exchangeRoutes,
  operationRoutes,
  exportRoutes,
  archiveRoutes,
  fileRoutes,
  adoptionRoutes,
  openApiRoutes,
]

/**
 * The product as one Hono app: API, sockets and, unless `dist` is null, the built client from there. Making it has no effects,
 * so tests call app.request() without a port. Unexpected errors go to the log and answer 500 without a word of them.
 */
export function makeApp(deps: Deps<ServerPlugin>, dist: string | null): Hono<Env> {
  const app = new Hono<Env>()
  const { fault } = deps.ops
  /** Not every browser takes 'self' to cover the sockets of the same origin. */
  const ownSockets = (): string[] => deps.origins().map((origin) => origin.replace(/^http/, 'ws'))
  /** An http page tries these, to learn whether the device trusts them. */
  const lanHttps = (): string[] => deps.https?.addresses().map(({ https }) => https) ?? []
  const inline = dist === null ? [] : inlineScriptSources(dist)

  app.use(async (c, next) => {
    await next()
    c.res.headers.set(SERVER_HEADER, '1')
    // An http page asks the https address, to learn whether the device trusts it.
    if (c.res.headers.has('access-control-allow-origin'))
      c.res.headers.set('access-control-expose-headers', SERVER_HEADER)
  })
  app.use(
    allowOwnFrame,
    secureHeaders({
      contentSecurityPolicy: {
        defaultSrc: ["'self'"],
        ...(inline.length > 0 && { scriptSrc: ["'self'", ...inline] }),
        // TipTap and Base UI set style attributes; no style sheet or script comes from elsewhere.
        styleSrc: ["'self'", "'unsafe-inline'"],
        imgSrc: ["'self'", 'data:', 'blob:'],
        connectSrc: ["'self'", () => [...ownSockets(), ...lanHttps()].join(' ')],
        frameAncestors: ["'none'"],
        baseUri: ["'none'"],
        formAction: ["'self'"],
      },
      referrerPolicy: 'no-referrer',
      strictTransportSecurity: false,
    }),
  )
  app.use(...logged(deps.ops, deps.now))
  const tokenPaths = deps.plugins.flatMap((plugin) => plugin.tokenPaths ?? [])
  app.use(requireOwnOrigin(deps, tokenPaths))
  app.route('/', operatorRoutes(deps.ops))
  app.use('/api/*', async (c, next) => {
    await next()
    c.header('cache-control', 'no-store')
  })

  const guesses = new FailedAttemptLimiter(deps.now, deps.trustedProxies)
  const api = apiRouter(deps)
  for (const addRoutes of [...API, ...deps.plugins.flatMap((plugin) => plugin.routes ?? [])])
    addRoutes(api.handle, deps, guesses)
  app.route('/api', api.routes)
  app.route('/', publishingRoutes(deps))
  for (const routes of deps.plugins.flatMap((plugin) => plugin.rootRoutes ?? [])) app.route('/', routes(deps))
  app.all('/api/*', (c) => errorResponse(c, 'not-found'))

  app.get('/sync/text/:plan', async (c) => {
    const by = await requireCaller(deps, c)
    const plan = await requirePathPlan(deps, c, by)
    const { session, user, name } = by
    if (c.env.admit === undefined) return errorResponse(c, 'not-found')
    c.env.admit({ person: { session, user: { id: user, name } }, plan: plan.id })
    return c.body(null)
  })
  app.all('/sync/*', (c) => errorResponse(c, 'not-found'))
  // After a 401, MCP clients look here for OAuth and OpenID settings, and would try to parse the page.
  app.get('/.well-known/*', (c) => errorResponse(c, 'not-found'))

  if (dist === null) app.get('*', (c) => c.text('The client is not built: run `npm run build`.', 404))
  else app.route('/', clientRoutes(dist))

  app.onError((cause, c) => {
    if (cause instanceof ApiError) return errorResponse(c, cause.code, cause.details)
    fault(cause)
    return errorResponse(c, 'server-fault')
  })
  return app
}
