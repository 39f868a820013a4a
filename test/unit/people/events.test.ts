import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { EventId, type PlanId } from '#shared/plan/ids.ts'
import { StampedCommitteeEvent, StampedPlanEvent } from '#shared/record/events.ts'
import { reduceRoster } from '#shared/record/roster.ts'
import { threadsOf } from '../../harness/record.ts'
import { FROM_HEADER } from '#shared/wire/api.ts'
import { ANCHOR, firstOf, TestApp, newId, type Visitor } from '../../harness/testApp.ts'

const eventsOf = async (person: Visitor, plan: PlanId, after = 0): Promise<StampedPlanEvent[]> =>
  (await person.send('GET', `/plans/${plan}/events?after=${after}`)).as(StampedPlanEvent.array())

describe("a plan's journal", () => {
  it('[J4] stamps each event with the authenticated author and the server time', async () => {
    const app = new TestApp()
    const { chair, member, delegate, reader, plan } = await app.committee()
    const thread = await delegate.comment(plan, '兴趣小组会不会太多？')
    app.clock += 5000
    const answer = await member.event(plan, { kind: 'reply', thread, text: '去年有五个，办得下来。' })
    expect(answer.as(StampedPlanEvent)).toMatchObject({
      seq: 2,
      author: (await member.me()).user.id,
      at: app.clock,
    })
    await chair.event(plan, { kind: 'resolve', thread })
    const events = await eventsOf(reader, plan)
    expect(events.map((event) => event.seq)).toEqual([1, 2, 3])
    expect(threadsOf(events)).toMatchObject([
      {
        id: thread,
        author: (await delegate.me()).user.id,
        text: '兴趣小组会不会太多？',
        anchor: ANCHOR,
        replies: [{ text: '去年有五个，办得下来。', at: app.clock }],
        resolved: true,
      },
    ])
    expect(await eventsOf(reader, plan, 2)).toEqual(events.slice(2))
    expect((await reader.send('GET', `/plans/${plan}/events?after=x`)).said).toBe('400 malformed')
  })

  it('[J3] stores a resent event once', async () => {
    const app = new TestApp()
    const { delegate, member, plan } = await app.committee()
    const id = newId()
    const body = { kind: 'comment', anchor: ANCHOR, text: '请写明完成时间。' } as const
    const first = await delegate.event(plan, body, id)
    app.clock += 1000
    const again = await delegate.event(plan, body, id)
    expect([first.status, again.status]).toEqual([201, 200])
    expect(again.body).toEqual(first.body)
    expect((await member.event(plan, body, id)).said).toBe('409 conflict')
    expect(await eventsOf(member, plan)).toEqual([first.body])
  })

  it('[J3] returns an accepted event on retry, even after its author is demoted', async () => {
    const app = new TestApp()
    const { chair, delegate, plan } = await app.committee()
    const id = newId()
    const body = { kind: 'comment', anchor: ANCHOR, text: '同意。' } as const
    const first = await delegate.event(plan, body, id)
    await chair.send('PATCH', `/members/${(await delegate.me()).user.id}`, { role: 'reader' })
    expect((await delegate.event(plan, body, id)).body).toEqual(first.body)
    expect((await delegate.event(plan, body)).said).toBe('403 not-allowed')
  })

  it('[P6] accepts only events that the role and stage allow', async () => {
    const app = new TestApp()
    const { chair, member, delegate, reader, plan } = await app.committee()
    const comment = { kind: 'comment', anchor: ANCHOR, text: '好。' } as const
    expect((await reader.event(plan, comment)).said).toBe('403 not-allowed')
    const own = await delegate.comment(plan, '自己的')
    const others = await member.comment(plan, '别人的')
    const unknownThread = EventId.parse(newId())
    expect((await delegate.event(plan, { kind: 'resolve', thread: others })).said).toBe('403 not-allowed')
    expect((await delegate.event(plan, { kind: 'resolve', thread: own })).status).toBe(201)
    expect((await delegate.event(plan, { kind: 'reply', thread: unknownThread, text: '好' })).said).toBe(
      '404 not-found',
    )
    expect((await delegate.event(plan, { kind: 'erase', event: others })).said).toBe('403 not-allowed')
    expect((await member.event(plan, { kind: 'erase', event: own })).said).toBe('403 not-allowed')
    expect((await member.event(plan, { kind: 'stage', stage: 'consultation' })).said).toBe('403 not-allowed')
    for (const stage of ['ballot', 'adopted', 'in-force', 'closed', 'draft'] as const) {
      expect((await chair.event(plan, { kind: 'stage', stage })).said, stage).toBe('403 not-allowed')
    }
    const elsewhere = await member.plan()
    expect((await member.event(elsewhere, { kind: 'reply', thread: own, text: '好' })).said).toBe(
      '404 not-found',
    )
  })

  it('[P5] applies stage events, and refuses comments once the text is frozen', async () => {
    const app = new TestApp()
    const { chair, member, delegate, plan } = await app.committee()
    const thread = await delegate.comment(plan, '请再议。')
    expect((await chair.event(plan, { kind: 'stage', stage: 'consultation' })).status).toBe(201)
    expect((await member.send('GET', `/plans/${plan}`)).body).toMatchObject({ stage: 'consultation' })
    await delegate.comment(plan, '征求意见时也能说。')
    await app.store.transaction(() => app.store.plans.setStage(plan, 'ballot'))
    const length = (await eventsOf(chair, plan)).length
    const late = [
      { kind: 'comment', anchor: ANCHOR, text: '晚了' },
      { kind: 'reply', thread, text: '晚了' },
      { kind: 'resolve', thread },
    ] as const
    for (const body of late) expect((await delegate.event(plan, body)).said).toBe('409 plan-frozen')
    expect((await chair.event(plan, { kind: 'stage', stage: 'draft' })).said).toBe('403 not-allowed')
    expect(await eventsOf(chair, plan)).toHaveLength(length)
  })

  it('[J5] removes an erased comment, also from the database files, and still verifies', async () => {
    const app = new TestApp()
    const { chair, member, delegate, plan } = await app.committee()
    const unanswered = await delegate.comment(plan, '这句说错了绝不能留'.repeat(300))
    const answered = await delegate.comment(plan, '这句也不想留')
    await member.event(plan, { kind: 'reply', thread: answered, text: '知道了。' })
    const before = await eventsOf(member, plan)
    for (const event of [unanswered, answered]) {
      expect((await delegate.event(plan, { kind: 'erase', event })).status).toBe(201)
      expect((await delegate.event(plan, { kind: 'erase', event })).said).toBe('409 closed')
    }
    const events = await eventsOf(chair, plan)
    expect(events[0]).toMatchObject({ id: unanswered, body: null, salt: null })
    expect(JSON.stringify(events)).not.toContain('留')
    const threads = threadsOf(events)
    expect(threads).toMatchObject([
      { id: answered, text: null, anchor: null, replies: [{ text: '知道了。' }] },
    ])
    // A client that loaded the text before the erasure gets the same result.
    expect(threadsOf([...before, ...events.slice(-2)])).toEqual(threads)
    expect((await member.event(plan, { kind: 'reply', thread: unanswered, text: '？' })).said).toBe(
      '409 closed',
    )
    expect((await member.event(plan, { kind: 'resolve', thread: answered })).status).toBe(201)
    expect(await app.store.journal.firstBroken(`plan:${plan}`)).toBeNull()
    for (const file of ['gongni.sqlite', 'gongni.sqlite-wal']) {
      expect(readFileSync(join(app.folder, file)).includes('绝不能留'), file).toBe(false)
    }
  })

  it('broadcasts each new event once', async () => {
    const app = new TestApp()
    const { delegate, plan } = await app.committee()
    const broadcast: number[] = []
    app.relay.broadcastEvent = (_plan, seq) => void broadcast.push(seq)
    const id = newId()
    const body = { kind: 'comment', anchor: ANCHOR, text: '好。' } as const
    await delegate.event(plan, body, id)
    await delegate.event(plan, body, id)
    await delegate.comment(plan, '又一条')
    expect(broadcast).toEqual([1, 2])
  })
})

/** A committee with activity in both its plan's journal and its own. */
async function activeCommittee() {
  const app = new TestApp()
  const { chair, member, delegate, reader, plan } = await app.committee()
  const thread = await delegate.comment(plan, '第一条')
  await member.event(plan, { kind: 'reply', thread, text: '答复' })
  await chair.event(plan, { kind: 'resolve', thread })
  await delegate.event(plan, { kind: 'erase', event: thread })
  await chair.send('PATCH', `/members/${(await reader.me()).user.id}`, { role: 'delegate' })
  await chair.send('DELETE', `/members/${(await member.me()).user.id}`)
  const { invite } = await app.invite(chair, 'reader')
  await chair.send('DELETE', `/invites/${invite.id}`)
  const { committee } = await chair.me()
  return { app, chair, scopes: [`plan:${plan}`, `committee:${committee.id}`] as const }
}

describe('journal verification', () => {
  it('[J1] intact journals verify, and the committee’s events reproduce the roster', async () => {
    const { app, chair, scopes } = await activeCommittee()
    for (const scope of scopes) expect(await app.store.journal.firstBroken(scope)).toBeNull()
    const events = StampedCommitteeEvent.array().parse(await app.store.journal.all(scopes[1]))
    const kinds = events.map((event) => event.body?.kind).join(' ')
    expect(kinds).toBe(
      'founded invited joined invited joined invited joined plan-created plan-erasure role removed invite-revoked invite-revoked invite-revoked invited invite-revoked',
    )
    const present = [...reduceRoster(events).values()].filter((entry) => !entry.removed)
    const fromEvents = present.map(({ id, name, role, joinedAt }) => ({
      id,
      name,
      role,
      joinedAt,
      listed: false,
    }))
    const rows = (await chair.send('GET', '/members')).body
    expect(new Set(fromEvents)).toEqual(new Set(rows as typeof fromEvents))
    expect(fromEvents).toHaveLength(3)
  })

  it('[J2] finds the event when a byte is flipped in any column', async () => {
    const { app, scopes } = await activeCommittee()
    const { sqlite } = app.db
    const columns = ['event', 'author', 'at', 'body', 'salt', 'payload_hash', 'hash'] as const
    let flips = 0
    for (const scope of scopes) {
      const rows = sqlite.prepare('SELECT * FROM journal WHERE scope = ?').all(scope)
      for (const row of rows) {
        for (const column of columns) {
          const value = row[column]
          if (value === null || value === undefined) continue
          const bytes = Buffer.from(String(value))
          const at = flips % bytes.length
          bytes[at] = (bytes[at] ?? 0) ^ 1
          const set = sqlite.prepare(
            `UPDATE journal SET ${column} = CAST(? AS TEXT) WHERE scope = ? AND seq = ?`,
          )
          set.run(bytes, scope, row['seq'] ?? 0)
          expect(await app.store.journal.firstBroken(scope), `${scope} ${String(row['seq'])} ${column}`).toBe(
            row['seq'],
          )
          set.run(value, scope, row['seq'] ?? 0)
          flips += 1
        }
      }
      expect(await app.store.journal.firstBroken(scope)).toBeNull()
    }
    expect(flips).toBeGreaterThan(100)
  })

  it('[J2] finds a dropped event and an unauthorised erasure', async () => {
    const { app, scopes } = await activeCommittee()
    const [plan, committee] = scopes
    app.db.run('UPDATE journal SET body = NULL, salt = NULL WHERE scope = ? AND seq = 2', plan)
    expect(await app.store.journal.firstBroken(plan)).toBe(2)
    app.db.run('DELETE FROM journal WHERE scope = ? AND seq = 4', committee)
    expect(await app.store.journal.firstBroken(committee)).toBe(4)
  })
})

describe('[J6] a request that names its sender', () => {
  it('is refused under another person’s session, and nothing is written', async () => {
    const { chair, member, delegate, plan } = await new TestApp().committee()
    const { user } = await member.me()
    const headers = { [FROM_HEADER]: user.id }
    const event = { id: newId(), body: { kind: 'comment', anchor: ANCHOR, text: '李文写的' } }
    const refused = await delegate.send('POST', `/plans/${plan}/events`, event, { headers })
    expect(refused.said).toBe('401 signed-out')
    const creation = { id: newId(), first: firstOf('一份计划\n') }
    expect((await chair.send('POST', '/plans', creation, { headers })).said).toBe('401 signed-out')
    expect((await member.send('GET', `/plans/${plan}/events`)).body).toEqual([])
    expect((await member.send('POST', `/plans/${plan}/events`, event, { headers })).status).toBe(201)
    expect((await member.send('POST', '/plans', creation, { headers })).status).toBe(201)
  })
})
