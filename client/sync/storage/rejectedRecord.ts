import type { RefusalCode } from '#shared/plan/refusals.ts'

/** Why the local text was reset: it diverged, or the server restored a backup. */
export type ResetReason = 'diverged' | 'restored'

/** 'merged-away' (typed into a block that a colleague deleted) occurs only in records of the first release. */
export type RejectionReason = RefusalCode | ResetReason | 'merged-away'

/** Whether the acknowledged rows are void too, and not only the pending ones. */
export const isReset = (reason: RejectionReason): reason is ResetReason =>
  reason === 'diverged' || reason === 'restored'

/** Rejected work, stored as two document states and never sent as updates. */
export type RejectedRecord = {
  id: string
  /** Device time in epoch milliseconds, for display only. */
  at: number
  reason: RejectionReason
  /** The last acknowledged state. After a restore it is kept only until the unsynced work is merged. */
  base: Uint8Array | null
  /** The full state, including the rejected work. */
  mine: Uint8Array
  /** Row keys, to deduplicate records between tabs. */
  keys: readonly string[]
  /** Places and keys of the edits that were applied (merge/rejected.ts). */
  done: readonly string[]
}
