import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'

/** A block without its struck text. `offsets` has the original offset of each remaining UTF-16 unit. */
export type LiveBlock = Block & { offsets?: readonly number[] }

const removeStruck = memoizeWeak((block: Block): LiveBlock => {
  const { marks = [], text, ...rest } = block
  const struck = new Uint8Array(text.length)
  for (const { name, from, to } of marks) if (name === 'strike') struck.fill(1, from, to)
  if (!struck.includes(1)) return block
  const offsets = [...struck.keys()].filter((at) => struck[at] === 0)
  const live = offsets.map((at) => text[at]).join('')
  if (!/[^\s\p{P}]/u.test(live)) return { ...rest, text: '', offsets }
  // The number of remaining units before each original offset.
  const before = [0]
  for (const isStruck of struck) before.push((before.at(-1) ?? 0) + 1 - isStruck)
  const kept = marks.flatMap((mark) =>
    mark.name === 'readAs' ? { ...mark, from: before[mark.from] ?? 0, to: before[mark.to] ?? 0 } : [],
  )
  return { ...rest, text: live, offsets, ...(kept.length > 0 && { marks: kept }) }
})

/** Unlike an empty time cell, one that is struck out does not inherit the month above it. */
export const hasStruck = (block: LiveBlock | undefined): boolean => block?.offsets !== undefined

/** Runs once, before every rule. An unchanged block gives the same object, so cached readings stay valid. */
export const withoutStruck = (blocks: readonly Block[]): LiveBlock[] =>
  blocks.map((block) => (block.marks === undefined ? block : removeStruck(block)))
