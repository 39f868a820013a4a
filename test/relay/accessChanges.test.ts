import { afterAll, beforeAll, expect, test } from 'vitest'
import { SCHEMA_VERSION, TEXT_SCHEMA } from '#shared/text/schema.ts'
import { SUBPROTOCOL_PREFIX } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { type TestServer, logRows, startTestServer, textFor } from '../harness/testServer.ts'
import { openClosed, openRaw } from '../harness/rawClient.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

// unit/relay/accessWatcher.test.ts checks the one-second bound of these rules on a fake clock.

test('[W6] a demoted member is notified, and later edits are refused', async () => {
  const { server, chair } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const person = await chair.shareAll(await chair.bring('member', '赵老师'))
  const client = await openRaw(person, plan)
  client.type('之前写的')
  await client.until(() => client.acked === client.sent)
  await chair.request('PATCH', `/members/${person.me.user.id}`, { role: 'delegate' })
  await client.until(() => client.access?.mayWrite === false)
  const rows = logRows(server, plan)
  client.type('之后写的')
  await client.until(() => client.refused.length > 0)
  expect(client.refused[0]?.code).toBe('not-allowed')
  expect(logRows(server, plan)).toBe(rows)
  expect(await textFor(chair, plan)).not.toContain('之后写的')
  client.close()
})

test('[W6] a role change by another process reaches the open connection', async () => {
  const { server, chair } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const person = await chair.shareAll(await chair.bring('member', '孙老师'))
  const client = await openRaw(person, plan)
  const db = server.database()
  db.prepare("UPDATE members SET role = 'reader' WHERE user = ?").run(person.me.user.id)
  db.close()
  await client.until(() => client.access?.mayWrite === false)
  client.close()
})

test('[W6] an edit is refused even before the connection hears of the demotion, and others keep writing', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const person = await chair.shareAll(await chair.bring('member', '周老师'))
  const [late, other] = await Promise.all([openRaw(person, plan), openRaw(member, plan)])
  const db = server.database()
  db.prepare("UPDATE members SET role = 'reader' WHERE user = ?").run(person.me.user.id)
  db.close()
  late.type('迟到的修改')
  other.type('照常的修改')
  await Promise.all([
    late.until(() => late.refused.length > 0),
    other.until(() => other.acked === other.sent),
  ])
  expect(late.refused[0]?.code).toBe('not-allowed')
  const text = await textFor(chair, plan)
  expect(text).toContain('照常的修改')
  expect(text).not.toContain('迟到的修改')
  expect(other.text()).toBe(text)
  expect(logRows(server, plan)).toBe(2)
  late.close()
  other.close()
})

test('[H3] logging out closes only that session’s connections', async () => {
  const { chair } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [leaving, staying] = [await chair.bring('member', '吴老师'), await chair.bring('member', '郑老师')]
  const [gone, here] = await Promise.all([openRaw(leaving, plan), openRaw(staying, plan)])
  expect((await leaving.request('POST', '/logout')).status).toBe(200)
  await gone.until(() => gone.closed !== null)
  expect(gone.closed).toBe(1008)
  expect((await openClosed(leaving, plan)).closed).toBe(401)
  await expect(openRaw(leaving, plan)).rejects.toThrow('before it was ready: 401')
  here.type('还在')
  await here.until(() => here.acked === here.sent)
  here.close()
})

test('[W6] repeated refusals trigger one resync only, and nothing is logged', async () => {
  const { server, chair, delegate } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const client = await openRaw(delegate, plan)
  const resyncs = client.resyncs
  client.type('一')
  await client.until(() => client.refused.length === 1)
  // This depends on the refused edit, so the relay resyncs once and refuses both.
  client.type('二')
  await client.until(() => client.refused.length === 2)
  expect(client.resyncs).toBe(resyncs + 1)
  for (const words of ['三', '四', '五']) client.type(words)
  await client.until(() => client.refused.length === 5)
  expect(client.resyncs).toBe(resyncs + 1)
  expect(new Set(client.refused.map(({ code }) => code))).toEqual(new Set(['not-allowed']))
  expect(logRows(server, plan)).toBe(1)
  client.close()
})

test('[W6] a stock client is asked for its refused edits when it regains write access', async () => {
  const { chair } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const person = await chair.bring('delegate', '王老师')
  const client = await openRaw(person, plan, { subprotocol: null })
  const resyncs = client.resyncs
  client.type('先被拒绝')
  client.type('也被拒绝')
  await client.until(() => client.resyncs > resyncs)
  await chair.request('PATCH', `/members/${person.me.user.id}`, { role: 'member' })
  const reader = await openRaw(chair, plan)
  await reader.until(() => reader.text().includes('先被拒绝') && reader.text().includes('也被拒绝'))
  expect(reader.text()).toBe(client.text())
  expect(client.ownMessages).toBe(0)
  client.close()
  reader.close()
})

test('[W13] a client with an older schema is told that it is read-only', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const old = await openRaw(member, plan, { subprotocol: `${SUBPROTOCOL_PREFIX}${TEXT_SCHEMA - 1}` })
  const { user } = member.me
  expect(old.access).toMatchObject({
    user: user.id,
    mayWrite: false,
    schema: SCHEMA_VERSION,
    stage: 'draft',
  })
  old.type('旧版写的')
  await old.until(() => old.refused.length > 0)
  expect(old.refused[0]?.code).toBe('old-schema')
  expect(logRows(server, plan)).toBe(1)
  old.close()
})

test('[W13] a client without a subprotocol can write, and gets no Gongni-specific messages', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const stock = await openRaw(member, plan, { subprotocol: null })
  stock.type('普通客户端')
  const reader = await openRaw(chair, plan)
  await reader.until(() => reader.text().includes('普通客户端'))
  expect(stock.ownMessages).toBe(0)
  expect(logRows(server, plan)).toBe(2)
  stock.close()
  reader.close()
})

test('[W4] after a gap nothing is acknowledged until the missing part is stored', async () => {
  const { server, chair } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const client = await openRaw(chair, plan)
  const resyncs = client.resyncs
  // Simulates a lost frame: the client does not send updates with itself as origin.
  client.doc.transact(() => client.type('丢了的一段'), client)
  client.type('接着的一段')
  const nth = client.sent
  // The client answers the resync at once, and the relay may store that before this test goes on.
  const send = client.raw.bind(client)
  let rowsBeforeAnswer = 0
  client.raw = (bytes) => {
    rowsBeforeAnswer ||= logRows(server, plan)
    send(bytes)
  }
  await client.until(() => client.resyncs > resyncs)
  expect(client.acked).toBeLessThan(nth)
  expect(rowsBeforeAnswer).toBe(1)
  await client.until(() => client.acked === client.sent)
  expect(client.sent).toBe(nth + 1)
  expect(logRows(server, plan)).toBe(2)
  expect(await textFor(chair, plan)).toBe(client.text())
  client.close()
})
