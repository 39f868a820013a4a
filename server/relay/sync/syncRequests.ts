import { SYNC, syncedFrame, syncFrame } from '#shared/wire/messages.ts'
import type { ConnectionState } from '../connection/connectionState.ts'
import type { PlanText } from '../planText.ts'
import { fullSyncFrames } from './fullSync.ts'

/** Merging a longer log tail would hold up the main thread. */
const MAX_TAIL_ROWS = 2_000

const isEmpty = (vector: Uint8Array): boolean => vector.byteLength === 1 && vector[0] === 0

/**
 * Pending sync step 1 requests of one plan. A response may hold the whole text, so only the latest request of each
 * open connection is served, and users over their download quota are deferred (RULES P7).
 */
export class SyncRequests {
  private readonly waiting = new Map<ConnectionState, Uint8Array>()
  private readonly inBatch = new Map<ConnectionState, Uint8Array>()

  /** Whether a request is waiting for a batch, deferred ones included. */
  hasPending(): boolean {
    return this.waiting.size > 0
  }

  isDue(): boolean {
    return this.inBatch.size > 0
  }

  request(state: ConnectionState, vector: Uint8Array): void {
    this.waiting.set(state, vector)
  }

  leave(state: ConnectionState): void {
    this.waiting.delete(state)
    this.inBatch.delete(state)
  }

  /** Moves pending requests into the batch. Later ones wait for the next batch. */
  beginBatch(): void {
    for (const [state, vector] of this.waiting) {
      if (!state.download.hasTokens()) continue
      if (state.connection.isOpen()) this.inBatch.set(state, vector)
      this.waiting.delete(state)
    }
  }

  /** Call after the batch is committed. Runs one job at most, so that edits get a turn; the rest stays due. */
  async respond(text: PlanText): Promise<void> {
    await this.sendStored(text)
    const requests = [...this.inBatch]
    const user = requests[0]?.[0].connection.person.user.id
    if (user === undefined) return
    const diffs = await text.diff([...this.inBatch.values()], user)
    for (const [index, [state]] of requests.entries()) {
      const diff = diffs[index]
      if (diff !== undefined) this.send(state, [syncFrame(SYNC.step2, diff)], text)
    }
  }

  /** A first sync gets the stored bytes, which needs no replica. */
  private async sendStored(text: PlanText): Promise<void> {
    const requests = [...this.inBatch].filter(([, vector]) => isEmpty(vector))
    if (requests.length === 0) return
    const stored = await text.stored()
    if (stored.tail.length > MAX_TAIL_ROWS) return
    const frames = fullSyncFrames(stored)
    for (const [state] of requests) this.send(state, frames, text)
  }

  private send(state: ConnectionState, frames: readonly Uint8Array[], text: PlanText): void {
    const { connection, download, basis } = state
    const vector = this.inBatch.get(state)
    this.inBatch.delete(state)
    if (vector === undefined || !connection.isOpen()) return
    if (!download.hasTokens()) {
      if (!this.waiting.has(state)) this.waiting.set(state, vector)
      return
    }
    download.consume(frames.reduce((sum, { byteLength }) => sum + byteLength, 0))
    const synced = basis === null ? [] : [syncedFrame({ seq: text.seq, vector: text.vector() })]
    connection.sendLarge(...frames, ...synced)
  }
}
