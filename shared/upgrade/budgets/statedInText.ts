/** A plan that 0.6 or earlier froze has no `budget`, so its text is searched for the total, as those releases did. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { Amount, Plan, Section } from '#shared/plan/plan.ts'
import { type BudgetTextLine, statedTotal } from '#shared/reading/reader/sums.ts'

type Searched = Pick<Block, 'id' | 'kind' | 'text'> & { cell?: { table: number; row: number } }

const isSameRow = (a: Searched | undefined, { cell }: Searched): boolean =>
  cell !== undefined && a?.cell?.table === cell.table && a.cell.row === cell.row

export function statedInText({ sections, period }: Plan, blocks: readonly Searched[]): Amount | null {
  const opened = new Map(sections.map((one) => [one.block, one]))
  const lines: BudgetTextLine[] = []
  let section: Section | undefined
  for (const [at, block] of blocks.entries()) {
    const { id, kind, text } = block
    section = opened.get(id) ?? section
    const line = isSameRow(blocks[at - 1], block) ? lines.at(-1) : undefined
    if (line) line.text += ` ${text}`
    else lines.push({ text, isItem: kind === 'monthlyItem', isInBudgetSection: section?.kind === 'budget' })
  }
  return statedTotal(lines, period)
}
