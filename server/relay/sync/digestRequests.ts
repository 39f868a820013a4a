import type { DocView } from '#shared/text/digest.ts'
import { digestFrame } from '#shared/wire/messages.ts'
import { type ConnectionState, permittedView } from '../connection/connectionState.ts'
import type { RoomText } from '../planText.ts'

/** Pending digest requests of one plan (RULES W17). The digest is cached by log position. */
export class DigestRequests {
  private readonly waiting = new Set<ConnectionState>()
  private readonly inBatch = new Set<ConnectionState>()
  private readonly cached = new Map<DocView, { seq: number; frame: Uint8Array }>()

  request(state: ConnectionState): void {
    this.waiting.add(state)
  }

  leave(state: ConnectionState): void {
    this.waiting.delete(state)
    this.inBatch.delete(state)
  }

  /** Moves pending requests into the batch. Later ones wait for the next batch. */
  beginBatch(): void {
    if (this.waiting.size === 0) return
    for (const state of this.waiting) this.inBatch.add(state)
    this.waiting.clear()
  }

  isDue(): boolean {
    return this.inBatch.size > 0
  }

  /** Call after the batch is committed and broadcast. */
  async respond(text: RoomText): Promise<void> {
    for (const state of this.inBatch) {
      const view = permittedView(state)
      let cached = this.cached.get(view)
      if (cached?.seq !== text.seq) {
        cached = {
          seq: text.seq,
          frame: digestFrame(await text.digest(state.connection.person.user.id, view)),
        }
        this.cached.set(view, cached)
      }
      state.connection.send(cached.frame)
    }
    this.inBatch.clear()
  }
}
