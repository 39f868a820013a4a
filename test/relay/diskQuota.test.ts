import { afterAll, beforeAll, expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { type TestServer, startTestServer } from '../harness/testServer.ts'
import { openRaw } from '../harness/rawClient.ts'
import { RawExchange } from '../harness/rawExchange.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer({ GONGNI_MIB_PER_DAY: '1' })
})
afterAll(() => fixture.server.remove())

test('[P7] writes beyond a user’s daily disk quota wait, and other users continue', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [flood, other] = await Promise.all([openRaw(member, plan), openRaw(chair, plan)])
  const before = flood.sent
  for (let time = 0; time < 8; time++) flood.type('满'.repeat(100_000))
  await flood.until(() => flood.acked >= before + 3)
  // Enough batches to have stored the whole flood.
  for (let turn = 0; turn < 20; turn++) {
    other.type('照常')
    await other.until(() => other.acked === other.sent)
  }
  // 300 kB each: the fourth exceeds the quota of 1 MiB.
  expect(flood.acked).toBeLessThanOrEqual(before + 4)
  expect(flood.closed).toBeNull()
  expect(flood.refused).toEqual([])
  flood.close()
  other.close()

  const exchange = new RawExchange(member, plan)
  expect((await exchange.pull()).difference).toBe(true)
  exchange.doc.getMap('front').set('title', '又一个')
  expect((await exchange.push()).refusal).toBe('too-many')
  expect((await member.request('POST', '/plans', { id: 'p'.repeat(22), first: 'AAA' })).status).toBe(429)
  expect((await member.request('GET', `/plans/${plan}`)).status).toBe(200)
})
