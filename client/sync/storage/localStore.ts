/**
 * Writes a `LocalCopy` to the plan's database, which a user's tabs share (RULES P3, L2).
 *
 * 1. Only a successful load returns a store. A database that cannot be read is never taken for an empty one.
 * 2. `append` never throws or blocks. A keystroke is one put, in a strict transaction.
 * 3. Rows never reach the disk before the epoch that they belong to, or before the conflicts of their merge.
 * 4. Once another generation is stored, this store writes nothing that counts. A cleared database is written anew.
 * 5. Every read-modify-write, including compaction, is one transaction, so tabs cannot lose each other's rows.
 */
import { PAUSES } from '../../lib/pauses.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { acknowledgeRows, LocalCompactor, mergePendingRows } from './compactRows.ts'
import { commitEarly, type Idb, isEarlyCommitSafe } from './idb.ts'
import { LocalCopy } from './localCopy.ts'
import { type MergeReport, readReport, writeMergeReport } from './mergeReport.ts'
import type { SetAsideRecord } from './setAsideRecord.ts'
import {
  ALL_STORES,
  isPendingRow,
  isSettledRow,
  type CopyMeta,
  readLooseRows,
  readSetAside,
  readRows,
  readStoredMeta,
  ROWS,
  type UpdateRow,
  writeMeta,
} from './rows.ts'
import { type StoreState, WriteQueue } from './writeQueue.ts'

export type StoreEvents = {
  /** `state` may have changed. */
  changed: () => void
  /** The database holds another generation. */
  superseded: () => void
  /** The set-aside work, to be written again if the browser clears the database. */
  aside: () => readonly SetAsideRecord[]
}

/** Acks are written after this pause, which ends before the status says saved. The next sync recovers lost ones. */
const ACK_PAUSE_MS = 0.8 * PAUSES.betterStatus
/** Without a pause, they are written in batches of this size. */
const MAX_UNWRITTEN_ACKS = 50
/** How long a merge waits for the database. Another tab may hold it for a long merge of its own. */
const LOCK_MS = 10_000

export class LocalStore {
  readonly db: Idb
  readonly copy: LocalCopy
  private readonly events: StoreEvents
  private readonly queue: WriteQueue
  private readonly compactor = new LocalCompactor()
  private readonly stopWatching: () => void
  private storedEpoch: string | undefined
  private storedReport: MergeReport
  /** Counts the changes that need `writeAll`, and how many of them are on disk. */
  private readonly revision = { latest: 0, stored: 0 }
  private readonly unwrittenAcks = new Set<string>()
  private ackTimer: ReturnType<typeof setTimeout> | undefined

  /** Rejects if the database cannot be read. */
  static async load(db: Idb, events: StoreEvents): Promise<{ store: LocalStore; aside: SetAsideRecord[] }> {
    const { copy, aside } = await db.run('readwrite', ALL_STORES, async (tx) => {
      const [rows, stored, report, records] = await Promise.all([
        readRows(tx),
        readStoredMeta(tx),
        readReport(tx),
        readSetAside(tx),
      ])
      // The time differs from the generation of any tab that outlived the clearing of this database.
      const meta = stored ?? { generation: Date.now(), standing: null }
      if (stored === undefined) writeMeta(tx, meta)
      for (const record of events.aside())
        if (!records.some(({ id }) => id === record.id)) tx.objectStore('aside').put(record)
      return { copy: new LocalCopy(meta, mergePendingRows(tx, rows), report), aside: records }
    })
    return { store: new LocalStore(db, copy, events), aside }
  }

  private constructor(db: Idb, copy: LocalCopy, events: StoreEvents) {
    this.db = db
    this.copy = copy
    this.events = events
    this.storedEpoch = copy.epoch
    this.storedReport = copy.report
    this.queue = new WriteQueue((batch) => this.write(batch), events.changed)
    this.compactor.count(copy.rows())
    this.stopWatching = db.onLost(() => this.verify())
  }

  get state(): StoreState {
    return this.queue.state
  }

  /** Stores rows that were added to the copy. */
  append(rows: readonly UpdateRow[]): void {
    this.queue.add(rows)
  }

  /** Stores the copy's `meta` and `report`, no later than any row that is appended from now on. */
  save(): void {
    this.revision.latest += 1
    this.queue.add([])
  }

  /** Checks that the database still holds this copy. */
  verify(): void {
    this.queue.add([])
  }

  /** Records that the relay has these rows. */
  acknowledge(keys: readonly string[]): void {
    for (const key of keys) this.unwrittenAcks.add(key)
    clearTimeout(this.ackTimer)
    if (this.unwrittenAcks.size >= MAX_UNWRITTEN_ACKS) this.writeAcks()
    else this.ackTimer = setTimeout(() => this.writeAcks(), ACK_PAUSE_MS)
  }

  /** Starts writing the queued rows, and then the acks. It is synchronous, so it works in `pagehide`. */
  flush(): void {
    this.queue.flush()
    this.writeAcks()
  }

  /** Flushes as the page closes. Writes that were not committed early may be aborted, so their rows are put again. */
  leave(): void {
    const rows = isEarlyCommitSafe() || this.needsWriteAll() ? [] : this.queue.unstored()
    if (rows.length > 0) this.putRows(rows, true).catch((cause: unknown) => this.queue.fail(cause))
    this.flush()
  }

  /**
   * Runs `work` on the stored rows while other tabs are locked out, and stores what it adds to the copy in the same
   * transaction. Undefined if `work` did not run, because the database failed or holds another generation.
   */
  async lock<T>(work: (rows: UpdateRow[]) => T): Promise<T | undefined> {
    let result: T | undefined
    let isLate = false
    const written = this.writeAll(async (tx) => {
      const [rows, report] = await Promise.all([readRows(tx), readReport(tx)])
      if (isLate) return
      if (this.copy.report === this.storedReport) this.copy.report = this.storedReport = report
      result = work(rows)
    }).catch((cause: unknown) => this.queue.fail(cause))
    await withTimeout(written, undefined, LOCK_MS)
    isLate = true
    return result
  }

  /** Whether a tab that this one does not hear has stored edits. False if the database does not say so in time. */
  hasUnknownEdits(): Promise<boolean> {
    const isUnknown = (row: UpdateRow): boolean => row.pending && !this.copy.has(row.key)
    // Keystrokes wait behind the read, and would be lost with it if the tab closed.
    const read = this.db.run('readonly', ROWS, (tx) =>
      Promise.all([readLooseRows(tx), commitEarly(tx, false)]),
    )
    return withTimeout(
      read.then(
        ([rows]) => rows.some(isUnknown),
        () => false,
      ),
      false,
    )
  }

  /** Compacts if that is due. Call it only once the epoch is confirmed: a copy from before a restore needs its deleted text. */
  compact(): void {
    this.compactor.compactIfDue(this.db)
  }

  /** Settles when everything appended so far is on disk, or at once when the store does not work. */
  whenStored(): Promise<void> {
    return this.queue.whenStored()
  }

  /** Flushes, and waits for all writes that have started. */
  async settle(): Promise<void> {
    this.flush()
    await this.whenStored()
    // An empty transaction completes after all earlier ones.
    const last = this.db.run('readwrite', 'rows', () => Promise.resolve())
    await withTimeout(
      last.catch(() => undefined),
      undefined,
    )
  }

  /** Writes nothing more. The database stays open. */
  stop(): void {
    this.queue.stop()
    this.stopWatching()
    this.unwrittenAcks.clear()
    clearTimeout(this.ackTimer)
  }

  private needsWriteAll(): boolean {
    return this.revision.stored < this.revision.latest || this.storedEpoch !== this.copy.epoch
  }

  /** Whether the database holds this copy. One that has never connected takes the epoch of the stored rows. */
  private isOwn({ generation, standing }: CopyMeta): boolean {
    const { copy } = this
    if (generation !== copy.meta.generation) return false
    if (copy.epoch === undefined) copy.meta = { ...copy.meta, standing }
    if (standing?.epoch === copy.epoch) this.storedEpoch = copy.epoch
    return standing === null || standing.epoch === this.storedEpoch
  }

  private async write(batch: readonly UpdateRow[]): Promise<void> {
    const settled = batch.filter(isSettledRow)
    // A colleague's update can depend on ours, and the acknowledged rows must be a whole text.
    if (settled.length > 0) this.writeAcks()
    if (this.needsWriteAll() || batch.length === 0 || !(await this.putRows(batch))) await this.writeAll()
    if (settled.length > 0) this.compactAfter(settled)
  }

  /** The quick way, which commits before it has read anything. False if the rows turn out not to count. */
  private async putRows(batch: readonly UpdateRow[], isLeaving = false): Promise<boolean> {
    const { generation } = this.copy.meta
    const write = async (tx: IDBTransaction): Promise<CopyMeta | undefined> => {
      for (const row of batch) tx.objectStore('rows').put({ ...row, generation })
      const [meta] = await Promise.all([readStoredMeta(tx), commitEarly(tx, isLeaving)])
      return meta
    }
    const meta = await this.db.run('readwrite', ROWS, write, batch.some(isPendingRow) ? 'strict' : 'relaxed')
    return meta !== undefined && this.isOwn(meta)
  }

  /** Checks the generation, runs `first`, and writes all that the database lacks, in one transaction. */
  private async writeAll(first?: (tx: IDBTransaction) => Promise<void>): Promise<void> {
    const written = await this.db.run('readwrite', ALL_STORES, async (tx) => {
      const stored = await readStoredMeta(tx)
      if (stored !== undefined && !this.isOwn(stored)) return null
      await first?.(tx)
      const { meta, report, epoch } = this.copy
      const [revision, acks] = [this.revision.latest, new Set(this.unwrittenAcks)]
      const isCleared = stored === undefined
      for (const row of isCleared ? this.copy.rows() : this.queue.unstored()) tx.objectStore('rows').put(row)
      for (const record of isCleared ? this.events.aside() : []) tx.objectStore('aside').put(record)
      if (isCleared || this.needsWriteAll()) writeMeta(tx, meta)
      if (isCleared || report !== this.storedReport) writeMergeReport(tx, report)
      this.compactor.count(await acknowledgeRows(tx, acks))
      return { revision, epoch, report, acks }
    })
    if (written === null) {
      if (!this.queue.isStopped) this.events.superseded()
      this.stop()
      return
    }
    this.revision.stored = Math.max(this.revision.stored, written.revision)
    this.storedEpoch = written.epoch
    this.storedReport = written.report
    for (const key of written.acks) this.unwrittenAcks.delete(key)
  }

  private writeAcks(): void {
    clearTimeout(this.ackTimer)
    const keys = new Set(this.unwrittenAcks)
    if (keys.size === 0) return
    this.unwrittenAcks.clear()
    this.db
      .run('readwrite', ROWS, (tx) => acknowledgeRows(tx, keys), 'relaxed')
      .then(
        (rows) => this.compactAfter(rows),
        (cause: unknown) => {
          for (const key of keys) this.unwrittenAcks.add(key)
          this.revision.latest += 1
          this.queue.fail(cause)
        },
      )
  }

  private compactAfter(written: readonly UpdateRow[]): void {
    this.compactor.count(written)
    this.compact()
  }
}
