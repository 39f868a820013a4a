/** Adds an item to a schedule that is a table. */
import type { EditorState, Transaction } from '@tiptap/pm/state'
import { addRow, TableMap } from '@tiptap/pm/tables'
import type { Block } from '#shared/plan/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { monthOrder } from '#shared/plan/term.ts'
import { NODES } from '#shared/text/schema.ts'
import { cachedBlocks } from '../readings/blocks.ts'
import type { NewEntry } from '../readings/fixRequest.ts'
import type { TypedPlanState } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'

/** `month` is its row's, which the rows below may repeat, even if the task names another. */
type Task = { month: number | undefined; block: Block; cell: NonNullable<Block['cell']> }

/** The tasks of the table that holds `after`. Without that, those of the table with the most, unless items are blocks. */
function scheduleFor({ plan, text }: TypedPlanState, { after }: NewEntry): Task[] {
  const cells = new Map(Array.from(text.cells.keys(), (block) => [block.id, block]))
  const tasks = plan.monthly.flatMap((item) => {
    const block = cells.get(item.block)
    return block?.cell
      ? { month: text.cells.get(block)?.months[0] ?? item.months[0], block, cell: block.cell }
      : []
  })
  const tables = Map.groupBy(tasks, ({ cell }) => cell.table)
  if (after !== undefined) return tables.get(cells.get(after)?.cell?.table ?? -1) ?? []
  if (text.blocks.some(({ kind }) => kind === 'monthlyItem')) return []
  return [...tables.values()].toSorted((a, b) => b.length - a.length)[0] ?? []
}

/** The new row's index, and the task whose columns it takes. A row without a month goes last. */
function placeAmong(
  tasks: readonly Task[],
  month: number | undefined,
  order: readonly number[],
): { row: number; like: Task } | null {
  const rank = (own: number | undefined): number =>
    own === undefined ? Infinity : order.includes(own) ? order.indexOf(own) : order.length + own
  const before =
    tasks.findLast((task) => month !== undefined && task.month === month) ??
    tasks.findLast((task) => rank(task.month) <= rank(month))
  if (before) return { row: before.cell.row + (before.cell.rows ?? 1), like: before }
  return tasks[0] ? { row: tasks[0].cell.row, like: tasks[0] } : null
}

/**
 * The transaction that adds a row with this task, in a cell with the given id, and with its time if the row has a cell
 * of its own for that. Null if the plan keeps its items in no table.
 */
export function rowAddition(
  { doc, tr, schema }: EditorState,
  typed: TypedPlanState,
  entry: NewEntry,
  { id, task, time }: { id: BlockId; task: string; time: string },
): Transaction | null {
  const place = placeAmong(scheduleFor(typed, entry), entry.months[0], monthOrder(typed.plan))
  if (place === null) return null
  const { row, like } = place
  const index = doc.children.findIndex((node) =>
    cachedBlocks(node).some((block) => block.id === like.block.id),
  )
  const table = doc.child(index)
  const tableStart = doc.resolve(0).posAtIndex(index) + 1
  const timeCell = typed.text.cells.get(like.block)?.timeCell
  const timeColumn = cachedBlocks(table).find((block) => block.id === timeCell)?.cell?.column
  const map = TableMap.get(table)
  addRow(tr, { map, table, tableStart, left: 0, top: 0, right: map.width, bottom: map.height }, row)
  const grown = tr.doc.child(index)
  const now = TableMap.get(grown)
  // From the right, so that a filled cell moves none of those still to be filled.
  for (let column = now.width - 1; column >= 0; column--) {
    const at = now.map[row * now.width + column] ?? 0
    const cell = grown.nodeAt(at)
    if (cell === null || now.findCell(at).top !== row) continue
    const isTask = column === like.cell.column
    const words = isTask ? task : column === timeColumn ? time : ''
    const line = schema.node(NODES.paragraph, { id: newBlockId() }, words === '' ? [] : schema.text(words))
    const filled = schema.node(NODES.tableCell, { id: isTask ? id : newBlockId() }, line)
    tr.replaceWith(tableStart + at, tableStart + at + cell.nodeSize, filled)
  }
  return tr
}
