import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { UserId } from '#shared/plan/ids.ts'
import { DEFAULT_LIMITS, type Limits } from '../../lib/limits.ts'
import { isTokenSession } from '../../store/people/tokenSession.ts'
import { TokenBucket } from './tokenBucket.ts'

export const MIB = 1024 * 1024

/** Per-user daily disk quota in bytes. The log is append-only, so one user could otherwise fill the disk (RULES P7). */
export class DiskQuota {
  readonly limits: Limits
  private readonly buckets = new Map<UserId, TokenBucket>()

  constructor(limits: Limits = DEFAULT_LIMITS) {
    this.limits = limits
  }

  forUser(user: UserId, session: string): TokenBucket {
    const { mibPerDay, mibPerDayPerToken } = this.limits
    const capacity = (isTokenSession(session) ? mibPerDayPerToken : mibPerDay) * MIB
    const bucket = this.buckets.get(user) ?? new TokenBucket(capacity / DAY_MS, capacity)
    this.buckets.set(user, bucket)
    return bucket
  }
}
