import * as fc from 'fast-check'
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { PlanId } from '#shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { scenario } from '../harness/cases.ts'
import { count, type TestServer, startTestServer, textFor, NO_QUOTAS } from '../harness/testServer.ts'
import { openClosed, openRaw } from '../harness/rawClient.ts'
import { acknowledged, write, type Writing } from '../harness/writing.ts'

let fixture: TestServer
// Each writer's connection makes a new client id.
beforeAll(async () => {
  fixture = await startTestServer(NO_QUOTAS)
})
afterAll(() => fixture.server.remove())

const WRITERS = 20
/** The delay between the first edit and the kill. */
const KILL_MS = { min: 5, max: 200 }

type Durable = { plan: PlanId; words: ReadonlySet<string> }
/** The previous round's edits, which must survive the next kill too. */
let before: Durable | null = null

/** The marked words in `text` that other writers than `name` wrote. */
const seenBy = (text: string, name: string): string[] =>
  (text.match(/〔[^〕]+〕/g) ?? []).filter((words) => !words.startsWith(`〔${name}写`))

async function expectKept({ plan, words }: Durable): Promise<void> {
  const text = await textFor(fixture.chair, plan)
  expect([...words].filter((one) => !text.includes(one))).toEqual([])
}

async function restart(): Promise<void> {
  before = null
  await fixture.server.stop('SIGKILL')
  await fixture.server.start()
}

scenario({
  title: `[P1][P2][W2] SIGKILL under ${WRITERS} writers loses nothing that was acknowledged or broadcast`,
  test: 2,
  soak: 1_000,
  recover: restart,
  run: async (seed) => {
    const { server, chair, member, delegate } = fixture
    const [delay = 0] = await fc.sample(fc.integer(KILL_MS), { seed, numRuns: 1 })
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const reader = await openRaw(delegate, plan)
    const writers: Writing[] = await Promise.all(
      Array.from({ length: WRITERS }, async (_, i) => ({
        client: await openRaw(i % 2 === 0 ? chair : member, plan),
        words: [],
      })),
    )
    const writing = writers.map((one, i) => write(one, `${seed}次${i}号`))
    const [first] = writers
    await first?.client.until(() => first.client.acked > 1)
    // The delay picks a random moment under load.
    await new Promise((resolve) => setTimeout(resolve, delay))
    await server.stop('SIGKILL')
    await Promise.all(writing)
    await reader.until(() => reader.closed !== null)
    const words = new Set([
      ...acknowledged(writers),
      ...seenBy(reader.text(), ''),
      ...writers.flatMap(({ client }, i) => seenBy(client.text(), `${seed}次${i}号`)),
    ])

    expect(words.size).toBeGreaterThan(0)
    const db = server.database()
    expect(db.prepare('PRAGMA integrity_check').get()?.['integrity_check']).toBe('ok')
    db.close()
    await server.start()
    expect(count(server, 'SELECT count(*) - max(seq) FROM log WHERE plan = ?', plan)).toBe(0)
    await expectKept({ plan, words })
    if (before !== null) await expectKept(before)
    before = { plan, words }
  },
})

test('[W1][P1] an edit made while the server is down is stored once after reconnecting', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const before = await openRaw(member, plan)
  before.type('断线前')
  await before.until(() => before.acked === before.sent)
  await server.stop('SIGKILL')
  await before.until(() => before.closed !== null)
  before.type('断线时')
  await server.start()
  const after = await openRaw(member, plan, { doc: before.doc })
  await after.until(() => after.acked === after.sent)
  const text = await textFor(chair, plan)
  for (const words of ['断线前', '断线时']) expect(text.split(words)).toHaveLength(2)
})

test('[W9] a log with a missing row closes the room instead of serving a blank plan', async () => {
  const { server, chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const writer = await openRaw(chair, plan)
  for (const words of ['一', '二', '三']) {
    writer.type(words)
    await writer.until(() => writer.acked === writer.sent)
  }
  writer.close()
  await server.stop('SIGKILL')
  const db = server.database()
  db.prepare('DELETE FROM log WHERE plan = ? AND seq = 2').run(plan)
  db.close()
  await server.start()
  const reader = await openClosed(member, plan)
  expect(reader.closed).toBe(1011)
  expect(reader.synced).toBe(false)
  expect(count(server, 'SELECT count(*) FROM log WHERE plan = ?', plan)).toBe(3)
  const other = await chair.createPlan(SCHOOL_YEAR)
  expect(await textFor(member, other)).toContain('指导思想')
})
