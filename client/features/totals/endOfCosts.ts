import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { signatureLines } from '#shared/reading/render/signatures.ts'

type Text = { plan: Plan; blocks: readonly Block[] }

/**
 * The heading or signature that follows the costs' section; null at the text's end. That is the budget section if it
 * has a cost, and else the section of the last cost.
 */
export function endOfCosts({ plan, blocks }: Text): BlockId | null {
  const indexes = new Map(blocks.map(({ id }, index) => [id, index]))
  const indexOf = ({ block }: { block: BlockId }): number => indexes.get(block) ?? -1
  const costs = (plan.costs ?? []).map(indexOf)
  const sections = plan.sections.map((section, at) => {
    const next = plan.sections.find(({ level }, later) => later > at && level <= section.level)
    return { kind: section.kind, from: indexOf(section), to: next ? indexOf(next) : blocks.length }
  })
  const withCosts = sections.filter(({ from, to }) => costs.some((cost) => from < cost && cost < to))
  const own = withCosts.findLast(({ kind }) => kind === 'budget') ?? withCosts.at(-1)
  const end = own?.to ?? sections[0]?.from ?? blocks.length
  const last = costs.findLast((cost) => cost < end) ?? -1
  return blocks[Math.min(end, ...[...signatureLines(blocks)].filter((line) => line > last))]?.id ?? null
}
