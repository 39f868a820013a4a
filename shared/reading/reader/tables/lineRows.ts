/** Reads an item block that is a table's row in plain text. Its cells go to the reader of real tables. */
import type { Block, ColumnRole } from '#shared/plan/blocks/block.ts'
import type { GoalReading } from '../goals/goals.ts'
import { amountIn } from '../phrases/amounts.ts'
import { whenOf } from '../phrases/when.ts'
import { goalsInCell, itemInRow } from './cellItems.ts'
import { rowContexts } from './cells.ts'
import { saysPending, type ItemContext, type ItemReading } from '../items/items.ts'
import { alignedCells, cellsIn, columnRoleOf, EMPTY_CELL, includesTimeCell } from '../phrases/columnNames.ts'

/** The cells of a row whose month cell is the block's month heading. A time without a month (每季度) stays in its text. */
function cellsAfterTime(text: string, columns: readonly ColumnRole[], months: readonly number[]): string[] {
  const month = columns.indexOf('month')
  const count = columns.length - month - 1
  const [split, lines, spaced] = [cellsIn(text), text.split('\n'), text.trim().split(/[ \u3000]/u)]
  // Blank lines and single spaces separate cells only if the count then fits.
  const fitsSpaced = split.length === 1 && spaced.length <= count
  const cells = lines.length > split.length && lines.length === count ? lines : fitsSpaced ? spaced : split
  // 月份 | 工作: with two columns, spaces separate tasks within one cell.
  if (cells.length < 2 || (columns.length === 2 && !/[|｜\t\n]/u.test(text))) return []
  const [first = ''] = cells
  const hasTime = (cells.length > count || first.trim().length <= 4) && whenOf(first)?.months.length === 0
  const all = hasTime ? cells : [months.length === 1 ? `${months[0]}月` : '全年', ...cells]
  return columns.map((_, at) => all[at - month]?.trim() ?? '')
}

/** Null if the text has no cell with a task. */
export function readLineRow(
  block: Block,
  text: string,
  heading: ItemContext,
  columns: readonly ColumnRole[],
): { item: ItemReading; goals: GoalReading[] } | null {
  const hasTime = includesTimeCell(text, columns)
  const texts = hasTime ? alignedCells(text, columns) : cellsAfterTime(text, columns, heading.months)
  // A row that lacks its time is read as one that has no month on purpose.
  const cells = texts.map((own, at): Block => ({
    id: block.id,
    kind: 'cell',
    text: own || (hasTime && columns[at] === 'month' ? '全年' : ''),
  }))
  const grid = [new Map(), new Map(cells.entries())]
  const task = cells[columns.indexOf('task')]
  const row =
    task && rowContexts({ grid, header: 0, firstDataRow: 1, columns, isSchedule: true }, '').get(task)
  if (!row || !task || EMPTY_CELL.test(task.text)) return null
  const isOwnTime = row.months.length > 0 && (hasTime || row.months.every((m) => heading.months.includes(m)))
  const time = isOwnTime ? { part: row.part ?? heading.part } : heading
  const context = {
    ...row,
    ...time,
    pending: saysPending(text),
    words: text.includes(row.words) ? row.words : '',
  }
  const item = itemInRow(task.text, context, true)
  const remark = texts.find((cell) => cell !== task.text && columnRoleOf(cell) === 'amount') ?? ''
  const goal = texts[columns.indexOf('goal')] ?? ''
  const at = text.indexOf(goal)
  const goals = goalsInCell(goal, { ...context, holds: 'goals' })
  return {
    item: {
      ...item,
      amount: item.amount ?? (item.words?.budget ? null : amountIn(remark)),
      start: 0,
      end: text.length,
    },
    goals: goals.map((one) => ({ ...one, start: one.start + at, end: one.end + at })),
  }
}
