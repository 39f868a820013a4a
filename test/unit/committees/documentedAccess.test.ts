/** Calls every route as each kind of caller, and compares who gets in with what the OpenAPI document says. */
import { expect, test } from 'vitest'
import { z } from 'zod'
import { createApiToken } from '../../../server/features/people/apiTokens.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { Role } from '#shared/record/roles.ts'
import { openApiDocument } from '#shared/wire/openApi.ts'
import type { Route } from '#shared/wire/route.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { newId, TestApp, Visitor } from '../../harness/testApp.ts'
import { federate } from '../../plugins/federation/unit/federation.ts'
import { listen } from './listen.ts'
import { probe } from './probe.ts'
import { addAffiliate, addCommittee, createTenant, MARKER } from './tenant.ts'

const ROUTES = Object.values(ROUTE_TABLE).flatMap((group) => Object.values(group))

const Operation = z.object({
  security: z.array(z.record(z.string(), z.unknown())),
  description: z.string().optional(),
})
const PATHS = z.record(z.string(), z.record(z.string(), Operation)).parse(openApiDocument('gongni')['paths'])

/** The callers that the document admits, such as `token member`. Null for a public route. */
function documented({ method, path }: Route): string[] | null {
  const { security, description } = Operation.parse(
    PATHS[path.replace(/:(\w+)/g, '{$1}')]?.[method.toLowerCase()],
  )
  const roles = /^Roles: (.*?)\./u.exec(description ?? '')?.[1]?.split(', ') ?? Role.options
  const schemes = security.flatMap((scheme) => Object.keys(scheme))
  return schemes.length === 0 ? null : schemes.flatMap((scheme) => roles.map((role) => `${scheme} ${role}`))
}

/** Callers who may use a route, but not with the probe's request. The document names these kinds of refusal. */
const REFUSED_FOR_THIS_REQUEST: Record<string, RegExp> = {
  // The request names what belongs to somebody else.
  'GET /members/:user/devices': /session (?!chair)/u,
  'DELETE /members/:user/devices/:device': /session (?!chair)/u,
  'DELETE /templates/:template': /member/u,
  'DELETE /plans/:plan': /member/u,
  // The file is neither in the text nor shared, so only writers get it.
  'GET /plans/:plan/files/:hash': /delegate|reader/u,
  // The request edits, where a delegate may only suggest.
  'POST /plans/:plan/operations': /delegate/u,
  // The event is a comment, or one that only its author or a chair may offer.
  'POST /plans/:plan/events': /reader/u,
  'POST /plans/:plan/lost-events': /session (?!chair)/u,
}

/** A committee with a session and a token of each role, which all see its plans. */
async function createCallers() {
  const app = new TestApp()
  const tenant = await createTenant(app, MARKER)
  const { chair, plans, ids } = tenant
  // An import fills a plan that has only a title.
  plans.push(await chair.plan('工会2026年工作计划'))
  await addAffiliate(tenant)
  await chair.send('PUT', '/affiliation', await federate(await addCommittee(app, '区总工会')))
  const { committee } = await chair.me()
  const callers = new Map<string, Record<string, string>>()
  for (const role of Role.options) {
    const person = role === 'chair' ? chair : await app.join(chair, role, role)
    const { id, token } = await createApiToken(app.store, committee.id, role, app.clock)
    for (const plan of plans) await app.store.apiTokens.bind(id, plan)
    callers.set(`session ${role}`, { cookie: person.cookie, origin: app.url })
    callers.set(`token ${role}`, { authorization: `Bearer ${token}` })
  }
  return { database: app.snapshot(), plans, ids, callers }
}

let committee: ReturnType<typeof createCallers> | undefined

test.each(ROUTES.filter(documented))(
  '[H8] $method $path admits whom the document says',
  async (route: Route) => {
    const { database, plans, ids, callers } = await (committee ??= createCallers())
    const admitted = documented(route) ?? []
    // Creating a plan needs an unused id.
    const targets = route.path === '/plans' ? [PlanId.parse(newId())] : plans
    const start = async () => {
      const app = new TestApp(undefined, database)
      // Only the launcher's server has a settings page.
      app.deps.openSettings = () => Promise.resolve()
      if (route.path.endsWith('/anonymise'))
        await new Visitor(app).send('DELETE', `/members/${ids['user']}`, undefined, {
          headers: callers.get('session chair') ?? {},
        })
      return { app, base: await listen(app) }
    }
    let server = await start()
    for (const [caller, credentials] of callers) {
      const statuses: number[] = []
      for (const plan of targets) {
        const { url, init, type } = probe(route, plan, ids)
        // The clock passes the rate limits, which would refuse for another reason.
        server.app.clock += 60_000
        const response = await fetch(server.base + url, {
          ...init,
          headers: { 'content-type': type, ...credentials },
        })
        await response.body?.cancel()
        statuses.push(response.status)
        if (response.ok) break
      }
      const succeeded = statuses.some((status) => status < 300)
      const said = `${caller}: ${statuses.join()}`
      const isExcepted = REFUSED_FOR_THIS_REQUEST[`${route.method} ${route.path}`]?.test(caller) ?? false
      if (!admitted.includes(caller) || isExcepted) {
        // One of the plans is in the trash.
        expect.soft(new Set(statuses.filter((status) => status !== 404)), said).toEqual(new Set([403]))
      } else if (caller.startsWith('token')) expect.soft(succeeded, said).toBe(true)
      // isolation.test.ts prepares what each route needs to succeed for a session.
      else if (!succeeded)
        expect
          .soft(
            statuses.filter((status) => status === 401 || status === 403),
            said,
          )
          .toEqual([])
      if (succeeded && route.method !== 'GET') server = await start()
    }
  },
)
