import type { HttpBindings } from '@hono/node-server'
import type { Context } from 'hono'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { ApiError } from '../../lib/apiError.ts'
import type { ConnectionLimiter, ConnectionSlot } from './connectionLimiter.ts'

/** Idle timeout for a client that does not read its response. */
export const RESPONSE_TIMEOUT_MS = 60_000

/**
 * Holds a connection slot until a large response has been read, which bounds its memory (RULES P7). Throws
 * ApiError.
 */
export function acquireResponseSlot(
  { relay }: { relay: { connectionLimiter: ConnectionLimiter } },
  c: Context,
  user: UserId,
  session: string,
  plan: PlanId,
): ConnectionSlot {
  const slot = relay.connectionLimiter.acquire(user, session, plan)
  if (slot === null) throw new ApiError('too-many')
  const { outgoing } = c.env as Partial<HttpBindings>
  // The client may have gone while the request waited for the store.
  if (outgoing === undefined || outgoing.destroyed) slot.release()
  else outgoing.setTimeout(RESPONSE_TIMEOUT_MS).once('close', slot.release)
  return slot
}
