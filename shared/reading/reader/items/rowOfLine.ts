/** Which row a line is: the one that a member chose, or else the one that its position and its style give. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { LineRow } from '#shared/plan/blocks/row.ts'
import { isWholeLine, lineMarkOf, ROW_OF_MARK } from './lineMarks.ts'

type Line = Pick<Block, 'kind' | 'text' | 'row' | 'marks'>

/** A line that has grown longer is prose. Its figures are compared in pairs, so this also bounds that work. */
const MAX_LINE = 1_000

/** The mark of her choice tells it from an attribute that is left over from the block's earlier style. */
export function isChosenRow(block: Line): boolean {
  const mark = block.row && block.marks && lineMarkOf(block)
  if (!mark || block.text.length > MAX_LINE || block.row !== ROW_OF_MARK[mark.as]) return false
  return isWholeLine(block.text, { start: mark.from, end: mark.to })
}

export function lineRowOf(block: Line): LineRow | undefined {
  const { kind, row } = block
  if (row === undefined || (row !== 'none' && block.text.length > MAX_LINE)) return undefined
  if (kind === 'cell') return row === 'income' ? row : undefined
  if (isChosenRow(block)) return row
  if (kind === 'goal') return 'goal'
  if (kind === 'monthlyItem') return 'task'
  return kind === 'paragraph' && row !== 'goal' && row !== 'task' ? row : undefined
}
