import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { awarenessFrame } from '../../../server/relay/awareness/frames.ts'
import { Room } from '../../../server/relay/room.ts'
import { pool } from '../../../server/lib/workers/jobs.ts'
import { BODY, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { SCHOOL_YEAR } from '../../fixtures/plans.ts'
import { InProcessRelay } from '../../harness/inProcessRelay.ts'
import { Client, paragraphOf, ready } from '../../harness/rawClient.ts'

const PLANS = 12
/** Simulated time to load a text: more than half of a batch's budget. */
const LOAD_MS = 15

/** Makes a worker job slower than a commit, as it is for a long plan. Otherwise the two race. */
function slowDownJobs({ relay }: InProcessRelay): void {
  const run = pool.run.bind(pool)
  const spy = vi.spyOn(pool, 'run').mockImplementation(async (...args) => {
    await new Promise(setImmediate)
    await relay['commits']['running']
    return run(...args)
  })
  onTestFinished(() => spy.mockRestore())
}

test.each([
  { what: 'with offline edits', writes: true },
  { what: 'with nothing new', writes: false },
])(
  '[P7] when all clients reconnect $what, the first are answered before the last are loaded',
  async ({ writes }) => {
    const here = new InProcessRelay()
    onTestFinished(() => here.close())
    const plans = await Promise.all(Array.from({ length: PLANS }, () => here.plan(SCHOOL_YEAR)))
    const docs = await Promise.all(
      plans.map(async (plan) => {
        const { doc } = await here.store.texts.load(plan)
        if (writes) doc.getXmlFragment(BODY).insert(0, [paragraphOf('离线')])
        return doc
      }),
    )

    slowDownJobs(here)
    vi.useFakeTimers({ toFake: ['performance'] })
    onTestFinished(() => {
      vi.useRealTimers()
    })
    const { store } = here.relay.deps
    const appends = vi.spyOn(store, 'append')
    const answered = (): Client[] => clients.filter(({ synced, acked }) => synced && acked > 0)
    const answeredAtLoad: number[] = []
    const load = store.load.bind(store)
    vi.spyOn(store, 'load').mockImplementation((...args) => {
      answeredAtLoad.push(answered().length)
      vi.advanceTimersByTime(LOAD_MS)
      return load(...args)
    })

    const clients: Client[] = []
    for (const [nth, plan] of plans.entries())
      clients.push(new Client(here.dial(plan, here.chair, SCHEMA_VERSION), docs[nth] ?? new Y.Doc()))
    await Promise.all(clients.map(ready))
    for (const client of clients) await client.until(() => client.acked === 1)

    expect(answeredAtLoad.at(-1)).toBeGreaterThan(PLANS / 2)
    const turns = appends.mock.calls.map(([turn]) => turn.map(({ plan }) => plan))
    expect(turns.flat().sort()).toEqual(writes ? plans.toSorted() : [])
    for (const turn of turns) expect(turn.length).toBeLessThanOrEqual(2)
    for (const [nth, plan] of plans.entries())
      expect((await here.store.texts.load(plan)).doc.getXmlFragment(BODY).toJSON()).toBe(
        docs[nth]?.getXmlFragment(BODY).toJSON(),
      )
    expect(here.faults).toEqual([])
  },
)

test('[P7] in a mass reconnect, an unreadable plan and a failed commit do not block other plans', async () => {
  const here = new InProcessRelay()
  onTestFinished(() => here.close())
  const plans = await Promise.all(Array.from({ length: PLANS }, () => here.plan(SCHOOL_YEAR)))
  slowDownJobs(here)
  vi.useFakeTimers({ toFake: ['performance'] })
  onTestFinished(() => {
    vi.useRealTimers()
  })
  const { store } = here.relay.deps
  const lost = new Set([plans[4]])
  const opened = new Set<unknown>()
  const load = store.load.bind(store)
  vi.spyOn(store, 'load').mockImplementation((plan, ...rest) => {
    vi.advanceTimersByTime(LOAD_MS)
    if (opened.has(plan) && lost.has(plan)) throw new Error('the log cannot be read')
    opened.add(plan)
    return load(plan, ...rest)
  })
  const append = store.append.bind(store)
  const appends = vi.spyOn(store, 'append').mockImplementation((turn, at) => {
    if (appends.mock.calls.length !== 2) return append(turn, at)
    for (const { plan } of turn) lost.add(plan)
    return Promise.reject(new Error('database or disk is full'))
  })

  const clients = await Promise.all(
    plans.map(async (plan) => {
      const { doc } = await here.store.texts.load(plan)
      doc.getXmlFragment(BODY).insert(0, [paragraphOf('离线')])
      return new Client(here.dial(plan, here.chair, SCHEMA_VERSION), doc)
    }),
  )
  for (const client of clients) await client.until(() => client.acked === 1 || client.closed !== null)

  expect(lost.size).toBeGreaterThan(1)
  expect(lost.size).toBeLessThan(5)
  for (const [nth, plan] of plans.entries()) {
    const isLost = lost.has(plan)
    expect([clients[nth]?.closed, clients[nth]?.acked]).toEqual(isLost ? [1011, 0] : [null, 1])
    const stored = (await here.store.texts.load(plan)).doc.getXmlFragment(BODY).toJSON()
    expect(stored.includes('离线')).toBe(!isLost)
  }
})

test('only rooms with awareness changes are ticked', async () => {
  const here = new InProcessRelay()
  onTestFinished(() => here.close())
  const [quiet, busy] = [await here.plan(SCHOOL_YEAR), await here.plan(SCHOOL_YEAR)]
  const join = (plan: typeof busy) =>
    ready(new Client(here.dial(plan, here.chair, SCHEMA_VERSION), new Y.Doc()))
  const [mover, watcher] = await Promise.all([join(busy), join(busy), join(quiet)])
  const tick = vi.spyOn(Room.prototype, 'tick')
  onTestFinished(() => tick.mockRestore())
  for (const clock of [1, 2]) {
    mover.raw(awarenessFrame([{ client: mover.doc.clientID, clock, json: '{}' }]))
    await watcher.until(() => watcher.awareness.length === clock)
  }
  expect(tick.mock.contexts).toMatchObject([{ plan: busy }, { plan: busy }])
})
