/**
 * A user's local copy of a plan, shared by their tabs: updates, their ack state and rejected work (RULES P3, L2).
 *
 * 1. `append` never throws or blocks. A keystroke is one put, in a strict transaction.
 * 2. A rejection starts a new generation. Tabs of an older one stop writing, since they hold rejected updates.
 * 3. Every read-modify-write, including compaction, is one transaction, so tabs cannot lose each other's rows.
 */
import type { AccessMessage } from '#shared/wire/messages.ts'
import { PAUSES } from '../../lib/pauses.ts'
import { acknowledgeRows, Compactor, mergePendingRows } from './compactRows.ts'
import { commitEarly, type Idb, isEarlyCommitSafe, resultOf } from './idb.ts'
import { type MergeReport, NO_REPORT, readReport, writeReport } from './mergeReport.ts'
import type { RejectedRecord } from './rejectedRecord.ts'
import { INITIAL_META, isPending, type Meta, readMeta, readRows, type UpdateRow } from './rows.ts'
import { type StoreState, WriteQueue } from './writeQueue.ts'

export type StoreContents = { rows: UpdateRow[]; report: MergeReport }

/** Acks are written after this pause, which ends before the status says saved. The next sync recovers lost ones. */
const ACK_PAUSE_MS = 0.8 * PAUSES.betterStatus
/** Without a pause, they are written in batches of this size. */
const MAX_UNWRITTEN_ACKS = 50

export class LocalStore {
  readonly db: Idb
  private readonly onStale: () => void
  private readonly queue: WriteQueue
  private readonly compactor = new Compactor()
  /** Null until the store has been read. */
  private generation: number | null = null
  private isStale = false
  private unwrittenAcks = new Set<string>()
  private ackTimer: ReturnType<typeof setTimeout> | undefined

  constructor(db: Idb, onState: (state: StoreState) => void, onStale: () => void) {
    this.db = db
    this.onStale = onStale
    this.queue = new WriteQueue((batch) => this.writeRows(batch), onState)
  }

  /** Loads everything. Empty if the store fails. */
  async load(): Promise<StoreContents & { meta: Meta; aside: RejectedRecord[] }> {
    try {
      const loaded = await this.db.run('readwrite', ['rows', 'meta', 'aside'], async (tx) => {
        const [rows, meta, report, aside] = await Promise.all([
          readRows(tx),
          readMeta(tx),
          readReport(tx),
          resultOf(tx.objectStore('aside').getAll() as IDBRequest<RejectedRecord[]>),
        ])
        return { rows: mergePendingRows(tx, rows), meta, report, aside }
      })
      this.generation = loaded.meta.generation
      this.compactor.count(loaded.rows)
      return loaded
    } catch (cause) {
      this.queue.fail(cause)
      return { rows: [], meta: INITIAL_META, aside: [], report: NO_REPORT }
    }
  }

  append(row: UpdateRow): void {
    if (!this.isStale) this.queue.add(row)
  }

  /** Records that the relay has these rows. */
  acknowledge(keys: Iterable<string>): void {
    for (const key of keys) this.unwrittenAcks.add(key)
    for (const row of this.queue.unstored()) if (this.unwrittenAcks.has(row.key)) row.pending = false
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
    const rows = isEarlyCommitSafe() ? [] : this.queue.unstored()
    if (rows.length > 0) this.writeRows(rows, true).catch((cause: unknown) => this.queue.fail(cause))
    this.flush()
  }

  /**
   * Runs `work` once on all rows and adds what it returns in `write`, atomically and excluding other tabs. If the store
   * fails, it runs on the rows in memory. Null when this generation is over.
   */
  async transact<T extends { write?: StoreContents }>(work: (stored: StoreContents) => T): Promise<T | null> {
    this.flush()
    let result: T | undefined
    try {
      await this.db.run('readwrite', ['rows', 'meta'], async (tx) => {
        const [meta, rows, report] = await Promise.all([readMeta(tx), readRows(tx), readReport(tx)])
        if (!this.checkGeneration(meta)) return
        const unstored = this.queue.unstored()
        result = work({ rows: [...rows, ...unstored], report })
        if (result.write === undefined) return
        for (const row of [...unstored, ...result.write.rows]) tx.objectStore('rows').put(row)
        writeReport(tx, result.write.report)
        this.compactor.count(result.write.rows)
      })
    } catch (cause) {
      this.queue.fail(cause)
      result ??= work({ rows: this.queue.unstored(), report: NO_REPORT })
      for (const row of result.write?.rows ?? []) this.append(row)
    }
    return result ?? null
  }

  /** Caches the user's access for offline starts, and clears the deleted flag. */
  saveAccess(standing: AccessMessage): void {
    this.saveMeta({ standing, gone: false })
    // Not on loading: a copy from before a restore needs its deleted text.
    this.compactor.compactIfDue(this.db)
  }

  /** Records that the plan was deleted. */
  markDeleted(): void {
    this.saveMeta({ gone: true })
  }

  /** Settles when everything appended so far is on disk, or at once when the store does not work. */
  whenStored(): Promise<void> {
    return this.queue.whenStored()
  }

  /** Flushes and stops. The database stays open. */
  async settle(): Promise<void> {
    this.flush()
    await this.whenStored()
    // An empty transaction completes after all earlier ones.
    await this.db
      .run('readwrite', 'rows', () => Promise.resolve())
      .catch((cause: unknown) => this.queue.fail(cause))
    this.queue.cancelRetry()
  }

  /** Whether this tab may still write. After a failed load it adopts the stored generation. */
  private checkGeneration({ generation }: Meta): boolean {
    this.generation ??= generation
    if (generation === this.generation) return true
    this.isStale = true
    this.onStale()
    return false
  }

  private async writeRows(batch: readonly UpdateRow[], isLeaving = false): Promise<void> {
    const write = async (tx: IDBTransaction): Promise<Meta> => {
      for (const row of batch) tx.objectStore('rows').put(row)
      const [meta] = await Promise.all([readMeta(tx), commitEarly(tx, isLeaving)])
      return meta
    }
    const settled = batch.filter((row) => !row.pending)
    // A colleague's update can depend on ours, and the acknowledged rows must be a whole text.
    if (settled.length > 0) this.writeAcks()
    const meta = await this.db.run(
      'readwrite',
      ['rows', 'meta'],
      write,
      batch.some(isPending) ? 'strict' : 'relaxed',
    )
    if (!this.checkGeneration(meta)) await this.takeBack(batch)
    else if (settled.length > 0) this.compactAfter(settled)
  }

  /** Removes rows that were written before this tab learnt that its generation is over. */
  private takeBack(batch: readonly UpdateRow[]): Promise<void> {
    return this.db.run('readwrite', 'rows', async (tx) => {
      for (const { key } of batch) tx.objectStore('rows').delete(key)
    })
  }

  private writeAcks(): void {
    clearTimeout(this.ackTimer)
    const keys = this.unwrittenAcks
    if (keys.size === 0 || this.isStale) return
    this.unwrittenAcks = new Set()
    this.db
      .run('readwrite', 'rows', (tx) => acknowledgeRows(tx, keys), 'relaxed')
      .then(
        (rows) => this.compactAfter(rows),
        (cause: unknown) => this.queue.fail(cause),
      )
  }

  private compactAfter(written: readonly UpdateRow[]): void {
    this.compactor.count(written)
    this.compactor.compactIfDue(this.db)
  }

  private saveMeta(change: Partial<Meta>): void {
    const write = async (tx: IDBTransaction): Promise<void> => {
      const meta = await readMeta(tx)
      if (meta.generation === this.generation) tx.objectStore('meta').put({ ...meta, ...change }, 'meta')
    }
    this.db.run('readwrite', 'meta', write, 'relaxed').catch((cause: unknown) => this.queue.fail(cause))
  }
}
