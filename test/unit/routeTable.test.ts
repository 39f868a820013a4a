import { expect, expectTypeOf, test } from 'vitest'
import { z } from 'zod'
import type { call } from '../../client/api/call.ts'
import type { UserId } from '#shared/plan/ids.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { API_BASE, type Route, routeUrl } from '#shared/wire/route.ts'
import { exportApi } from '#shared/wire/routes/exports.ts'
import type { memberApi } from '#shared/wire/routes/members.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { TestApp, newId, Visitor } from '../harness/testApp.ts'

const ROUTES = Object.values(ROUTE_TABLE).flatMap((group) => Object.values(group))
const label = ({ method, path }: Route): string => `${method} ${API_BASE}${path}`
const pathFor = ({ path }: Route, plan: string): string =>
  path.replace(':plan', plan).replace(/:\w+/g, newId())

test('the app serves exactly the routes in the table', () => {
  const served = new TestApp().hono.routes
    .filter(({ path }) => path.startsWith(`${API_BASE}/`) && path !== `${API_BASE}/*`)
    .map(({ method, path }) => `${method} ${path}`)
  expect([...new Set(served)].sort()).toEqual(ROUTES.map(label).sort())
})

test('every path parameter has a schema, and no public route has a role', () => {
  for (const route of ROUTES)
    expect(Object.keys(route.params?.shape ?? {}), label(route)).toEqual(route.path.match(/(?<=:)\w+/g) ?? [])
  expect(ROUTES.filter(({ auth, role }) => auth === 'public' && role !== undefined)).toEqual([])
})

test('the session, the plan and the role are checked in that order, before the body', async () => {
  const app = new TestApp()
  const { reader, plan } = await app.committee()
  const anonymous = new Visitor(app)
  for (const route of ROUTES.filter(({ auth }) => auth !== 'public')) {
    const send = async (visitor: Visitor, id: string): Promise<string> =>
      (await visitor.send(route.method, pathFor(route, id), undefined, route.body ? { raw: '{' } : {})).said
    expect(await send(anonymous, newId()), label(route)).toBe('401 signed-out')
    if (route.path.includes(':plan')) expect(await send(reader, newId()), label(route)).toBe('404 not-found')
    if (route.role?.('reader') === false)
      expect(await send(reader, plan), label(route)).toBe('403 not-allowed')
  }
})

test('URLs encode their values and omit undefined ones', () => {
  expect(
    routeUrl(
      exportApi.file,
      { plan: 'a/b', format: 'md' },
      { letterhead: '工&', year: undefined, comments: false },
    ),
  ).toBe('/api/plans/a%2Fb/export/md?letterhead=%E5%B7%A5%26&comments=false')
  expect(() => routeUrl(exportApi.file, { plan: 'a' })).toThrow('needs the parameter format')
})

test('a call takes its types from the route', () => {
  type Call = typeof call<typeof memberApi.changeRole>
  expectTypeOf<Parameters<Call>[1]['params']>().toEqualTypeOf<{ user: UserId }>()
  expectTypeOf<Parameters<Call>[1]['body']>().toEqualTypeOf<Pick<MemberRow, 'role'>>()
  expectTypeOf<ReturnType<Call>>().toEqualTypeOf<Promise<MemberRow>>()
})

test('the OpenAPI document is public, describes every route and has no dangling reference', async () => {
  const response = await new Visitor(new TestApp()).send('GET', '/openapi.json')
  const { paths } = response.as(z.object({ paths: z.record(z.string(), z.record(z.string(), z.unknown())) }))
  expect(Object.values(paths).flatMap((item) => Object.keys(item))).toHaveLength(ROUTES.length)
  expect(paths['/plans/{plan}/events']?.['get']).toMatchObject({
    security: [{ session: [] }, { token: [] }],
    parameters: [
      { name: 'plan', in: 'path', required: true },
      { name: 'after', in: 'query', required: false, schema: { type: 'integer', minimum: 0 } },
    ],
  })
  expect(paths['/invites']?.['post']).toMatchObject({
    description: 'Roles: chair.',
    responses: { 201: { description: 'Created' } },
  })
  expect(response.body).toHaveProperty(
    ['components', 'schemas', 'invites.create.body', 'required'],
    ['role', 'days', 'plan'],
  )
  const references = JSON.stringify(response.body).match(/(?<="\$ref":")[^"]+/g) ?? []
  expect(references.length).toBeGreaterThan(ROUTES.length)
  for (const reference of references) expect(response.body).toHaveProperty(reference.split('/').slice(1))
})
