import type { StoredPeriod } from '#shared/plan/blocks/storedPeriod.ts'
import type { makeReader } from '#shared/reading/reader/read.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { writePeriod } from '#shared/text/period.ts'
import { periodAfter } from '#shared/writing/period.ts'
import { FOLLOWS_TEXT } from '../../sync/merge/origins.ts'
import type { PlanReader } from './typedPlan.ts'

/**
 * Remembers each period that it replaces, so that undoing an edit of the title brings back the same months.
 * `readText` gives the reading that the page shows.
 */
export function periodStorer(
  read: ReturnType<typeof makeReader>,
  readText: PlanReader['read'],
): PlanReader['storePeriod'] {
  const replaced = new Map<string | undefined, StoredPeriod>()
  return (doc, before, after) => {
    // The editor's copy of the front matter follows a moment later.
    const front = frontOf(doc)
    const stored = front.period
    let next = periodAfter(before, { front, blocks: after.blocks }, (tried, blocks) =>
      // Most edits leave the period alone. Each reading of its own would go through all rows again.
      blocks === after.blocks && JSON.stringify(tried) === JSON.stringify(after.front)
        ? readText(after)
        : read(tried, blocks),
    )
    if (stored && next && stored.basis !== next.basis) {
      replaced.set(stored.basis, stored)
      const earlier = replaced.get(next.basis)
      if (earlier && (earlier.isChosen || !next.isChosen)) next = earlier
    }
    if (JSON.stringify(next) !== JSON.stringify(stored))
      doc.transact(() => writePeriod(doc, next), FOLLOWS_TEXT)
  }
}
