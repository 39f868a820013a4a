import type { Block, Front } from '#shared/plan/blocks/block.ts'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { headOf } from '#shared/plan/blocks/sourceOf.ts'

/** Where each block's words and number start in the whole source text (`sourceOf`), in UTF-16 units. */
export function textOffsets(
  front: Front,
  blocks: readonly Block[],
): Map<string, { text: number; number: number }> {
  const labels = blockLabels(front, blocks)
  const starts = new Map<string, { text: number; number: number }>()
  let offset = 0
  for (const [index, block] of blocks.entries()) {
    const text = offset + headOf(block, index, labels[index]).length
    offset = text + block.text.length + (block.tail?.length ?? 0)
    // Of blocks that a merge duplicated, only the first is read (RULES T4).
    if (!starts.has(block.id))
      starts.set(block.id, { text, number: text - (labels[index]?.number.length ?? 0) })
  }
  return starts
}

/** The plan with each `start` as an offset in the whole source text. A section starts at its number. */
export function withSourceOffsets(plan: Plan, front: Front, blocks: readonly Block[]): Plan {
  const starts = textOffsets(front, blocks)
  const shift = <T extends { block: string; start: number }>(reading: T): T => ({
    ...reading,
    start: (starts.get(reading.block)?.text ?? 0) + reading.start,
  })
  const { costs, income, budget } = plan
  return {
    ...plan,
    sections: plan.sections.map((section) => ({ ...section, start: starts.get(section.block)?.number ?? 0 })),
    goals: plan.goals.map(shift),
    monthly: plan.monthly.map(shift),
    ...(costs && { costs: costs.map(shift) }),
    ...(income && { income: income.map(shift) }),
    ...(budget && {
      budget: {
        ...budget,
        stated: budget.stated && shift(budget.stated),
        subtotals: budget.subtotals.map(shift),
        leftOut: budget.leftOut.map(shift),
      },
    }),
  }
}
