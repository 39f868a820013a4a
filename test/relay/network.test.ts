/** Network faults in mid-frame: acknowledged edits are kept, and the others are resent once. */
import * as fc from 'fast-check'
import { afterAll, beforeAll, expect } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { type TestServer, startTestServer, textFor, NO_QUOTAS } from '../harness/testServer.ts'
import { type Direction, Network } from '../harness/network.ts'
import { openRaw } from '../harness/rawClient.ts'

let fixture: TestServer
let network: Network
beforeAll(async () => {
  fixture = await startTestServer(NO_QUOTAS)
  network = await new Network(fixture.server.url).open()
})
afterAll(async () => {
  network.close()
  await fixture.server.remove()
})
const passAll = async (): Promise<void> => {
  network.modes.up = { kind: 'pass' }
  network.modes.down = { kind: 'pass' }
}

const CUTS = fc.record({
  direction: fc.constantFrom<Direction>('up', 'down'),
  length: fc.integer({ min: 1, max: 3_000 }),
  // A fraction of the frame's length, at three bytes per character plus overhead.
  after: fc.double({ min: 0, max: 1.05, noNaN: true }),
})

scenario({
  title: '[P1][P7][W4] a connection cut in mid-frame, in either direction, loses and duplicates nothing',
  test: 10,
  soak: 20_000,
  recover: passAll,
  run: async (seed) => {
    const { chair, member } = fixture
    const [cut] = await fc.sample(CUTS, { seed, numRuns: 1 })
    if (cut === undefined) throw new Error('no cut was drawn')
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const victim = await openRaw(member, plan, { via: network.url })
    const other = await openRaw(chair, plan)
    const words = `〔起${'字'.repeat(cut.length)}讫〕`
    network.modes[cut.direction] = { kind: 'cut', after: Math.floor(cut.after * words.length * 3) }
    const writer = cut.direction === 'up' ? victim : other
    writer.type(words)
    // Keeps typing in case the first frame got through.
    for (let n = 0; victim.closed === null; n++) {
      writer.type(`〔续${n}〕`)
      const { sent } = writer
      await writer.until(() => writer.closed !== null || writer.acked >= sent)
    }
    await passAll()
    victim.type('〔断线后〕')
    const back = await openRaw(member, plan, { doc: victim.doc })
    await back.until(() => back.acked === back.sent)
    await other.until(() => other.text().includes('〔断线后〕') && other.acked === other.sent)
    await back.until(() => back.text() === other.text())
    const text = await textFor(chair, plan)
    expect(text).toBe(back.text())
    for (const once of [words, '〔断线后〕']) expect(text.split(once)).toHaveLength(2)
    expect([...back.refused, ...other.refused]).toEqual([])
    back.close()
    other.close()
  },
})

scenario({
  title: '[P4] three writers converge over a slow network that fragments frames',
  test: 2,
  soak: 2_000,
  recover: passAll,
  run: async (seed) => {
    const { chair, member } = fixture
    const [{ piece, ms } = { piece: 1, ms: 1 }] = await fc.sample(
      fc.record({ piece: fc.integer({ min: 100, max: 1_500 }), ms: fc.nat(2) }),
      { seed, numRuns: 1 },
    )
    network.modes.up = { kind: 'delay', piece, ms }
    network.modes.down = { kind: 'delay', piece: piece * 2, ms }
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const writers = await Promise.all(
      [chair, member, member].map((who) => openRaw(who, plan, { via: network.url })),
    )
    for (let n = 0; n < 5; n++)
      for (const [nth, client] of writers.entries()) {
        client.type(`〔${nth}人第${n}句〕`)
        if (n % 2 === 0) await client.until(() => client.acked > n)
      }
    for (const client of writers) await client.until(() => client.acked === client.sent)
    const text = await textFor(chair, plan)
    for (const client of writers) {
      await client.until(() => client.text() === text)
      expect(client.closed).toBeNull()
      client.close()
    }
    expect(text.match(/〔\d人第\d句〕/g)).toHaveLength(15)
    await passAll()
  },
})
