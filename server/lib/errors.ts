export const errorMessage = (cause: unknown): string =>
  cause instanceof Error ? cause.message : String(cause)

/** The code of a Node system error, such as `ENOENT`; '' for anything else. */
export const errorCode = (cause: unknown): string =>
  cause instanceof Error && 'code' in cause ? String(cause.code) : ''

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
