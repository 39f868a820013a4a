/** A plan that 0.6 or earlier froze has no `budget`, so its text is searched for the total, as those releases did. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Amount, Plan, Section } from '#shared/plan/plan.ts'
import { type BudgetTextLine, statedTotal } from '#shared/reading/reader/sums.ts'
import type { UpgradeStep } from '../step.ts'

type Searched = Pick<Block, 'id' | 'kind' | 'text'> & { cell?: { table: number; row: number } }

export type StatedTotal = { plan: Plan; blocks: readonly Searched[]; stated: Amount | null }

const isSameRow = (a: Searched | undefined, { cell }: Searched): boolean =>
  cell !== undefined && a?.cell?.table === cell.table && a.cell.row === cell.row

function withTotalInText(total: StatedTotal): StatedTotal {
  const { plan, blocks } = total
  if (plan.budget) return total
  const opened = new Map(plan.sections.map((one) => [one.block, one]))
  const lines: BudgetTextLine[] = []
  let section: Section | undefined
  for (const [at, block] of blocks.entries()) {
    const { id, kind, text } = block
    section = opened.get(id) ?? section
    const line = isSameRow(blocks[at - 1], block) ? lines.at(-1) : undefined
    if (line) line.text += ` ${text}`
    else lines.push({ text, isItem: kind === 'monthlyItem', isInBudgetSection: section?.kind === 'budget' })
  }
  const stated = statedTotal(lines, plan.period)
  return stated ? { ...total, stated } : total
}

export const TOTAL_UPGRADES: readonly UpgradeStep<StatedTotal>[] = [
  { name: 'the total is searched for in the text', writtenUpTo: '0.6', up: withTotalInText },
]
