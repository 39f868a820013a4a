import type { Awareness } from 'y-protocols/awareness'
import type * as Y from 'yjs'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { AccessMessage } from '#shared/wire/messages.ts'
import type { AckTracker } from './ackTracker.ts'

/** The interface shared by the WebSocket and HTTP transports. */

export type TransportEvents = {
  /** `connected()` or `connecting()` may have changed. */
  changed: () => void
  acked: (keys: readonly string[]) => void
  refused: (code: RefusalCode) => void
  /** Return false to disconnect, when the epoch or user has changed. */
  access: (access: AccessMessage) => boolean
  record: (seq: number, event?: unknown) => void
  /** The relay's digest, delivered after all updates that it covers. */
  digest: (digest: Uint8Array) => void
  /** The connection failed, from a network error or a refusal. */
  unreachable: () => void
}

/** The relay's answer to a sync step 1. */
export type Fetched = {
  updates: readonly Uint8Array[]
  /** The relay's state vector. */
  vector: Uint8Array
  /** The connection was down or stalled before this. */
  wasOffline: boolean
}

/** 'repaired': applied, and Yjs alone would have merged it wrongly. 'withheld': not applied. */
export type Received = 'applied' | 'repaired' | 'withheld'

export type TransportOptions = {
  plan: PlanId
  /** The document's owner. */
  user: UserId
  doc: Y.Doc
  awareness: Awareness
  acks: AckTracker
  whenStored: () => Promise<void>
  /** Merges the relay's answer into the document. */
  receive: (fetched: Fetched) => Promise<Received>
  /** Whether the latest change is exclusive (see UpdateRow). */
  isExclusive: () => boolean
  /** The browser's WebSocket unless a test gives its own. */
  Socket?: typeof WebSocket
}

export type Transport = {
  /** The origin of transactions that came from the relay. */
  origin: unknown
  connected: () => boolean
  /** Whether the first attempt since the start, or since coming online, is still under way. */
  connecting: () => boolean
  /** Requests the relay's digest. A reply is not guaranteed. */
  askDigest: () => void
  /** Restarts the sync in both directions. */
  resync: () => void
  close: () => void
}
