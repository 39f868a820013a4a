import type { ExceededLimit, LinkEndReason, RefusalCode } from '#shared/plan/validation/refusals.ts'

/** An error response from the server. `client/i18n/refusals.ts` has the message for each code. */
export class ResponseError extends Error {
  override readonly name = 'ResponseError'
  readonly code: RefusalCode
  readonly reason: LinkEndReason | undefined
  readonly limit: ExceededLimit | undefined
  constructor(code: RefusalCode, reason?: LinkEndReason, limit?: ExceededLimit) {
    super(code)
    this.code = code
    this.reason = reason
    this.limit = limit
  }
}

/** The request failed or timed out, or something else answered it, such as a proxy. */
export class NetworkError extends Error {
  override readonly name = 'NetworkError'
}

/** The device's copy could not be read. */
export class StorageError extends Error {
  override readonly name = 'StorageError'
}

const RETRYABLE: ReadonlySet<RefusalCode> = new Set([
  'signed-out',
  'too-many',
  'old-schema',
  'foreign-origin',
  'server-fault',
  'moving',
])

/** Whether the same request may succeed later, so that queued work must be kept. */
export const isRetryable = (code: RefusalCode): boolean => RETRYABLE.has(code)

/** For the `catch` of a request whose subject may be gone already. */
export function ignoreGone(cause: unknown): void {
  if (!(cause instanceof ResponseError && cause.code === 'not-found')) throw cause
}
