/**
 * Moves refused work out of the synced rows (RULES L3). It is never resent as a Yjs update: later edits depend on it,
 * so every resync would be refused again.
 */
import * as Y from 'yjs'
import type { RejectionReason, RejectedRecord } from './rejectedRecord.ts'
import { type Idb, resultOf } from './idb.ts'
import { type Meta, readMeta, readRows, settledRow, type UpdateRow } from './rows.ts'
import { docOf, mergeAll } from '../yjs/updates.ts'
import { newId } from '../../lib/newId.ts'

export type RejectRequest = {
  generation: number
  reason: RejectionReason
  at: number
  /** This tab's whole document, also when its last changes are not stored yet. */
  state: Uint8Array
  /** Keys of this tab's changes that the relay did not acknowledge. */
  keys: readonly string[]
  /** False if acknowledged rows are invalid too, after an epoch change or divergence. */
  baseHolds: boolean
}

/**
 * Atomically moves unacknowledged work into a record and starts the next generation. If another tab did so first, only
 * additional work creates a record. Returns null if there is none.
 */
export const moveToRejected = (db: Idb, take: RejectRequest): Promise<RejectedRecord | null> =>
  db.run('readwrite', ['rows', 'meta', 'aside'], async (tx) => {
    const meta = await readMeta(tx)
    const rows = await readRows(tx)
    const held = await resultOf(tx.objectStore('aside').getAll() as IDBRequest<RejectedRecord[]>)
    const isFirst = meta.generation === take.generation
    const settled = rows.filter((row) => !row.pending)
    const pending = isFirst ? rows.filter((row) => row.pending) : []
    const keys = [...new Set([...take.keys, ...pending.map((row) => row.key)])]
    const heldKeys = new Set(held.flatMap((record) => record.keys))
    const base = settled.length === 0 ? null : mergeAll(settled.map((row) => row.update))
    const standing = take.baseHolds ? meta.standing : null
    if (isFirst)
      nextGeneration(tx, { generation: meta.generation + 1, standing }, take.baseHolds ? base : null)

    const isNew = take.baseHolds ? keys.some((key) => !heldKeys.has(key)) : isFirst && rows.length > 0
    if (!isNew) return null
    const record: RejectedRecord = {
      id: newId(),
      at: take.at,
      reason: take.reason,
      base: take.baseHolds ? (base ?? NOTHING) : take.reason === 'restored' && keys.length > 0 ? base : null,
      mine: withDeleted(isFirst ? rows : [], take.state),
      keys,
      done: [],
    }
    tx.objectStore('aside').put(record)
    return record
  })

/** The rows still have text that the document has dropped as deleted. The search for a common ancestor needs it. */
function withDeleted(rows: readonly UpdateRow[], state: Uint8Array): Uint8Array {
  const doc = docOf(mergeAll(rows.map((row) => row.update)), { gc: false })
  Y.applyUpdate(doc, state)
  return Y.encodeStateAsUpdate(doc)
}

/** The state of an empty document. */
const NOTHING = Uint8Array.of(0, 0)

function nextGeneration(tx: IDBTransaction, meta: Meta, base: Uint8Array | null): void {
  const rows = tx.objectStore('rows')
  rows.clear()
  if (base !== null) rows.put(settledRow(base))
  tx.objectStore('meta').put(meta, 'meta')
}

/** Changes a record, and returns it as it was. */
export const updateRejected = (
  db: Idb,
  id: string,
  change: (record: RejectedRecord) => Partial<RejectedRecord>,
): Promise<RejectedRecord | undefined> =>
  db.run('readwrite', 'aside', async (tx) => {
    const aside = tx.objectStore('aside')
    const record = await resultOf(aside.get(id) as IDBRequest<RejectedRecord | undefined>)
    if (record !== undefined) aside.put({ ...record, ...change(record) })
    return record
  })

export const deleteRejected = (db: Idb, id: string): Promise<void> =>
  db.run('readwrite', 'aside', async (tx) => {
    tx.objectStore('aside').delete(id)
  })
