import { once } from 'node:events'
import { connect } from 'node:net'
import { afterAll, beforeAll, expect, test } from 'vitest'
import * as Y from 'yjs'
import { z } from 'zod'
import { token as tokenCommand } from '../../server/cli/token.ts'
import {
  MAX_CLOCKS_PER_UPDATE,
  MAX_EXCHANGE_FRAMES,
  MAX_EXCHANGES_PER_MINUTE,
  MAX_FRAME_BYTES,
  MAX_READER_FRAME_BYTES,
  MAX_SOCKETS_PER_SESSION,
  MAX_VECTOR_BYTES,
} from '#shared/plan/validation/limits.ts'
import { TEXT_SCHEMA } from '#shared/text/schema.ts'
import { writeExchange } from '#shared/wire/exchange.ts'
import { ackFrame, SUBPROTOCOL, SUBPROTOCOL_PREFIX, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { sampled } from '../harness/cases.ts'
import { runCommand } from '../harness/runCommand.ts'
import { count, type TestServer, logRows, startTestServer, textFor } from '../harness/testServer.ts'
import { openRaw } from '../harness/rawClient.ts'
import { RawExchange } from '../harness/rawExchange.ts'

const askAll = syncFrame(SYNC.step1, Uint8Array.of(0))
const over = (limit: number) => new Uint8Array(limit + MAX_VECTOR_BYTES + 1)

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

test('[W16] edits flow both ways between HTTP and WebSocket clients', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const socket = await openRaw(chair, plan)
  const http = new RawExchange(member, plan)
  const hello = await http.pull()
  expect(hello.access).toMatchObject({
    user: member.me.user.id,
    role: 'member',
    stage: 'draft',
    mayWrite: true,
  })
  expect(http.text()).toBe(socket.text())
  http.type('没有套接字')
  const given = await http.push()
  expect([given.acked, given.gap, given.refused]).toEqual([1, false, []])
  await socket.until(() => socket.text().includes('没有套接字'))
  socket.type('有套接字')
  await socket.until(() => socket.acked === socket.sent)
  await http.pull()
  expect(http.text()).toBe(socket.text())
  expect(logRows(server, plan)).toBe(3)
  socket.close()
})

test('[W16] an up-to-date client gets no diff, but the new stage and journal position', async () => {
  const { chair, delegate } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const http = new RawExchange(delegate, plan)
  expect((await http.pull()).difference).toBe(true)
  const quiet = await http.pull()
  expect([quiet.difference, quiet.access?.role, quiet.record]).toEqual([false, 'delegate', 0])
  const id = 'a'.repeat(22)
  const said = await chair.request('POST', `/plans/${plan}/events`, {
    id,
    body: { kind: 'stage', stage: 'consultation' },
  })
  expect(said.status).toBe(201)
  const after = await http.pull()
  expect([after.difference, after.access?.stage, after.record]).toEqual([false, 'consultation', 1])
})

test('[W16][W5] a repeated update is acknowledged and logged once', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const http = new RawExchange(member, plan)
  await http.pull()
  const before = http.relay
  http.type('一次')
  await http.push()
  http.relay = before
  expect((await http.push()).acked).toBe(1)
  expect(logRows(server, plan)).toBe(2)
})

test('[W16][P6] writes are refused by role, schema and stage, and nothing is logged', async () => {
  const { chair, member, delegate, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const commenter = new RawExchange(delegate, plan)
  commenter.type('代表的话')
  expect(await commenter.push()).toMatchObject({ refused: ['not-allowed'], access: { mayWrite: false } })
  const old = new RawExchange(member, plan)
  const protocol = `${SUBPROTOCOL_PREFIX}${TEXT_SCHEMA - 1}`
  old.type('旧页面')
  expect(await old.push({ protocol })).toMatchObject({
    refused: ['old-schema'],
    access: { mayWrite: false },
  })
  expect((await old.pull({ protocol: 'gongni.1.schema.1' })).refusal).toBe('old-schema')
  const db = server.database()
  db.prepare("UPDATE plans SET stage = 'ballot' WHERE id = ?").run(plan)
  db.close()
  const late = new RawExchange(member, plan)
  late.type('太晚')
  expect(await late.push()).toMatchObject({
    refused: ['plan-frozen'],
    access: { stage: 'ballot', mayWrite: false },
  })
  expect(logRows(server, plan)).toBe(1)
})

test('[W16][W7] an update under another user’s client id is refused', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const socket = await openRaw(chair, plan)
  socket.type('主席')
  await socket.until(() => socket.acked === socket.sent)
  const forger = new RawExchange(member, plan)
  await forger.pull()
  forger.doc.clientID = socket.doc.clientID
  forger.type('冒名')
  expect(await forger.push()).toMatchObject({ acked: 1, refused: ['foreign-client-id'] })
  expect(logRows(server, plan)).toBe(2)
  expect(await textFor(chair, plan)).not.toContain('冒名')
  socket.close()
})

test('[W16][W4] an update with a missing dependency triggers a resync and is not acknowledged', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const http = new RawExchange(member, plan)
  await http.pull()
  http.type('先')
  const known = Y.encodeStateVector(http.doc)
  http.type('后')
  const late = syncFrame(SYNC.step2, Y.encodeStateAsUpdate(http.doc, known))
  expect(await http.post([http.syncRequest(), late])).toMatchObject({ acked: 0, gap: true, refused: [] })
  expect(logRows(server, plan)).toBe(1)
  expect(await http.push()).toMatchObject({ acked: 1, gap: false })
  expect(await textFor(chair, plan)).toContain('先</paragraph><paragraph>后')
})

test('[W16][O3] a request with another epoch gets only the access message', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const http = new RawExchange(member, plan)
  http.type('旧纪元')
  http.epoch = 'another'
  const answer = await http.post([http.syncRequest(), syncFrame(SYNC.step2, Y.encodeStateAsUpdate(http.doc))])
  expect(answer).toMatchObject({
    status: 200,
    acked: 0,
    difference: false,
    access: { epoch: member.me.epoch },
  })
  const newcomer = new RawExchange(member, plan)
  newcomer.type('还没有听说')
  const early = await newcomer.post([
    newcomer.syncRequest(),
    syncFrame(SYNC.step2, Y.encodeStateAsUpdate(newcomer.doc)),
  ])
  expect(early).toMatchObject({ acked: 0, difference: false })
  expect(logRows(server, plan)).toBe(1)
})

test('[W16][P7] a malformed body is refused without affecting other clients', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const socket = await openRaw(chair, plan)
  const http = new RawExchange(member, plan)
  await http.pull()
  const question = http.syncRequest()
  const bad = [
    [],
    [ackFrame(1, 1)],
    [question, Uint8Array.of(1, 1, 0)],
    [question, Uint8Array.of(0)],
    [question, Uint8Array.of()],
    [syncFrame(SYNC.step1, Uint8Array.of(5))],
    [syncFrame(SYNC.step2, Uint8Array.of(0, 0))],
    Array.from({ length: MAX_EXCHANGE_FRAMES + 1 }, () => question),
  ]
  http.seq = 0
  for (const frames of bad) expect((await http.post(frames)).refusal).toBe('malformed')
  for (const bytes of [[], [255, 255], [3, 1]])
    expect((await http.postBytes(Uint8Array.from(bytes))).refusal).toBe('malformed')
  const update = syncFrame(SYNC.update, Uint8Array.of(1, 1, 5, 0, 8, 255, 255, 255, 127))
  expect((await http.post([question, update])).refused).toEqual(['malformed'])
  socket.type('照常')
  await socket.until(() => socket.acked === socket.sent)
  expect(logRows(server, plan)).toBe(2)
  socket.close()
})

test('[W16][P7] an oversized body is refused, with a lower limit for readers', async () => {
  const { chair, member, delegate } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const refusals = await Promise.all([
    new RawExchange(member, plan).postBytes(over(MAX_FRAME_BYTES)),
    new RawExchange(delegate, plan).postBytes(over(MAX_READER_FRAME_BYTES)),
    new RawExchange(member, plan).postBytes(over(MAX_READER_FRAME_BYTES)),
  ])
  expect(refusals.map(({ refusal }) => refusal)).toEqual(['too-large', 'too-large', 'malformed'])
})

test('[W16][W12] a foreign, null or missing Origin is refused, and so is another user’s session', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const http = new RawExchange(member, plan)
  for (const origin of ['https://evil.example', 'null', ''])
    expect((await http.pull({ headers: { origin } })).refusal).toBe('foreign-origin')
  expect((await http.pull({ headers: { 'gongni-from': chair.me.user.id } })).refusal).toBe('signed-out')
  expect((await http.pull({ headers: { cookie: '' } })).refusal).toBe('signed-out')
  const elsewhere = new RawExchange(member, 'x'.repeat(22) as typeof plan)
  expect((await elsewhere.pull()).refusal).toBe('not-found')
})

test('[W16][H3] a removed member cannot write', async () => {
  const { chair, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const leaving = await chair.bring('member', '要走的')
  const http = new RawExchange(leaving, plan)
  await http.pull()
  http.type('走了以后')
  expect((await chair.request('DELETE', `/members/${leaving.me.user.id}`)).status).toBe(200)
  expect((await http.push()).refusal).toBe('signed-out')
  expect(logRows(server, plan)).toBe(1)
})

test('[W16][H8] a token writes to its own plan without an Origin until it is revoked', async () => {
  const { chair, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const { out } = await runCommand(tokenCommand, '--plan', plan, '--role', 'member', '--data', server.data)
  const { id, token: bearer } = z.object({ id: z.string(), token: z.string() }).parse(JSON.parse(out))
  const script = new RawExchange(chair, plan)
  script.type('脚本写的')
  expect((await script.push({ bearer })).acked).toBe(1)
  expect(await textFor(chair, plan)).toContain('脚本写的')
  const elsewhere = new RawExchange(chair, await chair.createPlan(SCHOOL_YEAR))
  expect((await elsewhere.pull({ bearer })).refusal).toBe('not-found')
  expect((await runCommand(tokenCommand, 'revoke', id, '--data', server.data)).code).toBe(0)
  script.type('撤销以后')
  expect((await script.push({ bearer })).refusal).toBe('signed-out')
  expect(logRows(server, plan)).toBe(2)
})

test('[W16][P1] what an exchange acknowledged survives a kill', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const http = new RawExchange(member, plan)
  const given: string[] = []
  const kills = sampled(2, 5)
  for (let n = 0; n < kills; n++) {
    http.type(`〔第${n}句〕`)
    if ((await http.push()).acked === 1) given.push(`〔第${n}句〕`)
    await server.stop('SIGKILL')
    await server.start()
  }
  expect(given).toHaveLength(kills)
  const text = await textFor(chair, plan)
  for (const words of given) expect(text.split(words)).toHaveLength(2)
  expect(count(server, 'SELECT count(*) - max(seq) FROM log WHERE plan = ?', plan)).toBe(0)
})

test('[W16][P7] exchanges are rate-limited per session', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const busy = new RawExchange(await chair.bring('member', '不停的'), plan)
  let refused = 0
  // Twice the limit, in case the rate window resets midway.
  for (let n = 0; n <= 2 * MAX_EXCHANGES_PER_MINUTE && refused === 0; n++)
    if ((await busy.pull()).refusal === 'too-many') refused += 1
  expect(refused).toBe(1)
  expect((await new RawExchange(member, plan).pull()).status).toBe(200)
})

test('[W16][W15][P7] an unread response holds a session slot until the client disconnects', async () => {
  const { chair, member, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const long = new RawExchange(chair, plan)
  // Larger than the kernel's socket buffers.
  for (let n = 0; n < 2; n++) {
    long.type('长'.repeat(MAX_CLOCKS_PER_UPDATE - 10))
    expect((await long.push()).refused).toEqual([])
  }
  await chair.request('POST', `/plans/${plan}/versions`, { kind: 'named', name: '长稿' })
  const idle = await chair.bring('member', '不读的')
  const { host, hostname, port } = new URL(server.url)
  const head = `HTTP/1.1\r\nhost: ${host}\r\norigin: ${server.url}\r\ncookie: ${idle.cookie}\r\n`
  const body = writeExchange({ protocol: SUBPROTOCOL, epoch: idle.me.epoch, seq: 0, frames: [askAll] })
  const requests = [
    [`POST /api/text/${plan}/exchange ${head}content-length: ${body.byteLength}\r\n\r\n`, body],
    [`GET /api/plans/${plan}/versions/3 ${head}\r\n`],
  ]
  const asker = new RawExchange(idle, plan)
  for (const parts of requests) {
    const stalled = Array.from({ length: MAX_SOCKETS_PER_SESSION }, () => {
      const socket = connect(Number(port), hostname).pause()
      for (const part of parts) socket.write(part)
      return socket
    })
    // Every response has started.
    await Promise.all(stalled.map((socket) => once(socket, 'readable')))
    expect((await asker.pull()).refusal).toBe('too-many')
    expect((await new RawExchange(member, plan).pull()).status).toBe(200)
    for (const socket of stalled) socket.destroy()
    await expect.poll(async () => (await asker.pull()).status).toBe(200)
  }
})

test('[W16] an unfinished upload holds a session slot until it is aborted', async () => {
  const { chair, delegate, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const { port } = new URL(server.url)
  const half = connect(Number(port), '127.0.0.1')
  half.write(
    `POST /api/text/${plan}/exchange HTTP/1.1\r\nhost: 127.0.0.1:${port}\r\norigin: ${server.url}\r\n` +
      `cookie: ${delegate.cookie}\r\ncontent-length: 1000\r\n\r\nabc`,
  )
  const connections = async (): Promise<number> => {
    const metrics = await (await fetch(`${server.url}/metrics`)).text()
    return Number(/^gongni_connections (\d+)/m.exec(metrics)?.[1])
  }
  await expect.poll(connections).toBe(1)
  half.destroy()
  await expect.poll(connections).toBe(0)
  expect(server.log).toBe('')
  expect((await new RawExchange(delegate, plan).pull()).status).toBe(200)
})
