import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { overlap } from '#shared/reading/reader/fields/spans.ts'
import { overlapping } from '#shared/reading/reader/text/spanSearch.ts'

const span = fc.tuple(fc.nat(60), fc.nat(20)).map(([start, length]) => ({ start, end: start + length }))

test('the search finds what a scan finds, among unsorted, nested and empty spans', async () => {
  await fc.assert(
    fc.property(fc.array(span, { maxLength: 40, size: 'max' }), span, (spans, sought) => {
      expect(overlapping(spans, sought)).toEqual(spans.filter((one) => overlap(one, sought)))
    }),
    { seed: 1 },
  )
})
