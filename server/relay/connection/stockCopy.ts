/** Other connections' log rows that were sent together, and the broadcast after them. */
export type Broadcast = { updates: readonly Uint8Array[]; next: Broadcast | null }

export function* updatesAfter(read: Broadcast): Generator<Uint8Array> {
  for (let sent = read.next; sent !== null; sent = sent.next) yield* sent.updates
}

export const isEmptyVector = (vector: Uint8Array): boolean => vector.byteLength === 1 && vector[0] === 0

/**
 * What a program that sends no basis, such as a stock y-websocket client, has received. It cannot merge, so the relay
 * refuses an edit that clashes with anything else (RULES W13).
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
  /** The last broadcast that it has read. Later ones pile up while the link is stalled. */
  read: Broadcast = { updates: [], next: null }
  private sent = this.read
  private readonly askReceipt: (onReceipt: () => void) => void

  constructor(askReceipt: (onReceipt: () => void) => void) {
    this.askReceipt = askReceipt
  }

  /** Call before the broadcast is sent, so that the receipt arrives before any edit that answers it. */
  willGet(updates: readonly Uint8Array[]): void {
    const sent = { updates, next: null }
    this.sent.next = sent
    this.sent = sent
    this.askReceipt(() => {
      this.read = sent
    })
  }
}
