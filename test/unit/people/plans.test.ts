import { describe, expect, it, vi } from 'vitest'
import * as Y from 'yjs'
import { PlanId } from '#shared/plan/ids.ts'
import { BODY } from '#shared/text/schema.ts'
import { PlanCreated, PlanRow } from '#shared/wire/api.ts'
import { TypedPlan } from '#shared/wire/routes/typedPlan.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { firstOf, TestApp, newId, Visitor } from '../../harness/testApp.ts'
import { holdJob } from '../../harness/heldJobs.ts'

const base64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64')

/** Adds a paragraph to a plan's log, as the relay does. */
async function write(app: TestApp, plan: PlanId, words: string): Promise<void> {
  const author = (await app.store.plans.find(plan))?.createdBy
  if (author === undefined) throw new Error('there is no such plan')
  const { doc } = await app.store.texts.load(plan)
  const before = Y.encodeStateVector(doc)
  const paragraph = new Y.XmlElement('paragraph')
  paragraph.insert(0, [new Y.XmlText(words)])
  doc.getXmlFragment(BODY).push([paragraph])
  const update = Y.encodeStateAsUpdate(doc, before)
  const rows = [{ user: author, session: 's', update }]
  await app.store.transaction(async () =>
    app.store.log.append(plan, await app.store.log.head(plan), rows, app.clock),
  )
  doc.destroy()
}

describe('a plan', () => {
  it('is created with its first update, listed by title and period, newest edit first', async () => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    app.clock += 1000
    const id = PlanId.parse(newId())
    const answer = await member.send('POST', '/plans', { id, first: firstOf(SCHOOL_YEAR) })
    expect(answer.status).toBe(201)
    const created = answer.as(PlanCreated)
    expect(created).toMatchObject({
      created: true,
      plan: { id, title: '青杨路小学工会2026年工作计划', stage: 'draft', seq: 1, createdAt: app.clock },
    })
    expect(created.plan.period.text).toContain('2026')
    const rows = (await chair.send('GET', '/plans')).as(PlanRow.array())
    expect(rows.map((row) => row.id)).toEqual([id, plan])
    expect(rows[0]).toEqual(created.plan)
    expect((await chair.send('GET', `/plans/${id}`)).as(PlanRow)).toEqual(created.plan)
  })

  it('[P7] with a long text gets its list title from a worker, not the main thread', async () => {
    const app = new TestApp()
    const { chair } = await app.committee()
    const long = `${SCHOOL_YEAR}${'各工会小组要认真组织学习，及时上报活动情况。\n'.repeat(1_000)}`
    const loads = vi.spyOn(app.store.texts, 'load')
    const plan = await chair.plan(long)
    const title = async (): Promise<unknown> =>
      (await chair.send('GET', '/plans')).as(PlanRow.array()).find(({ id }) => id === plan)?.title
    expect(await title()).toBe('青杨路小学工会2026年工作计划')
    await write(app, plan, '补充一条')
    await app.store.texts.compact(plan, app.clock)
    loads.mockClear()
    expect(await title()).toBe('青杨路小学工会2026年工作计划')
    expect(loads.mock.calls.filter(([id]) => id === plan)).toEqual([])
  })

  it('[W8][L4] is created once, even by repeated or concurrent requests', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const id = PlanId.parse(newId())
    const first = firstOf(SCHOOL_YEAR)
    const answers = await Promise.all([
      member.send('POST', '/plans', { id, first }),
      member.send('POST', '/plans', { id, first }),
      chair.send('POST', '/plans', { id, first: firstOf('另一份计划') }),
    ])
    expect(answers.map((answer) => answer.status).toSorted((a, b) => a - b)).toEqual([200, 200, 201])
    expect(await app.store.log.head(id)).toBe(1)
    const row = (await chair.send('GET', `/plans/${id}`)).as(PlanRow)
    expect(row.createdBy).toBe((await member.me()).user.id)
    expect(row.title).toBe('青杨路小学工会2026年工作计划')
    const [client] = Y.decodeStateVector(Y.encodeStateVector((await app.store.texts.load(id)).doc)).keys()
    expect(
      await app.store.clientIds.claim(
        id,
        { user: (await chair.me()).user.id, session: '' },
        [client ?? 0],
        0,
      ),
    ).toBe('foreign-client-id')
  })

  it('cannot be created by a delegate or reader, or from an invalid first update', async () => {
    const app = new TestApp()
    const { chair, delegate, reader } = await app.committee()
    for (const person of [delegate, reader]) {
      const answer = await person.send('POST', '/plans', { id: newId(), first: firstOf('计划') })
      expect(answer.said).toBe('403 not-allowed')
    }
    const foreign = new Y.Doc()
    foreign.getMap('elsewhere').set('a', 1)
    const lacking = new Y.Doc()
    const updates: Uint8Array[] = []
    lacking.on('update', (update: Uint8Array) => updates.push(update))
    lacking.getText(BODY).insert(0, 'a')
    lacking.getText(BODY).insert(1, 'b')
    const bad = [
      base64(new Uint8Array([0, 0])),
      base64(new Uint8Array([255, 255, 255])),
      base64(Y.encodeStateAsUpdate(foreign)),
      base64(updates[1] ?? new Uint8Array()),
      'not base64!',
    ]
    for (const first of bad) {
      const answer = await chair.send('POST', '/plans', { id: newId(), first })
      expect(answer.said, first).toBe('400 malformed')
    }
    expect((await chair.send('GET', '/plans')).as(PlanRow.array())).toHaveLength(1)
  })

  it('can be read as typed data at any log position', async () => {
    const app = new TestApp()
    const { chair, member, reader } = await app.committee()
    const plan = await chair.plan(SCHOOL_YEAR)
    const before = (await reader.send('GET', `/plans/${plan}/plan`)).as(TypedPlan)
    expect(before.plan.monthly.length).toBeGreaterThan(10)
    app.clock += 1000
    await write(app, plan, '全年开展安全检查8次。')
    const after = (await reader.send('GET', `/plans/${plan}/plan`)).as(TypedPlan)
    expect([before.seq, after.seq]).toEqual([1, 2])
    expect(JSON.stringify(after.plan)).toContain('安全检查8次')
    expect((await member.send('GET', `/plans/${plan}/plan?at=1`)).as(TypedPlan)).toEqual(before)
    expect((await reader.send('GET', `/plans/${plan}/plan?at=1`)).said).toBe('403 not-allowed')
    expect((await reader.send('GET', `/plans/${plan}/plan?at=2`)).said).toBe('200')
    expect((await reader.send('GET', `/plans/${plan}/plan?at=3`)).said).toBe('404 not-found')
    for (const at of ['0', '-1', '1.5', 'x', '1e99', '']) {
      expect((await reader.send('GET', `/plans/${plan}/plan?at=${at}`)).said, at).toBe('400 malformed')
    }
    expect((await reader.send('GET', '/plans')).as(PlanRow.array())[0]).toMatchObject({ id: plan, seq: 2 })
  })

  it.each(['', '?at=1'])(
    '[P7] is read %s in a worker: the same user’s next read waits, and others do not',
    async (at) => {
      const app = new TestApp()
      const { chair, member } = await app.committee()
      const plan = await chair.plan(SCHOOL_YEAR)
      await write(app, plan, '全年开展安全检查8次。')
      const other = await chair.plan(SCHOOL_YEAR)
      const order: string[] = []
      const read = async (name: string, who: Visitor, id: PlanId) => {
        const { said } = await who.send('GET', `/plans/${id}/plan${at}`)
        order.push(`${name} ${said}`)
      }
      const job = holdJob('typedPlan')
      const slow = read('member', member, plan)
      await job.started
      const next = read('member', member, other)
      await read('chair', chair, other)
      job.release()
      await Promise.all([slow, next])
      expect(order).toEqual(['chair 200', 'member 200', 'member 200'])
    },
  )

  it('that is deleted gets 404 for everyone, is journalled, and its id cannot be reused', async () => {
    const app = new TestApp()
    const { chair, member, delegate } = await app.committee()
    const plan = await member.plan()
    expect((await delegate.send('DELETE', `/plans/${plan}`)).said).toBe('403 not-allowed')
    expect((await member.send('DELETE', `/plans/${plan}`)).status).toBe(200)
    for (const path of ['', '/plan', '/events']) {
      expect((await chair.send('GET', `/plans/${plan}${path}`)).said).toBe('404 not-found')
    }
    expect((await member.send('DELETE', `/plans/${plan}`)).said).toBe('404 not-found')
    expect((await member.send('POST', '/plans', { id: plan, first: firstOf('计划') })).said).toBe(
      '404 not-found',
    )
    const { committee, user } = await member.me()
    expect((await app.store.journal.all(`committee:${committee.id}`)).at(-1)).toMatchObject({
      author: user.id,
      body: { kind: 'plan-deleted', plan },
    })
  })

  it('[P6] of another committee gets 404', async () => {
    const app = new TestApp()
    const { chair } = await app.committee()
    const [committee, plan] = [newId(), PlanId.parse(newId())]
    const { user } = await chair.me()
    app.db.run("INSERT INTO committees (id, name, created_at) VALUES (?, '别的工会', 0)", committee)
    app.db.run(
      'INSERT INTO plans (id, committee, created_by, created_at) VALUES (?, ?, ?, 0)',
      plan,
      committee,
      user.id,
    )
    const first = { user: user.id, session: 's', update: Uint8Array.of(0, 0) }
    await app.store.log.append(plan, 0, [first], 0)
    for (const path of ['', '/plan', '/events']) {
      expect((await chair.send('GET', `/plans/${plan}${path}`)).said).toBe('404 not-found')
    }
    expect((await chair.send('DELETE', `/plans/${plan}`)).said).toBe('404 not-found')
    expect((await chair.send('POST', '/plans', { id: plan, first: firstOf('计划') })).said).toBe(
      '404 not-found',
    )
    expect((await chair.send('GET', '/plans')).as(PlanRow.array())).toHaveLength(1)
  })

  it('is deleted by its creator or the chair, while it is a draft', async () => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    expect((await member.send('DELETE', `/plans/${plan}`)).said).toBe('403 not-allowed')
    await chair.event(plan, { kind: 'stage', stage: 'consultation' })
    expect((await chair.send('DELETE', `/plans/${plan}`)).said).toBe('409 plan-frozen')
    await chair.event(plan, { kind: 'stage', stage: 'draft' })
    expect((await chair.send('DELETE', `/plans/${plan}`)).status).toBe(200)
  })

  it('[P7] with an unreadable log is listed without a title', async () => {
    const app = new TestApp()
    const { chair, plan } = await app.committee()
    app.clock += 1000
    const broken = await chair.plan(SCHOOL_YEAR)
    await write(app, broken, '再加一段。')
    app.db.run("UPDATE log SET body = x'ffff' WHERE plan = ? AND seq = 2", broken)
    const rows = (await chair.send('GET', '/plans')).as(PlanRow.array())
    expect(rows.map(({ id, title }) => [id, title])).toContainEqual([broken, null])
    expect(rows.map((row) => row.id)).toContain(plan)
    expect(app.faults).toHaveLength(1)
    const answer = await chair.send('GET', `/plans/${broken}/plan`)
    expect([answer.status, answer.body]).toEqual([500, { refusal: 'server-fault' }])
  })
})
