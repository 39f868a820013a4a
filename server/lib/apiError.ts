import type { ExceededLimit, LinkEndReason, RefusalCode } from '#shared/plan/refusals.ts'

export type ErrorDetails = {
  reason?: LinkEndReason
  retryAfterMs?: number
  serverTime?: number
  limit?: ExceededLimit | undefined
}

/** An expected refusal. It rolls back the current transaction, and app.ts turns it into a response. */
export class ApiError extends Error {
  readonly code: RefusalCode
  readonly details: ErrorDetails
  constructor(code: RefusalCode, details: ErrorDetails = {}) {
    super(code)
    this.code = code
    this.details = details
  }
}
