import type { DocView } from '#shared/text/digest.ts'
import { SYNC, syncedFrame, syncFrame } from '#shared/wire/messages.ts'
import { type ConnectionState, permittedView } from '../connection/connectionState.ts'
import { isEmptyVector } from '../connection/stockCopy.ts'
import type { RoomText } from '../planText.ts'
import { fullSyncFrames } from './fullSync.ts'

/** Merging a longer log tail would hold up the main thread. */
const MAX_TAIL_ROWS = 2_000

/**
 * Pending sync step 1 requests of one plan. A response may hold the whole text, so only the latest request of each
 * open connection is served, and users over their download quota are deferred (RULES P7).
 */
export class SyncRequests {
  private readonly waiting = new Map<ConnectionState, Uint8Array>()
  private readonly inBatch = new Map<ConnectionState, Uint8Array>()
  /** The last first sync of somebody who may not read History. A consultation's guests arrive together. */
  private present: { seq: number; frame: Uint8Array } | null = null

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
  async respond(text: RoomText): Promise<void> {
    await this.sendStored(text)
    if (this.present?.seq !== text.seq) this.present = null
    else for (const state of this.firstSyncs('present')) this.send(state, [this.present.frame], text)
    const [first] = this.inBatch.keys()
    if (first === undefined) return
    const view = permittedView(first)
    const requests = [...this.inBatch].filter(([state]) => permittedView(state) === view)
    const vectors = requests.map(([, vector]) => vector)
    const diffs = await text.diff(vectors, first.connection.person.user.id, view)
    for (const [index, [state, vector]] of requests.entries()) {
      const diff = diffs[index]
      if (diff === undefined) return
      const frame = syncFrame(SYNC.step2, diff)
      if (view === 'present' && isEmptyVector(vector)) this.present = { seq: text.seq, frame }
      this.send(state, [frame], text)
    }
  }

  private firstSyncs(view: DocView): ConnectionState[] {
    return [...this.inBatch].flatMap(([state, vector]) =>
      isEmptyVector(vector) && permittedView(state) === view ? state : [],
    )
  }

  /** A writer's first sync gets the stored bytes, which needs no replica. They hold deleted words (RULES W20). */
  private async sendStored(text: RoomText): Promise<void> {
    const requests = this.firstSyncs('whole')
    if (requests.length === 0) return
    const stored = await text.stored()
    if (stored.tail.length > MAX_TAIL_ROWS) return
    const frames = fullSyncFrames(stored)
    for (const state of requests) this.send(state, frames, text)
  }

  private send(state: ConnectionState, frames: readonly Uint8Array[], text: RoomText): void {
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
