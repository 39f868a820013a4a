import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { recordFrame } from '#shared/wire/messages.ts'
import type { LocalRelay, Peers } from '../../relay/peers.ts'
import type { Store } from '../../store/store.ts'
import type { RecordPush } from '../../relay/broadcastBatcher.ts'
import type { Connection } from '../../relay/connection/connection.ts'
import type { Room } from '../../relay/room.ts'
import { Follower } from './follower.ts'
import type { Bus, RelayHint } from './messages.ts'

/** Who is connected to each plan on the other relays. */
class OnlineUsers {
  private readonly plans = new Map<PlanId, Map<string, { users: UserId[]; seenAt: number }>>()

  set(plan: PlanId, relay: string, users: UserId[]): void {
    this.plans.set(plan, (this.plans.get(plan) ?? new Map()).set(relay, { users, seenAt: performance.now() }))
  }

  in(plan: PlanId): UserId[] {
    return [...(this.plans.get(plan)?.values() ?? [])].flatMap(({ users }) => users)
  }

  expire(before: number): void {
    for (const [plan, relays] of this.plans) {
      for (const [relay, { seenAt }] of relays) if (seenAt < before) relays.delete(relay)
      if (relays.size === 0) this.plans.delete(plan)
    }
  }
}

/** Finds what no message announced: Redis may be down, or a relay may have died right after its commit. */
const POLL_INTERVAL_MS = 400
const HEARTBEAT_MS = 5_000
/** Presence is dropped when its relay has been silent for this long. */
const PRESENCE_TTL_MS = 3 * HEARTBEAT_MS

/** Without a bus, text and record still reach every relay, but presence does not. */
type ClusterDeps = { store: Store; bus: Bus | null }

/** Keeps one relay's rooms in step with the other relays on the same database (docs/develop/server.md). */
export class RelayCluster implements Peers {
  private readonly online = new OnlineUsers()
  private readonly follower: Follower
  private readonly bus: Bus | null
  private readonly relay: LocalRelay
  private readonly joinedOrLeft = new Set<PlanId>()
  private readonly timers: NodeJS.Timeout[]
  private isFailing = false

  constructor({ store, bus }: ClusterDeps, relay: LocalRelay) {
    this.bus = bus
    this.relay = relay
    this.follower = new Follower(store)
    this.timers = [
      setInterval(() => this.poll(), POLL_INTERVAL_MS),
      setInterval(() => this.heartbeat(), HEARTBEAT_MS),
    ]
    bus?.subscribe(
      (message, sender) => this.receive(message, sender),
      () => {
        this.publish({ kind: 'query', plan: null })
        this.heartbeat()
      },
    )
  }

  usersIn(plan: PlanId): UserId[] {
    return this.online.in(plan)
  }

  catchUp(room: Room): Promise<void> {
    return this.follower.catchUp([room])
  }

  publish(message: RelayHint): void {
    this.bus?.publish(message)
  }

  opened(room: Room): void {
    const { plan } = room
    room.onCommit = () => this.publish({ kind: 'changed', plan })
    room.awareness.onPublish = (entries) => this.publish({ kind: 'presence', plan, entries })
    this.publish({ kind: 'query', plan })
  }

  joined(room: Room, connection: Connection): void {
    this.joinedOrLeft.add(room.plan)
    // The client may have fetched the journal from another relay while it waited to join.
    const seq = this.follower.recordSeq(room)
    if (seq > 0 && connection.schema !== null) connection.send(recordFrame(seq))
  }

  left(room: Room): void {
    this.joinedOrLeft.add(room.plan)
  }

  broadcastEvent(plan: PlanId, seq: number, push?: RecordPush): void {
    this.publish({ kind: 'changed', plan })
    const room = this.relay.rooms.get(plan)
    if (room !== undefined && !this.follower.sendRecord(room, seq, push)) void this.follow([room])
  }

  close(): void {
    for (const timer of this.timers) clearInterval(timer)
    for (const { plan, awareness } of this.relay.rooms.values()) {
      const entries = awareness.localEntries().map((entry) => ({ ...entry, json: 'null' }))
      this.publish({ kind: 'presence', plan, entries })
      this.publish({ kind: 'online', plan, users: [] })
    }
    this.bus?.close()
  }

  private receive(message: RelayHint, sender: string): void {
    const { rooms } = this.relay
    const room = 'plan' in message && message.plan !== null ? rooms.get(message.plan) : undefined
    switch (message.kind) {
      case 'changed':
        if (room !== undefined) void this.follow([room])
        return
      case 'access':
        // The event that changed a stage goes first.
        return void this.follow([]).then(this.relay.refreshAccess)
      case 'signed-out':
        return this.relay.endSession(message.session)
      case 'presence':
        return room?.awareness.receiveRemote(sender, message.entries)
      case 'online':
        return this.online.set(message.plan, sender, message.users)
      case 'query':
        if (message.plan === null) this.heartbeat()
        else if (room !== undefined) this.announcePresence(room)
    }
  }

  /** Reports an outage once. The next poll retries. */
  private async follow(rooms: Iterable<Room>): Promise<void> {
    try {
      await this.follower.catchUp(rooms)
      this.isFailing = false
    } catch (cause) {
      if (!this.isFailing) this.relay.onFault(cause)
      this.isFailing = true
    }
  }

  private poll(): void {
    void this.follow(this.relay.rooms.values())
    for (const plan of this.joinedOrLeft)
      this.publish({ kind: 'online', plan, users: [...(this.relay.rooms.get(plan)?.users() ?? [])] })
    this.joinedOrLeft.clear()
  }

  private heartbeat(): void {
    const expired = performance.now() - PRESENCE_TTL_MS
    this.online.expire(expired)
    for (const room of this.relay.rooms.values()) {
      room.awareness.expireRemote(expired)
      this.joinedOrLeft.add(room.plan)
      this.announcePresence(room)
    }
  }

  private announcePresence({ plan, awareness }: Room): void {
    const entries = awareness.localEntries()
    if (entries.length > 0) this.publish({ kind: 'presence', plan, entries })
  }
}
