export const errorMessage = (cause: unknown): string =>
  cause instanceof Error ? cause.message : String(cause)

/** The code of a Node system error, such as `ENOENT`; '' for anything else. */
export const errorCode = (cause: unknown): string =>
  cause instanceof Error && 'code' in cause ? String(cause.code) : ''

/** By SQLite's primary result code. */
const SQLITE_CODES: Record<number, string> = {
  8: 'EROFS',
  10: 'EIO',
  11: 'DAMAGED',
  13: 'ENOSPC',
  14: 'EACCES',
  26: 'DAMAGED',
}

/** Like `errorCode`, but an SQLite error gets the code that the same failure has elsewhere. */
export const failureCode = (cause: unknown): string =>
  (cause instanceof Error && 'errcode' in cause && SQLITE_CODES[Number(cause.errcode) & 0xff]) ||
  errorCode(cause)

/** Prints a start-up failure as one line and exits with 1. */
export function exitWith(cause: unknown, prefix = ''): never {
  console.error(prefix + errorMessage(cause))
  process.exit(1)
}

export function orExit<T>(step: () => T, prefix = ''): T {
  try {
    return step()
  } catch (cause) {
    return exitWith(cause, prefix)
  }
}
