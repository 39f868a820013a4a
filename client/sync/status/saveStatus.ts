import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { SyncState } from '../planSession.ts'

export const INITIAL_SYNC_STATE: SyncState = {
  connected: false,
  connecting: true,
  pendingPlaces: 0,
  storedLocally: true,
  localStoreBroken: false,
  storage: 'disk',
  refused: null,
}

/**
 * The save status (RULES L1). `saved` requires a connection and an ack for every change. `local` and `offline` require
 * every change to be stored locally.
 */
export type SaveStatus =
  | { kind: 'saved' }
  /** Stored locally, not yet acknowledged. */
  | { kind: 'local'; places: number }
  /** No connection; `places` counts unsynced blocks. */
  | { kind: 'offline'; places: number }
  /** Typed, and not yet in this device's store. */
  | { kind: 'writing' }
  /** First connection attempt, with nothing pending. */
  | { kind: 'connecting' }
  /** The local store failed: edits exist only in memory. */
  | { kind: 'broken'; places: number }
  /** The server refuses: signed out, plan deleted or creation denied. */
  | { kind: 'refused'; code: RefusalCode; places: number }

export function saveStatusOf(facts: SyncState): SaveStatus {
  const { connected, pendingPlaces: places } = facts
  const isAtRisk = facts.localStoreBroken && (places > 0 || !facts.storedLocally)
  if (isAtRisk) return { kind: 'broken', places: Math.max(1, places) }
  if (!facts.storedLocally) return { kind: 'writing' }
  if (!connected && facts.refused !== null) return { kind: 'refused', code: facts.refused, places }
  if (connected) return places > 0 ? { kind: 'local', places } : { kind: 'saved' }
  if (facts.connecting && places === 0) return { kind: 'connecting' }
  return { kind: 'offline', places }
}

/** Adds the comments and reports that wait to be sent. `isVolatile` if the store has failed to take one of them. */
export function withEvents(status: SaveStatus, events: number, isVolatile = false): SaveStatus {
  if (events === 0) return status
  if (isVolatile) return { kind: 'broken', places: events + ('places' in status ? status.places : 0) }
  if (status.kind === 'saved') return { kind: 'local', places: events }
  return 'places' in status ? { ...status, places: status.places + events } : status
}

/** Higher means safer. */
export const statusRank = (chip: SaveStatus): number =>
  ({ saved: 3, local: 2, offline: 1, connecting: 1, writing: 1, broken: 0, refused: 0 })[chip.kind]
