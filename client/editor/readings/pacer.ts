import type { Editor } from '@tiptap/core'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'

/** Typing has paused after this long without a change. */
export const PAUSE_MS = 300
/** Typing has stopped after this long, which is more than people leave between two words. */
export const QUIET_MS = 1_000
/** While typing goes on, the plan is read at most this often. */
const READ_INTERVAL_MS = 10_000

/** Times work that follows typing: in a pause, but not in every one, and always once typing has stopped. */
class Pacer {
  private nextAt = 0

  /** How long to wait after a change. */
  delay(): number {
    return Math.max(PAUSE_MS, Math.min(QUIET_MS, this.nextAt - performance.now()))
  }

  ran(): void {
    this.nextAt = performance.now() + READ_INTERVAL_MS
  }
}

/** All who need an editor's reading wait for the same pause, so that the text is read once for them. */
export const pacerOf = memoizeWeak<Editor, Pacer>(() => new Pacer())
