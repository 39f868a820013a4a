import type { ResetReason } from '../storage/setAsideRecord.ts'
import { createObservable } from '../../lib/observable.ts'

/** Minimum interval between resets. */
const AGAIN_MS = 600_000

/** Holds the notice that the local text was reset to the relay's, until it is dismissed. */
export class DivergenceRecovery {
  readonly shown = createObservable<ResetReason | null>(null)
  private at = -Infinity

  /** Whether to reset now. Rate-limited, so that a permanent mismatch cannot loop. */
  begin(): boolean {
    const now = performance.now()
    if (now - this.at < AGAIN_MS) return false
    this.at = now
    this.shown.set('diverged')
    return true
  }

  readonly close = (): void => this.shown.set(null)
}
