/** Works out which of the table's columns a pasted sheet has, and whether its titles are among them. */
import { parseField } from '#shared/reading/reader/entries.ts'
import { parseMoney } from '#shared/reading/reader/values.ts'
import { PRINTED_WORDS } from '#shared/reading/table/printedRows.ts'
import { currentLanguage } from '../../../i18n/language.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { type DataColumn, dataColumns } from '../cursor.ts'
import type { ShownGroup, ShownRow } from '../rows.ts'
import { newRowIn } from '../useCellEditing.tsx'
import { typedForm } from './cellValues.ts'
import type { ClipboardSheet } from './clipboardFormats.ts'
import { commandWords } from './messages.ts'
import { type TableCommand, Refused } from './runCommand.ts'
import { columnName } from './setCells.ts'
import {
  type ColumnChoices,
  columnNamed,
  columnsUnder,
  HEADING_UNIT,
  isOtherHeader,
} from './sheetHeadings.ts'

/** A value is in its `typedForm`. */
export type PastedValue = { column: DataColumn; value: string }
/** `number` counts the pasted rows from 1. */
export type PastedRow = { number: number; title: string; values: readonly PastedValue[] }

/** It is not pasted unless it has a `column`. */
export type OtherColumn = { at: number; heading: string; column: DataColumn | undefined }

export type TitledSheet = {
  rows: PastedRow[]
  /** It is laid out like the exported 任务分解表, whose budgets are only the figures that count. */
  isExport: boolean
  /** The filled columns that do not have one of the table's own headings. */
  others: OtherColumn[]
  /** The sheet with such a column sent elsewhere. */
  withColumn: (at: number, column: DataColumn | null) => TitledSheet
}

/** The columns that a kind of row does not have. */
export const LACKING: Record<ShownRow['kind'], readonly DataColumn[]> = {
  goal: [],
  monthlyItem: ['target'],
  cost: ['target', 'time', 'owners'],
}

export const sheetWidth = (sheet: ClipboardSheet): number => Math.max(0, ...sheet.map(({ length }) => length))

export function checkWidth(sheet: ClipboardSheet, columns: readonly DataColumn[]): void {
  const width = sheetWidth(sheet)
  if (width > columns.length) throw new Refused(messagesNow(commandWords).tooWide(width, columns.length))
}

/** A sheet may have only the columns that its kind of row has. A copy of the screen has blanks in the others. */
function columnsFor(
  sheet: ClipboardSheet,
  shown: readonly DataColumn[],
  own: readonly DataColumn[],
): readonly DataColumn[] {
  if (own.length === shown.length || sheetWidth(sheet) > own.length) return shown
  const under = (column: DataColumn): string[] => sheet.flatMap((row) => row[shown.indexOf(column)] || [])
  const times = under('time')
  const fitsScreen =
    shown.every((column) => own.includes(column) || under(column).length === 0) &&
    (times.length === 0 || times.some((text) => parseField('monthlyItem', 'due', text))) &&
    !under('owners').some((text) => parseMoney(text))
  return fitsScreen ? shown : own
}

/** A merged time or owner holds for each of its rows. A merged sum is spent once. */
export function unmerged(sheet: ClipboardSheet, columns: readonly (DataColumn | undefined)[]): string[][] {
  const rows: string[][] = []
  const repeats = (at: number): boolean => columns[at] === 'time' || columns[at] === 'owners'
  for (const row of sheet)
    rows.push(row.map((text, at) => text ?? ((repeats(at) && rows.at(-1)?.[at]) || '')))
  return rows
}

/** A lone 内容 is a heading only at the top, since it may be a title too. */
function isHeader(row: ClipboardSheet[number], at: number, sheet: ClipboardSheet): boolean {
  const named = row.flatMap((text) => columnNamed(text) ?? [])
  return named.includes('title') && (named.length > 1 || (at === 0 && sheet.length > 1))
}

/** Reads the rows under these headings. Sorting may have moved the header itself among them. */
function readRows(
  command: TableCommand,
  sheet: ClipboardSheet,
  header: ClipboardSheet[number],
  chosen: ColumnChoices = new Map(),
): TitledSheet {
  const { typed } = command
  const headings = Array.from({ length: sheetWidth([header, ...sheet]) }, (_, at) => header[at]?.trim() ?? '')
  const columns = columnsUnder(headings, chosen)
  const serial = headings.findIndex((text) => Object.values(PRINTED_WORDS).some((own) => own.number === text))
  const [, unit = ''] = HEADING_UNIT.exec(headings[columns.indexOf('budget')] ?? '') ?? []
  const valueOf = (text: string, column: DataColumn): string => {
    const value = typedForm(text, column, typed)
    const isScaled = column === 'budget' && parseMoney(value, unit)?.value !== parseMoney(value)?.value
    return isScaled ? value + unit : value
  }
  const top = sheet.indexOf(header)
  const isEntry = (texts: string[], at: number): boolean => {
    const filled = texts.filter((text) => text.trim() !== '').length
    // An export has its groups' names and its totals under 序号, and its own name above the header.
    const isSum = serial >= 0 && !texts[columns.indexOf('title')]?.trim() && !Number(texts[serial])
    return at !== top && filled > (at < top ? 1 : 0) && !isSum && !isHeader(texts, at, sheet)
  }
  const entries = [...unmerged(sheet, columns).entries()].filter(([at, texts]) => isEntry(texts, at))
  const isOther = (at: number): boolean =>
    (columns[at] === undefined || !columnNamed(headings[at] ?? '')) &&
    at !== serial &&
    entries.some(([, texts]) => texts[at]?.trim())
  return {
    rows: entries.map(([at, texts]) => {
      const values = texts.flatMap((text, across) => {
        const column = columns[across]
        return column ? { column, value: valueOf(text, column) } : []
      })
      return { number: at + 1, title: values.find(({ column }) => column === 'title')?.value ?? '', values }
    }),
    isExport: serial >= 0,
    others: headings.flatMap((text, at) =>
      isOther(at) || chosen.has(at)
        ? { at, heading: text || messagesNow(commandWords).columnNumber(at + 1), column: columns[at] }
        : [],
    ),
    withColumn: (at, column) => {
      const kept = [...chosen].map(([own, one]) => [own, one === column ? null : one] as const)
      return readRows(command, sheet, header, new Map([...kept, [at, column]]))
    },
  }
}

/**
 * Null if the sheet has no titles. It has them under a heading, in a column that names the table's rows, or where it is
 * pasted at a title or at the ＋ of `group`.
 */
export function titledSheet(
  command: TableCommand,
  sheet: ClipboardSheet,
  group: ShownGroup | null,
): TitledSheet | null {
  const { grid, typed, table } = command
  const byTitle = new Map(table.map((row) => [typedForm(row.cells.title, 'title', typed), row]))
  const isRow = (texts: ClipboardSheet[number]): boolean =>
    texts.some((text) => text && byTitle.has(typedForm(text, 'title', typed)))
  // Only a caption may stand above a header in other words.
  const first = sheet.slice(0, -1).find((texts) => texts.filter(Boolean).length > 1)
  const header = sheet.find(isHeader) ?? (first && isOtherHeader(first) && !isRow(first) ? first : undefined)
  if (header) return readRows(command, sheet, header)
  const namedIn = (at: number): ShownRow[] =>
    sheet.flatMap((texts) => (texts[at] && byTitle.get(typedForm(texts[at], 'title', typed))) || [])
  const named = namedIn(0)
  const width = sheetWidth(sheet)
  const isNumbered = sheet.some(([first]) => Number(first) > 0)
  if (named.length === 0 && isNumbered && namedIn(1).length > 0) {
    const exported = dataColumns(table.some(({ cells }) => cells.target !== '')).map(columnName)
    return readRows(command, sheet, [PRINTED_WORDS[currentLanguage()].number, ...exported])
  }
  const { kind, columns: selected, cursor, rows: chosen } = grid.selection
  const left = kind === 'rows' && width === 1 ? cursor?.column : (selected[0] ?? cursor?.column)
  if (group === null && left !== 'title' && (width === 1 || named.length * 2 < sheet.length)) return null
  const kinds = (named.length > 0 ? named : group ? [newRowIn(group, typed.plan.lang)] : chosen).map(
    (row) => row.kind,
  )
  const own = grid.columns.filter((column) => kinds.some((one) => !LACKING[one].includes(column)))
  const columns = columnsFor(sheet, grid.columns, own)
  checkWidth(sheet, columns)
  return readRows(command, sheet, columns.map(columnName))
}
