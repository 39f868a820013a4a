/** Decides which cells of an arriving table are prices, and which are income: those of a column or a section that is called so (RULES R22). */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { isPriceCell, namesSpending, sumShapeOf, topicOf } from '#shared/reading/reader/sums.ts'
import { isOpenAnswer } from '#shared/reading/reader/values.ts'
import type { Text } from '../change/change.ts'
import { sumsOfPlan } from '../costs/sums.ts'
import { readText } from '../write.ts'

/** The tables below a heading for income. It outranks a caption such as "How the budget is funded", unless that names spending. */
function incomeTables(blocks: readonly Block[]): Set<number | undefined> {
  const tables = new Set<number | undefined>()
  let isIncome = false
  for (const [at, block] of blocks.entries()) {
    const { cell, kind, text } = block
    if (cell && isIncome) tables.add(cell.table)
    if (cell?.row === 0 && namesSpending(text)) tables.delete(cell.table)
    if (
      cell
        ? cell.row === 0 && namesSpending(text)
        : kind === 'heading' || blocks[at - 1]?.cell || namesSpending(text)
    )
      isIncome = false
    if (!cell && topicOf(block) === 'income') isIncome = true
  }
  return tables
}

/** The figures under 收入, in a table that also has a column for spending. */
function incomeColumns(blocks: readonly Block[]): BlockId[] {
  const tables = Map.groupBy(
    blocks.filter(({ cell }) => cell),
    ({ cell }) => cell?.table,
  )
  return [...tables.values()].flatMap((cells) => {
    const header = cells.filter(({ cell }) => cell?.row === 0)
    const columns = header.flatMap(({ text, cell }) => (sumShapeOf(text) === 'income' ? [cell?.column] : []))
    if (!header.some(({ text }) => namesSpending(text))) return []
    return cells.flatMap(({ id, text, cell }) =>
      columns.includes(cell?.column) && /^\P{L}*\d/u.test(text) && cell?.row ? id : [],
    )
  })
}

/** -0-, nil, 待定: a line that has no sum. */
const isPlaceholder = (text: string): boolean => !/[\p{L}1-9]/u.test(text) || isOpenAnswer(text)

/** The prices that their column's placeholders outnumber. The reader would take that column for words, and a total in it for a cost. */
function sparsePrices(blocks: readonly Block[]): Block[] {
  const columns = Map.groupBy(
    blocks.filter(({ cell, text }) => cell && text.trim() !== ''),
    ({ cell }) => `${cell?.table} ${cell?.column}`,
  )
  return [...columns.values()].flatMap((cells) => {
    const prices = cells.filter(isPriceCell)
    const said = cells.filter((one) => isPriceCell(one) || (one.cell?.row !== 0 && !isPlaceholder(one.text)))
    return prices.length * 2 <= cells.length && prices.length === said.length ? prices : []
  })
}

export function withMoneyCells({ front, blocks: arrived }: Text): readonly Block[] {
  if (!arrived.some(({ cell }) => cell)) return arrived
  const prices = new Set(sparsePrices(arrived))
  const blocks = arrived.map((block): Block => (prices.has(block) ? { ...block, row: 'cost' } : block))
  const [reading, tables] = [readText({ front, blocks }), incomeTables(blocks)]
  const leftOut = reading.plan.budget?.leftOut ?? []
  const ids = new Set([
    ...incomeColumns(blocks),
    ...leftOut.flatMap(({ block, reason, hasEntry }) => (reason === 'income' && !hasEntry ? block : [])),
    ...sumsOfPlan(reading).flatMap(({ sum, role, shape, line }) =>
      role !== 'entry' && shape !== 'past' && shape !== 'rate' && tables.has(line.blocks[0]?.cell?.table)
        ? sum.block
        : [],
    ),
  ])
  return blocks.map((block) => (block.cell && ids.has(block.id) ? { ...block, row: 'income' } : block))
}
