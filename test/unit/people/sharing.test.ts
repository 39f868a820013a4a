import { DatabaseSync } from 'node:sqlite'
import { expect, onTestFinished, test } from 'vitest'
import { acceptInvite } from '../../../server/features/people/invitations.ts'
import { hashSecret } from '../../../server/store/secrets.ts'
import { databaseFile, SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { CommitteeId, PlanId } from '#shared/plan/ids.ts'
import { InviteMade, InviteRow, PlanRow } from '#shared/wire/api.ts'
import { AudienceRow } from '#shared/wire/routes/access.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { adopt, identify, openBallot, vote, withdraw } from '../../harness/adoption.ts'
import { storeOn } from '../../harness/store.ts'
import { folderOf } from '../../harness/schemaFixtures.ts'
import { TestApp, newId, Visitor } from '../../harness/testApp.ts'

const ROUTES = Object.values(ROUTE_TABLE).flatMap((group) => Object.values(group))

const plansOf = async (person: Visitor): Promise<Set<PlanId>> =>
  new Set((await person.send('GET', '/plans')).as(PlanRow.array()).map(({ id }) => id))

/** A guest who was invited to one of two drafts. */
async function setup(role: 'delegate' | 'reader' = 'delegate') {
  const app = new TestApp()
  const chair = await app.chair()
  const [shared, hidden] = [await chair.plan(), await chair.plan()]
  const guest = new Visitor(app)
  const join = async (plan: PlanId | null) =>
    guest.send('POST', '/join', { token: (await app.invite(chair, role, plan)).token, name: '陈静' })
  await join(shared)
  const { id } = await identify(guest)
  const share = (plan: PlanId, isShared: boolean, users: string[] = [id]) =>
    chair.send('PATCH', `/plans/${plan}/audience`, { users, shared: isShared })
  return { app, chair, guest, id, shared, hidden, join, share }
}

test.each(['delegate', 'reader'] as const)('[H9] no route shows a %s an unshared draft', async (role) => {
  const { app, chair, guest, id, shared, hidden } = await setup(role)
  await chair.event(hidden, {
    kind: 'reply',
    thread: await chair.comment(hidden, '经费'),
    text: '@陈静',
    mentions: [id],
  })
  const record = app.db.all('SELECT * FROM journal')
  const planRoutes = ROUTES.filter(({ path }) => path.includes(':plan'))
  expect(planRoutes.length).toBeGreaterThan(15)
  for (const { method, path } of planRoutes) {
    const url = path.replace(':plan', hidden).replace(':format', 'json').replace(/:\w+/g, '1')
    expect((await guest.send(method, url)).said, `${method} ${path}`).toBe('404 not-found')
  }
  for (const { path } of ROUTES.filter(({ method, params }) => method === 'GET' && params === undefined))
    expect(JSON.stringify((await guest.send('GET', path)).body), path).not.toContain(hidden)
  expect(app.db.all('SELECT * FROM journal')).toEqual(record)
  expect((await guest.send('GET', `/plans/${shared}/plan`)).said).toBe('200')
})

test('an adopted plan is visible to all, but its amendment is not', async () => {
  const { chair, guest, shared, hidden } = await setup()
  await adopt(chair, hidden)
  expect((await chair.send('POST', `/plans/${hidden}/amendment`)).said).toBe('201')
  expect(await plansOf(guest)).toEqual(new Set([shared, hidden]))
  expect((await guest.send('GET', `/plans/${hidden}/adoption`)).body).toMatchObject({ amendment: null })
})

test('the chair shares, unshares and sets all-plans access; a list with an unknown user changes nothing', async () => {
  const { chair, guest, id, shared, hidden, share } = await setup()
  expect((await share(hidden, true, [id, newId()])).said).toBe('404 not-found')
  expect(await plansOf(guest)).toEqual(new Set([shared]))
  await share(hidden, true)
  await share(shared, false)
  expect(await plansOf(guest)).toEqual(new Set([hidden]))
  await chair.send('PATCH', '/access', { users: [id], allPlans: true })
  expect((await chair.send('GET', '/access')).body).toEqual([id])
  expect(await plansOf(guest)).toEqual(new Set([shared, hidden]))
  await chair.send('PATCH', '/access', { users: [id], allPlans: false })
  expect(await plansOf(guest)).toEqual(new Set([hidden]))
})

test('an existing member gains a link’s plan for one use, but not its role or all-plans access', async () => {
  const { chair, guest, shared, hidden } = await setup()
  await chair.plan()
  const terms = { role: 'member', days: 1, plan: hidden }
  const { token, invite } = (await chair.send('POST', '/invites', terms)).as(InviteMade)
  for (const person of [guest, guest, chair])
    expect((await person.send('POST', '/join', { token })).said).toBe('200')
  expect(await plansOf(guest)).toEqual(new Set([shared, hidden]))
  expect((await chair.send('GET', '/invites')).as(InviteRow.array())).toContainEqual({ ...invite, uses: 1 })
})

test('a removed and re-invited member sees only the new link’s plan', async () => {
  const { chair, guest, id, hidden, join } = await setup()
  await chair.send('PATCH', '/access', { users: [id], allPlans: true })
  await chair.send('DELETE', `/members/${id}`)
  await join(hidden)
  expect((await identify(guest)).id).toBe(id)
  expect(await plansOf(guest)).toEqual(new Set([hidden]))
})

test.each(['voter', 'teller'])(
  'a %s sees the plan, and cannot lose it while the round is open',
  async (part) => {
    const { chair, guest, id, hidden, share } = await setup('reader')
    const ballot = await (part === 'voter'
      ? openBallot(chair, hidden, [guest])
      : openBallot(chair, hidden, [chair], { method: 'meeting', tellers: [await identify(guest)] }))
    expect((await share(hidden, false)).said).toBe('409 conflict')
    expect((await guest.send('GET', `/plans/${hidden}/frozen`)).said).toBe('200')
    const audience = (await chair.send('GET', `/plans/${hidden}/audience`)).as(AudienceRow.array())
    expect(audience.find((row) => row.id === id)?.via).toBe('vote')
    await withdraw(chair, ballot)
    await share(hidden, false)
    await expect(vote(guest, ballot, 'yes')).rejects.toThrow('not-found')
  },
)

test('[O5] people and links of schema 10 see all plans, and the link’s plan once narrowed', async () => {
  const folder = folderOf(10)
  const token = newId()
  const old = new DatabaseSync(databaseFile(folder))
  old
    .prepare(
      "UPDATE invites SET hash = ?, revoked_at = NULL, plan = (SELECT id FROM plans) WHERE role = 'reader'",
    )
    .run(hashSecret(token))
  const row = old.prepare('SELECT id, committee, created_at FROM plans').get()
  const [invited, other] = [PlanId.parse(row?.['id']), PlanId.parse(newId())]
  old
    .prepare('INSERT INTO plans SELECT ?, committee, stage, created_by, created_at, NULL FROM plans')
    .run(other)
  old.close()

  const db = new SqliteConnection(folder)
  onTestFinished(() => db.close())
  const store = storeOn(db)
  await acceptInvite({ store, now: () => Number(row?.['created_at']) }, token, { name: '新人', former: null })
  const committee = CommitteeId.parse(row?.['committee'])
  const readers = (await store.members.list(committee)).filter(({ role }) => role === 'reader')
  expect(readers).toHaveLength(2)
  for (const { id } of readers) {
    const sees = () => Promise.all([invited, other].map((plan) => store.permissions.sees(plan, id)))
    expect(await sees()).toEqual([true, true])
    await store.shares.setAllPlans(committee, id, false)
    expect(await sees()).toEqual([true, false])
  }
})
