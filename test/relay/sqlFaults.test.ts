/** Injects I/O and BUSY errors at each SQL statement of a write. */
import { expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { BODY, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { LoginMade } from '#shared/wire/api.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { contentOf, FAULTS, FaultySql } from '../harness/faultySql.ts'
import { InProcessRelay } from '../harness/inProcessRelay.ts'
import type { Member } from '../harness/members.ts'
import { Client, ready } from '../harness/rawClient.ts'
import { ANCHOR, type Answer, firstOf, TestApp, newId, Visitor } from '../harness/testApp.ts'

// The relay's periodic queries would shift the count of statements.
vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })

/** An upper bound on the statements of one write. */
const MAX_STATEMENTS = 200

test.each(FAULTS)(
  '[W1][P1][P2] $name at each statement of an append: only stored edits are acknowledged or broadcast, and editing recovers',
  async (fault) => {
    const local = new InProcessRelay()
    const sql = new FaultySql(local.db)
    const [member, delegate] = [local.member('member'), local.member('delegate')]
    let injected = 0
    for (let nth = 0; nth < MAX_STATEMENTS; nth++) {
      const plan = await local.plan(SCHOOL_YEAR)
      const open = (who: Member, doc = new Y.Doc()): Promise<Client> =>
        ready(new Client(local.dial(plan, who, SCHEMA_VERSION), doc))
      const stored = async (): Promise<string> =>
        (await local.store.texts.load(plan)).doc.getXmlFragment(BODY).toJSON()
      const [writer, reader] = [await open(member), await open(delegate)]
      sql.arm(nth, fault)
      writer.type('写不写得下')
      await writer.until(() => writer.closed !== null || writer.acked === writer.sent)
      const wasInjected = sql.disarm()
      const isStored = (await stored()).includes('写不写得下')
      if (writer.acked === writer.sent) expect(isStored).toBe(true)
      else expect([writer.closed, local.faults.length]).toEqual([1011, 1])
      if (!isStored) expect(reader.text()).not.toContain('写不写得下')
      if (writer.closed !== null) injected += 1
      local.faults.length = 0
      const [back, other] = [await open(member, writer.doc), await open(delegate)]
      back.type('又写')
      await back.until(() => back.acked === back.sent)
      await other.until(() => other.text() === back.text())
      expect(await stored()).toBe(back.text())
      for (const words of ['写不写得下', '又写']) expect((await stored()).split(words)).toHaveLength(2)
      for (const client of [writer, reader, back, other]) client.close()
      if (!wasInjected) break
    }
    await local.close()
    expect(injected).toBeGreaterThanOrEqual(fault.afterCommit === true ? 1 : 6)
    expect(sql.failed.join()).toContain(fault.afterCommit === true ? 'COMMIT' : 'insert into "log" ')
  },
)

type Write = { what: string; send: () => Promise<Answer> }
const idOf = async (who: Visitor): Promise<string> => (await who.me()).user.id
const write = (what: string, send: () => Promise<Answer>): Write => ({ what, send })

/** The API's write requests. Repeating one sends the same request. */
async function writesOf(app: TestApp, people: Awaited<ReturnType<TestApp['committee']>>): Promise<Write[]> {
  const { chair, member, delegate, reader, plan } = people
  const [plan2, event, invite] = [newId(), newId(), await app.invite(chair, 'member')]
  const { token } = await app.invite(chair, 'reader')
  const body = { kind: 'comment', anchor: ANCHOR, text: '请写明完成时间。' } as const
  const [delegateId, readerId] = [await idOf(delegate), await idOf(reader)]
  const { link } = (await delegate.send('POST', '/me/logins')).as(LoginMade)
  const [remark, erasure, consulting, drafting] = [
    await delegate.comment(plan, '说错了。'),
    newId(),
    newId(),
    newId(),
  ]
  return [
    write('a new plan', () => member.send('POST', '/plans', { id: plan2, first: firstOf('一、工作目标\n') })),
    write('a comment', () => delegate.event(plan, body, event)),
    write('an erasure', () => delegate.event(plan, { kind: 'erase', event: remark }, erasure)),
    write('a stage', () => chair.event(plan, { kind: 'stage', stage: 'consultation' }, consulting)),
    write('a stage back', () => chair.event(plan, { kind: 'stage', stage: 'draft' }, drafting)),
    write('a version', () =>
      member.send('POST', `/plans/${plan}/versions`, { kind: 'named', name: '第一稿' }),
    ),
    write('an invitation', () => chair.send('POST', '/invites', { role: 'member', days: 7, plan: null })),
    write('an invitation that ends', () => chair.send('DELETE', `/invites/${invite.invite.id}`)),
    write('somebody who joins', () => new Visitor(app).send('POST', '/join', { token, name: '新来的' })),
    write('names on the roster', () => chair.send('POST', '/roster', { names: ['甲', '乙'] })),
    write('a role', () => chair.send('PATCH', `/members/${delegateId}`, { role: 'member' })),
    write('a link for a device', () => member.send('POST', '/me/logins')),
    write('signing in over somebody else', () =>
      reader.send('POST', '/login', { token: link.split('#')[1] }),
    ),
    write('a link for lost devices', () =>
      chair.send('POST', `/members/${delegateId}/logins`, { endOthers: true }),
    ),
    write('a person removed', () => chair.send('DELETE', `/members/${readerId}`)),
    write('a plan deleted', () => chair.send('DELETE', `/plans/${plan}`)),
    write('signing out', () => member.send('POST', '/logout')),
  ]
}

test.each(FAULTS.filter(({ afterCommit }) => afterCommit !== true))(
  '[P7] $name at each statement of an API write: 500, nothing is written, and a retry succeeds',
  async (fault) => {
    const app = new TestApp()
    const people = await app.committee()
    const writes = await writesOf(app, people)
    // This cache is written after the commit, and may fail: see the next test.
    vi.spyOn(app.store.planSummaries, 'save').mockResolvedValue()
    const sql = new FaultySql(app.db, { reads: false })
    for (const { what, send } of writes) {
      let injected = 0
      for (let nth = 0; nth < MAX_STATEMENTS; nth++) {
        const before = contentOf(app.db)
        sql.arm(nth, fault)
        const answer = await send()
        // An erasure is committed before its checkpoint starts.
        if (!sql.disarm() || sql.failed.at(-1)?.startsWith('PRAGMA') === true) {
          expect(`${what}: ${answer.status < 300}`).toBe(`${what}: true`)
          break
        }
        injected += 1
        expect(`${what}, ${nth}: ${answer.said}`).toBe(`${what}, ${nth}: 500 server-fault`)
        expect(contentOf(app.db)).toEqual(before)
      }
      expect(injected).toBeGreaterThan(0)
    }
  },
)

test('[P7] a new plan is created even if its title cannot be cached', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  vi.spyOn(app.store.planSummaries, 'save').mockRejectedValue(new Error('ENOSPC'))
  const answer = await chair.send('POST', '/plans', { id: newId(), first: firstOf(SCHOOL_YEAR) })
  expect(answer.body).toMatchObject({ created: true, plan: { title: expect.stringContaining('计划') } })
})

test('[J5] an erasure succeeds and is broadcast even if its checkpoint fails, and the fault is logged', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await chair.plan()
  const event = await chair.comment(plan, '说错了。')
  const broadcast = vi.spyOn(app.relay, 'broadcastEvent')
  vi.spyOn(app.db, 'checkpoint').mockImplementationOnce(() => {
    throw new Error('database or disk is full')
  })
  const { said } = await chair.event(plan, { kind: 'erase', event })
  expect([said, broadcast.mock.calls.length, app.faults.length]).toEqual(['201', 1, 1])
})
