import type {
  ExceededLimit,
  Fault,
  InvalidField,
  LinkEndReason,
  RefusalCode,
} from '#shared/plan/validation/refusals.ts'

export type ErrorDetails = {
  reason?: LinkEndReason
  retryAfterMs?: number
  serverTime?: number
  limit?: ExceededLimit | undefined
  invalid?: InvalidField
  /** Further fields of the response, which its route describes. */
  fields?: object
}

/** An expected refusal. It rolls back the current transaction, and app.ts turns it into a response. */
export class ApiError extends Error {
  readonly code: RefusalCode
  readonly details: ErrorDetails
  constructor(code: Exclude<RefusalCode, 'malformed'>, details?: ErrorDetails)
  constructor(code: RefusalCode, details: ErrorDetails & { invalid: InvalidField })
  constructor(code: RefusalCode, details: ErrorDetails = {}) {
    super(code)
    this.code = code
    this.details = details
  }
}

/** `field` is '' for the whole body. `reason` must not quote the request. */
export const malformed = (field: string, reason: string, part: InvalidField['in'] = 'body'): ApiError =>
  new ApiError('malformed', { invalid: { in: part, field, reason } })

/** For a code that was decided elsewhere. `fault` explains it if it is 'malformed'. */
export const refusedWith = (code: RefusalCode, fault: Fault): ApiError =>
  code === 'malformed' ? malformed(fault.field, fault.reason) : new ApiError(code)
