import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { RecordPush } from './broadcastBatcher.ts'
import type { Connection } from './connection/connection.ts'
import type { Room } from './room.ts'

/** What a relay tells and asks the other relays on its database. */
export type Peers = {
  /** The users connected to a plan through them. */
  usersIn: (plan: PlanId) => UserId[]
  /** Brings a room up to what they have committed. */
  catchUp: (room: Room) => Promise<void>
  opened: (room: Room) => void
  joined: (room: Room, connection: Connection) => void
  left: (room: Room) => void
  publish: (message: { kind: 'access' } | { kind: 'signed-out'; session: string }) => void
  /** Also reaches this relay's own room, in the journal's order. */
  broadcastEvent: (plan: PlanId, seq: number, push?: RecordPush) => void
  close: () => void
}

export type LocalRelay = {
  rooms: ReadonlyMap<PlanId, Room>
  refreshAccess: () => void
  endSession: (session: string) => void
  onFault: (cause: unknown) => void
}

export type ConnectPeers = (relay: LocalRelay) => Peers
