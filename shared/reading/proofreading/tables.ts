import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'

export type TableOfBlocks = readonly (readonly Block[])[]

/** Each table as its rows of cells. */
export const tablesOf = memoizeWeak((blocks: readonly Block[]): TableOfBlocks[] => {
  const cells = blocks.filter(({ cell }) => cell !== undefined)
  return [...Map.groupBy(cells, ({ cell }) => cell?.table).values()].map((own) => [
    ...Map.groupBy(own, ({ cell }) => cell?.row).values(),
  ])
})
