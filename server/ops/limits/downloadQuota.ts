import type { UserId } from '#shared/plan/ids.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'
import { TokenBucket } from './tokenBucket.ts'

const BYTES_PER_MS = 20_000
/** Allows all of a user's tabs to resync at once after a restart. */
const BURST_BYTES = 100_000_000
/** An API token may serve thousands of clients. */
const TOKEN_BURST_BYTES = 60 * BURST_BYTES

/** Per-user bandwidth for sync responses: a request of a few bytes makes the main thread send a whole text. */
export class DownloadQuota {
  private readonly buckets = new Map<UserId, TokenBucket>()

  forUser(user: UserId, session: string): TokenBucket {
    const capacity = isTokenSession(session) ? TOKEN_BURST_BYTES : BURST_BYTES
    const bucket = this.buckets.get(user) ?? new TokenBucket(BYTES_PER_MS, capacity)
    this.buckets.set(user, bucket)
    return bucket
  }
}
