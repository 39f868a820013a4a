import { MINUTE_MS } from '#shared/plan/calendar/durations.ts'

/** Fixed-window rate limiter: `max` calls per key and minute. */
export class RateLimiter {
  private readonly max: number
  private readonly now: () => number
  private readonly counts = new Map<string, number>()
  private minute = 0

  constructor(max: number, now: () => number) {
    this.max = max
    this.now = now
  }

  /** Counts a call and returns whether it is within the limit. */
  allows(key: string): boolean {
    const minute = Math.floor(this.now() / MINUTE_MS)
    if (minute !== this.minute) this.counts.clear()
    this.minute = minute
    const count = (this.counts.get(key) ?? 0) + 1
    this.counts.set(key, count)
    return count <= this.max
  }
}
