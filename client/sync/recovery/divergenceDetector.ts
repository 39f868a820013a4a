/**
 * Compares the document's digest with the relay's (RULES W17). Equal state vectors do not prove equal text.
 *
 * 1. A digest is requested only after QUIET_MS without changes, and ignored if the document changed since.
 * 2. The first mismatch triggers a resync. Only a mismatch after that is reported.
 */
import type * as Y from 'yjs'
import { prefetch } from '../../lib/prefetch.ts'

const loadDigest = prefetch(() => import('./hasDigest.ts'))

/** Idle time before a check, plus up to as much jitter. */
const QUIET_MS = 5_000
const SPREAD_MS = 1_000
/** Delay after a mismatch. */
const RECHECK_MS = 1_500
/** Retry delay for an unanswered request. */
const UNANSWERED_MS = 10_000
/** Interval for an unchanged text, which may have missed remote updates. */
const AGAIN_MS = 60_000

type WatchOptions = {
  doc: Y.Doc
  /** Whether sync is complete in both directions. */
  isSettled: () => boolean
  ask: () => void
  resync: () => void
  /** The text has diverged. */
  differs: () => void
}

export class DivergenceDetector {
  private readonly options: WatchOptions
  private timer: ReturnType<typeof setTimeout> | undefined
  /** Counts the document's changes. */
  private version = 0
  private asked: number | null = null
  private differences = 0

  constructor(options: WatchOptions) {
    this.options = options
    options.doc.on('update', this.onUpdate)
    this.later(QUIET_MS)
  }

  private readonly onUpdate = (): void => {
    this.version += 1
    this.later(QUIET_MS)
  }

  private later(wait: number): void {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.ask(), wait + Math.random() * SPREAD_MS)
  }

  private ask(): void {
    if (!this.options.isSettled()) {
      this.later(this.differences > 0 ? RECHECK_MS : QUIET_MS)
      return
    }
    this.asked = this.version
    this.options.ask()
    this.later(UNANSWERED_MS)
  }

  /** Handles the relay's digest. */
  async answered(digest: Uint8Array): Promise<void> {
    const { doc, isSettled, resync, differs } = this.options
    const { asked } = this
    this.asked = null
    const { hasDigest } = await loadDigest()
    // A change has already restarted the timer.
    if (asked !== this.version || !isSettled()) return
    if (hasDigest(doc, digest)) {
      this.differences = 0
      this.later(AGAIN_MS)
      return
    }
    this.differences += 1
    this.later(this.differences === 1 ? RECHECK_MS : AGAIN_MS)
    if (this.differences === 1) resync()
    else differs()
  }

  close(): void {
    clearTimeout(this.timer)
    this.options.doc.off('update', this.onUpdate)
  }
}
