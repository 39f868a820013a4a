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

test('[P7] who adds more in a day than one may fills nobody’s disk: the rest waits, and everybody else goes on', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [flood, other] = await Promise.all([openRaw(member, plan), openRaw(chair, plan)])
  const before = flood.sent
  for (let time = 0; time < 8; time++) flood.type('满'.repeat(100_000))
  await flood.until(() => flood.acked >= before + 3)
  // Turns enough for all of it.
  for (let turn = 0; turn < 20; turn++) {
    other.type('照常')
    await other.until(() => other.acked === other.sent)
  }
  // 300 kB each: the fourth is more than a mebibyte.
  expect(flood.acked).toBeLessThanOrEqual(before + 4)
  expect(flood.closed).toBeNull()
  expect(flood.refused).toEqual([])
  flood.close()
  other.close()

  const exchange = new RawExchange(member, plan)
  expect((await exchange.ask()).difference).toBe(true)
  exchange.doc.getMap('front').set('title', '又一个')
  expect((await exchange.give()).refusal).toBe('too-many')
  expect((await member.request('POST', '/plans', { id: 'p'.repeat(22), first: 'AAA' })).status).toBe(429)
  expect((await member.request('GET', `/plans/${plan}`)).status).toBe(200)
})
