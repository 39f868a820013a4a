import type { Context } from 'hono'
import type { ContentfulStatusCode } from 'hono/utils/http-status'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { ErrorDetails } from '../../lib/apiError.ts'
import { localDate } from '../../lib/localDate.ts'

const STATUS: Record<RefusalCode, ContentfulStatusCode> = {
  'signed-out': 401,
  'not-allowed': 403,
  'plan-frozen': 409,
  'not-found': 404,
  malformed: 400,
  'too-large': 413,
  'share-full': 413,
  'group-share-full': 413,
  'too-many': 429,
  'foreign-client-id': 409,
  'old-schema': 409,
  'foreign-origin': 403,
  'link-invalid': 404,
  'link-used': 410,
  'name-taken': 409,
  'approval-required': 403,
  'committee-required': 400,
  conflict: 409,
  'server-fault': 500,
  closed: 409,
  'consultation-closed': 409,
  'comments-unanswered': 409,
  'conflicts-undecided': 409,
  'two-totals': 409,
  'images-missing': 409,
  'images-erased': 409,
  'text-changed': 409,
  'not-on-roster': 403,
  'already-voted': 409,
  'vote-not-open': 409,
  'vote-closed': 409,
  'votes-outstanding': 409,
  'roster-invalid': 400,
  'tally-invalid': 400,
  'tellers-required': 400,
  'year-closed': 409,
  'plan-void': 409,
  'date-invalid': 400,
  'date-before-consultation': 400,
  'date-before-notice': 400,
  'date-out-of-order': 400,
  'record-again': 409,
  'thread-opened': 409,
  'key-lost': 409,
  'clock-wrong': 409,
  // Not 4xx, after which a program would drop what it sent.
  moving: 503,
}

/** Most rate limits count per minute. */
const DEFAULT_RETRY_MS = 60_000

export function errorResponse(c: Context, code: RefusalCode, details: ErrorDetails = {}): Response {
  const { reason, limit, invalid, fields, serverTime, retryAfterMs = DEFAULT_RETRY_MS } = details
  if (code === 'too-many') c.header('retry-after', String(Math.ceil(retryAfterMs / 1000)))
  if (code === 'signed-out') c.header('www-authenticate', 'Bearer realm="gongni"')
  c.set('refusal', code)
  const serverDate = serverTime === undefined ? undefined : localDate(new Date(serverTime))
  return c.json({ refusal: code, reason, serverDate, limit, invalid, ...fields }, STATUS[code])
}
