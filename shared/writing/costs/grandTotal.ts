/** Makes the 合计 of a budget the plan's total, with a line above it for the tasks' costs if those come on top. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount } from '#shared/plan/plan.ts'
import { balanceLines, balanceOf } from '#shared/reading/reader/sums.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { Step } from '../change/change.ts'
import { type ReadText, WorkingCopy } from '../change/workingCopy.ts'
import { insertRow } from '../schedule/tableRows.ts'
import { balanceEdit, balanceWords } from './balance.ts'
import { colonFor, costTitleSpan, replacing, withValue } from './costWords.ts'
import { type PlacedSum, sumsOfPlan } from './sums.ts'

/** A total's own row may have merged cells, so a new row takes its columns from a cost's. */
function addTasksRow(copy: WorkingCopy, total: PlacedSum, title: string, tasks: Amount): boolean {
  const { first } = copy
  const own = copy.block(total.sum.block)
  const cellOf = (block: BlockId | undefined) => (block ? copy.block(block)?.cell : undefined)
  const model = sumsOfPlan(first).findLast(
    ({ role, sum }) => role === 'cost' && cellOf(sum.block)?.table === own?.cell?.table,
  )
  const [titleAt, amountAt] = [model && costTitleSpan(model)?.block, model?.sum.block].map(
    (id) => cellOf(id)?.column,
  )
  if (!own?.cell || titleAt === undefined) return false
  const figure = withValue(total.sum, tasks.value) ?? showAmount(tasks, first.plan.lang)
  const amount = titleAt === amountAt ? title + colonFor(title) + figure : figure
  insertRow(copy, own, own.cell.row, (column) => ({
    id: copy.newId(),
    text: column === amountAt ? amount : column === titleAt ? title : '',
  }))
  return true
}

/** False if the total shares a sentence with its parts, or is a row of plain text. */
function addTasksLine(copy: WorkingCopy, total: PlacedSum, tasks: Amount): boolean {
  const { title, quote } = balanceWords(copy.first, 'tasks', tasks)
  const own = copy.block(total.sum.block)
  if (own?.cell) return addTasksRow(copy, total, title, tasks)
  if (own === undefined || total.line.sums.length > 1 || total.line.isRow) return false
  const line = { id: copy.newId(), text: title + colonFor(title) + quote }
  if (own.list) {
    copy.apply({ type: 'insertItem', block: own.id, item: line })
    copy.apply({ type: 'moveBeside', block: line.id, place: 'before', other: own.id })
  } else if (own.kind === 'paragraph')
    copy.apply({
      type: 'insert',
      blocks: [{ ...line, kind: 'paragraph', lead: null, tail: null }],
      before: own.id,
    })
  else return false
  return true
}

/** None if the text's lines could not be made to add up to the `total`. */
export function grandTotalSteps(
  text: ReadText,
  line: PlacedSum,
  total: Amount,
  newId: () => BlockId,
): Step[] {
  const { plan } = text
  const copy = new WorkingCopy(text, newId)
  const figure = (total.valueMax === null && withValue(line.sum, total.value)) || showAmount(total, plan.lang)
  copy.apply(replacing(line.words, figure))
  const [tasks, known] = [balanceOf(plan)?.tasks, balanceLines(plan, 'tasks')]
  for (const edit of known.flatMap((one) => balanceEdit(text, one) ?? [])) copy.apply(edit)
  const isListed = known.length > 0 || !tasks?.value || addTasksLine(copy, line, tasks)
  return isListed ? copy.steps : []
}
