/**
 * The real relay and store in this process, with in-memory sockets that a test can delay, reorder and cut.
 * test/relay/crash.test.ts and network.test.ts cover real kills and real sockets.
 */
import { EventEmitter } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { WebSocket } from 'ws'
import { DEFAULT_LIMITS } from '../../server/lib/limits.ts'
import type { Connection } from '../../server/relay/connection/connection.ts'
import { Relay } from '../../server/relay/relay.ts'
import type { Room } from '../../server/relay/room.ts'
import { SqliteConnection } from '../../server/store/sqlite/connection.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'
import { MESSAGE, SYNC } from '#shared/wire/messages.ts'
import { addCommittee, addMember, type Member } from './members.ts'
import { firstUpdate, newPlanId } from './relayProcess.ts'
import { storeOn } from './store.ts'

/** A tmpfs if there is one: these tests do not check durability. */
const TEMP = existsSync('/dev/shm') ? '/dev/shm' : tmpdir()
const NOW = Date.UTC(2026, 0, 8, 9)
const LIMITS = { ...DEFAULT_LIMITS, newClientIds: 10_000_000, socketsPerSession: 1_000 }

const isUpdate = (frame: Uint8Array): boolean => frame[0] === MESSAGE.sync && frame[1] === SYNC.update

/** An in-memory connection: a WebSocket to the client, and a `Connection` to the relay. */
export class MemorySocket extends EventEmitter {
  readyState = 0
  private isQueueing = false
  private room: Room | null = null
  private readonly connection: Connection
  private inbox: Uint8Array[] = []
  private isDraining = false
  private readonly relay: Relay

  constructor(relay: Relay, plan: PlanId, member: Member & { name?: string }, schema: number | null) {
    super()
    this.relay = relay
    const post = (frame: Uint8Array): void => {
      // The relay shares one buffer among recipients, so each gets a copy.
      this.inbox.push(new Uint8Array(frame))
      this.drainLater()
    }
    this.connection = {
      person: { user: { id: member.user, name: member.name ?? '某人' }, session: member.session },
      schema,
      send: post,
      sendLarge: (...frames) => frames.forEach(post),
      setMaxFrameBytes: () => undefined,
      isOpen: () => this.readyState === 1,
      close: (code) => this.end(code),
      ping: () => undefined,
    }
    void this.enter(plan)
  }

  private async enter(plan: PlanId): Promise<void> {
    this.room = await this.relay.join(plan, this.connection)
    if (this.readyState !== 0) return this.leave()
    this.readyState = 1
    this.emit('open')
    this.drainLater()
  }

  private leave(): void {
    if (this.room !== null) this.relay.leave(this.room, this.connection)
  }

  private end(code: number): void {
    if (this.readyState === 3) return
    this.readyState = 3
    this.inbox = []
    this.leave()
    setImmediate(() => this.emit('close', code))
  }

  private drainLater(): void {
    if (this.isDraining || this.isQueueing || this.readyState !== 1) return
    this.isDraining = true
    setImmediate(() => {
      this.isDraining = false
      if (!this.isQueueing) this.deliver((updates) => updates)
    })
  }

  /** Delivers the queued frames, with the updates reordered by `ordered`. */
  private deliver(ordered: (updates: Uint8Array[]) => Uint8Array[]): void {
    const frames = this.inbox
    this.inbox = []
    const updates = ordered(frames.filter(isUpdate))
    for (const frame of frames) {
      const next = isUpdate(frame) ? updates.shift() : frame
      if (next !== undefined && this.readyState === 1) this.emit('message', next.buffer)
    }
  }

  /** Frames reach the relay at once. */
  send(bytes: Uint8Array): void {
    if (this.readyState !== 1 || this.room === null) return
    try {
      if (!this.room.receive(this.connection, new Uint8Array(bytes))) this.end(1007)
    } catch {
      // Like the real transport, closes on a malformed frame.
      this.end(1007)
    }
  }

  /** Queues frames from the relay. */
  pause(): void {
    this.isQueueing = true
  }

  /** Delivers the queued frames and stops queueing. */
  resume(ordered: (updates: Uint8Array[]) => Uint8Array[] = (updates) => updates): void {
    this.isQueueing = false
    this.deliver(ordered)
  }

  terminate(): void {
    this.end(1006)
  }
}

export class InProcessRelay {
  private readonly folder = mkdtempSync(join(TEMP, 'gongni-relay-'))
  db = new SqliteConnection(this.folder)
  store = storeOn(this.db, LIMITS)
  relay = this.startRelay()
  readonly faults: unknown[] = []
  private readonly committee = addCommittee(this.db, NOW)
  readonly chair = this.member('chair')

  private startRelay(): Relay {
    return new Relay({
      store: this.store.forRelay,
      compactor: { compact: () => undefined },
      epoch: 'epoch',
      now: () => NOW,
      limits: LIMITS,
      onFault: (cause) => this.faults.push(cause),
    })
  }

  member(role: Role): Member {
    return addMember(this.db, this.committee, role, { at: NOW, expires: NOW + 1_000_000 })
  }

  async plan(source: string): Promise<PlanId> {
    const id = newPlanId()
    const { user: author, session } = this.chair
    const first = new Uint8Array(Buffer.from(firstUpdate(source), 'base64'))
    await this.store.transaction(() =>
      this.store.plans.create({ id, committee: this.committee, author, first, at: NOW, session }),
    )
    return id
  }

  /** Opens a connection; `schema` null is a stock y-websocket client. */
  dial(plan: PlanId, member: Member, schema: number | null): MemorySocket & WebSocket {
    // Implements only the part of WebSocket that rawClient.ts uses.
    return new MemorySocket(this.relay, plan, member, schema) as unknown as MemorySocket & WebSocket
  }

  /** Compacts a plan's log as the worker does. */
  async compact(plan: PlanId): Promise<void> {
    await this.store.texts.compact(plan, NOW)
  }

  /** Simulates a crash and restart: only committed data survives, and all connections close. */
  async restart(): Promise<void> {
    this.store.forRelay.append = () => Promise.reject(new Error('the process is gone'))
    await this.relay.close()
    await this.store.maintenance.close()
    this.faults.length = 0
    this.db = new SqliteConnection(this.folder)
    this.store = storeOn(this.db, LIMITS)
    this.relay = this.startRelay()
  }

  async close(): Promise<void> {
    await this.relay.close()
    await this.store.maintenance.close()
    rmSync(this.folder, { recursive: true })
  }
}
