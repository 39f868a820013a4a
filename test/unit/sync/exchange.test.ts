import * as Y from 'yjs'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { WebsocketProvider } from 'y-websocket'
import { saveStatusOf } from '../../../client/sync/status/saveStatus.ts'
import type { OpenedPlan, PlanSession } from '../../../client/sync/planSession.ts'
import { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
import { MESSAGE } from '#shared/wire/messages.ts'
import { freshDevice, hong, ming, openTab, PLAN, shown, soon, stateWith, type, words } from './device.ts'
import { fetchOf, SimRelay } from './simRelay.ts'

let relay: SimRelay
let open: OpenedPlan[]

beforeEach(() => {
  freshDevice()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] })
  relay = new SimRelay()
  relay.socketless = true
  Y.applyUpdate(relay.doc, stateWith('指导思想', '工作目标'))
  vi.stubGlobal('fetch', fetchOf(relay, ming.user.id))
  open = []
})
afterEach(async () => {
  vi.useRealTimers()
  for (const one of open) await one.close()
  vi.unstubAllGlobals()
})

const tab = (...args: Parameters<typeof openTab>): OpenedPlan => {
  const opened = openTab(...args)
  open.push(opened)
  return opened
}

async function opened(...args: Parameters<typeof openTab>): Promise<PlanSession> {
  const one = tab(...args)
  await soon(() => one.session.get() !== null)
  return shown(one)
}

const kind = (session: PlanSession): string => saveStatusOf(session.facts.get()).kind

test('[W16][L1] without sockets, edits go over HTTP and count as saved only once acknowledged', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  relay.held = true
  type(session.doc, '：以人为本')
  const { exchanges } = relay
  await soon(() => relay.exchanges > exchanges)
  expect(kind(session)).toBe('local')
  relay.held = false
  relay.deliver()
  await soon(() => kind(session) === 'saved', 0)
  expect(words(relay.doc)).toBe('指导思想：以人为本')
})

test('[W16] polling brings a colleague’s edits, with few requests while idle', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  type(relay.doc, '（修订）', 1)
  await soon(() => words(session.doc, 1) === '工作目标（修订）', 10_000)
  const { exchanges } = relay
  await vi.advanceTimersByTimeAsync(60_000)
  expect(relay.exchanges - exchanges).toBeGreaterThan(5)
  expect(relay.exchanges - exchanges).toBeLessThan(20)
})

test('[W16][P3] no edit is lost when sockets get blocked mid-session', async () => {
  relay.socketless = false
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  relay.held = true
  type(session.doc, '甲')
  relay.socketless = true
  relay.cut()
  relay.held = false
  type(session.doc, '乙')
  await soon(() => kind(session) === 'saved')
  expect(words(relay.doc)).toBe('指导思想甲乙')
  expect(relay.exchanges).toBeGreaterThan(0)
})

test('[W16] switches back to a socket when one works, and stops polling', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  relay.socketless = false
  await soon(() => relay.lines.size === 1)
  await vi.advanceTimersByTimeAsync(10_000)
  const { exchanges } = relay
  type(session.doc, '甲')
  await soon(() => kind(session) === 'saved')
  expect(words(relay.doc)).toBe('指导思想甲')
  await vi.advanceTimersByTimeAsync(60_000)
  expect(relay.exchanges).toBe(exchanges)
})

test('[W16][L1] resends acknowledged updates that the relay has lost', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  const before = Y.encodeStateAsUpdate(relay.doc)
  type(session.doc, '甲')
  await soon(() => kind(session) === 'saved')
  relay.doc = new Y.Doc()
  Y.applyUpdate(relay.doc, before)
  // A deletion has no dependency, so the relay accepts it even without the earlier typing.
  session.doc.getXmlFragment('body').delete(1)
  await soon(() => kind(session) === 'saved')
  expect(words(relay.doc)).toBe('指导思想甲')
  expect(relay.doc.getXmlFragment('body')).toHaveLength(1)
})

test('[W16] falls back to HTTP when a socket opens but stays silent', async () => {
  relay.socketless = false
  relay.mute = true
  const session = await opened(relay)
  expect(relay.connections).toBeGreaterThan(0)
  expect(relay.exchanges).toBeGreaterThan(0)
  await soon(() => kind(session) === 'saved')
})

test('[W16][L2] sends nothing under another user’s session', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  relay.cookie = hong.user.id
  type(session.doc, '明的话')
  await soon(() => kind(session) === 'refused')
  expect(words(relay.doc)).toBe('指导思想')
})

test('[W16][O3] after a backup is restored, local changes become rejected edits and are not merged', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  const before = Y.encodeStateAsUpdate(relay.doc)
  type(session.doc, '甲')
  await soon(() => kind(session) === 'saved')
  relay.access = { ...relay.access, epoch: 'e2' }
  relay.doc = new Y.Doc()
  Y.applyUpdate(relay.doc, before)
  const [one] = open
  await soon(() => one?.session.get()?.rejectedEdits.get().length === 1)
  expect(words(relay.doc)).toBe('指导思想')
})

test('[W16][L3] refused work becomes rejected edits and is not resent', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  relay.access = { ...relay.access, mayWrite: false }
  type(session.doc, '太晚')
  const [one] = open
  await soon(() => one?.session.get()?.rejectedEdits.get().length === 1)
  expect(relay.refusals).toBe(1)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(relay.refusals).toBe(1)
  expect(words(relay.doc)).toBe('指导思想')
})

test('[W16][L1] a 429, a proxy’s page or a malformed response counts as offline, and edits are sent later', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  const works = fetch
  const answers = [
    () => Response.json({ refusal: 'too-many' }, { status: 429 }),
    () => new Response('<h1>Sign in to our network</h1>', { headers: { 'content-type': 'text/html' } }),
    () => new Response(Uint8Array.of(9, 9), { headers: { 'content-type': 'application/octet-stream' } }),
  ]
  for (const answer of answers) {
    vi.stubGlobal('fetch', async () => answer())
    type(session.doc, '甲')
    await soon(() => !session.facts.get().connected)
    expect(session.facts.get().pendingPlaces).toBe(1)
    vi.stubGlobal('fetch', works)
    await soon(() => kind(session) === 'saved')
  }
  expect(words(relay.doc)).toBe('指导思想甲甲甲')
})

test('[W16] a new event notifies once, not on every exchange', async () => {
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  const notified: number[] = []
  session.onRecord((seq) => notified.push(seq))
  relay.record = 3
  await soon(() => notified.length > 0)
  const { exchanges } = relay
  await soon(() => relay.exchanges > exchanges + 3, 60_000)
  expect(notified).toEqual([3])
})

test('[W16] two tabs without sockets share one acknowledgement and write nothing twice', async () => {
  const [left, right] = [await opened(relay), await opened(relay)]
  await soon(() => kind(left) === 'saved' && kind(right) === 'saved')
  type(left.doc, '左')
  type(right.doc, '右', 1)
  await soon(() => kind(left) === 'saved' && kind(right) === 'saved')
  expect([words(relay.doc), words(relay.doc, 1)]).toEqual(['指导思想左', '工作目标右'])
  expect([words(left.doc, 1), words(right.doc)]).toEqual(['工作目标右', '指导思想左'])
})

test('[W16][P3] an update with a missing dependency becomes a rejected edit', async () => {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(relay.doc))
  const updates: Uint8Array[] = []
  doc.on('update', (update: Uint8Array) => updates.push(update))
  type(doc, '，丢了的')
  type(doc, '，还在的')
  const db = openPlanDatabase(ming.user.id, PLAN)
  await db.run('readwrite', 'rows', async (tx) => {
    const update = Y.mergeUpdates([Y.encodeStateAsUpdate(relay.doc), ...updates.slice(1)])
    tx.objectStore('rows').put({ key: 'k', update, pending: true, places: ['p1'] })
  })
  db.close()
  const one = tab(relay)
  await soon(() => one.session.get()?.rejectedEdits.get().length === 1, 90_000)
  await soon(() => one.session.get()?.facts.get().connected === true)
  expect(one.session.get()?.rejectedEdits.get()[0]?.edits).toMatchObject([{ ours: '，还在的' }])
})

test('[W16] a hidden tab stops polling but still sends its edits', async () => {
  const page = Object.assign(new EventTarget(), { hidden: false, querySelector: () => null })
  vi.stubGlobal('document', page)
  const session = await opened(relay)
  await soon(() => kind(session) === 'saved')
  page.hidden = true
  await vi.advanceTimersByTimeAsync(10_000)
  const { exchanges } = relay
  await vi.advanceTimersByTimeAsync(60_000)
  expect(relay.exchanges).toBe(exchanges)
  type(session.doc, '甲')
  await soon(() => words(relay.doc) === '指导思想甲')
  type(relay.doc, '乙', 1)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(words(session.doc, 1)).toBe('工作目标')
  page.hidden = false
  page.dispatchEvent(new Event('visibilitychange'))
  await soon(() => words(session.doc, 1) === '工作目标乙', 500)
})

test('[W16] falls back to HTTP when the initial sync outlasts y-websocket’s message timeout', async () => {
  vi.useRealTimers()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'performance'] })
  relay.socketless = false
  const connect = vi.spyOn(WebsocketProvider.prototype, 'connect')
  connect.mockImplementation(function (this: WebsocketProvider) {
    connect.mockRestore()
    // The sync never completes, and the last message is made to look old: lib0's clock cannot be faked.
    for (const kind of [MESSAGE.sync, MESSAGE.synced]) this.messageHandlers[kind] = () => undefined
    Object.defineProperty(this, 'wsLastMessageReceived', { get: () => 0, set: vi.fn<() => void>() })
    this.connect()
  })
  const one = tab(relay)
  await soon(() => relay.exchanges > 0 && one.session.get() !== null, 20_000)
  expect(words((await shown(one)).doc)).toBe('指导思想')
})
