/** URLs of PostgreSQL and Redis. They may hold passwords, so messages never quote them. */
import { z } from 'zod'
import { errorCode, errorMessage } from './errors.ts'

const serviceUrl = (pattern: RegExp, example: string) =>
  z.string().refine((url) => pattern.test(url) && URL.canParse(url), {
    error: `expected ${example}, with special characters in the password percent-encoded`,
  })

// An "@" after the host means an unescaped password, part of which would be taken for the host.
export const DatabaseUrl = serviceUrl(
  /^postgres(ql)?:\/\/[^/?#]*([/?][^@#]*)?$/,
  'postgres://USER:PASSWORD@HOST:5432/DATABASE',
)
export const RedisUrl = serviceUrl(/^rediss?:\/\/[^/?#]+(\/\d*)?(\?[^@#]*)?$/, 'redis://:PASSWORD@HOST:6379')

/** The URL without credentials and parameters. */
export function withoutSecrets(url: string): string {
  const { protocol, host, pathname } = new URL(url)
  return `${protocol}//${host}${pathname}`
}

/** A failure on several addresses of one host has a code but no message. */
export const describeFailure = (setting: string, url: string, cause: unknown): string =>
  `${setting} (${withoutSecrets(url)}) cannot be used: ${errorMessage(cause) || errorCode(cause)}`
