import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { Access, AccessKey } from '../people/permissions.ts'
import type { Snapshot } from './snapshot.ts'

/** One update to append, with who sent it. */
export type Append = {
  user: UserId
  session: string
  update: Uint8Array
  /** Yjs client ids that the update writes under. */
  clients: readonly number[]
  /** Whether concurrent edits must merge with it first (RULES L7). */
  exclusive?: boolean
}

/** A committed log row, as another relay reads it. */
export type LogEntry = { seq: number; update: Uint8Array; at: number; exclusive: boolean }

/** One plan's updates in a commit batch, appended all or none. */
export type PlanAppends = {
  plan: PlanId
  /** The log position that the updates were checked against. */
  base: number
  rows: readonly Append[]
  /** Whether the rows may still be appended after those that other relays wrote since `base`. */
  canFollow?: (missed: readonly LogEntry[]) => boolean
}

/** `missed` has the rows that `canFollow` was asked about. */
export type PlanOutcome =
  | { kind: 'appended'; seq: number; missed?: LogEntry[] }
  /** Row `index` may not be appended; none was. */
  | { kind: 'refused'; index: number; code: RefusalCode }
  /** The log is not at `base` because another process wrote. Nothing was appended. */
  | { kind: 'moved'; missed?: LogEntry[] }
  /** The plan's committee is moving to another server. Nothing was appended. */
  | { kind: 'departing' }
  /** An error affected only this plan. Nothing was appended. */
  | { kind: 'failed'; cause: unknown }

/** A plan's text as stored: a snapshot, if there is one, and the updates after it, in order. */
export type StoredText = {
  snapshot: Snapshot | null
  tail: readonly Uint8Array[]
  seq: number
}

/** All of a stored text as updates, in order. Unpacks the snapshot. */
export const updatesOf = ({ snapshot, tail }: StoredText): readonly Uint8Array[] =>
  snapshot === null ? tail : [snapshot.state(), ...tail]

/**
 * The relay's interface to the store. test/contract checks these guarantees:
 * 1. `append` is one transaction over all plans, and is durable when it resolves (RULES W1).
 * 2. A plan's log positions are 1, 2, 3, … without gaps (W2).
 * 3. Role, stage, session and client id owners are read in the appending transaction (W6, W7).
 * 4. `load` never creates a plan, and rejects if a log row is missing (W9).
 */
export type TextStore = {
  /** The text at a log position, by default the latest. */
  load: (plan: PlanId, seq?: number) => Promise<StoredText>
  append: (batch: readonly PlanAppends[], at: number) => Promise<PlanOutcome[]>
  /** Null if the member, the session or the plan no longer exists. */
  access: (plan: PlanId, user: UserId, session: string, at: number) => Promise<Access | null>
  /** Like `access`, in one round trip. Only a database across a network offers it. */
  accessOfAll?: (keys: readonly AccessKey[], at: number) => Promise<(Access | null)[]>
  /** Who first wrote with a Yjs client id in this plan, or null. */
  clientOwner: (plan: PlanId, client: number) => Promise<UserId | null>
  /** A counter that changes whenever any process may have changed someone's access. */
  changes: () => Promise<number>
}
