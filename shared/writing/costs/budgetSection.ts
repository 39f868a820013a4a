/** Writes a line into the plan's budget section, and makes that section if there is none. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { balanceLines, sumShapeOf, sumsByCurrency } from '#shared/reading/reader/sums.ts'
import { endsSchedule, sectionKind } from '#shared/reading/reader/lines.ts'
import { isTotalRow, parseMoney } from '#shared/reading/reader/values.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import { endOf, bodyEndIndex, newHeading, sectionAround } from '../entries/addEntry.ts'
import { rewriteCell } from '../entries/editEntry.ts'
import { serialColumn } from '../schedule/serials.ts'
import { insertRow } from '../schedule/tableRows.ts'
import { cellBlocksOfTable } from '../change/tableCells.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'
import { isTotalOfLines, sumsOfPlan } from './sums.ts'

const HEADINGS: Record<Plan['lang'], string> = { 'zh-Hans': '经费预算', 'zh-Hant': '經費預算', en: 'Budget' }

/** A section about income, or about another year, takes no costs. */
const headsBudget = ({ level, text }: Block): boolean =>
  Boolean(level) && sectionKind(text) === 'budget' && !['income', 'past'].includes(sumShapeOf(text))

function addSection(copy: WorkingCopy): void {
  const closing = copy.first.plan.sections.find(({ level, kind }) => level === 1 && kind === 'closing')
  const end = closing ? copy.indexOf(closing.block) : bodyEndIndex(copy.blocks)
  const heading = newHeading(copy.newId(), HEADINGS[copy.first.plan.lang])
  copy.apply({ type: 'insert', blocks: [heading], before: copy.blocks[endOf(copy.blocks, end)]?.id ?? null })
}

/** The indexes of the budget section's blocks, after its heading. */
export function budgetRange({ blocks }: WorkingCopy): readonly [from: number, to: number] {
  const headings = blocks.filter(headsBudget)
  const heading = headings.find(({ level }) => level === 1) ?? headings[0]
  return heading ? sectionAround(blocks, blocks.indexOf(heading)) : [0, 0]
}

const isRemark = ({ kind, text }: Block): boolean =>
  kind === 'paragraph' && /^\D+[。.]$/u.test(text) && endsSchedule(text)

/** Where a new line ends the budget section: above the plan's closing remarks. */
export function endOfBudget(copy: WorkingCopy): number {
  const [from, to] = budgetRange(copy)
  const section = copy.blocks.slice(from, endOf(copy.blocks, to))
  return from + 1 + section.findLastIndex((block) => !isRemark(block))
}

const NAMES_AMOUNT = /金[额額]|[经經][费費]|[预預]算|amount|cost/iu

/**
 * Writes a cost into a budget table that has none to imitate: in an empty row, or in a new one before its total.
 * Returns the amount's cell, or null if the section has no such table.
 */
export function addToEmptyTable(
  copy: WorkingCopy,
  id: BlockId,
  title: string,
  amount: string,
): BlockId | null {
  const table = copy.blocks.slice(...budgetRange(copy)).find(({ cell }) => cell)?.cell?.table
  const [header = [], ...rows] = Map.groupBy(
    cellBlocksOfTable(copy.blocks, table),
    ({ cell }) => cell.row,
  ).values()
  const amounts = header.findLast(({ text }) => NAMES_AMOUNT.test(text))
  const titles = header.find((one) => one !== amounts && one.cell.column !== serialColumn(header))
  if (!amounts || !titles || header.some(({ text }) => sumShapeOf(text) === 'income')) return null
  const cellsIn = (row: readonly Block[]): (Block | undefined)[] =>
    [titles, amounts].map((one) => row.find(({ cell }) => cell?.column === one.cell.column))
  const total = rows.find((row) => row.some(({ text }) => isTotalRow(text)))
  const [name, figure] = cellsIn(
    rows.find((row) => row !== total && cellsIn(row).every((one) => one?.text === '')) ?? [],
  )
  if (name && figure) {
    rewriteCell(copy, name.id, title)
    rewriteCell(copy, figure.id, amount)
  } else
    insertRow(copy, titles, total?.[0]?.cell.row ?? rows.length + 1, (column) =>
      column === amounts.cell.column
        ? { id, text: amount }
        : { id: copy.newId(), text: column === titles.cell.column ? title : '' },
    )
  // A bare 0 is no sum, so it would not follow its parts as other totals do.
  const [, zero] = cellsIn(total ?? [])
  if (zero && copy.first.blocks.some((one) => one.id === zero.id && /^0(?:\.0+)?$/u.test(one.text))) {
    const column = cellBlocksOfTable(copy.blocks, table).filter(
      (one) => one.cell.column === amounts.cell.column && one.id !== zero.id,
    )
    const [sum] = sumsByCurrency(column.flatMap(({ text }) => parseMoney(text) ?? []))
    if (sum) rewriteCell(copy, zero.id, showAmount(sum, copy.first.plan.lang))
  }
  return figure?.id ?? id
}

/** Adds a paragraph at the section's start, or at its end but before its total or what is not yet allotted. */
export function addToBudgetSection(
  copy: WorkingCopy,
  id: BlockId,
  text: string,
  place: 'start' | 'end',
): void {
  if (!copy.blocks.some(headsBudget)) addSection(copy)
  const { blocks } = copy
  const [from, to] = budgetRange(copy)
  const totals = new Set(sumsOfPlan(copy.first).flatMap((one) => (isTotalOfLines(one) ? one.sum.block : [])))
  const [rest] = balanceLines(copy.first.plan, 'rest')
  const paragraphs = blocks.slice(from, to).filter(({ kind }) => kind === 'paragraph')
  const total =
    paragraphs.findLast((one) => totals.has(one.id)) ?? paragraphs.find((one) => one.id === rest?.block)
  const before = place === 'start' ? blocks[from] : (total ?? blocks[endOfBudget(copy)])
  const line: Block = { id, kind: 'paragraph', text, lead: null, tail: null }
  copy.apply({ type: 'insert', blocks: [line], before: before?.id ?? null })
}

/** Removes the heading of a budget section that has nothing left, if that ended at this index. */
export function removeEmptySection(copy: WorkingCopy, at: number): void {
  const { blocks } = copy
  const [heading, next] = [blocks[at - 1], blocks[at]]
  const isEmpty = at >= bodyEndIndex(blocks) || (next?.level ?? Infinity) <= (heading?.level ?? 0)
  if (heading && headsBudget(heading) && isEmpty) copy.apply({ type: 'remove', block: heading.id })
}
