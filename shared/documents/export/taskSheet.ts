/** The content of the 任务分解表, which Excel and Word share. */
import type { BlockId } from '#shared/plan/ids.ts'
import type { Amount, Plan } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/sum.ts'
import { ceilingOf } from '#shared/reading/budget/schema.ts'
import { currencyKey, sumsOf, totalBudget } from '#shared/reading/budget/total.ts'
import { budgetLines, keptLines, printedBudgetOf } from '#shared/reading/budget/words.ts'
import { showAmount } from '#shared/reading/render/notes.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { type Grouping, groupRows } from '#shared/reading/table/groups.ts'
import { excessOf, type TaskRow, type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import { groupName, TABLE_WORDS } from '#shared/reading/table/words.ts'
import { MATERIAL_NAMES } from '../papers/materials.ts'
import { columnWidth } from './characters.ts'
import { LABELS } from './labels.ts'
import { budgetText, remarksOf } from './rows.ts'
import type { Formula, SheetTable } from './sheetTable.ts'
import { tableBlocksOf } from './tableBlocks.ts'
import { TASK_WORDS } from './taskWords.ts'

const COLUMNS = ['number', 'title', 'target', 'time', 'owners', 'budget', 'currency', 'notes'] as const
type Column = (typeof COLUMNS)[number]

/** In characters of a spreadsheet. An empty column leaves room for a pen. */
const WIDTHS = { page: 120, leastTitle: 28, least: 11, most: 16, mostNotes: 26 }

type Line = Partial<Record<Column, string | number>> & {
  isSum?: boolean
  isLeftOut?: boolean
  /** The lines whose budgets this one adds, and those that it subtracts. */
  terms?: { plus: readonly Line[]; minus?: readonly Line[] }
}

/** What the figure in the column leaves unsaid of a bound or a range. */
function boundNote(amount: Amount, lang: Plan['lang']): string {
  const { bounds, range } = TASK_WORDS[lang]
  return amount.comparator === 'range' ? range(showAmount(amount, lang)) : bounds[amount.comparator]
}

/** What a budget's words say beside its figure, or all of them if it has none. */
function budgetNotes(
  { entry, cost, leftOut, block }: TaskRow,
  lang: Plan['lang'],
  budgeted: ReadonlySet<BlockId>,
): string[] {
  if (cost && !entry.kept) {
    const { sum: price, working } = printedBudgetOf(entry, lang)
    return [entry.amount?.per ? price : boundNote(cost, lang), working]
  }
  const words = budgetText(entry, lang)
  const isShared = !leftOut && !entry.kept && entry.amount && budgeted.has(block)
  return [isShared ? TASK_WORDS[lang].sameBudget(words) : words]
}

function rowLine(row: TaskRow, number: number, lang: Plan['lang'], budgeted: ReadonlySet<BlockId>): Line {
  const { cells, cost, entry } = row
  const { separator, comma } = TASK_WORDS[lang]
  const budget = budgetNotes(row, lang, budgeted)
  const remarks = remarksOf(entry, lang).filter((remark) => !budget.some((one) => one.includes(remark)))
  return {
    ...cells,
    number,
    title: cells.title.replace(/\n\s+/gu, '\n'),
    time: [cells.time, cells.frequency].filter(Boolean).join(comma),
    budget: cost ? ceilingOf(cost) : '',
    currency: cost?.unit ?? '',
    notes: [...budget, ...remarks].filter(Boolean).join(separator),
    isLeftOut: row.leftOut !== null,
  }
}

const isIn = ({ currency = '' }: Line, unit: string): boolean =>
  currencyKey(String(currency)) === currencyKey(unit)

/** A line for each currency. With only one in the plan, it also adds the `parts` that have no budget yet. */
function sumLines(
  name: string,
  sums: readonly Amount[],
  parts: readonly Line[],
  { totals }: TaskTable,
): Line[] {
  const lines = sums.map((amount): Line => ({
    isSum: true,
    budget: ceilingOf(amount),
    currency: amount.unit,
  }))
  const [first = { isSum: true }, ...others] = lines
  if (totals.length <= 1) return [{ ...first, number: name, terms: { plus: parts } }]
  for (const line of lines) line.terms = { plus: parts.filter((part) => isIn(part, String(line.currency))) }
  return [{ ...first, number: name }, ...others]
}

/** Each entry is listed once, under its first month or owner. A second owner's heading refers to it. */
function groupLines(table: TaskTable, grouping: Grouping): Line[] {
  const { lang } = table
  const [words, { count }] = [TASK_WORDS[lang], TABLE_WORDS[lang]]
  const budgeted = new Set(table.rows.flatMap(({ block, cost, leftOut }) => ((cost ?? leftOut) ? block : [])))
  const groups = groupRows(table, grouping)
  const numbers = new Map(groups.flatMap(({ counted }) => counted).map((row, index) => [row, index + 1]))
  return groups.flatMap((group) => {
    const counted = new Set(group.counted)
    const joined = group.kind === 'owner' ? group.rows.filter((row) => !counted.has(row)) : []
    if (counted.size + joined.length === 0) return []
    const lines = group.counted.map((row) => rowLine(row, numbers.get(row) ?? 0, lang, budgeted))
    const name = groupName(group, table, lang)
    const heading = [
      counted.size > 0 ? words.counted(name, count(counted.size)) : name,
      ...(joined.length > 0
        ? [words.joins(joined.map((row) => numbers.get(row) ?? 0).sort((a, b) => a - b))]
        : []),
    ]
    return [...sumLines(heading.join(words.comma), group.sums, lines, table), ...lines]
  })
}

/** The total, and the plan's stated budget with what is left of it. */
function totalLines(table: TaskTable, subtotals: readonly Line[]): Line[] {
  const { lang, rows, totals, stated } = table
  const words = TASK_WORDS[lang]
  const name = words.counted(words.total, TABLE_WORDS[lang].count(rows.length))
  const lines = sumLines(name, totals, subtotals, table)
  for (const [index, line] of lines.entries())
    line.notes = totals[index] ? boundNote(totals[index], lang) : ''
  if (stated === null) return lines
  const figure = { isSum: true, currency: stated.unit }
  const budget = {
    ...figure,
    number: words.stated,
    budget: ceilingOf(stated),
    notes: boundNote(stated, lang),
  }
  const excess = excessOf(table)?.value
  if (excess === undefined) return [...lines, budget]
  const [number, plus, minus] = excess > 0 ? [words.over, lines, [budget]] : [words.left, [budget], lines]
  return [...lines, budget, { ...figure, number, budget: Math.abs(excess), terms: { plus, minus } }]
}

function formulasOf(lines: readonly Line[]): Formula[] {
  const places = new Map(lines.map((line, index) => [line, index]))
  const rowsOf = (own: readonly Line[] = []): number[] => own.flatMap((line) => places.get(line) ?? [])
  return lines.flatMap(({ terms }, row) =>
    terms?.plus.length ? { row, plus: rowsOf(terms.plus), minus: rowsOf(terms.minus) } : [],
  )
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

/** The notes below the table. A budget that is left out has its words in its own row. */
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
  const grouped = groupLines(table, grouping)
  const lines = [
    ...grouped,
    ...totalLines(
      table,
      grouped.filter(({ isSum }) => isSum),
    ),
  ]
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
      formulas: formulasOf(lines),
    },
    notes: [...notesOf(plan, lines), ...keptLines(plan)],
  }
}
