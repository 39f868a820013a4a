import type { RefusalCode } from '#shared/plan/validation/refusals.ts'

/** Why the local text was reset: it diverged, or the server restored a backup. */
export type ResetReason = 'diverged' | 'restored'

/** 'merged-away' (typed into a block that a colleague deleted) is only read: see shared/upgrade/setAside. */
export type SetAsideReason = RefusalCode | ResetReason | 'merged-away'

/** Whether the acknowledged rows are void too, and not only the pending ones. */
export const isReset = (reason: SetAsideReason): reason is ResetReason =>
  reason === 'diverged' || reason === 'restored'

/** Set-aside work, stored as two document states and never sent as updates. */
export type SetAsideRecord = {
  id: string
  /** Device time in epoch milliseconds, for display only. */
  at: number
  reason: SetAsideReason
  /** The last acknowledged state. After a restore it is kept only until the unsynced work is merged. */
  base: Uint8Array | null
  /** The full state, including the set-aside work. */
  mine: Uint8Array
  /** Row keys, to deduplicate records between tabs. */
  keys: readonly string[]
  /** Places and keys of the edits that were applied (merge/setAsideEdits.ts). */
  done: readonly string[]
}
