// The other entries compress in `blob:` workers, which the page's content security policy blocks.
import writeExcelFile, {
  type Cell,
  type CellObject,
  type Feature,
  type FileContent,
  type Row,
  type SheetOptions,
} from 'write-excel-file/universal-single-thread'
import type { Plan } from '#shared/plan/plan.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { type BudgetEntry, totalBudget, uncountedSums } from '#shared/reading/budget/total.ts'
import { moneySummaryLines } from '#shared/reading/budget/incomeWords.ts'
import { keptLines, PRINTED_SUMS } from '#shared/reading/budget/words.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { type Adoption, adoptionLines } from './adoption.ts'
import { columnWidth, printable, textWidth } from './characters.ts'
import { LABELS } from './labels.ts'
import {
  type ExportColumn,
  costRow,
  goalRow,
  incomeRow,
  itemRow,
  type SheetRow,
  withNumericAmount,
  withWrittenDeadline,
} from './rows.ts'
import type { SheetTable } from './sheetTable.ts'
import { sumFormulas } from './xlsxFormulas.ts'

type Sheet = SheetOptions<FileContent> & Pick<SheetTable, 'sums'> & { data: Row[] }

const GOAL_COLUMNS: readonly ExportColumn[] = [
  'text',
  'metric',
  'target',
  'unit',
  'deadline',
  'owners',
  'notes',
  'amount',
  'time',
  'title',
  'currency',
]
const ITEM_COLUMNS: readonly ExportColumn[] = [
  'deadline',
  'text',
  'time',
  'owners',
  'amount',
  'unit',
  'notes',
  'title',
  'currency',
]

const COST_COLUMNS: readonly ExportColumn[] = ['text', 'amount', 'currency', 'notes']
const INCOME_COLUMNS: readonly ExportColumn[] = ['text', 'income', 'currency', 'notes']

/** The width in characters beyond which a column's text wraps. */
const MAX_WIDTHS: Partial<Record<ExportColumn, number>> = { text: 38, title: 28, notes: 20 }
const MAX_WIDTH = 14
/** In points. */
const LINE_HEIGHT = 15
const MAX_ROW_HEIGHT = 409

/** Excel reports a file with a longer cell as damaged. */
const MAX_CELL_LENGTH = 32_767

const STYLE = { wrap: true, alignVertical: 'center', borderStyle: 'thin', borderColor: '#999999' } as const
const BOLD = { fontWeight: 'bold' } as const
const HEADER_STYLE = { ...BOLD, align: 'center', backgroundColor: '#EEEEEE' } as const
const SUM_STYLE = { backgroundColor: '#F6F6F6' } as const

function cell(value: string | number = ''): CellObject {
  if (value === '') return STYLE
  if (typeof value === 'number') return { ...STYLE, type: Number, value }
  const text = value.length > MAX_CELL_LENGTH ? `${value.slice(0, MAX_CELL_LENGTH - 1)}…` : value
  // The text format keeps "=…" from becoming a formula when the cell is edited.
  return { ...STYLE, type: String, format: '@', value: printable(text) }
}

/** Sets the height, because not every viewer fits a row to its wrapped text. */
function rowCells(values: readonly (string | number | undefined)[], widths: readonly number[]): CellObject[] {
  const lines = widths.map((width, column) => {
    const ems = (width - 1) / 2
    const paragraphs = String(values[column] ?? '').split('\n')
    return paragraphs.reduce((sum, text) => sum + Math.max(1, Math.ceil(textWidth(text) / ems)), 0)
  })
  const height = Math.min(MAX_ROW_HEIGHT, (Math.max(...lines) + 0.4) * LINE_HEIGHT)
  return values.map((value) => ({ ...cell(value), height }))
}

const asHeader = (cells: CellObject[]): CellObject[] =>
  cells.map((header) => ({ ...header, ...HEADER_STYLE }))

/** A workbook with one sheet of monthly items and one of goals, then one each of any costs and income, then any further `tables`. */
export async function writeXlsx(
  plan: Plan,
  adoption?: Adoption,
  tables: readonly SheetTable[] = [],
  locale?: string,
): Promise<Uint8Array> {
  const { lang, goals, monthly } = plan
  const labels = LABELS[lang]
  const budget = totalBudget(plan)
  // The last notes are those of the sums without a row.
  const unnamed = Math.max(0, uncountedSums(plan).length - PRINTED_SUMS)
  const totalLines = moneySummaryLines(plan, lang, budget).slice(0, 1 + budget.notes.length - unnamed)
  // An empty row keeps the notes out of sorting and filtering.
  const note = [
    [...totalLines, ...keptLines(plan)],
    adoption ? adoptionLines(adoption, lang, locale) : [],
  ].flatMap((lines) =>
    lines.length > 0 ? [[], ...lines.map((line) => [printable(line.slice(0, MAX_CELL_LENGTH))])] : [],
  )
  const sheet = (name: string, columns: readonly ExportColumn[], rows: readonly SheetRow[]): Sheet => {
    const widths = columns.map((column) =>
      columnWidth(
        [labels.columns, ...rows].map((row) => row[column]),
        MAX_WIDTHS[column] ?? MAX_WIDTH,
      ),
    )
    const cellsOf = (row: SheetRow): CellObject[] =>
      rowCells(
        columns.map((column) => row[column]),
        widths,
      )
    return {
      sheet: name,
      orientation: 'landscape',
      stickyRowsCount: 1,
      columns: widths.map((width) => ({ width })),
      data: [asHeader(cellsOf(labels.columns)), ...rows.map(cellsOf), ...note],
    }
  }
  const rowOf = (entry: BudgetEntry): SheetRow => {
    const row = 'task' in entry ? itemRow(entry, plan, budget.costs) : goalRow(entry, plan, budget.costs)
    return withNumericAmount(withWrittenDeadline(row, entry, lang), lang)
  }
  const [itemRows, goalRows] = [monthly.map(rowOf), goals.map(rowOf)]
  const sheets = [sheet(labels.monthly, ITEM_COLUMNS, itemRows), sheet(labels.goals, GOAL_COLUMNS, goalRows)]
  // Open on a sheet that has rows.
  if (itemRows.length === 0) sheets.reverse()
  if (plan.costs) {
    const rows = plan.costs.map((cost) => costRow(cost, lang))
    const place = itemRows.length + goalRows.length === 0 ? 0 : sheets.length
    sheets.splice(place, 0, sheet(TABLE_WORDS[lang].costs, COST_COLUMNS, rows))
  }
  if (plan.income) {
    const rows = plan.income.map((one) => incomeRow(one, lang))
    sheets.push(sheet(labels.columns.income, INCOME_COLUMNS, rows))
  }
  return writeWorkbook([...sheets, ...tables.map(tableSheet)], lang)
}

/** Keeps the cents of a sum that has any, and shows no point otherwise. A word such as 待定 lines up with the figures. */
const asMoney = (money: CellObject): CellObject =>
  typeof money.value === 'number'
    ? { ...money, format: Number.isInteger(money.value) ? '#,##0_)' : '#,##0.00_)' }
    : { ...money, ...(money.value !== undefined && { align: 'right' }) }

/** Makes the library write a cell for a sum that has no figures yet. `sumFormulas` empties it. */
const EMPTY_SUM = { type: Number, value: 0, format: '#,##0_)' } as const

function bodyRows({ rows, widths, sums }: SheetTable): Row[] {
  if (sums === undefined) return rows.map((row) => rowCells(row, widths))
  const { column } = sums
  const isSum = new Set(sums.rows)
  const hasFormula = new Set(sums.formulas.map(({ row }) => row))
  const sumWidths = widths.with(0, sum(widths.slice(0, column)))
  return rows.map((row, index) =>
    rowCells(row, isSum.has(index) ? sumWidths : widths).map((plain, at): Cell => {
      const money =
        hasFormula.has(index) && plain.value === undefined ? { ...plain, ...EMPTY_SUM } : asMoney(plain)
      const own = at === column ? money : plain
      if (!isSum.has(index)) return at === 0 ? { ...own, align: 'center' } : own
      if (at > 0 && at < column) return null
      return { ...own, ...SUM_STYLE, ...(at <= column && BOLD), ...(at === 0 && { columnSpan: column }) }
    }),
  )
}

function tableSheet(table: SheetTable): Sheet {
  const { title, name = title, summary, columns, widths, notes = [] } = table
  /** Across all columns, in a font of `scale` times the usual size. */
  const line = (
    text: string,
    style: Pick<CellObject, 'fontWeight' | 'align' | 'fontSize'> = {},
    scale = 1,
  ): Row =>
    rowCells([text], [sum(widths) / scale]).map(({ height = 0, ...own }) => ({
      ...own,
      borderStyle: undefined,
      borderColor: undefined,
      columnSpan: columns.length,
      height: Math.min(MAX_ROW_HEIGHT, height * scale),
      ...style,
    }))
  const head = [
    line(title, { ...BOLD, align: 'center', fontSize: 16 }, 1.5),
    ...summary.map((text) => line(text)),
    asHeader(rowCells(columns, widths)),
  ]
  const foot = notes.length > 0 ? [[], ...notes.map((text) => line(text))] : []
  return {
    sheet: name,
    sums: table.sums,
    orientation: 'landscape',
    stickyRowsCount: head.length,
    columns: widths.map((width) => ({ width })),
    data: [...head, ...bodyRows(table), ...foot],
  }
}

export const writeTablesXlsx = (tables: SheetTable[], lang: Plan['lang']): Promise<Uint8Array> =>
  writeWorkbook(tables.map(tableSheet), lang)

/** Shrinks a sheet that is too wide for the page when it is printed. */
const FIT_TO_WIDTH: Feature<string | FileContent> = {
  files: {
    transform: {
      'xl/worksheets/sheet{id}.xml': {
        transform: (xml) =>
          xml
            .replace(/<worksheet[^>]*>/u, '$&<sheetPr><pageSetUpPr fitToPage="1"/></sheetPr>')
            .replace('<pageSetup ', '$&fitToHeight="0" '),
      },
    },
  },
}

/** Repeats each sheet's header, which is its last frozen row, on every printed page. */
function printTitles(sheets: readonly Sheet[]): Feature<string | FileContent> {
  const transform = (xml: string): string => {
    const names = Array.from(xml.matchAll(/<sheet [^>]*name="([^"]*)"/gu), ([, name = ''], index) => {
      const row = sheets[index]?.stickyRowsCount ?? 1
      const range = `'${name.replace(/'|&apos;/gu, "''")}'!$${row}:$${row}`
      return `<definedName name="_xlnm.Print_Titles" localSheetId="${index}">${range}</definedName>`
    })
    return xml.replace('<definedNames/>', () => `<definedNames>${names.join('')}</definedNames>`)
  }
  return { files: { transform: { 'xl/workbook.xml': { transform } } } }
}

async function writeWorkbook(sheets: Sheet[], lang: Plan['lang']): Promise<Uint8Array> {
  const bytes = await writeExcelFile(sheets, {
    fontFamily: lang === 'en' ? 'Calibri' : '宋体',
    fontSize: 11,
    features: [FIT_TO_WIDTH, printTitles(sheets), sumFormulas(sheets)],
  }).toArrayBuffer()
  return new Uint8Array(bytes)
}
