import type { UserId } from '#shared/plan/ids.ts'
import { ApiError } from '../../lib/apiError.ts'
import { Mutex } from '../../lib/mutex.ts'
import { TokenBucket } from './tokenBucket.ts'

/** Per-user CPU quota for reads: a fraction of elapsed time, and the burst size. */
const READ_SHARE = 0.1
const READ_BURST_MS = 5_000

const readers = new WeakMap<object, { buckets: Map<UserId, TokenBucket>; mutex: Mutex }>()

/**
 * Charges main-thread work on large data, such as hashing it, to the user's CPU quota (RULES P7). Calls run one at a
 * time so that each is charged before the next is admitted: do not await a worker in it, or call it inside a
 * transaction. Throws ApiError.
 */
export function withReadQuota<T>(deps: object, user: UserId, read: () => T | Promise<T>): Promise<T> {
  const reader = readers.get(deps) ?? { buckets: new Map<UserId, TokenBucket>(), mutex: new Mutex() }
  readers.set(deps, reader)
  return reader.mutex.run(async () => {
    const bucket = reader.buckets.get(user) ?? new TokenBucket(READ_SHARE, READ_BURST_MS)
    reader.buckets.set(user, bucket)
    if (!bucket.hasTokens()) throw new ApiError('too-many')
    const start = performance.now()
    try {
      return await read()
    } finally {
      bucket.consume(performance.now() - start)
    }
  })
}
