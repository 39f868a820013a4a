import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { Limits } from '../lib/limits.ts'
import { MAX_PENDING_FRAMES, Backpressure, MAX_PENDING_TOKEN_FRAMES } from '../ops/limits/backpressure.ts'
import { ConnectionLimiter } from '../ops/limits/connectionLimiter.ts'
import { DiskQuota } from '../ops/limits/diskQuota.ts'
import { DownloadQuota } from '../ops/limits/downloadQuota.ts'
import type { RelayMetrics } from '../ops/relayMetrics.ts'
import { COMPACT_INTERVAL_MS, IDLE_TAIL_ROWS, needsCompacting } from '../store/compaction/compactor.ts'
import { isTokenSession } from '../store/people/tokenSession.ts'
import type { TextStore } from '../store/text/textStore.ts'
import { AccessWatcher } from './accessWatcher.ts'
import { Awareness } from './awareness/awareness.ts'
import type { RecordPush } from './broadcastBatcher.ts'
import { closeRevoked, type Connection, MOVING_CLOSE, type ConnectedUser } from './connection/connection.ts'
import type { Quotas } from './connection/connectionState.ts'
import { GroupCommit } from './groupCommit.ts'
import type { ConnectPeers, Peers } from './peers.ts'
import { RoomText } from './planText.ts'
import { Room } from './room.ts'

export type RelayDeps = {
  store: TextStore
  compactor: { compact: (plan: PlanId) => void }
  epoch: string
  now: () => number
  /** Set if other relays may use the same database. */
  connectPeers?: ConnectPeers | undefined
  limits?: Limits
  metrics?: RelayMetrics
  /** A user joined or left a plan. */
  onSeen?: (plan: PlanId, user: UserId) => void
  /** Reports an internal error, such as a failed commit or an unreadable log. */
  onFault: (cause: unknown) => void
}

/** Shorter than y-websocket's 30-second timeout. Also detects half-open sockets. */
const KEEPALIVE_MS = 20_000
/** Replicas and lingering rooms are evicted after a full interval without use. */
const EVICT_INTERVAL_MS = 10_000
/** Interval for broadcasting awareness and retrying deferred work. */
const TICK_MS = 50

/** Manages one room per open plan, from its first connection to its last. */
export class Relay {
  readonly deps: RelayDeps
  readonly connectionLimiter: ConnectionLimiter
  readonly diskQuota: DiskQuota
  private readonly rooms = new Map<PlanId, Room>()
  private readonly opening = new Map<PlanId, Promise<Room>>()
  /** Rooms kept open by `leaveAndLinger` since the last eviction. */
  private lingering = new Set<Room>()
  /** Rooms with work for the next tick, so that idle rooms are not polled. */
  private readonly ticking = new Set<Room>()
  private readonly commits: GroupCommit
  private readonly downloadQuota = new DownloadQuota()
  private readonly backpressureByUser = new Map<UserId, Backpressure>()
  private readonly accessWatcher: AccessWatcher
  private readonly peers: Peers | undefined
  private readonly timers: ReturnType<typeof setInterval>[]
  private stopped = false

  constructor(deps: RelayDeps) {
    this.deps = deps
    this.connectionLimiter = new ConnectionLimiter(deps.limits, deps.metrics)
    this.diskQuota = new DiskQuota(deps.limits)
    this.commits = new GroupCommit({ ...deps, onBatch: (room) => this.afterBatch(room) })
    this.accessWatcher = new AccessWatcher({ ...deps, rooms: () => this.rooms.values() })
    this.peers = deps.connectPeers?.({
      rooms: this.rooms,
      refreshAccess: () => this.accessWatcher.refresh(),
      endSession: (session) => this.closeSession(session),
      onFault: deps.onFault,
    })
    this.timers = [
      setInterval(() => this.each((room) => room.keepAlive()), KEEPALIVE_MS),
      setInterval(() => this.evictIdle(), EVICT_INTERVAL_MS),
      setInterval(() => this.tick(), TICK_MS),
    ]
  }

  readonly connections = (): number => this.connectionLimiter.sockets
  readonly documents = (): number => this.rooms.size

  /** The users connected to a plan, on any relay. */
  usersIn(plan: PlanId): Set<UserId> {
    return new Set([...(this.rooms.get(plan)?.users() ?? []), ...(this.peers?.usersIn(plan) ?? [])])
  }

  private each(act: (room: Room) => void): void {
    for (const room of this.rooms.values()) act(room)
  }

  /**
   * Adds a connection to its plan's room, loading the room if needed. Closes the connection and resolves to null if
   * access is denied or the log is unreadable (RULES W9).
   */
  async join(plan: PlanId, connection: Connection): Promise<Room | null> {
    const { store, now, epoch, onFault } = this.deps
    const { user, session } = connection.person
    try {
      for (;;) {
        if (this.stopped) return this.reject(connection, 1001, 'the server stops')
        const room = await this.open(plan)
        // The client may come from a relay that is ahead of this one.
        if (this.peers) await this.peers.catchUp(room)
        const access = await store.access(plan, user.id, session, now())
        // The room may have emptied and closed during the await.
        if (room.closed) continue
        if (access !== null && !access.isMoving) {
          room.join(connection, access, this.quotasFor(connection.person), epoch)
          this.peers?.joined(room, connection)
          this.deps.onSeen?.(plan, user.id)
          return room
        }
        this.dropIdle(room)
        if (access === null) closeRevoked(connection, 'not-allowed')
        else connection.close(...MOVING_CLOSE)
        return null
      }
    } catch (cause) {
      onFault(cause)
      return this.reject(connection, 1011, 'the plan could not be read')
    }
  }

  /** Shared by all connections of the user. */
  private quotasFor({ user, session }: ConnectedUser): Quotas {
    return {
      disk: this.diskQuota.forUser(user.id, session),
      download: this.downloadQuota.forUser(user.id, session),
    }
  }

  /** Shared by all sockets of the user. */
  backpressureFor({ user, session }: ConnectedUser): Backpressure {
    const whenValidated = (call: () => void): void => {
      if (!this.stopped) this.commits.whenValidated(call)
    }
    const backpressure =
      this.backpressureByUser.get(user.id) ??
      new Backpressure(whenValidated, isTokenSession(session) ? MAX_PENDING_TOKEN_FRAMES : MAX_PENDING_FRAMES)
    this.backpressureByUser.set(user.id, backpressure)
    return backpressure
  }

  private reject(connection: Connection, code: number, reason: string): null {
    connection.close(code, reason)
    return null
  }

  leave(room: Room, connection: Connection): void {
    this.deps.onSeen?.(room.plan, connection.person.user.id)
    room.leave(connection)
    this.peers?.left(room)
    this.dropIdle(room)
  }

  /** Leaves but keeps the room open for a while, so that a polling client does not reload it each time. */
  leaveAndLinger(room: Room, connection: Connection): void {
    this.lingering.add(room)
    room.leave(connection)
  }

  private tick(): void {
    for (const room of this.ticking) {
      if (!room.closed) room.tick()
      if (room.closed || !room.hasDeferred()) this.ticking.delete(room)
    }
  }

  private evictIdle(): void {
    const { lingering } = this
    this.lingering = new Set()
    this.each((room) => {
      room.text.evictIfIdle()
      if (!lingering.has(room)) this.dropIdle(room)
    })
  }

  private open(plan: PlanId): Promise<Room> {
    const open = this.rooms.get(plan)
    if (open !== undefined) return Promise.resolve(open)
    const loading = this.opening.get(plan) ?? this.load(plan).finally(() => this.opening.delete(plan))
    this.opening.set(plan, loading)
    return loading
  }

  private async load(plan: PlanId): Promise<Room> {
    const { store, now, onFault } = this.deps
    const text = new RoomText(plan, await store.load(plan), store)
    const awareness = new Awareness<Connection>(now, (client, callback) => {
      store.clientOwner(plan, client).then(callback, onFault)
    })
    // Frames that arrive during shutdown stay unacknowledged, so clients resend them.
    const schedule = (): void => {
      if (!this.stopped) this.commits.schedule(room)
    }
    const room: Room = new Room(text, schedule, awareness)
    room.requestTick = () => this.ticking.add(room)
    awareness.onChange = room.requestTick
    room.metrics = this.deps.metrics ?? null
    this.rooms.set(plan, room)
    this.peers?.opened(room)
    this.compactIfDue(room)
    return room
  }

  private afterBatch(room: Room): void {
    if (room.hasDeferred()) this.ticking.add(room)
    if (room.closed) this.remove(room)
    else if (!this.dropIdle(room)) this.compactIfDue(room)
  }

  private compactIfDue(room: Room): void {
    const { text } = room
    const at = this.deps.now()
    // The system clock may have been set back.
    if (Math.abs(at - text.compactedAt) < COMPACT_INTERVAL_MS || !needsCompacting(text.tail, text.seq)) return
    this.deps.compactor.compact(room.plan)
    text.tail = 0
    text.compactedAt = at
  }

  private dropIdle(room: Room): boolean {
    if (room.closed || !room.isIdle() || this.lingering.has(room)) return false
    if (room.text.tail >= IDLE_TAIL_ROWS && !this.stopped) this.deps.compactor.compact(room.plan)
    room.close(1001, 'nobody is here')
    this.remove(room)
    return true
  }

  private remove(room: Room): void {
    if (this.rooms.get(room.plan) === room) this.rooms.delete(room.plan)
  }

  /** Rechecks the role, stage and session of every open connection (RULES W6, H3). */
  refresh(): void {
    this.accessWatcher.refresh()
    this.peers?.publish({ kind: 'access' })
  }

  /** Closes every socket of a session that was ended. */
  endSession(session: string): void {
    this.closeSession(session)
    this.peers?.publish({ kind: 'signed-out', session })
  }

  private closeSession(session: string): void {
    this.each((room) => {
      for (const connection of room.connections())
        if (connection.person.session === session) closeRevoked(connection, 'signed-out')
    })
  }

  /** Notifies the plan's connections of a new journal position. */
  broadcastEvent(plan: PlanId, seq: number, push?: RecordPush): void {
    if (this.peers) this.peers.broadcastEvent(plan, seq, push)
    else this.rooms.get(plan)?.sendRecord(seq, push)
  }

  /** Commits pending frames, then closes every socket. */
  async close(): Promise<void> {
    this.stopped = true
    for (const timer of this.timers) clearInterval(timer)
    this.accessWatcher.stop()
    await this.commits.drain()
    this.peers?.close()
    for (const room of this.rooms.values()) room.close(1001, 'the server stops')
    this.rooms.clear()
  }
}
