/** Tries every route of the table from outside a committee, with requests built from the route's schemas. */
import { expect, test } from 'vitest'
import { z } from 'zod'
import { createApiToken } from '../../../server/features/people/apiTokens.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { FROM_HEADER, PlanRow } from '#shared/wire/api.ts'
import { LinkToken } from '#shared/wire/fields.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { adopt } from '../../harness/adoption.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'
import { federate, submit } from '../../plugins/federation/unit/federation.ts'
import { listen } from './listen.ts'
import { type Probe, probe } from './probe.ts'
import { addAffiliate, addCommittee, createTenant, MARKER } from './tenant.ts'

const REFUSED = [401, 403, 404]
const ROUTES = Object.values(ROUTE_TABLE).flatMap((group) => Object.values(group))

type Headers = Record<string, string>

async function send(app: TestApp, base: string, { url, init, type }: Probe, credentials: Headers) {
  // Past the rate limits, which would refuse for another reason.
  app.clock += 60_000
  const headers = { origin: app.url, 'content-type': type, ...credentials }
  const response = await fetch(base + url, { ...init, headers })
  return { status: response.status, text: await response.text() }
}

/** Every row of every table that contains one of the ids. */
const rowsWith = ({ db }: TestApp, ids: string[]): string[] =>
  db
    .all("SELECT name FROM sqlite_master WHERE type = 'table'")
    .flatMap(({ name }) => db.all(`SELECT * FROM "${String(name)}"`))
    .map((row) =>
      Object.values(row)
        .filter((value) => typeof value !== 'object')
        .join(),
    )
    .filter((row) => ids.some((id) => row.includes(id)))

async function createCommittees() {
  const app = new TestApp()
  const [inside, other] = [await createTenant(app, MARKER), await createTenant(app, '邻校')]
  const token = await createApiToken(app.store, (await other.chair.me()).committee.id, 'chair', app.clock)
  for (const plan of other.plans) await app.store.apiTokens.bind(token.id, plan)
  const federation = await addCommittee(app, '区总工会')
  const invitation = await federate(federation)
  for (const { chair } of [inside, other]) await chair.send('PUT', '/affiliation', invitation)
  await federate(other.chair)
  // Submitting a plan gives the federation no access to the plan's own routes.
  const submitted = await inside.chair.plan()
  await adopt(inside.chair, submitted)
  await submit(inside.chair, submitted)
  inside.plans.push(submitted)
  const { cookie } = other.chair
  const outsiders: [name: string, home: { plans: PlanId[] }, credentials: Headers][] = [
    ['an impostor', other, { cookie, [FROM_HEADER]: (await inside.chair.me()).user.id }],
    ['another committee’s token', other, { authorization: `Bearer ${token.token}` }],
    ['another committee’s chair', other, { cookie }],
    ['the federation', { plans: [await federation.plan()] }, { cookie: federation.cookie }],
  ]
  return { database: app.snapshot(), inside, outsiders }
}

let committees: ReturnType<typeof createCommittees> | undefined

/** A new app on a copy of the committees, which are created once. */
async function setUp() {
  const { database, inside, outsiders } = await (committees ??= createCommittees())
  const app = new TestApp(undefined, database)
  // Only the launcher's server has a settings page.
  app.deps.openSettings = () => Promise.resolve()
  const chair = Object.assign(new Visitor(app), { cookie: inside.chair.cookie })
  return { app, inside: { ...inside, chair, ids: { ...inside.ids } }, outsiders }
}

test.each(ROUTES)('[C1] $method $path shows and changes nothing across committees', async (route) => {
  const { app, inside, outsiders } = await setUp()
  if (route.path.startsWith('/federation/')) await addAffiliate(inside)
  if (route.path.endsWith('/anonymise')) await inside.chair.send('DELETE', `/members/${inside.ids['user']}`)
  if (route.path === '/committee/move/logins')
    await inside.chair.send('PUT', '/committee/move', { to: 'https://plan.example.org' })
  if (route.path.startsWith('/imports/'))
    inside.plans = [...inside.plans, await inside.chair.plan(`${MARKER}工会2026年工作计划`)]
  const base = await listen(app)
  const ids = [...inside.plans, ...Object.values(inside.ids)].filter((id) => id !== undefined)
  const isAimedInside = ({ target }: Probe): boolean => ids.some((id) => target.includes(id))
  const direct = inside.plans.map((plan) => probe(route, plan, inside.ids))
  const unknownIds = Object.fromEntries(
    Object.entries(inside.ids).map(([key, id]) => [key, id?.replace(/./g, '0')]),
  )
  const before = rowsWith(app, ids)

  for (const [name, home, credentials] of outsiders) {
    // A federation knows its committees.
    const secrets = [
      MARKER,
      ...ids.filter((id) => name !== 'the federation' || id !== inside.ids['committee']),
    ]
    for (const request of new Map(direct.map((one) => [one.url + one.target, one])).values()) {
      const { status, text } = await send(app, base, request, credentials)
      if (isAimedInside(request)) expect(status, name).toBeOneOf(REFUSED)
      else expect(status, name).toBeOneOf([200, 201, 410, ...REFUSED])
      for (const secret of secrets) expect(text, name).not.toContain(secret)
    }
    // The outsider's own plans pass the router's check. On those, an inside id must behave like an unknown
    // one.
    for (const plan of home.plans) {
      const mixed = probe(route, plan, inside.ids)
      const sent = mixed.url + mixed.target
      if (!sent.includes(plan) || !ids.some((id) => sent.includes(id))) continue
      const expected = await send(app, base, probe(route, plan, unknownIds), credentials)
      expect(await send(app, base, mixed, credentials), name).toEqual(expected)
    }
  }
  expect(rowsWith(app, ids)).toEqual(before)

  // These routes are opened by a link's secret, which the requests lack.
  const takesLink = route.body instanceof z.ZodObject && route.body.shape['token'] === LinkToken
  if (route.auth === 'public' || takesLink) return
  // The very same request succeeds from inside, so it was refused for access alone.
  const responses: string[] = []
  for (const request of direct) {
    const { status, text } = await send(app, base, request, { cookie: inside.chair.cookie })
    if (status < 300) return
    responses.push(`${status} ${text}`)
  }
  expect.fail(`It fails from inside too (${responses.join(', ')}). Add what the route needs to tenant.ts.`)
})

test('[C1] every socket admits the committee and no outsider', async () => {
  const { app, inside, outsiders } = await setUp()
  const live = (await inside.chair.send('GET', '/plans')).as(PlanRow.array()).map(({ id }) => id)
  const sockets = app.hono.routes.filter(({ path }) => /^\/sync\/.*:plan/.test(path))
  expect(sockets).not.toEqual([])
  for (const url of sockets.flatMap(({ path }) => live.map((plan) => path.replace(':plan', plan)))) {
    const admitted: string[] = []
    for (const [name, , credentials] of [
      ...outsiders,
      ['chair', inside, { cookie: inside.chair.cookie }] as const,
    ]) {
      const headers = { origin: app.url, upgrade: 'websocket', ...credentials }
      await app.hono.request(url, { headers }, { admit: () => void admitted.push(name) })
    }
    expect(admitted).toEqual(['chair'])
  }
})

test('the routes outside the table are known, and a chair is not an operator', async () => {
  const app = new TestApp()
  const paths = app.hono.routes.map(({ path }) => path).filter((path) => !/^\/api\/|\*$/.test(path))
  expect(new Set(paths)).toEqual(
    new Set([
      '/',
      '/healthz',
      '/readyz',
      '/mcp',
      '/metrics',
      '/public/:plan/:secret',
      '/public/:plan/:secret/:hash',
      '/sync/text/:plan',
    ]),
  )
  const headers = { cookie: (await app.chair()).cookie }
  const from = async (remoteAddress: string): Promise<number> =>
    (await app.hono.request('/metrics', { headers }, { incoming: { socket: { remoteAddress } } })).status
  expect([await from('192.0.2.1'), await from('127.0.0.1')]).toEqual([404, 200])
})
