import { isPending, type UpdateRow } from './rows.ts'

/** `stored`: no unsent edit is only in memory. `broken`: the last write failed or is overdue. */
export type StoreState = { stored: boolean; broken: boolean }

/** A slower write counts as broken, though it may still succeed. */
const SLOW_MS = 3_000
const RETRY_MS = 5_000

/** Rows on their way to the disk. Those that arrive during a write form the next batch, and a failed batch is retried. */
export class WriteQueue {
  private readonly write: (batch: readonly UpdateRow[]) => Promise<void>
  private readonly onState: (state: StoreState) => void
  private queued: UpdateRow[] = []
  private readonly inFlight = new Set<UpdateRow[]>()
  private waiters: (() => void)[] = []
  private retryTimer: ReturnType<typeof setTimeout> | undefined
  private isBroken = false

  constructor(write: WriteQueue['write'], onState: WriteQueue['onState']) {
    this.write = write
    this.onState = onState
  }

  add(row: UpdateRow): void {
    this.queued.push(row)
    this.notify()
    if (this.inFlight.size === 0) queueMicrotask(() => this.flush())
  }

  /** Starts the write synchronously, so it works in `pagehide`. */
  flush(): void {
    if (this.queued.length > 0) void this.writeBatch(this.queued.splice(0))
  }

  /** The rows that are not on disk yet. */
  unstored(): UpdateRow[] {
    return [...this.inFlight, this.queued].flat()
  }

  /** Settles when every row is on disk, or at once when the store does not work. */
  whenStored(): Promise<void> {
    return this.isWaiting() ? new Promise((resolve) => this.waiters.push(resolve)) : Promise.resolve()
  }

  /** Reports the store as broken until a write succeeds. */
  fail(cause: unknown): void {
    console.warn('local store:', cause)
    this.isBroken = true
    this.notify()
    this.retryTimer ??= setTimeout(() => {
      this.cancelRetry()
      this.flush()
    }, RETRY_MS)
  }

  cancelRetry(): void {
    clearTimeout(this.retryTimer)
    this.retryTimer = undefined
  }

  private async writeBatch(batch: UpdateRow[]): Promise<void> {
    this.inFlight.add(batch)
    const slowTimer = setTimeout(() => {
      this.isBroken = true
      this.notify()
    }, SLOW_MS)
    try {
      await this.write(batch)
      this.inFlight.delete(batch)
      this.isBroken = false
      this.notify()
      if (this.inFlight.size === 0) this.flush()
    } catch (cause) {
      this.inFlight.delete(batch)
      this.queued = [...batch, ...this.queued]
      this.fail(cause)
    } finally {
      clearTimeout(slowTimer)
    }
  }

  private isWaiting(): boolean {
    return !this.isBroken && (this.queued.length > 0 || this.inFlight.size > 0)
  }

  private notify(): void {
    this.onState({ stored: !this.unstored().some(isPending), broken: this.isBroken })
    if (!this.isWaiting()) for (const resolve of this.waiters.splice(0)) resolve()
  }
}
