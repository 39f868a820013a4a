import { expect, test } from 'vitest'
import type { Block } from '#shared/plan/blocks/block.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { LONG_PLANS } from '../../fixtures/longPlans.ts'

/** A copy of the block that adds its id to `accessed` when its text is read. */
const watched = (block: Block, accessed: Set<string>): Block => {
  const { text, id } = block
  return Object.defineProperty({ ...block }, 'text', {
    enumerable: true,
    get: () => {
      accessed.add(id)
      return text
    },
  })
}

/** One run of blocks, the plan's first and last lines, and a table. */
const MAX_BLOCKS_READ = 64 + 60 + 75

test.each(Object.entries(LONG_PLANS))(
  '[R2] a keystroke in a long plan %s re-reads only nearby blocks',
  (_, make) => {
    const { front, blocks, at } = make(600)
    const accessed = new Set<string>()
    const before = blocks.map((block) => watched(block, accessed))
    const read = makeReader()
    const { plan } = read(front, before)
    expect(plan).toEqual(readPlan(front, blocks))
    expect(accessed.size).toBe(new Set(blocks.map(({ id }) => id)).size)
    accessed.clear()
    const typed = blocks.map((block, index) =>
      index === at ? { ...block, text: `${block.text.slice(0, -1)}好${block.text.at(-1)}` } : block,
    )
    const now = read(
      front,
      typed.map((block, index) => (index === at ? block : (before[index] ?? block))),
    ).plan
    expect(accessed.size).toBeLessThanOrEqual(MAX_BLOCKS_READ)
    expect(now).toEqual(readPlan(front, typed))
  },
)
