/** The content of the 任务分解表, which Excel and Word share. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/sum.ts'
import { ceilingOf } from '#shared/reading/budget/schema.ts'
import { sumsOf, totalBudget } from '#shared/reading/budget/total.ts'
import { budgetLines, keptLines, leftOutNote } from '#shared/reading/budget/words.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { type Grouping, groupRows } from '#shared/reading/table/groups.ts'
import { excessOf, type TaskRow, type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import { groupName, TABLE_WORDS } from '#shared/reading/table/words.ts'
import { MATERIAL_NAMES } from '../papers/materials.ts'
import { columnWidth } from './characters.ts'
import { LABELS } from './labels.ts'
import { hasWorking, remarksOf } from './rows.ts'
import type { SheetTable } from './sheetTable.ts'
import { tableBlocksOf } from './tableBlocks.ts'
import { TASK_WORDS } from './taskWords.ts'

const COLUMNS = ['number', 'title', 'target', 'time', 'owners', 'budget', 'currency', 'notes'] as const
type Column = (typeof COLUMNS)[number]

/** In characters of a spreadsheet. An empty column leaves room for a pen. */
const WIDTHS = { page: 120, leastTitle: 28, least: 11, most: 16, mostNotes: 26 }

type Line = Partial<Record<Column, string | number>> & { isSum?: boolean; isLeftOut?: boolean }

/** The budget's words, unless the figure beside them says it all. */
function budgetNote(row: TaskRow, lang: Plan['lang'], budgeted: ReadonlySet<BlockId>): string {
  const { entry, cost, leftOut, cells, block } = row
  if (leftOut) return leftOutNote(leftOut, lang) + LABELS[lang].colon + cells.budget
  if (entry.kept) return cells.budget
  if (cost)
    return cost.comparator !== '=' || entry.amount?.per || hasWorking(cells.budget) ? cells.budget : ''
  const isShared = entry.amount && budgeted.has(block)
  return isShared ? TASK_WORDS[lang].sameBudget(cells.budget) : cells.budget
}

/** A line for each currency. */
function sumLines(name: string, sums: readonly Amount[], note: string, lang: Plan['lang']): Line[] {
  const [first, ...others] = sums.map((amount) => ({
    isSum: true,
    budget: ceilingOf(amount),
    currency: amount.unit,
    notes: amount.comparator === '=' ? '' : showAmount(amount, lang),
  }))
  const notes = [first?.notes, note].filter(Boolean).join(TASK_WORDS[lang].separator)
  return [{ ...first, isSum: true, number: name, notes }, ...others]
}

function linesOf(table: TaskTable, grouping: Grouping): Line[] {
  const { lang } = table
  const [words, { count, shared }] = [TASK_WORDS[lang], TABLE_WORDS[lang]]
  const budgeted = new Set(table.rows.flatMap(({ block, cost, leftOut }) => ((cost ?? leftOut) ? block : [])))
  const firstNumbers = new Map<TaskRow, number>()
  let number = 0
  const rowLine = (row: TaskRow): Line => {
    const { cells, cost, entry } = row
    const first = firstNumbers.get(row)
    firstNumbers.set(row, first ?? number + 1)
    const budget = budgetNote(row, lang, budgeted)
    const remarks = remarksOf(entry, lang).filter((remark) => !budget.includes(remark))
    const notes = first ? [words.repeats(first)] : [budget, ...remarks]
    return {
      ...cells,
      number: ++number,
      title: cells.title.replace(/\n\s+/gu, '\n'),
      time: [cells.time, cells.frequency].filter(Boolean).join(' '),
      budget: cost ? ceilingOf(cost) : '',
      currency: cost?.unit ?? '',
      notes: notes.filter(Boolean).join(words.separator),
      isLeftOut: !first && row.leftOut !== null,
    }
  }
  const lines = groupRows(table, grouping)
    .filter(({ rows }) => rows.length > 0)
    .flatMap((group) => [
      ...sumLines(
        words.counted(groupName(group, table, lang), count(group.rows.length)),
        group.sums,
        group.shared > 0 ? shared(group.shared) : '',
        lang,
      ),
      ...group.rows.map(rowLine),
    ])
  const total = words.counted(words.total, count(table.rows.length))
  return [...lines, ...sumLines(total, table.totals, number > table.rows.length ? words.once : '', lang)]
}

function statedLines(table: TaskTable): Line[] {
  const { stated, lang } = table
  if (stated === null) return []
  const words = TASK_WORDS[lang]
  const lines = sumLines(words.stated, [stated], '', lang)
  const excess = excessOf(table)
  if (excess === null) return lines
  const difference = { ...excess, value: Math.abs(excess.value) }
  return [...lines, ...sumLines(excess.value > 0 ? words.over : words.left, [difference], '', lang)]
}

/** `title` takes what the others leave of a landscape A4 page. */
function widthsOf(columns: readonly Column[], lines: readonly Line[]): number[] {
  const widths = columns.map((column) => {
    const values = lines.map((line) => (line.isSum && column === 'number' ? '' : line[column]))
    if (column === 'title') return 0
    const width = columnWidth(values, column === 'notes' ? WIDTHS.mostNotes : WIDTHS.most)
    if (column === 'number' || column === 'currency') return width
    // Thousands separators and cents widen a figure.
    return Math.max(WIDTHS.least, column === 'budget' ? width + 3 : width)
  })
  return widths.map((width) => width || Math.max(WIDTHS.leastTitle, WIDTHS.page - sum(widths)))
}

/** A row's own notes say why its budget was left out. */
function notesOf(plan: Plan, lines: readonly Line[]): string[] {
  const numbers = lines.flatMap(({ isLeftOut, number = '' }) => (isLeftOut ? number : []))
  const { sums, notes } = totalBudget(plan)
  const counted = notes.filter(({ reason }) => reason === 'minimum' || reason === 'reread')
  const [, ...others] = budgetLines({ sums, notes: counted }, plan.lang)
  return numbers.length > 0 ? [TASK_WORDS[plan.lang].leftOut(numbers), ...others] : others
}

export type TaskSheet = Required<Omit<SheetTable, 'title' | 'summary'>> & { count: number }

export function taskSheet(plan: Plan, document: RenderedDocument, grouping: Grouping): TaskSheet {
  const { lang } = plan
  const words = TASK_WORDS[lang]
  const table = taskTableOf(plan, tableBlocksOf(document, plan))
  const lines = [...linesOf(table, grouping), ...statedLines(table)]
  const [currency, second] = sumsOf([...table.totals, ...(table.stated ? [table.stated] : [])])
  const columns = COLUMNS.filter(
    (column) =>
      (column !== 'target' || table.rows.some(({ cells }) => cells.target)) &&
      (column !== 'currency' || second),
  )
  const { budget } = TABLE_WORDS[lang].columns
  const headings = {
    ...LABELS[lang].columns,
    ...TABLE_WORDS[lang].columns,
    number: words.number,
    budget: currency?.unit && !second ? words.counted(budget, currency.unit) : budget,
  }
  return {
    name: MATERIAL_NAMES[lang].tasks,
    count: table.rows.length,
    columns: columns.map((column) => headings[column]),
    widths: widthsOf(columns, [headings, ...lines]),
    rows: lines.map((line) => columns.map((column) => line[column] ?? '')),
    sums: {
      rows: lines.flatMap(({ isSum }, index) => (isSum ? index : [])),
      column: columns.indexOf('budget'),
    },
    notes: [...notesOf(plan, lines), ...keptLines(plan)],
  }
}
