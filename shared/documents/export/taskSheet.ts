/** The content of the 任务分解表, which Excel and Word share. */
import { ceilingOf, type Plan } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { sumsByCurrency } from '#shared/reading/reader/sums.ts'
import { budgetSummaryLines, keptLines } from '#shared/reading/budget/words.ts'
import type { RenderedPlan } from '#shared/reading/paper/render.ts'
import { type AnnexIndex, asTyped, isCompactAnnex } from '#shared/reading/render/annex.ts'
import { renderedText } from '#shared/reading/render/walk.ts'
import { groupRows } from '#shared/reading/table/groups.ts'
import { PRINTED_WORDS, type PrintedRow, printedRows } from '#shared/reading/table/printedRows.ts'
import { type TaskRow, type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import { groupName, TABLE_WORDS } from '#shared/reading/table/words.ts'
import { MATERIAL_NAMES } from '../papers/materials.ts'
import { columnWidth } from './characters.ts'
import type { SheetGrouping } from './formats.ts'
import { LABELS } from './labels.ts'
import { remarksOf } from './rows.ts'
import type { Formula, SheetTable } from './sheetTable.ts'
import { tableBlocksOf } from './tableBlocks.ts'
import {
  closingSumLines,
  type TaskSheetColumn,
  COLUMNS,
  type TaskSheetLine,
  sumLines,
  undecidedNotes,
  withCount,
} from './taskSums.ts'
import { TASK_WORDS } from './taskWords.ts'

/** In characters of a spreadsheet. An empty column leaves room for a pen. */
const LANDSCAPE = { page: 120, number: 7, leastTitle: 28, least: 11, most: 16, mostNotes: 26 }
const PORTRAIT = { page: 88, number: 7, leastTitle: 24, least: 9, most: 12, mostNotes: 16 }

/** An annex leaves a place or a doubt to its plan's text. This table stands alone, so its notes have them. */
function rowLine(
  { cost, title, notes, ...printed }: PrintedRow,
  { entry }: TaskRow,
  lang: Plan['lang'],
): TaskSheetLine {
  const remarks = remarksOf(entry, lang).filter((remark) => !notes.includes(remark))
  return {
    ...printed,
    title: title.replace(/\n\s+/gu, '\n'),
    budget: cost ? ceilingOf(cost) : '',
    currency: cost?.unit ?? '',
    notes: [notes, ...remarks].filter(Boolean).join(PRINTED_WORDS[lang].separator),
  }
}

const keyOf = ({ block, kind, index }: AnnexIndex['rows'][number]): string => `${block} ${kind} ${index}`

function inAnnexOrder(rows: readonly TaskRow[], annex: AnnexIndex): TaskRow[] {
  const places = new Map(annex.rows.map((row, at) => [keyOf(row), at]))
  const placeOf = (row: TaskRow): number => places.get(keyOf(row)) ?? annex.rows.length
  return rows.toSorted((a, b) => placeOf(a) - placeOf(b))
}

/** The titles are taken from the paper, because an adopted plan keeps those that it was frozen with. */
function withAnnexTitles(table: TaskTable, { document, annex }: RenderedPlan): TaskTable {
  const printed = document.blocks.findLast((block) => block.type === 'table')
  if (!annex || !printed || !isCompactAnnex(printed)) return table
  const column = annex.columns.indexOf('title')
  const titles = new Map(annex.rows.map((row, at) => [keyOf(row), printed.rows[at + 1]?.[column]?.blocks]))
  const rows = table.rows.map((row) => {
    const title = titles.get(keyOf(row))
    return title ? { ...row, cells: { ...row.cells, title: renderedText(title) } } : row
  })
  return { ...table, rows }
}

/** Each entry is listed once, under its first month or owner. A second owner's heading refers to it. */
function groupLines(table: TaskTable, grouping: SheetGrouping, annex?: AnnexIndex): TaskSheetLine[] {
  const { lang } = table
  const groups = grouping === 'none' ? null : groupRows(table, grouping)
  const rows = annex
    ? inAnnexOrder(table.rows, annex)
    : (groups?.flatMap(({ counted }) => counted) ?? table.rows)
  const printed = printedRows(rows, lang)
  const lineOf = new Map(rows.map((row, at) => [row, printed[at] && rowLine(printed[at], row, lang)]))
  if (groups === null) return rows.flatMap((row) => lineOf.get(row) ?? [])
  return groups.flatMap((group) => {
    const counted = new Set(group.counted)
    const joined = group.kind === 'owner' ? group.rows.filter((row) => !counted.has(row)) : []
    if (counted.size + joined.length === 0) return []
    const lines = group.counted.flatMap((row) => lineOf.get(row) ?? [])
    const numbers = joined.map((row) => Number(lineOf.get(row)?.number)).sort((a, b) => a - b)
    const name = withCount(groupName(group, table, lang), counted.size, lang)
    const heading = numbers.length > 0 ? TASK_WORDS[lang].joins(name, numbers) : name
    return [...sumLines(heading, group.sums, lines, table), ...lines]
  })
}

function formulasOf(lines: readonly TaskSheetLine[]): Formula[] {
  const places = new Map(lines.map((line, index) => [line, index]))
  const rowsOf = (own: readonly TaskSheetLine[] = []): number[] =>
    own.flatMap((line) => places.get(line) ?? [])
  return lines.flatMap(({ terms, budget }, row) =>
    terms?.plus.length || terms?.minus?.length
      ? { row, plus: rowsOf(terms.plus), minus: rowsOf(terms.minus), isEmpty: budget === undefined }
      : [],
  )
}

/** `title` takes what the others leave of an A4 page. */
function widthsOf(
  columns: readonly TaskSheetColumn[],
  lines: readonly TaskSheetLine[],
  limits: typeof LANDSCAPE,
): number[] {
  const widths = columns.map((column) => {
    const values = lines.map((line) => (line.isSum && column === 'number' ? '' : line[column]))
    if (column === 'title') return 0
    const width = columnWidth(values, column === 'notes' ? limits.mostNotes : limits.most)
    if (column === 'number') return Math.max(limits.number, width)
    if (column === 'currency') return width
    // Thousands separators and cents widen a figure.
    return Math.max(limits.least, column === 'budget' ? width + 3 : width)
  })
  const titles = lines.map(({ title }) => title)
  const leastTitle = Math.max(limits.most, columnWidth(titles, limits.leastTitle))
  return widths.map((width) => width || Math.max(leastTitle, limits.page - sum(widths)))
}

/** Says which of an adopted plan's budgets were worked out again. */
function rereadLines(plan: Plan): string[] {
  const { sums, notes } = totalBudget(plan)
  return budgetSummaryLines(
    { sums, notes: notes.filter(({ reason }) => reason === 'reread') },
    plan.lang,
  ).slice(1)
}

export type TaskSheet = Required<Omit<SheetTable, 'title' | 'summary'>> & {
  count: number
  portraitWidths: number[]
}

export function taskSheet(rendered: RenderedPlan, group: SheetGrouping = 'none'): TaskSheet {
  const { plan, annex } = rendered
  const { lang } = plan
  const words = PRINTED_WORDS[lang]
  const read = taskTableOf(plan, tableBlocksOf(asTyped(rendered), plan))
  const table = withAnnexTitles(read, rendered)
  const grouped = groupLines(table, group, annex)
  const parts = group === 'none' ? grouped : grouped.filter(({ isSum }) => isSum)
  const lines = [...grouped, ...closingSumLines(table, plan, parts)]
  const sums = [...table.costs, ...table.income].map(({ amount }) => amount)
  const amounts = [...table.totals, ...sums, table.stated ?? []].flat()
  const [currency, second] = sumsByCurrency(amounts)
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
    budget: currency?.unit && !second ? words.aside(budget, currency.unit) : budget,
  }
  return {
    name: MATERIAL_NAMES[lang].tasks,
    count: table.rows.length + table.costs.length,
    columns: columns.map((column) => headings[column]),
    widths: widthsOf(columns, [headings, ...lines], LANDSCAPE),
    portraitWidths: widthsOf(columns, [headings, ...lines], PORTRAIT),
    rows: lines.map((line) => columns.map((column) => line[column] ?? '')),
    sums: {
      rows: lines.flatMap(({ isSum }, index) => (isSum ? index : [])),
      column: columns.indexOf('budget'),
      formulas: formulasOf(lines),
    },
    notes: [...undecidedNotes(plan), ...rereadLines(plan), ...keptLines(plan)],
  }
}
