/** Decides a goal or a task that is older than the attribute `row`, once a member has edited its line (RULES R21). */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { LineRow } from '#shared/plan/blocks/row.ts'
import { decidedBlocks } from '#shared/plan/decisions/decisions.ts'
import { isEqualByValue, readBlock, type Reading } from '../reader/entries.ts'
import { isAboutAllMoney, isListLine } from '../reader/lines.ts'
import type { PlanReading } from '../reader/read.ts'

const ROWS: Partial<Record<Block['kind'], LineRow>> = { goal: 'goal', monthlyItem: 'task' }

/** Undefined unless the line is just one row, and stays that row. It may gain a cost, but never loses or changes one. */
export function rowOfEditedLine(reading: PlanReading, { id, kind, row }: Block): LineRow | undefined {
  const [wanted, source] = [ROWS[kind], row === undefined ? reading.sourceOf(id) : null]
  if (wanted === undefined || source === null || source.context.columns.length > 0) return undefined
  const { block, context } = source
  const hasAnswer = decidedBlocks(reading.front.decisions, ({ about }) => about === 'sum').has(id)
  if (hasAnswer || !isListLine(block.text) || isAboutAllMoney(block.text)) return undefined
  const rowsOf = ({ goals, monthly }: typeof source.reading): Reading[] => [...goals, ...monthly]
  const [[before, ...others], [after, ...more]] = [
    rowsOf(source.reading),
    rowsOf(readBlock({ ...block, row: wanted }, context)),
  ]
  if (!before || !after || others.length + more.length > 0) return undefined
  return !before.amount || before.doubt || isEqualByValue(before.amount, after.amount) ? wanted : undefined
}
