import { isPendingRow, type UpdateRow } from './rows.ts'

/** `stored`: no unsent edit is only in memory. `broken`: the last write failed or is overdue. */
export type StoreState = { stored: boolean; broken: boolean }

/** A slower write counts as broken, though it may still succeed. */
const SLOW_MS = 3_000
const RETRY_MS = 5_000

/**
 * Rows on their way to the disk. Each write takes all that are not stored yet, so a failed one leaves no gap before a
 * later one, and it is retried.
 */
export class WriteQueue {
  isStopped = false
  private readonly write: (batch: readonly UpdateRow[]) => Promise<void>
  private readonly onChange: () => void
  private readonly rows = new Set<UpdateRow>()
  private readonly waiters: (() => void)[] = []
  /** A write is needed that has not started. */
  private isDue = false
  private running = 0
  private retryTimer: ReturnType<typeof setTimeout> | undefined
  private isBroken = false

  constructor(write: WriteQueue['write'], onChange: () => void) {
    this.write = write
    this.onChange = onChange
  }

  get state(): StoreState {
    return { stored: !this.unstored().some(isPendingRow), broken: this.isBroken }
  }

  /** Schedules a write, even without rows. */
  add(rows: readonly UpdateRow[]): void {
    for (const row of rows) this.rows.add(row)
    this.isDue = true
    if (this.running === 0) queueMicrotask(() => this.running === 0 && this.flush())
  }

  /** Starts the write synchronously, so it works in `pagehide`. */
  flush(): void {
    if (this.isDue && !this.isStopped) void this.writeBatch()
  }

  /** The rows that are not on disk yet. */
  unstored(): UpdateRow[] {
    return [...this.rows]
  }

  /** Settles when every row is on disk, or at once when the store does not work. */
  whenStored(): Promise<void> {
    return this.isWaiting() ? new Promise((resolve) => this.waiters.push(resolve)) : Promise.resolve()
  }

  /** Reports the store as broken until a write succeeds. */
  fail(cause: unknown): void {
    if (this.isStopped) return
    console.warn('local store:', cause)
    this.isDue = true
    this.setBroken(true)
    this.retryTimer ??= setTimeout(() => {
      this.retryTimer = undefined
      this.flush()
    }, RETRY_MS)
  }

  /** Writes nothing more. Rows that are still queued stay unstored. */
  stop(): void {
    this.isStopped = true
    clearTimeout(this.retryTimer)
    this.wake()
  }

  private async writeBatch(): Promise<void> {
    const batch = this.unstored()
    this.isDue = false
    this.running += 1
    const slowTimer = setTimeout(() => this.setBroken(true), SLOW_MS)
    try {
      await this.write(batch).finally(() => {
        clearTimeout(slowTimer)
        this.running -= 1
      })
    } catch (cause) {
      this.fail(cause)
      return
    }
    if (this.isStopped) return
    for (const row of batch) this.rows.delete(row)
    this.setBroken(false)
    if (this.running === 0) this.flush()
  }

  private isWaiting(): boolean {
    return !this.isBroken && !this.isStopped && (this.isDue || this.running > 0)
  }

  private setBroken(isBroken: boolean): void {
    this.isBroken = isBroken
    this.onChange()
    this.wake()
  }

  private wake(): void {
    if (!this.isWaiting()) for (const resolve of this.waiters.splice(0)) resolve()
  }
}
