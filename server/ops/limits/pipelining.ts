import type { Socket } from 'node:net'
import type { HttpBindings } from '@hono/node-server'
import type { MiddlewareHandler } from 'hono'
import { ApiError } from '../../lib/apiError.ts'
import { RESPONSE_TIMEOUT_MS } from './responseSlot.ts'

/** Unread responses per connection. Browsers do not pipeline. */
const MAX_PIPELINED_REQUESTS = 4

const unread = new WeakMap<Socket, number>()

/**
 * Limits pipelined requests for static files. Node starts them all at once, and each keeps a file open until its
 * response is read (RULES P7).
 */
export const limitPipelining: MiddlewareHandler = async (c, next) => {
  const { incoming, outgoing } = (c.env ?? {}) as Partial<HttpBindings>
  // An upgrade request has no response to stream a file into.
  if (outgoing === undefined && c.req.header('upgrade') !== undefined) throw new ApiError('not-found')
  if (incoming === undefined || outgoing === undefined) return next()
  const { socket } = incoming
  const before = unread.get(socket) ?? 0
  if (before >= MAX_PIPELINED_REQUESTS) throw new ApiError('too-many')
  unread.set(socket, before + 1)
  outgoing
    .setTimeout(RESPONSE_TIMEOUT_MS)
    .once('close', () => unread.set(socket, (unread.get(socket) ?? 1) - 1))
  return next()
}
