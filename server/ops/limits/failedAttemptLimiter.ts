import { isIPv6 } from 'node:net'
import type { Context } from 'hono'
import { MINUTE_MS } from '#shared/plan/calendar/durations.ts'
import { MAX_FAILED_ATTEMPTS_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import { ApiError } from '../../lib/apiError.ts'
import { clientAddressResolver } from '../../lib/clientAddress.ts'
import { Mutex } from '../../lib/mutex.ts'

/** Beyond this, the address with the oldest last failure is evicted. */
export const MAX_ADDRESSES = 10_000

const groupsOf = (part: string): string[] => (part === '' ? [] : part.split(':'))

/** IPv6 addresses are grouped by /64 prefix, because one client usually controls a whole prefix. */
export function addressKey(address: string): string {
  const bare = address.replace(/%.*$/, '')
  const mapped = /^::ffff:(\d+\.\d+\.\d+\.\d+)$/i.exec(bare)?.[1]
  if (mapped !== undefined) return mapped
  if (!isIPv6(bare)) return address
  const [before = '', after] = bare.split('::')
  const [head, tail] = [groupsOf(before), groupsOf(after ?? '')]
  const zeros = after === undefined ? 0 : 8 - head.length - tail.length
  const groups = [...head, ...Array<string>(Math.max(0, zeros)).fill('0'), ...tail].slice(0, 4)
  return groups.map((group) => Number.parseInt(group, 16).toString(16)).join(':')
}

/** Limits failed link lookups per address and minute. Over the limit, valid links are refused too (RULES H2). */
export class FailedAttemptLimiter {
  private readonly times = new Map<string, number[]>()
  private readonly mutex = new Mutex()
  private readonly now: () => number
  private readonly addressOf: (c: Context) => string
  constructor(now: () => number, trustedProxies: readonly string[] = []) {
    this.addressOf = clientAddressResolver(trustedProxies)
    this.now = now
  }

  /** Looks up a link. Only an unknown secret counts as a guess, not a real link that has ended. Throws ApiError. */
  guard<T>(c: Context, lookup: () => Promise<T>): Promise<T> {
    // One at a time, or concurrent guesses would all pass the check before any is counted.
    return this.mutex.run(() => this.attempt(addressKey(this.addressOf(c)), lookup))
  }

  private async attempt<T>(address: string, lookup: () => Promise<T>): Promise<T> {
    const oldest = this.recent(address).at(-MAX_FAILED_ATTEMPTS_PER_MINUTE)
    if (oldest !== undefined)
      throw new ApiError('too-many', { retryAfterMs: oldest + MINUTE_MS - this.now() })
    try {
      return await lookup()
    } catch (cause) {
      if (cause instanceof ApiError && cause.code === 'link-invalid' && cause.details.reason === undefined)
        this.add(address)
      throw cause
    }
  }

  private recent(address: string): number[] {
    return (this.times.get(address) ?? []).filter((time) => Math.abs(this.now() - time) < MINUTE_MS)
  }

  private add(address: string): void {
    const times = [...this.recent(address), this.now()]
    // Reinsert to keep the map in LRU order.
    this.times.delete(address)
    this.times.set(address, times)
    const [oldest] = this.times.keys()
    if (this.times.size > MAX_ADDRESSES && oldest !== undefined) this.times.delete(oldest)
  }

  get size(): number {
    return this.times.size
  }
}
