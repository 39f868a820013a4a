import { hashSecret, randomId } from '../../../store/secrets.ts'

export const MOVE_MS = 60_000

type Move = { secrets: readonly string[]; client: string; at: number }

/** One-time secrets that carry a browser's sessions from the http origin to the https one. They live in memory. */
export class SessionTransfers {
  private readonly pending = new Map<string, Move>()
  private readonly now: () => number

  constructor(now: () => number) {
    this.now = now
  }

  /** `client` is the browser's network address. */
  create(secrets: readonly string[], client: string): string {
    for (const [hash, move] of this.pending) if (this.hasExpired(move)) this.pending.delete(hash)
    const token = randomId()
    this.pending.set(hashSecret(token), { secrets, client, at: this.now() })
    return token
  }

  /** Uses the secret up. It is redeemed without a click, so it must not work as a link sent to somebody else. */
  take(token: string, client: string): readonly string[] | null {
    const move = this.pending.get(hashSecret(token))
    this.pending.delete(hashSecret(token))
    return move === undefined || move.client !== client || this.hasExpired(move) ? null : move.secrets
  }

  private hasExpired({ at }: Move): boolean {
    return Math.abs(this.now() - at) >= MOVE_MS
  }
}
