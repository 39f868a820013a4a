import { type Context, Hono } from 'hono'
import { Empty } from '#shared/wire/fields.ts'
import { isRaw, type Parsed, type RawBody, type Route } from '#shared/wire/route.ts'
import type { Deps } from '../../features/deps.ts'
import { unlessMoving } from '../../features/move/departure.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { Session } from '../../store/people/sessions.ts'
import type { PlanRecord } from '../../store/text/plans.ts'
import { requireCaller, requirePathPlan, requireSession } from './auth.ts'
import { readJson, parseRequestPart } from './body.ts'

type Authorized<R extends Route> = R['auth'] extends 'public'
  ? unknown
  : { by: Session } & (R['path'] extends `${string}/:plan${'' | `/${string}`}`
      ? { plan: PlanRecord }
      : unknown)

/** Input is validated on demand, so that a handler can apply its rate limit before it reads a body. */
type ApiRequest<R extends Route> = Authorized<R> & {
  c: Context
  /** Throws 'not-found'. */
  params: () => Parsed<R, 'params'>
  /** Throws 'malformed'. */
  query: () => Parsed<R, 'query'>
  /** Throws 'malformed' or 'too-large'. Call it once. */
  body: () => Promise<Parsed<R, 'body'>>
}

/** A handler returns a Response in place of JSON that is too large to hold in memory, and nothing for `Empty`. */
type Result<R extends Route> = R['response'] extends RawBody
  ? Response
  : typeof Empty extends R['response']
    ? void
    : Parsed<R, 'response'> | Response

/** Serves a route of the table. The status is the route's first, unless the handler calls `c.status`. */
export type Handle = <R extends Route>(
  route: R,
  handler: (request: ApiRequest<R>) => Promise<Result<R>>,
) => void

/** The plan is checked before the role, so that a hidden plan is always 'not-found'. */
async function authorize(
  deps: Deps,
  c: Context,
  { auth, path, role }: Route,
): Promise<{ by?: Session; plan?: PlanRecord | undefined }> {
  if (auth === 'public') return {}
  const by = await (auth === 'session' ? requireSession(deps, c) : requireCaller(deps, c))
  const plan = path.split('/').includes(':plan') ? await requirePathPlan(deps, c, by) : undefined
  if (role !== undefined && !role(by.role)) throw new ApiError('not-allowed')
  return { by, plan }
}

export function apiRouter(deps: Deps): { routes: Hono; handle: Handle } {
  const routes = new Hono()
  const handle: Handle = (route, handler) => {
    const { params, query, body } = route
    routes.on(route.method, route.path, async (c) => {
      const request = {
        ...(await authorize(deps, c, route)),
        c,
        params: () => params && parseRequestPart(params, c.req.param(), 'path'),
        query: () => query && parseRequestPart(query, c.req.query(), 'query'),
        body: () => (body === undefined || isRaw(body) ? undefined : readJson(c, body, route.maxBodyBytes)),
      }
      c.status(route.statuses?.[0] ?? 200)
      const run = (): Promise<unknown> => handler(request as unknown as ApiRequest<typeof route>)
      const writer = route.method === 'GET' || route.whileMoving ? undefined : request.by
      const result = await (writer === undefined ? run() : unlessMoving(deps.store, writer.committee, run))
      return result instanceof Response ? result : c.json(route.response === Empty ? {} : result)
    })
  }
  return { routes, handle }
}
