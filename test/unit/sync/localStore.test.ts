import { IDBObjectStore, IDBTransaction } from 'fake-indexeddb'
import * as Y from 'yjs'
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { deleteDatabase, requestResult } from '../../../client/sync/storage/idb.ts'
import { LocalStore } from '../../../client/sync/storage/localStore.ts'
import { openPlanDatabase, type UpdateRow } from '../../../client/sync/storage/rows.ts'
import { setAside } from '../../../client/sync/storage/setAside.ts'
import { freshDevice, ming, PLAN, until } from './device.ts'

beforeEach(freshDevice)
afterEach(() => vi.unstubAllGlobals())

/** Loads the store as a tab does. `append` adds a row to its copy too. */
async function open() {
  const superseded = vi.fn<() => void>()
  const events = { changed: Boolean, superseded, aside: () => [] }
  const { store, aside } = await LocalStore.load(openPlanDatabase(ming.user.id, PLAN), events)
  onTestFinished(() => store.stop())
  const append = (...rows: UpdateRow[]): void => {
    for (const row of rows) store.copy.add(row)
    store.append(rows)
  }
  return { store, append, superseded, aside, rows: store.copy.rows() }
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
  const { store, append } = await open()
  append(...typing(5))
  expect(store.state.stored).toBe(false)
  await store.whenStored()
  expect(store.state).toEqual({ stored: true, broken: false })
  expect(textOf((await open()).rows)).toBe('01234')
})

test('[P3] a database that was cleared under an open tab is written anew, with the earlier rows', async () => {
  const { store, append } = await open()
  const rows = typing(4)
  append(...rows.slice(0, 2))
  await store.whenStored()
  await deleteDatabase(store.db.name)
  append(...rows.slice(2))
  await store.whenStored()
  expect(store.state.broken).toBe(false)
  expect(textOf((await open()).rows)).toBe('0123')
})

test('a transaction whose function throws writes nothing', async () => {
  const { store, append } = await open()
  append(...typing(2))
  await store.whenStored()
  const failing = store.db.run('readwrite', 'rows', async (tx) => {
    await requestResult(tx.objectStore('rows').clear())
    throw new Error('halfway')
  })
  await expect(failing).rejects.toThrow('halfway')
  expect(textOf((await open()).rows)).toBe('01')
})

test('a long store is compacted to one pending and one acknowledged row', async () => {
  const { store, append } = await open()
  const rows = typing(1_000)
  append(...rows)
  await store.whenStored()
  store.acknowledge(rows.slice(0, 600).map((row) => row.key))
  await store.settle()
  const { rows: folded } = await open()
  expect(folded).toHaveLength(2)
  expect(folded.find((row) => row.pending)?.places.toSorted()).toEqual(['p0', 'p1', 'p2'])
  expect(textOf(folded)).toBe(textOf(rows))
  expect(textOf((await open()).rows)).toBe(textOf(rows))
})

test('[L3] the rows of a tab whose copy was set aside are ignored, and never reported as stored', async () => {
  const [one, other] = [await open(), await open()]
  const rows = typing(2)
  one.append(...rows.slice(0, 1))
  await one.store.whenStored()
  const [record] = await setAside(one.store.db, { copy: one.store.copy, doc: new Y.Doc() }, 'not-allowed')
  expect(record?.keys).toEqual([rows[0]?.key])
  other.append(...rows.slice(1))
  await other.store.whenStored()
  expect(other.superseded).toHaveBeenCalledOnce()
  expect(other.store.state.stored).toBe(false)
  const after = await open()
  expect([after.rows, after.aside.length]).toEqual([[], 1])
})

test('[P3] failed writes are reported, kept and retried', async () => {
  const { store, append } = await open()
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  const put = vi.spyOn(IDBObjectStore.prototype, 'put').mockImplementation(() => {
    throw new DOMException('quota', 'QuotaExceededError')
  })
  append(...typing(3))
  await store.whenStored()
  expect(store.state).toEqual({ stored: false, broken: true })
  put.mockRestore()
  await vi.advanceTimersByTimeAsync(5_000)
  vi.useRealTimers()
  await until(() => store.state.stored && !store.state.broken)
  expect(textOf((await open()).rows)).toBe('012')
})

test('a run of keystrokes takes one put each, and one more for all its acknowledgements', async () => {
  const { store, append } = await open()
  const put = vi.spyOn(IDBObjectStore.prototype, 'put')
  onTestFinished(() => put.mockRestore())
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  onTestFinished(() => void vi.useRealTimers())
  for (const row of typing(9)) {
    append(row)
    await store.whenStored()
    store.acknowledge([row.key])
  }
  await store.settle()
  expect(put).toHaveBeenCalledTimes(10)
  const { rows } = await open()
  expect([textOf(rows), rows.map((row) => row.pending)]).toEqual(['012345678', [false]])
})

test('acknowledging and compacting keep the unsent rows of another tab', async () => {
  const [one, other] = [await open(), await open()]
  const rows = typing(400)
  const unsent = { key: 'true200x', update: Uint8Array.of(0, 0), pending: true, places: ['p1'] }
  other.append(unsent)
  for (const row of rows) {
    one.append(row)
    await one.store.whenStored()
    one.store.acknowledge([row.key])
    one.store.flush()
  }
  await one.store.settle()
  const { rows: left } = await open()
  expect(left.length).toBeLessThan(150)
  expect([textOf(left), left.filter((row) => row.pending)]).toMatchObject([textOf(rows), [unsent]])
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
    const { store, append } = await open()
    append(...typing(2))
    store.flush()
    expect(commit).toHaveBeenCalledTimes(commits)
    store.leave()
    expect(commit).toHaveBeenCalledTimes(1)
    await store.settle()
    expect(textOf((await open()).rows)).toBe('01')
  },
)
