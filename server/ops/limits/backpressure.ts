/** Frames per user awaiting validation: about 10 ms of work for keystrokes. */
export const MAX_PENDING_FRAMES = 500
/** An API token may serve thousands of clients. */
export const MAX_PENDING_TOKEN_FRAMES = 10_000
/** Large frames cost extra credits. */
const BYTES_PER_CREDIT = 100

/**
 * Per-user inbound backpressure. Once a user has submitted a batch's worth of frames, their sockets pause until
 * those are validated (RULES P7). No frame is dropped.
 */
export class Backpressure {
  private readonly max: number
  private readonly whenValidated: (call: () => void) => void
  private credits: number
  /** Resume callbacks of paused sockets, in FIFO order. */
  private readonly paused: (() => void)[] = []

  /** `whenValidated` calls back once all frames submitted so far are validated. */
  constructor(whenValidated: (call: () => void) => void, max: number) {
    this.whenValidated = whenValidated
    this.max = max
    this.credits = max
  }

  hasCapacity(): boolean {
    return this.credits > 0
  }

  consume(bytes: number): void {
    if (this.credits === this.max) this.whenValidated(() => this.refill())
    this.credits -= 1 + Math.trunc(bytes / BYTES_PER_CREDIT)
  }

  /** Calls back when there is capacity again. */
  wait(resume: () => void): void {
    this.paused.push(resume)
  }

  private refill(): void {
    this.credits = this.max
    // A socket that exhausts the credits goes to the back of the queue.
    while (this.hasCapacity()) {
      const resume = this.paused.shift()
      if (resume === undefined) return
      resume()
    }
  }
}
