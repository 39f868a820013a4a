import { afterAll, beforeAll, expect, test } from 'vitest'
import { DIGEST_FORM } from '#shared/text/digest.ts'
import { BODY } from '#shared/text/schema.ts'
import { digestRequestFrame, MESSAGE } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { type TestServer, startTestServer } from '../harness/testServer.ts'
import { openRaw, type RawClient } from '../harness/rawClient.ts'
import { RawExchange } from '../harness/rawExchange.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

async function askDigest(client: RawClient): Promise<void> {
  const { digests } = client
  client.raw(digestRequestFrame())
  await client.until(() => client.digests > digests)
}

test('[W17] the relay’s digest matches every replica while editing, after a restart and over HTTP', async () => {
  const { server, chair, member, delegate } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [writer, reader] = await Promise.all([openRaw(member, plan), openRaw(delegate, plan)])
  await Promise.all([askDigest(writer), askDigest(reader)])
  writer.type('加一段')
  writer.doc.getXmlFragment(BODY).delete(0, 2)
  await writer.until(() => writer.acked === writer.sent)
  await reader.until(() => reader.text() === writer.text())
  await Promise.all([askDigest(writer), askDigest(reader)])
  await server.stop('SIGKILL')
  await server.start()
  const again = await openRaw(chair, plan, { doc: writer.doc })
  await askDigest(again)
  expect([writer, reader, again].map(({ wrongDigests }) => wrongDigests)).toEqual([0, 0, 0])
  const http = new RawExchange(member, plan)
  await http.pull()
  const response = await http.post([http.syncRequest(), digestRequestFrame()])
  expect([response.digestMatches, response.difference]).toEqual([true, true])
  again.close()
})

test('[W17] a digest covers exactly the updates sent before it', async () => {
  const { chair, member, delegate } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [one, other, reader] = await Promise.all([
    openRaw(chair, plan),
    openRaw(member, plan),
    openRaw(delegate, plan),
  ])
  for (let n = 0; n < 60; n++) {
    one.type(`甲${n}`)
    other.type(`乙${n}`)
    if (n % 6 === 0) await askDigest(reader)
  }
  expect(reader.digests).toBe(10)
  expect(reader.wrongDigests).toBe(0)
  for (const client of [one, other, reader]) client.close()
})

test('[W17] a diverged replica with the same state vector is detected', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [honest, diverged] = await Promise.all([openRaw(chair, plan), openRaw(member, plan)])
  honest.type('一样长')
  await honest.until(() => honest.acked === honest.sent)
  await diverged.until(() => diverged.text() === honest.text())
  // Deletions do not change the state vector.
  diverged.doc.transact(() => diverged.doc.getXmlFragment(BODY).delete(0), diverged)
  await askDigest(diverged)
  expect(diverged.wrongDigests).toBe(1)
  honest.close()
  diverged.close()
})

test('[W17] a request for an unknown digest format is ignored', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const newer = await openRaw(member, plan)
  newer.raw(Uint8Array.of(MESSAGE.digest, DIGEST_FORM + 1))
  newer.type('照写')
  await newer.until(() => newer.acked === newer.sent)
  expect([newer.digests, newer.closed]).toEqual([0, null])
  newer.close()
})

test('[W17][W13] a digest request from a stock y-websocket client is a protocol error', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const stock = await openRaw(member, plan, { subprotocol: null })
  stock.raw(digestRequestFrame())
  await stock.until(() => stock.closed !== null)
  expect([stock.closed, stock.ownMessages]).toEqual([1007, 0])
})
