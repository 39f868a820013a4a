import { describe, expect, test } from 'vitest'
import { receiveMoves } from '../../../server/features/move/arrival.ts'
import { unlessMoving } from '../../../server/features/move/departure.ts'
import { retireOfficeCredentials } from '../../../server/features/move/officeCredentials.ts'
import { createApiToken } from '../../../server/features/people/apiTokens.ts'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { LoginMade, Me } from '#shared/wire/api.ts'
import type { Route } from '#shared/wire/route.ts'
import { DeviceRow } from '#shared/wire/routes/devices.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { TestApp, Visitor } from '../../harness/testApp.ts'
import { consult, linkOf as consultationLinkOf } from '../people/guests.ts'
import { ask, decide, waitingFor } from '../people/requests.ts'
import { listen } from './listen.ts'
import { probe } from './probe.ts'
import { addAffiliate, addCommittee, createTenant, MARKER } from './tenant.ts'

const HOME = 'https://plan.example.org'
const ROUTES: Route[] = Object.values(ROUTE_TABLE).flatMap((group) => Object.values(group))

const declare = (chair: Visitor, to = HOME) => chair.send('PUT', '/committee/move', { to })

async function linkOf(person: Visitor): Promise<string> {
  const { link } = (await person.send('POST', '/committee/move/logins')).as(LoginMade)
  expect(link).toMatch(`${HOME}/arrive#`)
  return new URL(link).hash.slice(1)
}

/** The new server, started on a copy of the old one's data. */
async function copyOf(office: TestApp, url = HOME, from = office.url): Promise<TestApp> {
  await office.store.meta.setAddress(from)
  const home = new TestApp(url, office.snapshot())
  await receiveMoves(home.store, url)
  await retireOfficeCredentials(home.store, url, home.clock)
  return home
}

const signIn = (home: TestApp, token: string) => new Visitor(home).send('POST', '/login', { token })

describe('the old server', () => {
  test('[O10] every route that writes is refused with the new address, and changes nothing', async () => {
    const app = new TestApp()
    const tenant = await createTenant(app, MARKER)
    await addAffiliate(tenant)
    await declare(tenant.chair)
    const base = await listen(app)
    const changes = (): unknown => app.db.all('SELECT total_changes() AS count')
    const writes = ROUTES.filter(
      ({ method, auth, whileMoving }) => method !== 'GET' && auth !== 'public' && !whileMoving,
    )
    expect(writes.length).toBeGreaterThan(50)
    const before = changes()
    for (const route of writes) {
      const { url, init, type } = probe(route, tenant.plans[0], tenant.ids)
      const headers = { origin: app.url, cookie: tenant.chair.cookie, 'content-type': type }
      const response = await fetch(base + url, { ...init, headers })
      expect([response.status, await response.json()], `${route.method} ${route.path}`).toMatchObject([
        503,
        { refusal: 'moving', movingTo: HOME },
      ])
    }
    expect(changes()).toEqual(before)
  })

  test('[O10] reading goes on, and programs and invitations are told the new address', async () => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    const { token: invitation } = await app.invite(chair, 'member')
    const { id, token } = await createApiToken(
      app.store,
      (await chair.me()).committee.id,
      'member',
      app.clock,
    )
    await app.store.apiTokens.bind(id, plan)
    await declare(chair)
    expect((await member.send('GET', `/plans/${plan}/events`)).said).toBe('200')
    expect((await member.me()).movingTo).toBe(HOME)
    expect((await chair.send('POST', '/archives')).said).toBe('201')
    const stranger = new Visitor(app)
    expect((await stranger.send('POST', '/join', { token: invitation, name: '孙丽' })).said).toBe(
      '503 moving',
    )
    const headers = { authorization: `Bearer ${token}` }
    const operations = [{ type: 'budget', words: '5000元' }]
    const answer = await stranger.send('POST', `/plans/${plan}/operations`, { operations }, { headers })
    expect(answer.body).toMatchObject({ refusal: 'moving', movingTo: HOME })
  })

  test('[O10] a write that a move overtakes is not acknowledged', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const { committee } = await chair.me()
    await expect(unlessMoving(app.store, committee.id, () => declare(chair))).rejects.toMatchObject({
      code: 'moving',
    })
  })

  test('[O10] only the chair declares a move or calls it off, and then edits are taken again', async () => {
    const { chair, member, plan } = await new TestApp().committee()
    expect((await declare(member)).said).toBe('403 not-allowed')
    await declare(chair)
    expect((await member.send('DELETE', '/committee/move')).said).toBe('403 not-allowed')
    await expect(member.comment(plan, '意见')).rejects.toThrow('503 moving')
    await chair.send('DELETE', '/committee/move')
    await member.comment(plan, '意见')
    expect((await member.me()).movingTo).toBeUndefined()
    expect((await member.send('POST', '/committee/move/logins')).said).toBe('404 not-found')
  })

  test.each([
    'plan.example.org',
    'javascript:alert(1)',
    'ftp://plan.example.org',
    'https://plan.example.org/gongni',
    'https://user:secret@plan.example.org',
    'https://plan.example.org/#x',
    'https://a.org;id',
    'https://a.org$(id)',
    'https://plan..example.org',
    'http://127.0.0.1:9200',
  ])('%s is no new address', async (to) => {
    const chair = await new TestApp().chair()
    expect((await declare(chair, to)).said).toBe('400 malformed')
    expect((await chair.me()).movingTo).toBeUndefined()
  })

  test.each([
    ['https://plan.example.org。', 'https://plan.example.org'],
    ['https://工会.中国', 'https://xn--6oq837a.xn--fiqs8s'],
    ['http://192.168.1.35:8440/', 'http://192.168.1.35:8440'],
    ['http://[fd00::1]:8440', 'http://[fd00::1]:8440'],
  ])('%s is stored as the installer would name it', async (to, stored) => {
    const chair = await new TestApp().chair()
    await declare(chair, to)
    expect((await chair.me()).movingTo).toBe(stored)
  })

  test('[O10][C1] another committee goes on, and visitors are told only once all are moving', async () => {
    const app = new TestApp()
    const [chair, other] = [await app.chair(), await addCommittee(app, '别的工会')]
    const status = async (): Promise<unknown> => (await new Visitor(app).send('GET', '/server')).body
    await declare(chair)
    await other.comment(await other.plan(), '意见')
    expect(await status()).not.toHaveProperty('movingTo')
    await declare(other)
    expect(await status()).toHaveProperty('movingTo', HOME)
  })
})

async function moved() {
  const office = new TestApp()
  const people = await office.committee()
  await declare(people.chair)
  return { office, home: await copyOf(office), ...people }
}

describe('a member’s link', () => {
  test('[O10] it signs her in with her role, and the old cookie then admits no other browser', async () => {
    const { office, home, member, plan } = await moved()
    const [first, arrived] = [await linkOf(member), new Visitor(home)]
    const me = (await arrived.send('POST', '/login', { token: first })).as(Me)
    expect(me).toMatchObject({ user: (await member.me()).user, role: 'member' })
    expect(me.movingTo).toBeUndefined()
    await arrived.comment(plan, '在家写的')
    expect((await signIn(home, first)).said).toMatch('link-invalid')
    office.clock += 1
    const second = await linkOf(member)
    expect((await signIn(home, second)).said).toMatch('link-invalid')
    expect((await arrived.send('POST', '/login', { token: second })).said).toBe('200')
    expect((await arrived.send('GET', `/members/${me.user.id}/devices`)).body).toMatchObject([
      { current: true },
    ])
  })

  test('[O10] it expires after a day', async () => {
    const { home, member } = await moved()
    const token = await linkOf(member)
    home.clock += DAY_MS
    expect((await signIn(home, token)).body).toMatchObject({ refusal: 'link-invalid', reason: 'expired' })
  })

  test('[O10] no changed link works, and none at the old address', async () => {
    const { office, home, member } = await moved()
    const token = await linkOf(member)
    const bytes = Buffer.from(token, 'base64url')
    for (const at of [0, 5, 11, 12, 27, 43]) {
      const changed = Buffer.from(bytes.with(at, bytes.readUInt8(at) ^ 1))
      expect((await signIn(home, changed.toString('base64url'))).said).toMatch('link-invalid')
    }
    expect((await signIn(office, token)).said).toMatch('link-invalid')
    expect((await signIn(home, token)).status).toBeLessThan(300)
  })

  test('[O10] a lost phone that the chair has signed out at the new address gets in no more', async () => {
    const { home, chair, member } = await moved()
    const there = new Visitor(home)
    await there.send('POST', '/login', { token: await linkOf(chair) })
    const devices = `/members/${(await member.me()).user.id}/devices`
    const [phone] = (await there.send('GET', devices)).as(DeviceRow.array())
    expect((await there.send('DELETE', `${devices}/${phone?.id}`)).said).toBe('200')
    expect((await signIn(home, await linkOf(member))).said).toMatch('link-invalid')
  })

  test('[O10] saying it twice keeps the copy good, but a copy from a move that was called off admits nobody', async () => {
    const { home, chair, member } = await moved()
    await declare(chair)
    expect((await signIn(home, await linkOf(chair))).status).toBeLessThan(300)
    await chair.send('DELETE', '/committee/move')
    await declare(chair)
    expect((await signIn(home, await linkOf(member))).said).toMatch('link-invalid')
  })

  test('[O10] a copy that starts at any other address takes no edits', async () => {
    const { office, member, plan } = await moved()
    const elsewhere = new Visitor(await copyOf(office, 'http://127.0.0.1:9300'))
    elsewhere.cookie = member.cookie
    await expect(elsewhere.comment(plan, '意见')).rejects.toThrow('503 moving')
  })
})

/** Makes one credential of each kind. `tryAt` says what each is answered at a server. */
async function overheard() {
  const office = new TestApp()
  const { chair, member, plan } = await office.committee()
  const { committee, user } = await member.me()
  const invitations = [(await office.invite(chair, 'member')).token, await consult(chair, plan)]
  const login = (await chair.send('POST', `/members/${user.id}/logins`, { endOthers: false })).as(LoginMade)
  const script = await createApiToken(office.store, committee.id, 'member', office.clock)
  await office.store.apiTokens.bind(script.id, plan)
  const feed = await office.store.calendarFeeds.create(
    { user: user.id, committee: committee.id, plan },
    office.clock,
  )
  const request = await ask(office, { name: '孙新' })
  await decide(chair, (await waitingFor(chair))[0])
  const tryAt = async (home: TestApp): Promise<unknown[]> => {
    const send: Visitor['send'] = (...parts) => new Visitor(home).send(...parts)
    const browser = new Visitor(home)
    browser.cookie = member.cookie.replace('gongni=', '__Host-gongni=')
    const headers = { authorization: `Bearer ${script.token}` }
    return [
      (await browser.send('GET', '/me')).said,
      (await send('GET', `/plans/${plan}/events`, undefined, { headers })).said,
      (await signIn(home, new URL(login.link).hash.slice(1))).said,
      (await send('POST', '/join', { token: invitations[0], name: '甲' })).said,
      (await send('POST', '/join', { token: invitations[1], name: '乙' })).said,
      await request.poll(new Visitor(home)),
      (await home.store.calendarFeeds.find(feed)) !== null,
    ]
  }
  return { office, chair, plan, invitations, tryAt }
}

describe('what crossed the office on plain http', () => {
  const [SIGNED_OUT, ASKS] = ['401 signed-out', '403 approval-required']
  const ENDED = [SIGNED_OUT, SIGNED_OUT, '404 link-invalid', ASKS, ASKS, 'waiting', false]

  test('[O10] admits nobody after a move, and an invitation leads to the chair', async () => {
    const { office, chair, plan, invitations, tryAt } = await overheard()
    await declare(chair)
    const home = await copyOf(office)
    expect(await tryAt(home)).toEqual(ENDED)
    const there = new Visitor(home)
    await there.send('POST', '/login', { token: await linkOf(chair) })
    // A restart ends nothing more.
    await retireOfficeCredentials(home.store, HOME, home.clock)
    await ask(home, { name: '甲', invite: invitations[0] })
    expect(await waitingFor(there)).toMatchObject([{ name: '甲', invited: true }])
    const token = await consultationLinkOf(there, plan)
    expect((await new Visitor(home).send('POST', '/join', { token, name: '乙' })).said).toBe('201')
  })

  test.each([
    ['http://192.168.1.20:8440', ENDED],
    ['http://127.0.0.1:8440', ['200', '200', '201', '201', '201', 'approved', true]],
  ])('[O10] data from %s that starts on https without a move', async (from, answers) => {
    const { office, tryAt } = await overheard()
    expect(await tryAt(await copyOf(office, HOME, from))).toEqual(answers)
  })

  test('[O10] ends at an upgrade after the move, and whoever has arrived stays signed in', async () => {
    const { office, chair, tryAt } = await overheard()
    const { user, committee } = await chair.me()
    await declare(chair)
    const home = new TestApp(HOME, office.snapshot())
    await receiveMoves(home.store, HOME)
    await home.store.meta.setAddress(HOME)
    const secret = await home.store.sessions.create(user.id, committee.id, office.clock + 1)
    await retireOfficeCredentials(home.store, HOME, home.clock)
    expect(await tryAt(home)).toEqual(ENDED)
    expect(await home.store.sessions.find(secret, home.clock)).not.toBeNull()
  })
})
