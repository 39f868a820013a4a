import { digestFrame } from '#shared/wire/messages.ts'
import type { Connection } from '../connection/connection.ts'
import type { PlanText } from '../planText.ts'

/** Pending digest requests of one plan (RULES W17). The digest is cached by log position. */
export class DigestRequests {
  private readonly waiting = new Set<Connection>()
  private readonly inBatch = new Set<Connection>()
  private cached: { seq: number; frame: Uint8Array } | null = null

  request(connection: Connection): void {
    this.waiting.add(connection)
  }

  leave(connection: Connection): void {
    this.waiting.delete(connection)
    this.inBatch.delete(connection)
  }

  /** Moves pending requests into the batch. Later ones wait for the next batch. */
  beginBatch(): void {
    if (this.waiting.size === 0) return
    for (const connection of this.waiting) this.inBatch.add(connection)
    this.waiting.clear()
  }

  isDue(): boolean {
    return this.inBatch.size > 0
  }

  /** Call after the batch is committed and broadcast. */
  async respond(text: PlanText): Promise<void> {
    const [first] = this.inBatch
    if (first === undefined) return
    if (this.cached?.seq !== text.seq)
      this.cached = { seq: text.seq, frame: digestFrame(await text.digest(first.person.user.id)) }
    for (const connection of this.inBatch) connection.send(this.cached.frame)
    this.inBatch.clear()
  }
}
