import { errorCode } from '../../lib/errors.ts'
import { ApplyTimeoutError } from '../text/apply.ts'

/** SQLite's primary result codes for what a file holds: error, corrupt, too big, constraint, mismatch, no database. */
const CONTENT_CODES = new Set([1, 11, 18, 19, 20, 26])

/** The computer slept, or gave this thread no time. */
export const isStall = (cause: unknown): boolean => cause instanceof ApplyTimeoutError && !cause.wasBusy

/** Whether an error comes from the computer, such as a full disk or a lock, and so says nothing about the data. */
export function isMachineFault(cause: unknown): boolean {
  if (cause instanceof Error && 'errcode' in cause) return !CONTENT_CODES.has(Number(cause.errcode) & 0xff)
  return isStall(cause) || /^E[A-Z]+$/.test(errorCode(cause))
}
