import * as Y from 'yjs'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { saveStatusOf } from '../../../client/sync/status/saveStatus.ts'
import type { OpenedPlan, PlanSession } from '../../../client/sync/planSession.ts'
import { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
import { freshDevice, ming, openTab, PLAN, shown, soon, stateBy, type, words } from './device.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { SYNC, syncFrame } from '#shared/wire/messages.ts'
import { fetchOf, SimRelay } from './simRelay.ts'

let relay: SimRelay
let open: OpenedPlan[]

beforeEach(() => {
  freshDevice()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  vi.spyOn(console, 'error').mockImplementation(() => undefined)
  relay = new SimRelay()
  Y.applyUpdate(relay.doc, stateBy(7, '指导思想', '工作目标'))
  vi.stubGlobal('fetch', fetchOf(relay, ming.user.id))
  open = []
})
afterEach(async () => {
  vi.useRealTimers()
  for (const one of open) await one.close()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

/** Returns a getter for the current session, because a resync replaces it. */
async function opened(): Promise<() => PlanSession> {
  const one = openTab(relay)
  open.push(one)
  await soon(() => one.session.get() !== null)
  await shown(one)
  return () => {
    const session = one.session.get()
    if (session === null) throw new Error('no session')
    return session
  }
}

const kind = (session: PlanSession): string => saveStatusOf(session.facts.get()).kind

/** Seeds the device with acknowledged text that differs from the relay's under the same state vector. */
async function forge(...texts: string[]): Promise<void> {
  const db = openPlanDatabase(ming.user.id, PLAN)
  await db.run('readwrite', 'rows', async (tx) => {
    tx.objectStore('rows').put({ key: 'k', update: stateBy(7, ...texts), pending: false, places: [] })
  })
  db.close()
}

test.each([[false], [true]])(
  '[W17] divergence under equal state vectors is resynced within ten seconds, keeping both texts (HTTP only: %s)',
  async (socketless) => {
    await forge('指导恩想', '工作目标')
    relay.socketless = socketless
    const session = await opened()
    await soon(() => kind(session()) === 'saved')
    expect(words(session().doc)).toBe('指导恩想')
    await soon(() => session().resynced.get() === 'diverged', 10_000)
    await soon(() => kind(session()) === 'saved' && words(session().doc) === '指导思想')
    expect(session().rejectedEdits.get()).toMatchObject([
      { reason: 'diverged', edits: [{ block: 'p1', ours: '指导恩想', theirs: '指导思想' }] },
    ])
    expect(words(relay.doc)).toBe('指导思想')
    expect(relay.refusals + relay.gaps).toBe(0)
    // From now on the device edits the relay's text.
    type(session().doc, '：新')
    await soon(() => kind(session()) === 'saved')
    expect(words(relay.doc)).toBe('指导思想：新')
    session().dismissResync()
    expect(session().resynced.get()).toBe(null)
  },
)

test('[W17] without IndexedDB, the diverged text is kept in memory', async () => {
  vi.spyOn(console, 'warn').mockImplementation(() => undefined)
  vi.stubGlobal('indexedDB', undefined)
  const session = await opened()
  await soon(() => session().facts.get().connected)
  relay.doc = new Y.Doc()
  Y.applyUpdate(relay.doc, stateBy(7, '指导恩想', '工作目标'))
  await soon(() => session().resynced.get() === 'diverged' && words(session().doc) === '指导恩想', 90_000)
  await soon(() => session().rejectedEdits.get()[0]?.edits.length === 1)
  expect(session().rejectedEdits.get()[0]?.edits[0]).toMatchObject({ ours: '指导思想', theirs: '指导恩想' })
})

test('[W17] a missed update is fetched without rejecting any edits', async () => {
  const session = await opened()
  await soon(() => kind(session()) === 'saved')
  type(relay.doc, '，没送到的')
  await soon(() => words(session().doc) === '指导思想，没送到的', 70_000)
  expect([session().resynced.get(), session().rejectedEdits.get().length]).toEqual([null, 0])
})

test('[W17] an update that the relay lacks is resent without rejecting any edits', async () => {
  const before = Y.encodeStateAsUpdate(relay.doc)
  const session = await opened()
  await soon(() => kind(session()) === 'saved')
  type(session().doc, '，记得的')
  await soon(() => kind(session()) === 'saved')
  relay.doc = new Y.Doc()
  Y.applyUpdate(relay.doc, before)
  await soon(() => words(relay.doc) === '指导思想，记得的', 70_000)
  expect([session().resynced.get(), session().rejectedEdits.get().length]).toEqual([null, 0])
})

test('[W17] digests are not compared while anyone types, and only once per tab in a quiet minute', async () => {
  const session = await opened()
  await soon(() => kind(session()) === 'saved')
  const colleague = await opened()
  await soon(() => kind(colleague()) === 'saved')
  const { digests } = relay
  for (let n = 0; n < 30; n++) {
    type(n % 2 === 0 ? session().doc : colleague().doc, '字')
    await vi.advanceTimersByTimeAsync(2_000)
  }
  expect(relay.digests).toBe(digests)
  await soon(() => relay.digests === digests + 2, 10_000)
  await vi.advanceTimersByTimeAsync(50_000)
  expect(relay.digests).toBe(digests + 2)
})

test('[W17] a digest made stale by local typing is ignored', async () => {
  const session = await opened()
  await soon(() => kind(session()) === 'saved')
  const first = session()
  relay.held = true
  await soon(() => !relay.isIdle())
  type(session().doc, '快')
  const { connections } = relay
  relay.held = false
  relay.deliver()
  await soon(() => kind(session()) === 'saved')
  await vi.advanceTimersByTimeAsync(2_000)
  expect(relay.connections).toBe(connections)
  expect(session()).toBe(first)
})

test('[W17] a digest made stale by a colleague’s typing is ignored', async () => {
  const session = await opened()
  await soon(() => [...relay.lines].some(({ frames }) => frames > 0))
  relay.held = true
  await soon(() => !relay.isIdle())
  const wrong = vi.spyOn(relay, 'digest').mockReturnValue(new Uint8Array(32))
  relay.doc.once('update', (update: Uint8Array) => {
    for (const line of relay.lines) line.get(syncFrame(SYNC.update, update))
  })
  type(relay.doc, '（他的）', 1)
  const { connections } = relay
  relay.held = false
  relay.deliver()
  await soon(() => words(session().doc, 1) === '工作目标（他的）')
  await vi.advanceTimersByTimeAsync(2_000)
  expect(wrong).toHaveBeenCalledTimes(1)
  expect(relay.connections).toBe(connections)
})

test('[W17] a client with an older schema does not compare, because its editor may drop unknown content', async () => {
  relay.access = { ...relay.access, schema: SCHEMA_VERSION + 1, mayWrite: false }
  const session = await opened()
  await soon(() => session().facts.get().connected)
  await vi.advanceTimersByTimeAsync(120_000)
  expect(relay.digests).toBe(0)
})

test('[W17] a digest that never matches does not cause a resync loop', async () => {
  vi.spyOn(relay, 'digest').mockReturnValue(new Uint8Array(32))
  const session = await opened()
  await soon(() => session().resynced.get() === 'diverged', 60_000)
  const { connections } = relay
  await vi.advanceTimersByTimeAsync(300_000)
  expect(relay.connections - connections).toBeLessThan(4)
  expect(words(session().doc)).toBe('指导思想')
})

test('[W17][P3] two tabs with the same diverged text both recover', async () => {
  await forge('指导恩想', '工作目标')
  const [left, right] = [await opened(), await opened()]
  await soon(() => kind(left()) === 'saved' && kind(right()) === 'saved')
  await soon(() => left().resynced.get() === 'diverged' || right().resynced.get() === 'diverged', 20_000)
  await soon(() => words(left().doc) === '指导思想' && words(right().doc) === '指导思想')
  await soon(() => kind(left()) === 'saved' && kind(right()) === 'saved')
  const kept = [...left().rejectedEdits.get(), ...right().rejectedEdits.get()]
  expect(kept.flatMap(({ edits }) => edits.map(({ ours }) => ours))).toContain('指导恩想')
  type(left().doc, '：左', 1)
  await soon(() => words(right().doc, 1) === '工作目标：左' && words(relay.doc, 1) === '工作目标：左')
})
