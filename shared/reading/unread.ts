import type { Block } from '../plan/block.ts'
import type { BlockId } from '../plan/ids.ts'
import { narrow } from '../plan/numerals.ts'
import type { Plan } from '../plan/plan.ts'
import { signedOnIn } from './front/front.ts'
import { cellsOfRow, isSchedule, layoutOf, tablesIn } from './items/tableLayout.ts'
import { columnOf, isTotalRow } from './items/tables.ts'
import { oneOf } from './patterns.ts'
import { monthHeadingOf } from './phrases/dates.ts'
import { hasStruck, withoutStruck } from './struck.ts'

/** Deliberately looser than the date grammar, since it looks for what that missed. */
const DATE_LIKE = oneOf(
  /[\d一二三四五六七八九十元正腊]\s{0,4}月/u,
  // 2026/3, 3/2026, 3.8：
  /(?<!\d)20\d\d[-./]\d\d?(?!\d)|\d[-./]20\d\d|^\d\d?[./]\d\d?[\s：:]/u,
  /第.{1,5}(?:[周週]|季度)/u,
)
/** Further into a line, a date is usually just mentioned. */
const MAX_DATE_OFFSET = 16

const hasDate = ({ text }: Block): boolean => DATE_LIKE.test(narrow(text.slice(0, MAX_DATE_OFFSET)))

type BlockTest = (block: Block) => boolean

function isSourceOf(readings: readonly { block: BlockId }[]): BlockTest {
  const ids = new Set(readings.map(({ block }) => block))
  return ({ id }) => ids.has(id)
}

function unreadCells(
  cells: readonly Block[],
  isRead: BlockTest,
  hasMonths: BlockTest,
  hasAmount: BlockTest,
): Block[] {
  const { grid, columns, firstDataRow } = layoutOf(cells)
  // A table that gave no dated item is one question, not one per row. Goals in its cells do not explain its dates.
  if (!cells.some(isSchedule(columns) ? isRead : hasMonths)) {
    const firstTime = isSchedule(columns) ? grid[firstDataRow]?.get(columns.indexOf('month')) : undefined
    const dated = firstTime?.text
      ? firstTime
      : cells.find((cell) => cell.text.length <= MAX_DATE_OFFSET && hasDate(cell) && !isRead(cell))
    return dated === undefined ? [] : [dated]
  }
  if (!isSchedule(columns)) return []
  return grid.slice(firstDataRow).flatMap((row) => {
    const [time, task] = [row.get(columns.indexOf('month')), row.get(columns.indexOf('task'))]
    if (time === undefined || task === undefined || time === task || task.text.trim().length < 2) return []
    const all = cellsOfRow(row)
    if (all.some(({ text }) => isTotalRow(text))) return []
    const isBlankOrHeader = (time.text.trim() === '' && !hasStruck(time)) || columnOf(time.text) === 'month'
    if (!isRead(task)) return isBlankOrHeader ? [] : [time]
    const amount = row.get(columns.indexOf('amount'))
    if (amount === undefined || amount === task) return []
    // Unreadable, or shared by several tasks: either way it is missing from the budget.
    return /[1-9１-９]/u.test(amount.text) && !hasAmount(task) ? [amount] : []
  })
}

/** Schedule lines and table cells that look like dated work but gave no dated item, and amounts that no item got. */
export function unreadBlocks(plan: Plan, written: readonly Block[]): Set<BlockId> {
  const blocks = withoutStruck(written)
  const dated = plan.monthly.filter(({ months, recurrence }) => months.length > 0 || recurrence !== null)
  const isRead = isSourceOf([...dated, ...plan.goals])
  const hasMonths = isSourceOf(dated.filter(({ months }) => months.length > 0))
  const hasAmount = isSourceOf(plan.monthly.filter(({ amount }) => amount !== null))
  const sections = new Map(plan.sections.map((section) => [section.block, section]))
  const unread = tablesIn(blocks).flatMap((cells) => unreadCells(cells, isRead, hasMonths, hasAmount))
  let scheduleLevel: number | null = null
  for (const block of blocks) {
    const section = sections.get(block.id)
    if (section !== undefined && section.level <= (scheduleLevel ?? Infinity))
      scheduleLevel = section.kind === 'schedule' ? section.level : null
    const isLine = block.kind === 'paragraph' || block.kind === 'listItem'
    if (scheduleLevel === null || !isLine || isRead(block) || !hasDate(block)) continue
    const { text } = block
    const hasTask = text.length - (monthHeadingOf(text)?.length ?? 0) > 2
    if (hasTask && signedOnIn([text]) === null) unread.push(block)
  }
  return new Set(unread.map(({ id }) => id))
}
