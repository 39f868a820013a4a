import * as Y from 'yjs'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { MAX_UPDATE_BYTES } from '#shared/plan/limits.ts'
import { SCHEMA_VERSION } from '#shared/text/schema.ts'
import { saveStatusOf } from '../../../client/sync/status/saveStatus.ts'
import type { OpenedPlan, PlanSession } from '../../../client/sync/planSession.ts'
import { Idb } from '../../../client/sync/storage/idb.ts'
import { readStored } from '../../../client/sync/holdings/storedText.ts'
import { planChannelName } from '../../../client/sync/storage/names.ts'
import { openPlanDatabase } from '../../../client/sync/storage/rows.ts'
import { freshDevice, hong, ming, openTab, PLAN, shown, stateWith, type, until, words } from './device.ts'
import { SimRelay } from './simRelay.ts'

let relay: SimRelay
let open: OpenedPlan[]

beforeEach(() => {
  freshDevice()
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('no network')))
  relay = new SimRelay()
  Y.applyUpdate(relay.doc, stateWith('指导思想', '工作目标'))
  open = []
})
afterEach(async () => {
  for (const one of open) await one.close()
  vi.unstubAllGlobals()
})

const tab = (...args: Parameters<typeof openTab>): OpenedPlan => {
  const opened = openTab(...args)
  open.push(opened)
  return opened
}
const kind = (session: PlanSession): string => saveStatusOf(session.facts.get()).kind

test('[L1] typing is saved when the relay has acknowledged it, and not before', async () => {
  const session = await shown(tab(relay))
  await until(() => kind(session) === 'saved')
  relay.held = true
  type(session.doc, '：以人为本')
  expect(kind(session)).toBe('writing')
  await until(() => kind(session) === 'local')
  expect(session.facts.get().pendingPlaces).toBe(1)
  relay.held = false
  relay.deliver()
  await until(() => kind(session) === 'saved')
  expect(words(relay.doc)).toBe('指导思想：以人为本')
})

test('[P3] offline edits survive closing and reach the relay later', async () => {
  const first = tab(relay)
  const session = await shown(first)
  await until(() => kind(session) === 'saved')
  relay.down = true
  relay.cut()
  type(session.doc, '甲')
  type(session.doc, '乙', 1)
  await until(() => kind(session) === 'offline')
  expect(session.facts.get().pendingPlaces).toBe(2)
  await first.close()

  const again = await shown(tab(relay))
  expect(words(again.doc)).toBe('指导思想甲')
  expect(again.facts.get().pendingPlaces).toBe(2)
  relay.down = false
  await until(() => kind(again) === 'saved')
  expect(words(relay.doc, 1)).toBe('工作目标乙')
})

test('[P3] unsynced edits stored under the first schema are sent after an upgrade', async () => {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(relay.doc))
  type(doc, '，以人为本')
  const left = new Idb(`gongni.1.${ming.user.id}.${PLAN}.text`, (db) => {
    db.createObjectStore('rows', { keyPath: 'key' })
    db.createObjectStore('meta')
    db.createObjectStore('aside', { keyPath: 'id' })
  })
  await left.run('readwrite', ['rows', 'meta'], async (tx) => {
    const update = Y.encodeStateAsUpdate(doc)
    tx.objectStore('rows').put({ key: 'k', update, pending: true, places: ['p1'] })
    const seat = { user: ming.user.id, epoch: relay.access.epoch, role: 'member', stage: 'draft' }
    const standing = { ...seat, schema: SCHEMA_VERSION, mayWrite: false }
    tx.objectStore('meta').put({ generation: 1, standing }, 'meta')
  })
  left.close()
  relay.down = true
  const session = await shown(tab(relay))
  // The older client was read-only for its schema. This one may write, even before it connects.
  expect(session.access.get()?.mayWrite).toBe(true)
  relay.down = false
  await until(() => kind(session) === 'saved')
  expect(words(relay.doc)).toBe('指导思想，以人为本')
})

test('an empty document is not shown before the first sync', async () => {
  relay.held = true
  const opened = tab(relay)
  await until(() => !relay.isIdle())
  expect(opened.session.get()).toBeNull()
  relay.held = false
  relay.deliver()
  const session = await shown(opened)
  expect(words(session.doc)).toBe('指导思想')
})

test('two tabs share what is typed offline, and one acknowledgement clears it in both', async () => {
  const [a, b] = [tab(relay), tab(relay)]
  const [left, right] = [await shown(a), await shown(b)]
  await until(() => kind(left) === 'saved' && kind(right) === 'saved')
  relay.down = true
  relay.cut()
  type(left.doc, '左')
  await until(() => words(right.doc) === '指导思想左')
  expect(right.facts.get().pendingPlaces).toBe(1)
  relay.down = false
  await until(() => kind(left) === 'saved' && kind(right) === 'saved')
  expect(words(relay.doc)).toBe('指导思想左')
})

/** Seeds the device with two edits, of which the first never reached the disk. */
async function seedMissingDependency(): Promise<void> {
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
}

test('[P3] an update with a missing dependency is retried with backoff, then becomes a rejected edit', async () => {
  await seedMissingDependency()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  const opened = tab(relay)
  await vi.waitFor(() => expect(relay.gaps).toBeGreaterThan(0), 10_000)
  let waited = 0
  for (; relay.gaps < 8 && waited < 60_000; waited += 50) await vi.advanceTimersByTimeAsync(50)
  vi.useRealTimers()
  expect(waited).toBeGreaterThan(10_000)
  expect(waited).toBeLessThan(60_000)
  await until(() => opened.session.get()?.rejectedEdits.get().length === 1)
  const session = await shown(opened)
  await until(() => kind(session) === 'saved')
  const [aside] = session.rejectedEdits.get()
  expect(aside?.edits).toMatchObject([{ base: '', ours: '，还在的', theirs: '' }])
  await session.applyRejected(aside?.id ?? '', aside?.edits[0]?.key ?? '')
  await until(() => kind(session) === 'saved' && session.rejectedEdits.get().length === 0)
  expect(words(relay.doc, 2)).toBe('，还在的')
})

test('[P3] a tab stores another tab’s update before sending it, so it survives if that tab is killed', async () => {
  const [a, b] = [tab(relay), tab(relay)]
  const [left, right] = [await shown(a), await shown(b)]
  await until(() => kind(left) === 'saved' && kind(right) === 'saved')
  // The other tab is killed before storing anything: only its broadcast goes out.
  const channel = new BroadcastChannel(planChannelName(ming.user.id, PLAN))
  const made = new Y.Doc()
  Y.applyUpdate(made, Y.encodeStateAsUpdate(left.doc))
  const updates: Uint8Array[] = []
  made.on('update', (update: Uint8Array) => updates.push(update))
  relay.down = true
  relay.cut()
  type(made, '，甲')
  const [update] = updates
  const post: (message: unknown) => void = channel.postMessage.bind(channel)
  const { meta } = await readStored(ming.user.id, PLAN)
  post({ kind: 'rows', meta, rows: [{ key: 'killed', update, pending: true, places: ['p1'] }] })
  await until(() => words(right.doc) === '指导思想，甲')
  channel.close()
  await a.close()
  await b.close()
  const again = await shown(tab(relay))
  expect(words(again.doc)).toBe('指导思想，甲')
  expect(again.facts.get().pendingPlaces).toBe(1)
  relay.down = false
  await vi.waitFor(() => expect(kind(again)).toBe('saved'), { timeout: 5_000 })
  expect(words(relay.doc)).toBe('指导思想，甲')
})

test('a tab opened offline gets what the other tab holds', async () => {
  const left = await shown(tab(relay))
  await until(() => kind(left) === 'saved')
  relay.down = true
  relay.cut()
  type(left.doc, '左')
  const right = await shown(tab(relay))
  await until(() => words(right.doc) === '指导思想左' && right.facts.get().pendingPlaces === 1)
  expect(right.doc.clientID).not.toBe(left.doc.clientID)
})

test('[L2] another person on the same device sees nothing of unsynced work, and sends none of it', async () => {
  const mine = tab(relay)
  const session = await shown(mine)
  await until(() => kind(session) === 'saved')
  relay.down = true
  relay.cut()
  type(session.doc, '明的草稿')
  await mine.close()
  relay.down = false
  const theirs = await shown(tab(relay, hong))
  await until(() => kind(theirs) === 'saved')
  expect(words(theirs.doc)).toBe('指导思想')
  expect(words(relay.doc)).toBe('指导思想')
})

test('[L2] an open tab sends nothing while another user is signed in, and resumes afterwards', async () => {
  const session = await shown(tab(relay))
  await until(() => kind(session) === 'saved')
  relay.down = true
  relay.cut()
  type(session.doc, '明的草稿')
  relay.cookie = hong.user.id
  relay.framesReceived = 0
  relay.down = false
  await vi.waitFor(() => expect(kind(session)).toBe('refused'), { timeout: 5_000 })
  expect(session.facts.get()).toMatchObject({ refused: 'signed-out', pendingPlaces: 1, storedLocally: true })
  type(session.doc, '，还在写')
  const tries = relay.connections
  await vi.waitFor(() => expect(relay.connections).toBeGreaterThan(tries), { timeout: 5_000 })
  expect(relay.framesReceived).toBe(0)
  expect(words(relay.doc)).toBe('指导思想')
  relay.cookie = null
  await vi.waitFor(() => expect(kind(session)).toBe('saved'), { timeout: 10_000 })
  expect(words(relay.doc)).toBe('指导思想明的草稿，还在写')
})

test('[L3] work refused after a demotion becomes rejected edits, which can be reapplied once the role is back', async () => {
  const opened = tab(relay)
  const before = await shown(opened)
  await until(() => kind(before) === 'saved')
  relay.down = true
  relay.cut()
  type(before.doc, '，以人为本')
  relay.access = { ...relay.access, role: 'delegate', mayWrite: false }
  relay.down = false

  await until(() => opened.session.get() !== before)
  const after = await shown(opened)
  await until(() => after.facts.get().connected && after.rejectedEdits.get().length === 1)
  expect(words(after.doc)).toBe('指导思想')
  expect(after.access.get()?.mayWrite).toBe(false)
  expect(after.facts.get().pendingPlaces).toBe(0)
  const edits = [{ block: 'p1', base: '指导思想', ours: '指导思想，以人为本', theirs: '指导思想' }]
  expect(after.rejectedEdits.get()[0]).toMatchObject({ reason: 'not-allowed', edits })
  expect(relay.refusals).toBe(1)

  relay.setAccess({ role: 'member', mayWrite: true })
  await until(() => after.access.get()?.mayWrite === true)
  const id = after.rejectedEdits.get()[0]?.id ?? ''
  await after.applyRejected(id, after.rejectedEdits.get()[0]?.edits[0]?.key ?? '')
  await until(() => kind(after) === 'saved' && after.rejectedEdits.get().length === 0)
  expect(words(relay.doc)).toBe('指导思想，以人为本')
  type(after.doc, '。')
  await until(() => words(relay.doc) === '指导思想，以人为本。')
  expect(relay.refusals).toBe(1)
})

test('[L3] rejected edits survive a restart until they are dropped', async () => {
  const opened = tab(relay)
  const before = await shown(opened)
  await until(() => kind(before) === 'saved')
  relay.setAccess({ mayWrite: false })
  type(before.doc, '甲')
  await until(() => opened.session.get() !== before && opened.session.get() !== null)
  await opened.close()
  const again = await shown(tab(relay))
  await until(() => again.facts.get().connected && again.rejectedEdits.get().length === 1)
  await again.dropRejected(again.rejectedEdits.get()[0]?.id ?? '')
  expect(again.rejectedEdits.get()).toEqual([])
})

test('[L3] two tabs with the same refused work record it once', async () => {
  const [a, b] = [tab(relay), tab(relay)]
  const [left, right] = [await shown(a), await shown(b)]
  await until(() => kind(left) === 'saved' && kind(right) === 'saved')
  relay.down = true
  relay.cut()
  type(left.doc, '左')
  await until(() => words(right.doc) === '指导思想左')
  relay.access = { ...relay.access, mayWrite: false }
  relay.down = false
  await until(() => a.session.get() !== left && b.session.get() !== right)
  const [newLeft, newRight] = [await shown(a), await shown(b)]
  await until(() => newLeft.facts.get().connected && newRight.facts.get().connected)
  await a.close()
  await b.close()
  const again = await shown(tab(relay))
  await until(() => again.facts.get().connected)
  expect(again.rejectedEdits.get().map((one) => one.edits.length)).toEqual([1])
  expect(words(again.doc)).toBe('指导思想')
})

test('without IndexedDB, syncing works and the status warns about unsaved edits', async () => {
  vi.stubGlobal('indexedDB', undefined)
  const session = await shown(tab(relay))
  await until(() => session.facts.get().connected)
  relay.held = true
  type(session.doc, '甲')
  await until(() => kind(session) === 'broken')
  relay.held = false
  relay.deliver()
  await until(() => session.facts.get().pendingPlaces === 0)
  expect(words(relay.doc)).toBe('指导思想甲')
})

test('a pasted text too large for one live update goes over a fresh connection, and is not refused', async () => {
  const session = await shown(tab(relay))
  await until(() => kind(session) === 'saved')
  const large = '长'.repeat(MAX_UPDATE_BYTES / 2)
  type(session.doc, large)
  await vi.waitFor(() => expect(kind(session)).toBe('saved'), { timeout: 5_000 })
  expect(words(relay.doc)).toBe(`指导思想${large}`)
  expect(relay.refusals).toBe(0)
})

test('an unresponsive socket is reported as offline after a timeout', async () => {
  const session = await shown(tab(relay))
  await until(() => kind(session) === 'saved')
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  relay.held = true
  type(session.doc, '甲')
  await vi.waitFor(() => expect(kind(session)).toBe('local'), 10_000)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(kind(session)).toBe('offline')
  vi.useRealTimers()
  relay.held = false
  relay.deliver()
  await until(() => kind(session) === 'saved')
})

test('a deleted plan’s not-found status persists offline, until the relay has the plan again', async () => {
  const first = tab(relay)
  const session = await shown(first)
  await until(() => kind(session) === 'saved')
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ refusal: 'not-found' }, { status: 404 })))
  relay.down = true
  relay.cut()
  await vi.waitFor(() => expect(session.facts.get().refused).toBe('not-found'), { timeout: 5_000 })
  await first.close()
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('no network')))
  const second = tab(relay)
  const again = await shown(second)
  expect(again.facts.get().refused).toBe('not-found')
  // A restored backup brings it back.
  relay.down = false
  await vi.waitFor(() => expect(kind(again)).toBe('saved'), { timeout: 5_000 })
  await second.close()
  relay.down = true
  expect((await shown(tab(relay))).facts.get().refused).toBeNull()
})

test('being signed out shows as refused, and the edits stay on the device', async () => {
  const opened = tab(relay)
  const session = await shown(opened)
  await until(() => kind(session) === 'saved')
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ refusal: 'signed-out' }, { status: 401 })))
  relay.down = true
  relay.cut()
  type(session.doc, '甲')
  await vi.waitFor(() => expect(kind(session)).toBe('refused'), { timeout: 5_000 })
  expect(session.facts.get()).toMatchObject({ refused: 'signed-out', pendingPlaces: 1 })
  expect(words(session.doc)).toBe('指导思想甲')
  relay.down = false
  await vi.waitFor(() => expect(kind(session)).toBe('saved'), { timeout: 5_000 })
})

test('a server fault followed by an outage shows as offline, not refused', async () => {
  const session = await shown(tab(relay))
  await until(() => kind(session) === 'saved')
  vi.stubGlobal('fetch', () => Promise.resolve(Response.json({ refusal: 'server-fault' }, { status: 500 })))
  relay.down = true
  relay.cut()
  await vi.waitFor(() => expect(kind(session)).toBe('refused'), { timeout: 5_000 })
  vi.stubGlobal('fetch', () => Promise.reject(new TypeError('no network')))
  await vi.waitFor(() => expect(kind(session)).toBe('offline'), { timeout: 15_000 })
})

test('a tab broadcasts its typing only while another one is open', async () => {
  const post = vi.spyOn(BroadcastChannel.prototype, 'postMessage')
  onTestFinished(() => post.mockRestore())
  const posted = (wanted: string): number =>
    post.mock.calls.filter(([message]) => Object(message).kind === wanted).length
  const left = await shown(tab(relay))
  type(left.doc, '一')
  await until(() => kind(left) === 'saved')
  relay.down = true
  relay.cut()
  expect(posted('rows') + posted('acknowledged')).toBe(0)

  const [middle, right] = [await shown(tab(relay)), await shown(tab(relay))]
  type(right.doc, '二')
  await until(() => words(left.doc) === '指导思想一二')
  await middle.close()
  type(left.doc, '三')
  await until(() => words(right.doc) === '指导思想一二三')

  post.mockClear()
  await right.close()
  await until(() => posted('hello') > 0)
  type(left.doc, '四')
  expect(posted('rows')).toBe(0)
})
