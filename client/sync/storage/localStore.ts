/**
 * A user's local copy of a plan, shared by their tabs: updates, their ack state and rejected work (RULES P3, L2).
 *
 * 1. `append` never throws or blocks. Rows are batched into one strict transaction at a time.
 * 2. A failed write stays queued for retry and sets `broken`.
 * 3. A rejection starts a new generation. Tabs of an older one stop writing, since they hold rejected updates.
 * 4. Every read-modify-write, including compaction, is one transaction, so tabs cannot lose each other's rows.
 */
import type { AccessMessage } from '#shared/wire/messages.ts'
import type { RejectedRecord } from './rejectedRecord.ts'
import { type Idb, resultOf } from './idb.ts'
import { type MergeReport, NO_REPORT, readReport, writeReport } from './mergeReport.ts'
import {
  INITIAL_META,
  compactRows,
  isPending,
  type Meta,
  readMeta,
  readRows,
  type UpdateRow,
} from './rows.ts'

export type StoreContents = { rows: UpdateRow[]; report: MergeReport }

export type StoreState = { stored: boolean; broken: boolean }

/** Compaction threshold. Each keystroke adds a row. */
const COMPACT_ROWS = 300
/** A slower write counts as broken, though it may still succeed. */
const SLOW_MS = 3_000
const RETRY_MS = 5_000
/**
 * Acks are written with the next rows, or after this delay, which ends before the status says saved. One lost in a
 * crash is recovered by the next sync.
 */
const MARK_MS = 700

async function clearPending(rows: IDBObjectStore, keys: Iterable<string>): Promise<void> {
  for (const key of keys) {
    const row = await resultOf(rows.get(key) as IDBRequest<UpdateRow | undefined>)
    if (row?.pending) rows.put({ ...row, pending: false })
  }
}

export class LocalStore {
  readonly db: Idb
  private readonly onState: (state: StoreState) => void
  private readonly onStale: () => void
  private generation = 0
  private settledRows = 0
  private queue: UpdateRow[] = []
  private writing = 0
  private unwritten: UpdateRow[] = []
  private marks = new Set<string>()
  private markTimer: ReturnType<typeof setTimeout> | null = null
  private retryTimer: ReturnType<typeof setTimeout> | null = null
  private broken = false
  private stale = false
  private waiters: (() => void)[] = []

  constructor(db: Idb, onState: (state: StoreState) => void, onStale: () => void) {
    this.db = db
    this.onState = onState
    this.onStale = onStale
  }

  /** Loads everything, compacting if needed. Empty if the store fails. */
  async load(): Promise<StoreContents & { meta: Meta; aside: RejectedRecord[] }> {
    try {
      const all = await this.db.run('readwrite', ['rows', 'meta', 'aside'], async (tx) => {
        const rows = await readRows(tx)
        const meta = await readMeta(tx)
        const aside = await resultOf(tx.objectStore('aside').getAll() as IDBRequest<RejectedRecord[]>)
        const report = await readReport(tx)
        return { report, rows: rows.length > COMPACT_ROWS ? compactRows(tx, rows, true) : rows, meta, aside }
      })
      this.generation = all.meta.generation
      this.settledRows = all.rows.filter((row) => !row.pending).length
      return all
    } catch (cause) {
      this.fail(cause)
      return { rows: [], meta: INITIAL_META, aside: [], report: NO_REPORT }
    }
  }

  /** Queues a row. */
  append(row: UpdateRow): void {
    if (this.stale) return
    this.queue.push(row)
    this.report()
    if (this.writing === 0) queueMicrotask(() => this.flush())
  }

  /** Starts writing the queue synchronously, so it works in `pagehide`. */
  flush(): void {
    const batch = this.queue
    if (batch.length === 0 || this.stale) return
    this.queue = []
    this.unwritten.push(...batch)
    this.writing += 1
    const slow = setTimeout(() => this.setBroken(true), SLOW_MS)
    this.write(batch)
      .then(
        () => {
          this.unwritten = this.unwritten.filter((row) => !batch.includes(row))
          this.setBroken(false)
        },
        (cause: unknown) => {
          this.unwritten = this.unwritten.filter((row) => !batch.includes(row))
          this.queue = [...batch, ...this.queue]
          this.fail(cause)
        },
      )
      .finally(() => {
        clearTimeout(slow)
        this.writing -= 1
        this.report()
        if (!this.broken && this.writing === 0) this.flush()
      })
  }

  private async write(batch: readonly UpdateRow[]): Promise<void> {
    const durability = batch.some((row) => row.pending) ? 'strict' : 'relaxed'
    const acked = this.takeMarks()
    const fresh = await this.db.run(
      'readwrite',
      ['rows', 'meta'],
      async (tx) => {
        const meta = await readMeta(tx)
        // After a failed load, adopt the stored generation.
        if (this.generation === 0) this.generation = meta.generation
        if (meta.generation !== this.generation) return false
        const rows = tx.objectStore('rows')
        for (const row of batch) rows.put(row)
        await clearPending(rows, acked)
        this.settledRows += batch.filter((row) => !row.pending).length
        if (this.settledRows > COMPACT_ROWS) {
          compactRows(tx, await readRows(tx), false)
          this.settledRows = 1
        }
        return true
      },
      durability,
    )
    if (!fresh) {
      this.stale = true
      this.onStale()
    }
  }

  /**
   * Runs `work` once on all rows and adds what it returns in `write`, atomically and excluding other tabs. If the store
   * fails, it runs on the rows in memory. Null when this generation is over.
   */
  async transact<T extends { write?: StoreContents }>(work: (stored: StoreContents) => T): Promise<T | null> {
    this.writeMarks()
    const unstored = (): UpdateRow[] => [...this.unwritten, ...this.queue]
    let result: T | undefined
    try {
      await this.db.run('readwrite', ['rows', 'meta'], async (tx) => {
        const [meta, rows, report] = await Promise.all([readMeta(tx), readRows(tx), readReport(tx)])
        if (this.generation !== 0 && meta.generation !== this.generation) return this.onStale()
        const typed = unstored()
        result = work({ rows: [...rows, ...typed], report })
        if (result.write === undefined) return
        for (const row of [...typed, ...result.write.rows]) tx.objectStore('rows').put(row)
        writeReport(tx, result.write.report)
      })
    } catch (cause) {
      this.fail(cause)
      result ??= work({ rows: unstored(), report: NO_REPORT })
      for (const row of result.write?.rows ?? []) this.append(row)
    }
    return result ?? null
  }

  /** Marks rows as acknowledged. */
  markStored(keys: Iterable<string>): void {
    for (const key of keys) this.marks.add(key)
    for (const row of [...this.queue, ...this.unwritten]) if (this.marks.has(row.key)) row.pending = false
    this.markTimer ??= setTimeout(() => this.writeMarks(), MARK_MS)
  }

  private takeMarks(): Set<string> {
    if (this.markTimer !== null) clearTimeout(this.markTimer)
    this.markTimer = null
    const keys = this.marks
    this.marks = new Set()
    return keys
  }

  private writeMarks(): void {
    const keys = this.takeMarks()
    if (keys.size === 0 || this.stale) return
    // Flush first, so that the rows exist.
    this.flush()
    this.db
      .run('readwrite', 'rows', (tx) => clearPending(tx.objectStore('rows'), keys), 'relaxed')
      .catch((cause: unknown) => this.fail(cause))
  }

  /** Caches the user's access for offline starts, and clears the deleted flag. */
  saveAccess(standing: AccessMessage): void {
    this.saveMeta({ standing, gone: false })
  }

  /** Records that the plan was deleted. */
  markDeleted(): void {
    this.saveMeta({ gone: true })
  }

  private saveMeta(change: Partial<Meta>): void {
    this.db
      .run(
        'readwrite',
        'meta',
        async (tx) => {
          const meta = await readMeta(tx)
          if (meta.generation === this.generation) tx.objectStore('meta').put({ ...meta, ...change }, 'meta')
        },
        'relaxed',
      )
      .catch((cause: unknown) => this.fail(cause))
  }

  /** Settles when everything appended so far is on disk, or at once when the store does not work. */
  whenStored(): Promise<void> {
    if (this.isStored() || this.broken) return Promise.resolve()
    return new Promise((resolve) => this.waiters.push(resolve))
  }

  isStored(): boolean {
    return this.queue.length === 0 && this.unwritten.length === 0
  }

  private fail(cause: unknown): void {
    console.warn('local store:', cause)
    this.setBroken(true)
    this.retryTimer ??= setTimeout(() => {
      this.retryTimer = null
      this.flush()
    }, RETRY_MS)
  }

  private setBroken(broken: boolean): void {
    this.broken = broken
    this.report()
  }

  private report(): void {
    this.onState({
      stored: !this.queue.some(isPending) && !this.unwritten.some(isPending),
      broken: this.broken,
    })
    if (!this.isStored() && !this.broken) return
    const waiters = this.waiters
    this.waiters = []
    for (const resolve of waiters) resolve()
  }

  /** Flushes and stops. The database stays open. */
  async settle(): Promise<void> {
    this.writeMarks()
    this.flush()
    await this.whenStored()
    if (this.retryTimer !== null) clearTimeout(this.retryTimer)
    this.retryTimer = null
    // An empty transaction completes after all earlier ones.
    await this.db.run('readwrite', 'rows', () => Promise.resolve()).catch(() => this.setBroken(true))
  }
}
