import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { mergeOrder } from '#shared/text/merge/merging/order.ts'
import { sampled } from '../harness/cases.ts'

const base = 'a b c d e f g h'.split(' ')
const keys = [...base, 'x', 'y', 'z']
const order = fc.shuffledSubarray(keys, { minLength: 7 })
const some = fc.subarray(keys, { maxLength: 3 })

test('a merged order has every key once, and is the order of the only side that changed it', async () => {
  await fc.assert(
    fc.property(
      order,
      order,
      some,
      fc.record({ ours: some, theirs: some }),
      (ours, theirs, headings, moved) => {
        const isHeading = (key: string): boolean => headings.includes(key)
        const merged = mergeOrder(
          { base, ours, theirs },
          { isHeading, wasMoved: (key, side) => moved[side].includes(key) },
        )
        expect(merged.keys.toSorted()).toEqual([...new Set([...ours, ...theirs])].sort())
        const unchanged = base.filter((key) => ours.includes(key))
        expect(mergeOrder({ base, ours, theirs: unchanged }, { isHeading }).keys).toEqual(ours)
        expect(mergeOrder({ base, ours, theirs: ours }, { isHeading })).toMatchObject({
          keys: ours,
          contested: [],
        })
      },
    ),
    { seed: 1, numRuns: sampled(1000, 3000) },
  )
})
