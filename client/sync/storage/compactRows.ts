/**
 * Keeps a plan's rows few and small, at a constant cost per update (docs/develop/device.md).
 * After restoring a backup that is older than the previous snapshot, a block that the device moved and the server
 * deleted or moved is offered as an addition, without the warning for a contested edit.
 * Private API: sets `Doc.gc`.
 */
import * as Y from 'yjs'
import { newId } from '../../lib/newId.ts'
import { docOf, mergeAll } from '../yjs/updates.ts'
import type { Idb } from './idb.ts'
import {
  isLoose,
  isPendingRow,
  isSettledRow,
  isSnapshot,
  MAX_LOOSE_ROWS,
  readLooseRows,
  readRows,
  ROWS,
  segmentOf,
  settledRow,
  SNAPSHOT,
  type UpdateRow,
  updatesInOrder,
  updatesOfRows,
} from './rows.ts'

/** The acknowledged rows after the snapshot, its tail, may have this share of its size. */
const TAIL_SHARE = 1 / 4
const MIN_TAIL_BYTES = 128 * 1024

function replaceRows(tx: IDBTransaction, old: readonly UpdateRow[], row: UpdateRow): UpdateRow {
  const store = tx.objectStore('rows')
  store.put(row)
  for (const { key } of old) store.delete(key)
  return row
}

/** Replaces the pending rows with these keys by one acknowledged row, which it returns. */
export async function acknowledgeRows(tx: IDBTransaction, keys: ReadonlySet<string>): Promise<UpdateRow[]> {
  if (keys.size === 0) return []
  // A tab's keys ascend, so its latest keystrokes are one range.
  const sorted = [...keys].toSorted()
  const range = IDBKeyRange.bound(sorted[0], sorted.at(-1))
  const inRange = await readRows(tx, range)
  const acknowledged = inRange.filter((row) => row.pending && keys.has(row.key))
  if (acknowledged.length === 0) return []
  // Under a new key, since another tab may yet write one of the old rows.
  const merged = settledRow(mergeAll(updatesOfRows(acknowledged)))
  if (acknowledged.length < inRange.length) return [replaceRows(tx, acknowledged, merged)]
  tx.objectStore('rows').delete(range)
  return [replaceRows(tx, [], merged)]
}

/** Merges a long backlog into one pending row, and returns the rows that are left. */
export function mergePendingRows(tx: IDBTransaction, rows: UpdateRow[]): UpdateRow[] {
  const pending = rows.filter(isPendingRow)
  if (pending.length <= MAX_LOOSE_ROWS) return rows
  const places = [...new Set(pending.flatMap((row) => row.places))]
  const merged = { key: newId(), update: mergeAll(updatesOfRows(pending)), pending: true, places }
  return [...rows.filter(isSettledRow), replaceRows(tx, pending, merged)]
}

/**
 * Encodes acknowledged rows as one state. What the old snapshot had deleted is dropped. What the tail deleted is kept
 * until the next time, since after a restore it tells moved text from new text. Pending rows take no part, so
 * what they delete stays for the base of their merge. Set-aside edits and drafts of 建议模式 have their own copies.
 */
function collect(settled: readonly UpdateRow[]): Uint8Array {
  // Before the first snapshot, the largest row stands for it.
  const candidates = settled.some(isSnapshot) ? settled.filter(isSnapshot) : settled
  const oldest = candidates.reduce((a, b) => (b.update.length > a.update.length ? b : a))
  const doc = docOf(oldest.update)
  doc.gc = false
  const tail = updatesInOrder(settled.filter((row) => row !== oldest))
  doc.transact(() => tail.forEach((update) => Y.applyUpdate(doc, update)))
  return Y.encodeStateAsUpdate(doc)
}

/** Decides when to compact from the rows that this tab has seen, so that deciding reads nothing. */
export class LocalCompactor {
  private looseRows = 0
  private snapshotBytes = 0
  private tailBytes = 0
  private isRunning = false

  /** Counts rows that were loaded or written. */
  count(rows: readonly UpdateRow[]): void {
    for (const row of rows.filter(isSettledRow)) {
      if (isLoose(row)) this.looseRows += 1
      if (isSnapshot(row) && this.snapshotBytes === 0) this.snapshotBytes = row.update.length
      else this.tailBytes += row.update.length
    }
  }

  /** A failure loses nothing, and is tried again after more rows. */
  compactIfDue(db: Idb): void {
    const isTailFull = this.tailFill() > 1
    if (this.isRunning || (!isTailFull && this.looseRows <= MAX_LOOSE_ROWS)) return
    this.isRunning = true
    this.looseRows = 0
    if (isTailFull) this.tailBytes = 0
    void db
      .run('readwrite', ROWS, (tx) => (isTailFull ? this.writeSnapshot(tx) : writeSegment(tx)), 'relaxed')
      .catch((cause: unknown) => console.warn('compacting:', cause))
      .finally(() => (this.isRunning = false))
  }

  private tailFill(): number {
    return this.tailBytes / Math.max(MIN_TAIL_BYTES, this.snapshotBytes * TAIL_SHARE)
  }

  private recount(rows: readonly UpdateRow[]): void {
    this.looseRows = this.snapshotBytes = this.tailBytes = 0
    this.count(rows)
  }

  private async writeSnapshot(tx: IDBTransaction): Promise<void> {
    const settled = (await readRows(tx)).filter(isSettledRow)
    this.recount(settled)
    // Another tab has just done it.
    if (this.tailFill() < 1 / 2) return
    this.recount([])
    this.count([replaceRows(tx, settled, settledRow(collect(settled), SNAPSHOT))])
  }
}

async function writeSegment(tx: IDBTransaction): Promise<void> {
  const loose = (await readLooseRows(tx)).filter(isSettledRow)
  if (loose.length > 1) replaceRows(tx, loose, segmentOf(loose))
}
