import { once } from 'node:events'
import type { Append, PlanOutcome, TextStore } from '../store/text/textStore.ts'
import { MOVING_CLOSE } from './connection/connection.ts'
import type { Room } from './room.ts'

export type CommitDeps = {
  store: TextStore
  now: () => number
  /** Reports an internal error, such as a failed commit or an unreadable log. */
  onFault: (cause: unknown) => void
  /** Called after a room's batch was published or the room was closed. */
  onBatch: (room: Room) => void
}

type PendingWrite = { room: Room; rows: Append[] }

/** Time slice for validation on the main thread. */
const MAX_BATCH_MS = 20

/** Pause after a batch that took at least this long, so that more updates share one broadcast under load. */
const BATCH_DELAY_MS = 1

/** How long shutdown waits for workers. Clients resend what was not acknowledged. */
const DRAIN_MS = 2_000

/**
 * Group commit: validates the pending frames of all rooms, appends them in one transaction, and only then
 * acknowledges and broadcasts them (RULES W1, P2). One commit runs at a time, so batches grow with the load and an
 * idle relay adds no delay.
 */
export class GroupCommit {
  private readonly deps: CommitDeps
  /** Rooms with pending frames, and callbacks that run once the rooms ahead of them are validated. */
  private readonly queue = new Set<Room | (() => void)>()
  private nextBatchAt = 0
  private running: Promise<void> | null = null
  /** Rooms that wait for a worker or the log. Commits go on without them. */
  private readonly suspended = new Map<Room, Promise<void>>()

  constructor(deps: CommitDeps) {
    this.deps = deps
  }

  schedule(room: Room): void {
    this.queue.add(room)
    this.running ??= this.run()
  }

  /** Calls back once the rooms queued so far are validated. */
  whenValidated(call: () => void): void {
    this.queue.add(call)
    this.running ??= this.run()
  }

  /** Resolves when the queue is empty and no commit is running. */
  async drain(): Promise<void> {
    const timeout = AbortSignal.timeout(DRAIN_MS)
    const expired = once(timeout, 'abort')
    while (this.running !== null || (this.suspended.size > 0 && !timeout.aborted))
      await (this.running ?? Promise.race([...this.suspended.values(), expired]))
  }

  private async run(): Promise<void> {
    while (this.queue.size > 0) {
      const delay = this.nextBatchAt - performance.now()
      // Let the other frames of this event-loop iteration join the batch.
      await new Promise((resolve) => (delay > 0 ? setTimeout(resolve, delay) : setImmediate(resolve)))
      const begin = performance.now()
      await this.commitBatch()
      const end = performance.now()
      if (end - begin >= BATCH_DELAY_MS) this.nextBatchAt = end + BATCH_DELAY_MS
    }
    this.running = null
  }

  private fail(room: Room, cause: unknown): void {
    this.deps.onFault(cause)
    this.close(room, 1011, 'the relay could not store this')
  }

  private close(room: Room, code: number, reason: string): void {
    room.close(code, reason)
    this.deps.onBatch(room)
  }

  private async commitBatch(): Promise<void> {
    const { store, now } = this.deps
    const writes = this.validateQueued()
    if (writes.length === 0) return
    let outcomes: PlanOutcome[]
    try {
      outcomes = await store.append(
        writes.map(({ room, rows }) => ({
          plan: room.plan,
          base: room.text.seq,
          rows,
          canFollow: room.canFollow,
        })),
        now(),
      )
    } catch (cause) {
      // The commit's outcome may be unknown. Nothing was acknowledged, so clients reconnect and resync.
      outcomes = writes.map(() => ({ kind: 'failed', cause }))
    }
    for (const [index, { room }] of writes.entries()) if (!room.closed) this.finish(room, outcomes[index])
  }

  /**
   * Validates rooms in FIFO order until the time slice ends, and returns the rows to append. A room with nothing to
   * append is published immediately.
   */
  private validateQueued(): PendingWrite[] {
    const end = performance.now() + MAX_BATCH_MS
    const writes: PendingWrite[] = []
    // Iterate over a copy: a room that is scheduled again must wait until this batch is published.
    const due = [...this.queue]
    for (const room of due) {
      this.queue.delete(room)
      if (typeof room === 'function') {
        room()
        continue
      }
      if (room.closed || this.suspended.has(room)) continue
      try {
        const rows = room.validate()
        if (rows instanceof Promise) this.suspend(room, rows)
        else if (rows.length > 0) writes.push({ room, rows })
        else this.finish(room)
      } catch (cause) {
        this.fail(room, cause)
      }
      if (performance.now() > end) break
    }
    return writes
  }

  /** Publishes or retries a room's batch; `outcome` is undefined if it appended nothing. */
  private finish(room: Room, outcome?: PlanOutcome): void {
    try {
      if (outcome?.kind === 'failed') return this.fail(room, outcome.cause)
      if (outcome?.kind === 'departing') return this.close(room, ...MOVING_CLOSE)
      if (outcome?.kind === 'refused' || outcome?.kind === 'moved')
        return this.suspend(room, this.retry(room, outcome))
      const responding = room.publish(outcome?.seq ?? room.text.seq, outcome?.missed)
      if (responding !== null) this.suspend(room, responding)
      this.deps.onBatch(room)
    } catch (cause) {
      this.fail(room, cause)
    }
  }

  private async retry(room: Room, outcome: PlanOutcome): Promise<void> {
    // The room stays at its position if it can, so that the rows after it are broadcast.
    const seq = outcome.kind === 'moved' && outcome.missed === undefined ? undefined : room.text.seq
    room.retry(outcome, await this.deps.store.load(room.plan, seq))
  }

  /** Skips a room until `work` is done, then schedules it. A failure closes only this room (RULES P7). */
  private suspend(room: Room, work: Promise<void>): void {
    room.inbox.block()
    const resumed = work
      .catch((cause: unknown) => {
        if (!room.closed) this.fail(room, cause)
      })
      .then(() => {
        this.suspended.delete(room)
        this.schedule(room)
      })
    this.suspended.set(room, resumed)
  }
}
