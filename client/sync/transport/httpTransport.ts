/**
 * HTTP polling for networks that block WebSockets (shared/wire/exchange.ts). Started and stopped by connect.ts.
 *
 * 1. As on a socket, updates are sent only after user and epoch are confirmed and the local store has them.
 * 2. The relay's state vector is checked in each response. If it went back, the ack is ignored and the update resent.
 * 3. A failure stops polling until the next socket failure, so both transports share one backoff.
 * 4. A hidden tab polls only while it has unsynced changes.
 */
import * as Y from 'yjs'
import { writeExchange } from '#shared/wire/exchange.ts'
import { basisFrame, digestRequestFrame, SUBPROTOCOL, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { textApi } from '#shared/wire/routes/text.ts'
import { callBinary } from '../../api/call.ts'
import { ResponseError, NetworkError } from '../../api/errors.ts'
import { backoff } from '../../lib/backoff.ts'
import { isOnline } from '../../lib/online.ts'
import { type ExchangeResponse, parseExchangeResponse } from './exchangeResponse.ts'
import { backlogBasis } from './basis.ts'
import type { TransportEvents, TransportOptions } from './transport.ts'
import { coversVector, mergeVectors } from '../yjs/stateVectors.ts'

/** Batching delay for local edits. */
const TYPED_MS = 1_000
/** Bounds of the poll interval, which grows while idle. */
const MIN_WAIT_MS = 2_000
const MAX_WAIT_MS = 8_000
/** After this many consecutive gaps, the local document is considered incomplete. */
const MAX_GAPS = 8
/** Initial backoff after a gap. */
const GAP_WAIT_MS = 250

/** The tick and state vector at send time, and the relay's assumed state vector. */
type Sent = { tick: number; vector: Uint8Array; base: Uint8Array }
type ExchangeOptions = TransportOptions & { events: TransportEvents; origin: unknown }

export class HttpTransport {
  private readonly options: ExchangeOptions
  private running = false
  private closed = false
  private busy = false
  private works = false
  private epoch = ''
  private seq = 0
  /** The journal's last known sequence number. */
  private record = 0
  private relay: Uint8Array | null = null
  private gaps = 0
  /** Consecutive stale answers. */
  private failures = 0
  private wantsDigest = false
  /** Whether a backlog was acknowledged since polling started. */
  private offered = false
  /** Consecutive idle exchanges. */
  private quiet = 0
  private timer: ReturnType<typeof setTimeout> | null = null
  private due = 0

  constructor(options: ExchangeOptions) {
    this.options = options
  }

  connected(): boolean {
    return this.works && isOnline()
  }

  /** Starts polling. Idempotent. */
  start(): void {
    if (this.running || this.closed) return
    this.running = true
    this.options.doc.on('update', this.onUpdate)
    globalThis.document?.addEventListener('visibilitychange', this.onVisible)
    void this.run()
  }

  /** Stops polling and resets the known relay state. */
  stop(): void {
    this.running = false
    this.works = false
    this.epoch = ''
    this.seq = 0
    this.relay = null
    this.gaps = 0
    this.failures = 0
    this.offered = false
    this.stopTimer()
    this.options.doc.off('update', this.onUpdate)
    globalThis.document?.removeEventListener('visibilitychange', this.onVisible)
  }

  resync(): void {
    this.stop()
    this.start()
  }

  /** Requests the relay's digest, unless the tab is hidden. */
  askDigest(): void {
    if (!this.works || globalThis.document?.hidden) return
    this.wantsDigest = true
    this.runIn(0)
  }

  close(): void {
    this.closed = true
    this.stop()
  }

  private readonly onUpdate = (_update: Uint8Array, origin: unknown): void => {
    if (origin !== this.options.origin) this.runIn(TYPED_MS)
  }

  private readonly onVisible = (): void => {
    if (!document.hidden) this.runIn(0)
  }

  private stopTimer(): void {
    if (this.timer !== null) clearTimeout(this.timer)
    this.timer = null
  }

  /** Schedules an exchange, unless one is due sooner. */
  private runIn(wait: number): void {
    const due = performance.now() + wait
    if (!this.running || this.busy || (this.timer !== null && this.due <= due)) return
    this.stopTimer()
    this.due = due
    this.timer = setTimeout(() => void this.run(), wait)
  }

  private async run(): Promise<void> {
    this.stopTimer()
    if (this.busy || !this.running) return
    this.busy = true
    const { events } = this.options
    try {
      await this.exchange()
    } catch (error) {
      this.stop()
      if (this.closed) return
      if (error instanceof ResponseError || error instanceof NetworkError) events.unreachable()
      else console.error('exchange:', error)
    } finally {
      this.busy = false
      this.next()
      if (!this.closed) events.changed()
    }
  }

  private isBehind(): boolean {
    return !this.offered || this.options.acks.isBehind()
  }

  private next(): void {
    const isBehind = this.isBehind()
    if (globalThis.document?.hidden && !isBehind) return
    const quiet = Math.min(MAX_WAIT_MS, MIN_WAIT_MS * 1.5 ** this.quiet) * (0.75 + Math.random() / 2)
    const behind = this.relay === null ? 0 : TYPED_MS
    const isRetry = this.gaps > 0 || (isBehind && this.failures > 0)
    this.runIn(isRetry ? backoff(this.gaps, GAP_WAIT_MS) : isBehind ? behind : quiet)
  }

  /** The first exchange only fetches. Later ones also send local changes. */
  private async exchange(): Promise<void> {
    const { doc, acks, plan, user, whenStored } = this.options
    const { epoch, seq, relay } = this
    const vector = Y.encodeStateVector(doc)
    const frames = [basisFrame(backlogBasis(seq, this.failures)), syncFrame(SYNC.step1, vector)]
    let sent: Sent | null = null
    if (relay !== null && this.isBehind()) {
      sent = { tick: acks.now(), vector, base: relay }
      frames.push(syncFrame(SYNC.step2, Y.encodeStateAsUpdate(doc, relay)))
      await whenStored()
      if (!this.running) return
    }
    if (this.wantsDigest && epoch !== '') frames.push(digestRequestFrame())
    this.wantsDigest = false
    const body = writeExchange({ protocol: SUBPROTOCOL, epoch, seq, frames })
    const answer = parseExchangeResponse(
      await callBinary(textApi.exchange, { params: { plan }, body, from: user }),
    )
    if (this.running) await this.take(answer, sent)
  }

  private async take(answer: ExchangeResponse, sent: Sent | null): Promise<void> {
    const { acks, events, receive } = this.options
    const { access, refused, updates, synced } = answer
    if (access === null) throw new NetworkError('an answer without a access')
    // The epoch or user has changed.
    if (!events.access(access)) return this.stop()
    this.epoch = access.epoch
    if (refused !== null) {
      acks.refuse()
      events.refused(refused)
      return
    }
    const wasOffline = !this.offered
    this.settle(answer, sent)
    if (!this.running) return
    const received = synced && (await receive({ updates, vector: synced.vector, wasOffline }))
    if (!this.running) return
    this.works = true
    this.quiet = answer.seq !== this.seq || sent !== null ? 0 : this.quiet + 1
    if (received === 'repaired') this.failures = 0
    if (received !== 'withheld') this.seq = answer.seq
    if (answer.record !== this.record) events.record(answer.record)
    this.record = answer.record
    if (answer.digest !== null) events.digest(answer.digest)
  }

  /** Updates the ack state from a response. */
  private settle({ vectors, acked, stale }: ExchangeResponse, sent: Sent | null): void {
    const { acks, events } = this.options
    const [before] = vectors
    if (before !== undefined) this.relay = vectors.at(-1) ?? before
    if (sent === null || before === undefined) return
    this.failures = stale ? this.failures + 1 : 0
    if (stale) return
    if (acked && coversVector(before, sent.base)) {
      this.gaps = 0
      this.offered = true
      this.relay = mergeVectors(before, sent.vector)
      events.acked(acks.cover(sent.tick))
      return
    }
    this.gaps += 1
    if (this.gaps < MAX_GAPS) return
    acks.refuse()
    events.refused('malformed')
  }
}
