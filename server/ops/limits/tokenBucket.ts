/** Token bucket. The balance can go negative, because a cost is often known only after the work. */
export class TokenBucket {
  private readonly rate: number
  private readonly capacity: number
  private readonly now: () => number
  private tokens: number
  private refilledAt: number

  /** Refills `rate` tokens per millisecond, up to `capacity`. */
  constructor(rate: number, capacity: number, now: () => number = () => performance.now()) {
    this.rate = rate
    this.capacity = capacity
    this.now = now
    this.tokens = capacity
    this.refilledAt = now()
  }

  hasTokens(): boolean {
    const now = this.now()
    this.tokens = Math.min(this.capacity, this.tokens + (now - this.refilledAt) * this.rate)
    this.refilledAt = now
    return this.tokens > 0
  }

  consume(amount: number): void {
    this.tokens -= amount
  }
}
