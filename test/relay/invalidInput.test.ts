import { afterAll, beforeAll, expect, test } from 'vitest'
import * as Y from 'yjs'
import { MAX_FRAME_BYTES, MAX_UNSENT_BYTES, MAX_UPDATE_BYTES } from '#shared/plan/validation/limits.ts'
import { BODY } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { type TestServer, logRows, startTestServer, textFor } from '../harness/testServer.ts'
import { openRaw, RawClient } from '../harness/rawClient.ts'
import { freshUpdate } from '../harness/writing.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

test('[P7] an oversized update is refused; an oversized frame or a text frame closes the connection', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const other = await openRaw(chair, plan)
  const large = await openRaw(member, plan)
  large.update(freshUpdate(large.doc, 'a'.repeat(MAX_UPDATE_BYTES)))
  await large.until(() => large.refused.length > 0)
  expect(large.refused[0]?.code).toBe('too-large')
  large.raw(new Uint8Array(MAX_FRAME_BYTES + 1))
  await large.until(() => large.closed !== null)
  expect(large.closed).toBe(1009)
  const chatty = await openRaw(member, plan)
  chatty.rawText('{"hello":"relay"}')
  await chatty.until(() => chatty.closed !== null)
  expect(chatty.closed).toBe(1007)
  other.type('照常')
  await other.until(() => other.acked === other.sent)
  expect(logRows(server, plan)).toBe(2)
  other.close()
})

test('[W14] a stalled reader is disconnected without delaying writers, and can load a large text afterwards', async () => {
  const { chair, member, delegate } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [stalled, writer] = await Promise.all([openRaw(delegate, plan), openRaw(member, plan)])
  stalled.stall()
  const part = '计'.repeat(300_000)
  const body = writer.doc.getXmlFragment(BODY)
  const first = body.length
  // Enough to fill the kernel's buffers too, while the text stays a few parts long.
  for (let sent = 0; sent < MAX_UNSENT_BYTES * 8; sent += part.length * 3) {
    if (body.length > first + 6) body.delete(first)
    writer.type(part)
    await writer.until(() => writer.acked === writer.sent)
  }
  expect(body.toJSON().length * 3).toBeGreaterThan(MAX_UNSENT_BYTES)
  stalled.unstall()
  await stalled.until(() => stalled.closed !== null)
  expect(stalled.text()).not.toBe(writer.text())
  const back = new RawClient(delegate, plan)
  await back.until(() => back.synced)
  writer.type('它回来了')
  await back.until(() => back.text().includes('它回来了'))
  expect(back.text()).toBe(writer.text())
  back.close()
  writer.close()
})

test('[W3] unknown roots, subdocuments and XML hooks are malformed', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const client = await openRaw(member, plan)
  const makers: ((doc: Y.Doc) => void)[] = [
    (doc) => doc.getMap('secrets').set('a', 1),
    (doc) => doc.getMap('front').set('sub', new Y.Doc()),
    (doc) => doc.getMap('front').set('__proto__', 'x'),
    (doc) => doc.getMap('front').set('hook', new Y.XmlHook('script')),
  ]
  for (const make of makers) {
    const doc = new Y.Doc()
    make(doc)
    client.update(Y.encodeStateAsUpdate(doc))
  }
  await client.until(() => client.refused.length === makers.length)
  expect(client.refused.map(({ code }) => code)).toEqual(makers.map(() => 'malformed'))
  expect(logRows(server, plan)).toBe(1)
  client.close()
})

test('[P7] a client that keeps sending malformed updates is disconnected, and others are not', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [other, bad] = await Promise.all([openRaw(chair, plan), openRaw(member, plan)])
  // A new Yjs client each time, so that no update has a missing dependency.
  for (let n = 0; n < 20; n++) {
    const doc = new Y.Doc()
    doc.getXmlFragment(BODY).insert(0, [new Y.XmlText('画不出来')])
    bad.update(Y.encodeStateAsUpdate(doc))
  }
  await bad.until(() => bad.closed !== null)
  expect(bad.closed).toBe(1013)
  expect(bad.refused.every(({ code }) => code === 'malformed')).toBe(true)
  other.type('照常')
  await other.until(() => other.acked === other.sent)
  expect(logRows(server, plan)).toBe(2)
  expect(await textFor(chair, plan)).not.toContain('画不出来')
  other.close()
})
