/** Random revisions of typed and imported plans, against a plain model of the outline. */
import { setTimeout } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { scenario } from '../../harness/cases.ts'
import { faultOf, Script } from '../../harness/revisions/script.ts'

scenario({
  title: '[T2][T11][J7] a revised plan has the numbers, months, rows and comments of its outline',
  test: 24,
  soak: 5000,
  run: async (seed) => {
    expect(faultOf(seed, new Script(seed, true))).toBeNull()
    // Pending timers hold on to the editors.
    await setTimeout()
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
