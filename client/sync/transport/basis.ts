import { type Basis, LIVE_MS } from '#shared/wire/messages.ts'
import { backoff } from '../../lib/backoff.ts'
import { isOnline } from '../../lib/online.ts'

/** Attempts in which a backlog must follow the very head of the log. */
const STRICT_ATTEMPTS = 3
const MAX_GRACE_MS = 60_000

/** Coarse, so that consecutive keystrokes can share a basis. */
const clock = (): number => Math.floor(performance.now() / 250) * 250

/** The condition for one edit made while connected. */
export const liveBasis = (seq: number, exclusive: boolean): Basis => ({
  seq,
  graceMs: exclusive || !isOnline() ? 0 : LIVE_MS,
  exclusive,
  madeAt: clock(),
})

/**
 * The condition for a backlog. It relaxes, or nonstop typing elsewhere in the plan would starve it. `failures` counts
 * the consecutive stale attempts after which nothing needed repair.
 */
export const backlogBasis = (seq: number, failures: number): Basis => ({
  seq,
  graceMs: failures < STRICT_ATTEMPTS ? 0 : backoff(failures - STRICT_ATTEMPTS, LIVE_MS, MAX_GRACE_MS),
  exclusive: true,
  madeAt: clock(),
})
