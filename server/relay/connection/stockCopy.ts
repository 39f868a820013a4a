import { LIVE_MS } from '#shared/wire/messages.ts'
import type { Missed } from '../validate/clash.ts'

/** Another connection's log row, and when it was broadcast. */
export type Sent = { update: Uint8Array; exclusive: boolean; at: number }

export const isEmptyVector = (vector: Uint8Array): boolean => vector.byteLength === 1 && vector[0] === 0

/**
 * What a program that sends no basis, such as a stock y-websocket client, has not received. It cannot merge, so the
 * relay refuses an edit that clashes with any of that (RULES W13).
 */
export class StockCopy {
  /**
   * Until its backlog is validated, it gets no text. Its copy would otherwise hold both sides' edits mixed, and a second
   * attempt would seem to have missed nothing.
   */
  isReturning = true
  /** Its state vector, from the sync step 1 that waits for that. */
  vector: Uint8Array | null = null
  /** Its sync step 2 has arrived, which repeats every update that it sent before. */
  hasSentBacklog = false
  hasClashed = false
  /** Broadcasts since the last receipt. They pile up while the link is stalled. */
  unread: Sent[] = []
  private readonly askReceipt: (onReceipt: () => void) => void

  constructor(askReceipt: (onReceipt: () => void) => void) {
    this.askReceipt = askReceipt
  }

  /** Call before the broadcast is sent, so that the receipt arrives before any edit that answers it. */
  willGet(rows: readonly Omit<Sent, 'at'>[]): void {
    const wasRead = this.unread.length === 0
    const at = performance.now()
    for (const { update, exclusive } of rows) this.unread.push({ update, exclusive, at })
    if (wasRead && rows.length > 0)
      this.askReceipt(() => {
        this.unread = []
      })
  }
}

/** The updates that a live edit must not clash with. As between pages, recent typing is left to Yjs. */
export function missedLive(unread: readonly Sent[]): Missed | null {
  const now = performance.now()
  const updates = unread.flatMap((sent) => (sent.exclusive || now - sent.at >= LIVE_MS ? [sent.update] : []))
  return updates.length === 0 ? null : { updates }
}
