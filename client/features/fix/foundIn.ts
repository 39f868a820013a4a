import { type Block, canMakeBlock } from '../../../shared/plan/block.ts'
import type { BlockId } from '../../../shared/plan/ids.ts'
import type { Plan } from '../../../shared/plan/plan.ts'
import { multiTaskBlocks } from '../../../shared/reading/questions.ts'

/** Where goals and items stand that were found in other text: the blocks that one click makes a goal, or an item, and a table's cells. */
export type FoundIn = {
  asGoal: ReadonlySet<BlockId>
  asItem: ReadonlySet<BlockId>
  cells: ReadonlySet<BlockId>
}

export function foundIn({ plan, blocks }: { plan: Plan; blocks: readonly Block[] }): FoundIn {
  const plain = blocks.filter(canMakeBlock).map(({ id }) => id)
  const several = multiTaskBlocks(plan)
  return {
    asGoal: new Set(plain),
    asItem: new Set(plain.filter((id) => !several.has(id))),
    cells: new Set(blocks.filter(({ kind }) => kind === 'cell').map(({ id }) => id)),
  }
}
