import { IDBObjectStore, IDBTransaction } from 'fake-indexeddb'
import * as Y from 'yjs'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { deleteDatabase } from '../../../client/sync/storage/idb.ts'
import { LocalStore } from '../../../client/sync/storage/localStore.ts'
import type { StoreState } from '../../../client/sync/storage/writeQueue.ts'
import { openPlanDatabase, type UpdateRow } from '../../../client/sync/storage/rows.ts'
import { moveToRejected } from '../../../client/sync/storage/rejectedRecords.ts'
import { freshDevice, ming, PLAN, until } from './device.ts'

beforeEach(freshDevice)
afterEach(() => vi.unstubAllGlobals())

type Opened = { store: LocalStore; state: () => StoreState; stale: () => boolean }

function open(): Opened {
  let state: StoreState = { stored: true, broken: false }
  let stale = false
  const db = openPlanDatabase(ming.user.id, PLAN)
  const store = new LocalStore(
    db,
    (next) => {
      state = next
    },
    () => {
      stale = true
    },
  )
  return { store, state: () => state, stale: () => stale }
}

/** `count` changes of one document, one row each. */
function typing(count: number, pending = true): UpdateRow[] {
  const doc = new Y.Doc()
  const rows: UpdateRow[] = []
  doc.on('update', (update: Uint8Array) =>
    rows.push({ key: `${pending}${rows.length}`, update, pending, places: [`p${rows.length % 3}`] }),
  )
  for (let n = 0; n < count; n++) doc.getText('t').insert(n, String(n % 10))
  return rows
}
const textOf = (rows: readonly UpdateRow[]): string => {
  const doc = new Y.Doc()
  for (const { update } of rows) Y.applyUpdate(doc, update)
  return doc.getText('t').toJSON()
}

test('[P3] appended rows are persisted once the store reports them stored', async () => {
  const { store, state } = open()
  await store.load()
  for (const row of typing(5)) store.append(row)
  expect(state().stored).toBe(false)
  await store.whenStored()
  expect(state()).toEqual({ stored: true, broken: false })
  const again = await open().store.load()
  expect(textOf(again.rows)).toBe('01234')
})

test('a store that the browser closed, or another page deleted, is opened again', async () => {
  const { store, state } = open()
  await store.load()
  await deleteDatabase(store.db.name)
  for (const row of typing(2)) store.append(row)
  await store.whenStored()
  expect(state().broken).toBe(false)
  expect(textOf((await open().store.load()).rows)).toBe('01')
})

test('a long store is compacted to one pending and one acknowledged row', async () => {
  const { store } = open()
  await store.load()
  const rows = typing(1_000)
  for (const row of rows) store.append(row)
  await store.whenStored()
  store.acknowledge(rows.slice(0, 600).map((row) => row.key))
  await store.settle()
  const { rows: folded } = await open().store.load()
  expect(folded).toHaveLength(2)
  expect(folded.find((row) => row.pending)?.places.toSorted()).toEqual(['p0', 'p1', 'p2'])
  expect(textOf(folded)).toBe(textOf(rows))
  expect(textOf((await open().store.load()).rows)).toBe(textOf(rows))
})

test('[L3] a tab of an older generation cannot write to the new one', async () => {
  const [one, other] = [open(), open()]
  await one.store.load()
  await other.store.load()
  const [first, second] = typing(2)
  if (first === undefined || second === undefined) throw new Error('no rows')
  one.store.append(first)
  await one.store.whenStored()
  const record = await moveToRejected(one.store.db, {
    generation: 1,
    reason: 'not-allowed',
    at: 0,
    state: first.update,
    keys: [first.key],
    baseHolds: true,
  })
  expect(record?.keys).toEqual([first.key])
  other.store.append(second)
  await until(other.stale)
  const after = await open().store.load()
  expect(after.rows).toEqual([])
  expect(after.meta.generation).toBe(2)
  expect(after.aside).toHaveLength(1)
})

test('[P3] failed writes are reported, kept and retried', async () => {
  const working = indexedDB
  const { store, state } = open()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  vi.stubGlobal('indexedDB', {
    open: () => {
      throw new DOMException('quota', 'QuotaExceededError')
    },
  })
  await store.load()
  for (const row of typing(3)) store.append(row)
  await vi.waitFor(() => expect(state()).toEqual({ stored: false, broken: true }), 10_000)
  vi.stubGlobal('indexedDB', working)
  await vi.advanceTimersByTimeAsync(5_000)
  vi.useRealTimers()
  await until(() => state().stored && !state().broken)
  expect(textOf((await open().store.load()).rows)).toBe('012')
})

test('a run of keystrokes takes one put each, and one more for all its acknowledgements', async () => {
  const { store } = open()
  await store.load()
  const put = vi.spyOn(IDBObjectStore.prototype, 'put')
  onTestFinished(() => put.mockRestore())
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  for (const row of typing(9)) {
    store.append(row)
    await store.whenStored()
    store.acknowledge([row.key])
  }
  await store.settle()
  expect(put).toHaveBeenCalledTimes(10)
  const { rows } = await open().store.load()
  expect([textOf(rows), rows.map((row) => row.pending)]).toEqual(['012345678', [false]])
})

test('acknowledging and compacting keep the unsent rows of another tab', async () => {
  const [one, other] = [open().store, open().store]
  await Promise.all([one.load(), other.load()])
  const rows = typing(400)
  const unsent = { key: 'true200x', update: Uint8Array.of(0, 0), pending: true, places: ['p1'] }
  other.append(unsent)
  for (const row of rows) {
    one.append(row)
    await one.whenStored()
    one.acknowledge([row.key])
    one.flush()
  }
  await one.settle()
  const { rows: left } = await open().store.load()
  expect(left.length).toBeLessThan(150)
  expect([textOf(left), left.filter((row) => row.pending)]).toEqual([textOf(rows), [unsent]])
})

test.each([
  ['Google Inc.', 1],
  ['Apple Computer, Inc.', 0],
])(
  '[P3] an old browser by %s commits a keystroke early %i times, and always on leaving',
  async (vendor, commits) => {
    vi.stubGlobal('navigator', { vendor })
    const commit = vi.spyOn(IDBTransaction.prototype, 'commit')
    onTestFinished(() => commit.mockRestore())
    const { store } = open()
    await store.load()
    for (const row of typing(2)) store.append(row)
    store.flush()
    expect(commit).toHaveBeenCalledTimes(commits)
    store.leave()
    expect(commit).toHaveBeenCalledTimes(1)
    await store.settle()
    expect(textOf((await open().store.load()).rows)).toBe('01')
  },
)
