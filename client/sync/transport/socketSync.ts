/**
 * The sync protocol of one socket: fetch what the relay has, merge it with the backlog, send the backlog, then
 * exchange live updates. A stale update starts another round.
 *
 * An incoming update is held until the local edits made before its arrival are acknowledged, and any exclusive ones
 * made since. If they turn out stale, or the socket dies, the document is still purely ours and can be merged three
 * ways (RULES L7).
 */
import * as Y from 'yjs'
import { type Basis, SYNC, type Synced, syncFrame, LIVE_MS } from '#shared/wire/messages.ts'
import { backoff } from '../../lib/backoff.ts'
import { applyRemote } from '../yjs/applyUpdate.ts'
import { backlogBasis, liveBasis } from './basis.ts'
import type { TransportOptions } from './transport.ts'

/** Resync requests, without an acknowledgement between, that are answered at once. */
const FREE_RESYNCS = 1
/** The first backoff after those. */
const RESYNC_BACKOFF_MS = 250

type Options = Pick<TransportOptions, 'doc' | 'acks' | 'receive' | 'isExclusive'> & {
  origin: unknown
  send: (frame: Uint8Array) => void
  /** A round is complete. */
  onSynced: () => void
  onError: (cause: unknown) => void
}

/** An update with the document's tick at its arrival, or the log position that the updates before it reach. */
type Incoming = { update: Uint8Array; tick: number } | { seq: number }

export class SocketSync {
  private readonly options: Options
  /** y-websocket sends the first sync step 1 itself. */
  private state: 'fetching' | 'merging' | 'live' | 'closed' = 'fetching'
  private inbox: Incoming[] = []
  /** The log position that the document has applied. */
  private seq = 0
  /** The tick of the last backlog or exclusive edit. */
  private exclusiveTick = 0
  private failures = 0
  private resyncs = 0
  /** Since when an acknowledgement is outstanding; a new connection counts as a return from offline. */
  private waitingSince: number | null = -Infinity
  private timer: ReturnType<typeof setTimeout> | undefined

  constructor(options: Options) {
    this.options = options
  }

  /** The condition for an update frame encoded now. Null drops it: the backlog will carry it. */
  basisOf(step2: boolean): Basis | null {
    if (this.state !== 'live') return null
    this.waitingSince ??= performance.now()
    const isExclusive = step2 || this.options.isExclusive()
    if (isExclusive) this.exclusiveTick = this.options.acks.now()
    return step2 ? backlogBasis(this.seq, this.failures) : liveBasis(this.seq, isExclusive)
  }

  onUpdate(update: Uint8Array): void {
    this.inbox.push({ update, tick: this.options.acks.now() })
    this.drain()
  }

  onPosition(seq: number): void {
    this.inbox.push({ seq })
    this.drain()
  }

  onAck(seq: number): void {
    this.failures = 0
    this.resyncs = 0
    this.waitingSince = this.options.acks.isBehind() ? performance.now() : null
    this.onPosition(seq)
  }

  onStale(): void {
    this.failures += 1
    this.fetch()
  }

  /** The relay lacks something. If it keeps asking, this document cannot fill the gap: back off until it refuses. */
  onResyncRequest(): void {
    if (this.state !== 'live') return
    this.resyncs += 1
    clearTimeout(this.timer)
    if (this.resyncs <= FREE_RESYNCS) this.fetch()
    else
      this.timer = setTimeout(() => this.fetch(), backoff(this.resyncs - FREE_RESYNCS - 1, RESYNC_BACKOFF_MS))
  }

  onSynced(synced: Synced): void {
    if (this.state === 'fetching') this.merge(synced).catch(this.options.onError)
  }

  close(): void {
    this.state = 'closed'
    clearTimeout(this.timer)
  }

  private fetch(): void {
    if (this.state !== 'live') return
    this.state = 'fetching'
    this.inbox = []
    this.options.send(syncFrame(SYNC.step1, Y.encodeStateVector(this.options.doc)))
  }

  private async merge({ seq, vector }: Synced): Promise<void> {
    const { doc, receive, send, onSynced } = this.options
    this.state = 'merging'
    const updates = this.inbox.splice(0).flatMap((one) => ('update' in one ? [one.update] : []))
    const wasOffline = this.waitingSince !== null && performance.now() - this.waitingSince > LIVE_MS
    const received = await receive({ updates, vector, wasOffline })
    if (this.state !== 'merging') return
    if (received === 'repaired') this.failures = 0
    if (received !== 'withheld') this.seq = seq
    this.state = 'live'
    send(syncFrame(SYNC.step2, Y.encodeStateAsUpdate(doc, vector)))
    this.drain()
    onSynced()
  }

  private drain(): void {
    const { doc, acks, origin } = this.options
    while (this.state === 'live') {
      const [next] = this.inbox
      if (next === undefined || ('update' in next && !acks.covers(Math.max(next.tick, this.exclusiveTick))))
        return
      this.inbox.shift()
      if ('update' in next) applyRemote(doc, [next.update], origin)
      else this.seq = next.seq
    }
  }
}
