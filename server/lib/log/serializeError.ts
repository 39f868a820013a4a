/**
 * An error's loggable fields. Only system, database and plain Error messages are kept, because a parser's message
 * may quote plan text.
 */
export function serializeError(cause: unknown): Record<string, unknown> {
  if (!(cause instanceof Error)) return { kind: typeof cause }
  const code = 'code' in cause ? String(cause.code) : undefined
  const isSafeMessage = cause.constructor === Error || code !== undefined
  const at = (cause.stack ?? '').split('\n').filter((line) => line.startsWith('    at '))
  return {
    kind: cause.name,
    ...(code === undefined ? {} : { code }),
    ...(isSafeMessage ? { message: cause.message } : {}),
    at: at.map((line) => line.trim()),
    ...(cause.cause === undefined ? {} : { cause: serializeError(cause.cause) }),
  }
}
