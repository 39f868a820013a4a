/** Limits on what one user's connections can cost the others. */
import * as encoding from 'lib0/encoding'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { MAX_PENDING_FRAMES } from '../../server/ops/limits/backpressure.ts'
import { randomId } from '../../server/store/secrets.ts'
import { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import { UserId } from '#shared/plan/ids.ts'
import {
  MAX_DEVICES,
  MAX_FRAME_BYTES,
  MAX_READER_FRAME_BYTES,
  MAX_SOCKETS_PER_SESSION,
} from '#shared/plan/validation/limits.ts'
import { BODY } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { type TestServer, logRows, startTestServer, textFor } from '../harness/testServer.ts'
import { openClosed, openRaw, RawClient } from '../harness/rawClient.ts'
import { storeOn } from '../harness/store.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

/** An update with one deleted item from each of `count` Yjs clients. */
function manyClients(count: number): Uint8Array {
  const encoder = encoding.createEncoder()
  encoding.writeVarUint(encoder, count)
  for (let client = count; client > 0; client--) {
    for (const number of [1, client, 0, 1, 1]) encoding.writeVarUint(encoder, number)
    encoding.writeVarString(encoder, BODY)
    encoding.writeVarUint(encoder, 1)
  }
  encoding.writeVarUint(encoder, 0)
  return encoding.toUint8Array(encoder)
}

test('[P7] an update with too many client ids is refused, but a plan that has many stays writable', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const bad = await openRaw(member, plan)
  bad.update(manyClients(5000))
  await bad.until(() => bad.refused.length > 0)
  expect(bad.refused[0]?.code).toBe('too-many')
  expect(logRows(server, plan)).toBe(1)
  bad.close()
  const db = new SqliteConnection(server.data)
  const years = { user: UserId.parse(randomId()), session: 'years', update: manyClients(20_000) }
  const store = storeOn(db)
  await store.transaction(() => store.log.append(plan, 1, [years], 0))
  db.close()
  const before = await openRaw(chair, plan)
  before.type('写')
  await before.until(() => before.acked === before.sent)
  before.close()
  const back = await openRaw(chair, plan, { doc: before.doc })
  expect(Y.decodeStateVector(Y.encodeStateVector(back.doc)).size).toBeGreaterThan(20_000)
  back.type('照常')
  await back.until(() => back.acked === back.sent)
  back.close()
})

test('[P7] read-only users have a smaller frame limit', async () => {
  const { chair, member, delegate } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [reader, writer] = await Promise.all([openRaw(delegate, plan), openRaw(member, plan)])
  for (const client of [reader, writer])
    client.sendFragment(new Uint8Array(MAX_READER_FRAME_BYTES + 1024 * 1024))
  await reader.until(() => reader.closed !== null)
  expect(reader.closed).toBe(1009)
  expect(writer.closed).toBeNull()
  writer.close()
})

test('[P7] a session’s unfinished frames share one frame limit', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [other, ...tabs] = await Promise.all([chair, member, member, member].map((who) => openRaw(who, plan)))
  for (const tab of tabs) tab.sendFragment(new Uint8Array(MAX_FRAME_BYTES * 0.7))
  const closed = (): number[] => tabs.flatMap((tab) => tab.closed ?? [])
  await Promise.race(tabs.map((tab) => tab.until(() => closed().length >= 2)))
  expect(closed()).toEqual([1009, 1009])
  other?.type('照常')
  await other?.until(() => other.acked === other.sent)
  for (const client of tabs) client.close()
  other?.close()
})

test('[P7] sockets per session are limited, and closing one frees its slot', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const tabs = await Promise.all(Array.from({ length: MAX_SOCKETS_PER_SESSION }, () => openRaw(member, plan)))
  expect((await openClosed(member, plan)).closed).toBe(1013)
  const other = await openRaw(chair, plan)
  tabs[0]?.close()
  await expect
    .poll(async () => {
      const again = new RawClient(member, plan)
      await again.until(() => again.synced || again.closed !== null)
      again.close()
      return again.synced
    })
    .toBe(true)
  for (const client of [...tabs, other]) client.close()
})

test('[P7] the limit on unfinished frames spans a user’s sessions', async () => {
  const plan = await fixture.chair.createPlan('')
  const writer = await fixture.chair.bring('member', '钱老师')
  const tabs = [await openRaw(writer, plan), await openRaw(await writer.onAnotherDevice(), plan)]
  for (const tab of tabs) tab.sendFragment(new Uint8Array(MAX_FRAME_BYTES * 0.7))
  await Promise.race(tabs.map((tab) => tab.until(() => tab.closed !== null)))
  expect(tabs.map(({ closed }) => closed)).toContain(1009)
  for (const tab of tabs) tab.close()
})

test('[P7] the socket limit spans a user’s sessions', async () => {
  const { chair } = fixture
  const plan = await chair.createPlan('')
  const reader = await chair.bring('reader', '赵读者')
  const tabs: RawClient[] = []
  for (let nth = 0; nth < MAX_DEVICES; nth++) {
    const device = await reader.onAnotherDevice()
    tabs.push(
      ...(await Promise.all(Array.from({ length: MAX_SOCKETS_PER_SESSION }, () => openRaw(device, plan)))),
    )
  }
  await expect(openRaw(reader, plan)).rejects.toThrow('1013')
  tabs.push(await openRaw(chair, plan))
  tabs[0]?.close()
  tabs.push(await vi.waitFor(() => openRaw(reader, plan), 30_000))
  for (const client of tabs) client.close()
})

test('[P7] a burst of edits is stored completely, in bounded batches', async () => {
  const { member } = fixture
  const plan = await member.createPlan(SCHOOL_YEAR)
  const client = await openRaw(member, plan)
  const words = new Y.XmlText()
  const paragraph = new Y.XmlElement('paragraph')
  paragraph.insert(0, [words])
  client.doc.getXmlFragment(BODY).insert(0, [paragraph])
  for (let nth = 0; nth < 5_000; nth++) words.insert(nth, String(nth % 10))
  let [acked, most] = [0, 0]
  await client.until(() => {
    most = Math.max(most, client.acked - acked)
    acked = client.acked
    return acked === client.sent
  })
  // Two batches may be acknowledged between checks.
  expect(most).toBeLessThanOrEqual(MAX_PENDING_FRAMES * 2)
  expect(await textFor(member, plan)).toBe(client.text())
  client.close()
})
