/**
 * Tracks the changes that the relay has not acknowledged (RULES L1). Pure state, without I/O.
 *
 * The tick counts changes that did not come from the relay. Each pending update is recorded with its tick.
 *
 * 1. An update is cleared only by an ack that covers its tick, or by another tab's ack for its key.
 * 2. A frame is recorded with the tick at which it was encoded.
 * 3. An ack of frame n covers all ticks up to that frame's, but only if frames 1..n include a sync step 2. Otherwise
 *    changes from before the connection would count as saved without having been sent.
 * 4. A new connection discards the previous connection's frames.
 * 5. An HTTP exchange carries everything up to its tick, so its ack covers that tick independently of any socket.
 * 6. After a refusal, acks clear nothing, because they count refused frames too.
 */
type PendingUpdate = { key: string; places: readonly string[] }

export class AckTracker {
  private tick = 0
  /** The highest tick that an acknowledgement has covered. */
  private covered = 0
  private readonly entries = new Map<string, { tick: number; places: readonly string[] }>()
  private frames: { tick: number; followsStep2: boolean }[] = []
  private acked = 0
  private refused = false

  /** Records a change that did not come from the relay. Pass an entry if the relay may lack it. */
  note(entry: PendingUpdate | null): void {
    this.tick += 1
    if (entry !== null && !this.entries.has(entry.key))
      this.entries.set(entry.key, { tick: this.tick, places: entry.places })
  }

  /** The current tick. */
  now(): number {
    return this.tick
  }

  /** A new connection: its frames count from 1. */
  connected(): void {
    this.frames = []
    this.acked = 0
  }

  /** Records a sent frame with the tick at which it was encoded. */
  sent(tick: number, step2: boolean): void {
    this.frames.push({ tick, followsStep2: step2 || this.frames.at(-1)?.followsStep2 === true })
  }

  /** The relay acknowledged the first `count` frames of this connection. Returns the keys that this clears. */
  ack(count: number): string[] {
    if (this.refused) return []
    const known = Math.min(count, this.frames.length)
    this.acked = Math.max(this.acked, known)
    const last = this.frames[known - 1]
    return last?.followsStep2 ? this.cover(last.tick) : []
  }

  /** Acknowledges everything up to a tick. Returns the cleared keys. */
  cover(tick: number): string[] {
    if (this.refused) return []
    this.covered = Math.max(this.covered, tick)
    const keys = [...this.entries].filter(([, entry]) => entry.tick <= tick).map(([key]) => key)
    this.clear(keys)
    return keys
  }

  /** Whether this tick is acknowledged. */
  covers(tick: number): boolean {
    return tick <= this.covered
  }

  /** Whether any tick is unacknowledged. */
  isBehind(): boolean {
    return this.covered < this.tick
  }

  /** The relay refused one of this document's frames. */
  refuse(): void {
    this.refused = true
  }

  /** The relay acknowledged these entries to another tab. */
  clear(keys: Iterable<string>): void {
    for (const key of keys) this.entries.delete(key)
  }

  /** The number of unacknowledged frames on this connection. */
  unanswered(): number {
    return this.frames.length - this.acked
  }

  pending(): PendingUpdate[] {
    return [...this.entries].map(([key, { places }]) => ({ key, places }))
  }

  /** The number of blocks with unacknowledged changes; at least 1 if anything is pending. */
  pendingPlaces(): number {
    const places = new Set<string>()
    for (const [, entry] of this.entries) for (const place of entry.places) places.add(place)
    return this.entries.size === 0 ? 0 : Math.max(1, places.size)
  }
}
