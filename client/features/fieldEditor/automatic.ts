import type { Block, Front } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Goal, MonthlyItem, Plan } from '#shared/plan/plan.ts'
import { makeReader } from '#shared/reading/reader/read.ts'
import type { TypedPlanState } from '../../editor/readings/typedPlan.ts'

/** A block's goals, the first of them, and its item. */
export type Automatic = { goals: readonly Goal[]; goal: Goal | undefined; item: MonthlyItem | undefined }

const isCorrected = (block: Block): boolean => (block.fix ?? null) !== null

const strippedBlocks = new WeakMap<Block, Block>()

/** Memoized, because the reader caches by block identity. */
function withoutFix(block: Block): Block {
  if (!isCorrected(block)) return block
  const stripped = strippedBlocks.get(block) ?? { ...block, fix: null }
  strippedBlocks.set(block, stripped)
  return stripped
}

const read = makeReader()
let cache: { front: Front; blocks: readonly Block[]; automatic: Map<BlockId, Automatic> } | null = null

/** What the reader finds in each corrected block, in context, when corrections are ignored. */
export function readUncorrected(front: Front, blocks: readonly Block[]): Map<BlockId, Automatic> {
  if (cache?.blocks === blocks && cache.front === front) return cache.automatic
  const corrected = blocks.filter(isCorrected)
  const automatic = new Map<BlockId, Automatic>()
  if (corrected.length > 0) {
    const { plan } = read(front, blocks.map(withoutFix))
    for (const { id } of corrected) automatic.set(id, readingsOfBlock(plan, id))
  }
  cache = { front, blocks, automatic }
  return automatic
}

export function readingsOfBlock({ goals, monthly }: Plan, block: BlockId): Automatic {
  const own = goals.filter((goal) => goal.block === block)
  return { goals: own, goal: own[0], item: monthly.find((item) => item.block === block) }
}

/** A block's goals, or else its item, without corrections. */
export function uncorrectedReadings(
  { front, blocks, plan }: TypedPlanState,
  block: BlockId,
): readonly (Goal | MonthlyItem)[] {
  const isFixed = blocks.some((one) => one.id === block && isCorrected(one))
  const { goals, item } =
    (isFixed && readUncorrected(front, blocks).get(block)) || readingsOfBlock(plan, block)
  return goals.length > 0 || item === undefined ? goals : [item]
}
