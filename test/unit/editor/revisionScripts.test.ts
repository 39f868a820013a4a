/** Random revisions of typed and imported plans, against a plain model of the outline. */
import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { scenario } from '../../harness/cases.ts'
import { stopTracking } from '../../harness/commentsOn.ts'
import { faultOf, REVISIONS, Script } from '../../harness/revisions/script.ts'

scenario({
  title: '[T2][T11][J7] a revised plan has the numbers, months, rows and comments of its outline',
  test: 24,
  soak: 5000,
  run: async (seed) => {
    expect(faultOf(seed, new Script(seed, true))).toBeNull()
    stopTracking()
    // Pending timers hold on to the editors.
    await setTimeout()
  },
})

const outcomes = { found: 0, gone: 0, falselyGone: 0, misplaced: 0 }
scenario({
  title: '[J7] comments stay through the revisions of a colleague who lacks them',
  test: 12,
  soak: 1000,
  run: async (seed) => {
    const script = new Script(seed, true, true)
    for (let step = 0; step < REVISIONS; step++) {
      script.revise()
      for (const outcome of script.outcomes()) outcomes[outcome]++
    }
    stopTracking()
    await setTimeout()
  },
  checkTotals: () => {
    const { found, gone, falselyGone, misplaced } = outcomes
    expect(found / (found + falselyGone)).toBeGreaterThan(0.85)
    // A script has few phrases, so she often writes a deleted one again, and that cannot be told from a paste.
    expect(misplaced / (found + gone + falselyGone + misplaced)).toBeLessThan(0.1)
  },
})

// Lines that a later revision robbed of their numbers, and comments among equal words.
test.each([
  1000299, 1000429, 1000712, 1000761, 1001191, 1001976, 1003047, 1003050, 1004112, 1004783, 1004990, 1002665,
  2003227, 3002062, 3004360, 3004887, 6000919, 6004514, 8000077,
])('script %i ends as its outline does', (seed) => expect(faultOf(seed)).toBeNull())

// Equal words change places by cut and paste, and that is undone.
test.each([12000501, 12000569, 12000743, 12001161])(
  'script %i with rewordings ends as its outline does',
  (seed) => expect(faultOf(seed, new Script(seed, true))).toBeNull(),
)
