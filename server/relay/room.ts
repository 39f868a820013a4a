import * as decoding from 'lib0/decoding'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import {
  isSupportedDigestRequest,
  MESSAGE,
  positionFrame,
  readBasis,
  SYNC,
  syncFrame,
} from '#shared/wire/messages.ts'
import type { RelayMetrics } from '../ops/relayMetrics.ts'
import type { Append, LogEntry, PlanOutcome, StoredText } from '../store/text/textStore.ts'
import type { Awareness } from './awareness/awareness.ts'
import { KEEPALIVE } from './awareness/frames.ts'
import { Batch } from './batch/batch.ts'
import { sendReplies } from './batch/replies.ts'
import { broadcastUpdates, soleWriter } from './batch/rows.ts'
import { remoteWrite, WriteGuard } from './batch/writeGuard.ts'
import { BroadcastBatcher, type RecordPush } from './broadcastBatcher.ts'
import { refusalToWrite } from './connection/ackState.ts'
import type { Connection } from './connection/connection.ts'
import {
  type Quotas,
  createConnectionState,
  type ConnectionState,
  type PlanAccess,
  sendAccess,
} from './connection/connectionState.ts'
import { RoomInbox } from './inbox.ts'
import type { RoomText } from './planText.ts'
import { mergeTail } from './sync/fullSync.ts'
import { ReaderFeed } from './sync/readerFeed.ts'

/**
 * One open plan: its text, connections and pending frames. GroupCommit does the log I/O.
 *
 * 1. Only committed data is sent. `validate` advances the text beyond the log, so no request is served until
 *    `publish` (RULES P2).
 * 2. The text is disposable: `retry` resets it to the log, and the batch is validated again.
 */
export class Room {
  readonly plan: PlanId
  readonly awareness: Awareness<Connection>
  readonly text: RoomText
  readonly inbox = new RoomInbox()
  closed = false
  metrics: RelayMetrics | null = null
  /** Called after this relay appended to the log. */
  onCommit: (() => void) | null = null
  requestTick: () => void = () => undefined
  /** Rows from other relays that wait for the current batch to end. */
  private remote: LogEntry[] = []
  private readonly states = new Map<Connection, ConnectionState>()
  private readonly batcher = new BroadcastBatcher(this.states)
  private readonly readers = new ReaderFeed()
  private batch: Batch | null = null
  /** Connections over their disk quota. They are asked to resync once it has refilled. */
  private readonly deferred = new Set<ConnectionState>()
  /** Created for the first client that writes conditionally. */
  private guard: WriteGuard | null = null
  private readonly schedule: () => void

  constructor(text: RoomText, schedule: () => void, awareness: Awareness<Connection>) {
    this.plan = text.plan
    this.text = text
    this.schedule = schedule
    this.awareness = awareness
  }

  isIdle(): boolean {
    return this.states.size === 0 && !this.inbox.hasUpdates() && this.batch === null
  }

  connections(): Iterable<Connection> {
    return this.states.keys()
  }

  users(): Set<UserId> {
    return new Set(Array.from(this.states.keys(), ({ person }) => person.user.id))
  }

  join(connection: Connection, access: PlanAccess, quotas: Quotas, epoch: string): void {
    const state = createConnectionState(connection, access, quotas)
    this.states.set(connection, state)
    sendAccess(state, epoch)
    connection.send(syncFrame(SYNC.step1, this.text.vector()))
    const everyone = this.awareness.snapshot()
    if (everyone !== null) connection.send(everyone)
    if (this.remote.length > 0) this.schedule()
  }

  leave(connection: Connection): void {
    const state = this.states.get(connection)
    if (state === undefined) return
    this.states.delete(connection)
    this.deferred.delete(state)
    this.inbox.syncs.leave(state)
    this.inbox.digests.leave(state)
    const removal = this.awareness.leave(connection)
    if (removal !== null) for (const other of this.connections()) other.send(removal)
  }

  /** Returns false if the frame is malformed; the caller then closes the connection. */
  receive(connection: Connection, bytes: Uint8Array): boolean {
    const state = this.states.get(connection)
    try {
      return state === undefined || this.handle(state, decoding.createDecoder(bytes))
    } catch {
      // lib0 throws on truncated input.
      return false
    }
  }

  private handle(state: ConnectionState, decoder: decoding.Decoder): boolean {
    const { connection } = state
    switch (decoding.readVarUint(decoder)) {
      case MESSAGE.sync:
        this.schedule()
        return this.inbox.addSyncMessage(state, decoder, this.awareness.clientOf(connection))
      case MESSAGE.awareness:
        this.awareness.receive(connection, connection.person.user, decoding.readVarUint8Array(decoder))
        return true
      case MESSAGE.queryAwareness:
        connection.send(this.awareness.query(connection) ?? KEEPALIVE)
        return true
      case MESSAGE.digest:
        if (isSupportedDigestRequest(decoder)) this.inbox.digests.request(state)
        this.schedule()
        return connection.schema !== null
      case MESSAGE.basis:
        state.basis = readBasis(decoder)
        this.guard ??= new WriteGuard()
        if (this.inbox.endReturn(state)) this.schedule()
        state.stock = null
        return connection.schema !== null
      default:
        return false
    }
  }

  /** The log position after the waiting remote rows. */
  knownSeq(): number {
    return Math.max(this.text.seq, this.remote.at(-1)?.seq ?? 0)
  }

  receiveRemote(entries: readonly LogEntry[]): void {
    if (entries.length === 0) return
    this.remote = this.remote.concat(entries)
    // A batch would close an empty room, again and again, while its first connection is joining.
    if (this.states.size > 0) this.schedule()
  }

  readonly canFollow = (missed: readonly LogEntry[]): boolean => this.batch?.canFollow(missed) ?? false

  /** Applies and broadcasts committed rows, skipping those that the room already has. */
  private applyRemote(entries: readonly LogEntry[]): void {
    const { text } = this
    const fresh = entries.filter(({ seq }) => seq > text.seq)
    if (fresh.length === 0) return
    const seq = text.seq + fresh.length
    if (fresh.at(-1)?.seq !== seq) throw new Error(`plan ${this.plan} lacks log rows after ${text.seq}`)
    const updates = fresh.map(({ update }) => update)
    text.applyRemote(updates)
    text.committed(seq)
    this.guard?.add(fresh.map(remoteWrite), seq)
    this.broadcast([...mergeTail(updates)], null, !fresh.some(({ exclusive }) => exclusive), () => updates)
  }

  /** Starts or continues a batch (`Batch.validate`). */
  validate(): Append[] | Promise<void> {
    if (this.batch === null && this.remote.length > 0) this.applyRemote(this.remote.splice(0))
    this.batch ??= new Batch(this.inbox.take(), this.text, this.guard)
    return this.batch.validate()
  }

  /** The store did not append the batch. Resets the text to `stored`, so that it can be validated again. */
  retry(outcome: PlanOutcome, stored: StoredText): void {
    if (outcome.kind === 'refused') this.batch?.refuseRow(outcome.index, outcome.code)
    this.text.reset(stored)
    if (outcome.kind === 'moved') this.applyRemote(outcome.missed ?? [])
    this.batch?.restart()
  }

  /** Call once the batch is committed at `seq`. Broadcasts and acknowledges it; the promise serves its requests. */
  publish(seq: number, missed?: readonly LogEntry[]): Promise<void> | null {
    const { batch, inbox } = this
    if (batch === null) return null
    this.batch = null
    if (missed !== undefined) this.applyRemote(missed)
    this.text.committed(seq)
    this.guard?.committed(batch.rows, seq)
    if (batch.rows.length > 0) {
      const isLive = batch.rows.every(({ frames }) => frames.every((frame) => frame.isLive))
      this.broadcast(broadcastUpdates(batch.rows), soleWriter(batch.rows), isLive, (state) =>
        batch.rows.flatMap(({ frames, update }) => (frames[0]?.item.state === state ? [] : update)),
      )
      this.onCommit?.()
    }
    for (const { kind, item } of batch.validated) {
      if (!this.states.has(item.state.connection)) continue
      if (kind === 'deferred') this.deferred.add(item.state)
      else if (item.step2 && kind !== 'gap' && inbox.endReturn(item.state)) this.schedule()
    }
    sendReplies(batch.validated, this.text, this.metrics)
    // What arrived while the room was suspended needs another batch.
    if (inbox.isBlocked()) this.schedule()
    return this.readers.isDue() || inbox.digests.isDue() || inbox.syncs.isDue() ? this.respond() : null
  }

  /** Digests follow the updates that they cover, and a sync response ends an HTTP exchange. */
  private async respond(): Promise<void> {
    await this.readers.respond(this.text)
    await this.inbox.digests.respond(this.text)
    await this.inbox.syncs.respond(this.text)
  }

  /** `rowsFor` gives the rows that a connection did not write itself. */
  private broadcast(
    merged: readonly Uint8Array[],
    writer: Connection | null,
    isLive: boolean,
    rowsFor: (state: ConnectionState) => readonly Uint8Array[],
  ): void {
    const held = this.readers.hold(merged, isLive, this.states.values())
    const updates = merged.map((update) => syncFrame(SYNC.update, update))
    const positioned = this.guard === null ? updates : [...updates, positionFrame(this.text.seq)]
    for (const [connection, state] of this.states) {
      if (connection === writer || held.has(state) || state.stock?.isReturning) continue
      state.stock?.willGet(rowsFor(state))
      for (const frame of state.basis === null ? updates : positioned) connection.send(frame)
    }
    // The writer may have disconnected during the commit.
    const isHere = writer !== null && this.states.has(writer)
    this.metrics?.sent(updates.length * (this.states.size - (isHere ? 1 : 0)))
  }

  /** Updates a connection's access. If it may write again, asks it to resend refused updates. */
  setAccess(connection: Connection, access: PlanAccess, epoch: string): void {
    const state = this.states.get(connection)
    if (state === undefined) return
    const before = state.access
    if (before.role === access.role && before.stage === access.stage && before.guest === access.guest) return
    state.access = access
    // The event that changed the stage goes first.
    this.batcher.flush()
    sendAccess(state, epoch)
    const { refusal } = state.ackState
    state.ackState = { ...state.ackState, refusal: null }
    if (refusal !== null && refusalToWrite(access, connection.schema) === null)
      connection.send(syncFrame(SYNC.step1, this.text.vector()))
  }

  hasDeferred(): boolean {
    return this.deferred.size > 0 || this.inbox.syncs.hasPending() || this.batcher.isWaiting()
  }

  /** Retries deferred work, broadcasts awareness changes and closes connections with malformed awareness. */
  tick(): void {
    if (this.inbox.syncs.hasPending()) this.schedule()
    for (const state of this.deferred) {
      if (!state.disk.hasTokens()) continue
      this.deferred.delete(state)
      state.connection.send(syncFrame(SYNC.step1, this.text.vector()))
    }
    if (!this.batcher.tick()) return
    for (const connection of this.awareness.flush(this.connections(), (to, frame) => to.send(frame)))
      connection.close(1007, 'malformed')
  }

  keepAlive(): void {
    for (const connection of this.connections()) {
      connection.send(KEEPALIVE)
      connection.ping()
    }
  }

  sendRecord(seq: number, push?: RecordPush): void {
    this.batcher.add(seq, push)
    if (this.batcher.isWaiting()) this.requestTick()
  }

  /** Discards all uncommitted state and closes the connections. Clients resync on reconnect. */
  close(code: number, reason: string): void {
    this.closed = true
    for (const connection of this.connections()) connection.close(code, reason)
    this.states.clear()
    this.deferred.clear()
    this.batch = null
    this.inbox.unblock()
  }
}
