import { expect, test } from 'vitest'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { MemberRow, PlanCreated } from '#shared/wire/api.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { adopt, identify, post } from '../../harness/adoption.ts'
import { newId, Visitor } from '../../harness/testApp.ts'
import { committee } from '../adoption/committee.ts'
import { consult, guestOf, linkOf, plansOf, until } from './guests.ts'

const SOURCE = (item: string): string =>
  `2026年工作计划\n一、月度安排\n三月份：\n1、${item}，由孙来宾负责。\n`

const raw = async (visitor: Visitor, path: string): Promise<Response> =>
  visitor.app.hono.request(path, { headers: { cookie: visitor.cookie } }, {})

const search = async (visitor: Visitor): Promise<string> =>
  JSON.stringify((await visitor.send('POST', '/search', { query: '登山' })).body)

async function feedOf(visitor: Visitor, path: string): Promise<Response> {
  const { url } = (await visitor.send('POST', path)).as(z.object({ url: z.string() }))
  return raw(visitor, new URL(url).pathname)
}

test('[H10] the link can be had again, follows the deadline, and ends with the consultation', async () => {
  const { app, chair, member, plan } = await committee()
  const join = async (token: string) =>
    (await new Visitor(app).send('POST', '/join', { token, name: newId() })).body
  expect((await chair.send('POST', `/plans/${plan}/consultation-link`)).said).toBe('409 closed')
  const token = await consult(chair, plan)
  expect(await linkOf(chair, plan)).toBe(token)
  expect(JSON.stringify(app.db.all('SELECT * FROM invites'))).not.toContain(token)
  expect((await member.send('POST', `/plans/${plan}/consultation-link`)).said).toBe('403 not-allowed')

  app.clock = until('2026-01-10').deadline.closesAt
  expect(await join(token)).toMatchObject({ reason: 'expired' })
  await post(chair, plan, until('2026-01-20'))
  expect(await join(token)).toMatchObject({ role: 'delegate' })

  await post(chair, plan, { kind: 'stage', stage: 'draft' })
  await post(chair, plan, until('2026-01-20'))
  expect(await join(token)).toMatchObject({ refusal: 'link-invalid' })
  const second = await linkOf(chair, plan)
  expect(await join(second)).toMatchObject({ role: 'delegate' })
  await adopt(chair, plan)
  expect(await join(second)).toMatchObject({ refusal: 'link-invalid' })
})

test('[H10] a guest gets the one plan and no other adopted one, on every route', async () => {
  const { app, chair, reader, plan } = await committee()
  const other = await chair.plan(SOURCE('组织登山'))
  await adopt(chair, other)
  const guest = await guestOf(chair, plan)
  await guest.comment(plan, '建议增加经费')
  expect(await plansOf(guest)).toEqual([plan])

  const routes = Object.values(ROUTE_TABLE).flatMap((group) => Object.values(group))
  for (const { method, path, auth } of routes.filter(({ path }) => path.includes(':plan'))) {
    const filled = path.replace(':plan', other).replace(/:\w+/g, newId())
    if (auth !== 'public') expect((await guest.send(method, filled)).said, path).toBe('404 not-found')
  }
  for (const { path } of routes.filter(({ method, path }) => method === 'GET' && !path.includes(':')))
    expect(JSON.stringify((await guest.send('GET', path)).body), path).not.toContain(other)
  expect(await search(reader)).toContain(other)
  expect(await search(guest)).not.toContain(other)
  expect((await guest.send('GET', '/templates')).said).toBe('403 not-allowed')
  expect(await (await feedOf(guest, '/me/calendar')).text()).not.toContain('登山')

  const { id } = await identify(guest)
  const [session = ''] = await app.store.sessions.idsOf(id)
  const socketAccess = (to: PlanId) => app.store.forRelay.access(to, id, session, app.clock)
  expect([await socketAccess(plan), await socketAccess(other)]).toEqual([
    { role: 'delegate', stage: 'consultation', guest: true },
    null,
  ])
})

test('[H10] a guest of an amendment gets nothing that is drawn from the version before it', async () => {
  const { chair, reader } = await committee()
  const first = await chair.plan(SOURCE('组织登山'))
  await adopt(chair, first)
  const { plan } = (await chair.send('POST', `/plans/${first}/amendment`)).as(PlanCreated)
  const guest = await guestOf(chair, plan.id)
  await adopt(chair, plan.id)
  expect(await plansOf(guest)).toEqual([plan.id])
  expect((await reader.send('GET', `/plans/${plan.id}/baseline`)).said).toBe('200')
  expect((await guest.send('GET', `/plans/${plan.id}/baseline`)).said).toBe('404 not-found')
  expect((await feedOf(guest, `/plans/${plan.id}/calendar`)).status).toBe(404)
  expect((await guest.send('GET', `/plans/${plan.id}/adoption`)).body).toHaveProperty('isOriginalHidden')
  expect((await reader.send('GET', `/plans/${plan.id}/adoption`)).body).not.toHaveProperty('isOriginalHidden')
})

test('[H10] a guest is on no roll until the chair gives them a role or an invitation', async () => {
  const { app, chair, plan } = await committee()
  const adopted = await chair.plan()
  await adopt(chair, adopted)
  const names = async () =>
    (await chair.send('GET', '/members'))
      .as(MemberRow.array())
      .flatMap(({ name, guest }) => (guest ? [] : name))
  const before = await names()
  const [sun, qian] = [await guestOf(chair, plan), await guestOf(chair, plan, '钱来宾')]
  expect(await names()).toEqual(before)
  expect((await chair.send('GET', '/members')).body).toHaveLength(before.length + 2)

  await chair.send('PATCH', `/members/${(await identify(sun)).id}`, { role: 'delegate' })
  await qian.send('POST', '/join', { token: (await app.invite(chair, 'reader', plan)).token })
  expect(await names()).toHaveLength(before.length + 2)
  for (const visitor of [sun, qian]) expect(await plansOf(visitor)).toContain(adopted)
})

test('[H10] the link claims no roster entry by its id, and changes no member’s role', async () => {
  const { app, chair, reader, plan } = await committee()
  const [listed] = (await chair.send('POST', '/roster', { names: ['王芳'] })).as(MemberRow.array())
  const token = await consult(chair, plan)
  expect((await new Visitor(app).send('POST', '/join', { token, user: listed?.id })).said).toBe(
    '403 approval-required',
  )
  expect((await reader.send('POST', '/join', { token })).body).toMatchObject({ role: 'reader' })
  expect((await reader.send('GET', `/plans/${plan}`)).said).toBe('200')
})

test('[H10] the link admits a roster name as a guest, who gets the roster’s role only from the chair', async () => {
  const { app, chair, plan } = await committee()
  await chair.send('POST', '/roster', { names: ['王芳'], role: 'member' })
  const token = await consult(chair, plan)
  const [wang, stranger] = [new Visitor(app), new Visitor(app)]
  await wang.send('POST', '/join', { token, name: '王 芳' })
  await stranger.send('POST', '/join', { token, name: '孙来宾' })
  expect(await wang.me()).toMatchObject({ user: { name: '王芳' }, role: 'delegate', guest: true })
  expect((await wang.send('GET', `/plans/${plan}`)).said).toBe('200')

  const users = [(await identify(wang)).id, (await identify(stranger)).id]
  expect((await wang.send('POST', '/roster/confirm', { users })).said).toBe('403 not-allowed')
  await chair.send('POST', '/roster/confirm', { users })
  expect(await wang.me()).toMatchObject({ role: 'member' })
  expect(await wang.me()).not.toHaveProperty('guest')
  expect(await stranger.me()).toMatchObject({ guest: true })
})
