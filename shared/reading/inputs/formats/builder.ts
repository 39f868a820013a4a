import { CELL_COLUMNS, type HeadingLevel } from '#shared/plan/blocks/block.ts'
import { type Layout, pageField } from '#shared/plan/blocks/layout.ts'
import { type Mark, type MarkedText, splitMarkedLines, trimMarkedText } from '#shared/plan/blocks/marks.ts'
import { TABLE } from '../../reader/text.ts'
import { UnreadableFile } from '../decode.ts'
import { type ImportedCell, withShares } from '../docx/cell.ts'
import { documentOfLines, type DocumentText } from '../docx/document.ts'
import { mergedRows, type RawCell } from '../docx/mergedCells.ts'
import { MAX_PARAGRAPHS } from '../importLimit.ts'
import { Omissions } from '../omissions.ts'
import { tableLength } from './tableEnd.ts'

/** Every cell becomes a block of the editor. */
export const MAX_IMPORTED_CELLS = 50_000

/** A position in a grid. A merged cell is the same object in every position that it covers. */
export type ImportGridCell = { text: string; marks?: readonly Mark[] }
export type ImportGrid = readonly (readonly (ImportGridCell | undefined)[] | undefined)[]

export const gridOf = (rows: readonly (readonly string[])[]): ImportGrid =>
  rows.map((row) => row.map((text) => ({ text })))

const textOf = (cell: ImportGridCell | undefined): string =>
  cell?.text.replace(/\r\n?/gu, '\n').replaceAll(TABLE, '').trim() ?? ''
const wordsOf = (cell: ImportGridCell | undefined): MarkedText =>
  cell?.marks?.length
    ? trimMarkedText({ words: cell.text, marks: cell.marks })
    : { words: textOf(cell), marks: [] }
const filled = (row: ImportGrid[number] = []): string[] =>
  [...new Set(row)].map(textOf).filter((text) => text !== '')

/** Separates a title, which is alone in the first row with any text, from the rows below it. */
export function splitTitle(grid: ImportGrid): { title: string; rest: ImportGrid } {
  const rows = grid.filter((row) => filled(row).length > 0)
  const [title = '', ...others] = filled(rows[0])
  return others.length === 0 ? { title, rest: rows.slice(1) } : { title: '', rest: rows }
}

/** The cells of the columns that hold any text. */
export function usedGridCells(rows: ImportGrid, shares?: readonly number[]): ImportedCell[][] {
  const used = new Set(
    rows.flatMap((row = []) => row.flatMap((cell, at) => (textOf(cell) === '' ? [] : [at]))),
  )
  if (used.size > CELL_COLUMNS || used.size * rows.length > MAX_IMPORTED_CELLS)
    throw new UnreadableFile('too-many-cells')
  const columns = [...used].sort((a, b) => a - b)
  const merged = mergedRows(
    rows.map((row = [], index) => {
      const cells: RawCell[] = []
      for (const [at, column] of columns.entries()) {
        const cell = row[column]
        const last = cells.at(-1)
        const isBelow = cell !== undefined && rows[index - 1]?.[column] === cell
        if (last !== undefined && cell !== undefined && row[columns[at - 1] ?? -1] === cell) last.columns += 1
        else cells.push({ columns: 1, isBelow, isBehind: false, words: wordsOf(isBelow ? undefined : cell) })
      }
      return { before: 0, cells }
    }),
  )
  return withShares(merged, shares && columns.flatMap((column) => shares[column] ?? []))
}

/** Builds the lines and tables of a document. Throws UnreadableFile. */
export class DocumentBuilder {
  readonly omissions = new Omissions()
  private readonly lines: (MarkedText & Layout)[] = []
  private readonly tables: ImportedCell[][][] = []
  private readonly headings = new Map<number, HeadingLevel>()
  private cells = 0
  /** The next line starts a page. */
  page: Layout['page']

  private addLine(line: MarkedText & Layout): void {
    this.lines.push({ ...line, ...pageField(this.page) })
    this.page = undefined
  }

  addText(
    text: string,
    level?: HeadingLevel,
    { marks = [], ...layout }: Layout & { marks?: readonly Mark[] } = {},
  ): void {
    if (text.trim() === '') return
    if (level !== undefined) this.headings.set(this.lines.length, level)
    for (const line of splitMarkedLines({ words: text.replaceAll(TABLE, '').trimEnd(), marks }))
      this.addLine({ ...line, ...layout })
    if (this.lines.length > MAX_PARAGRAPHS) throw new UnreadableFile('too-long')
  }

  addTable(grid: ImportGrid, shares?: readonly number[]): void {
    const table = usedGridCells(
      grid.filter((row) => filled(row).length > 0),
      shares,
    )
    this.cells += table.flat().length
    if (this.cells > MAX_IMPORTED_CELLS) throw new UnreadableFile('too-many-cells')
    this.tables.push(table)
    this.addLine({ words: TABLE, marks: [] })
  }

  /** Drops empty rows and columns. Single cells above and below the table, such as a title, become lines. */
  addGrid(grid: ImportGrid, shares?: readonly number[]): void {
    const rows = grid.filter((row) => filled(row).length > 0)
    const start = rows.findIndex((row) => filled(row).length > 1)
    const left = rows[start]?.findIndex((cell) => textOf(cell) !== '') ?? 0
    const texts = rows.map((row = []) => Array.from(row.slice(left), textOf))
    const isFull = (at: number): boolean => filled(rows[at]).length > 1 || textOf(rows[at]?.[left]) === ''
    const end = start < 0 ? 0 : tableLength(texts, isFull)
    if (start >= 0) {
      for (const row of rows.slice(0, start)) this.addText(filled(row).join(''))
      this.addTable(rows.slice(start, end), shares)
    }
    for (const row of rows.slice(end)) this.addText(filled(row).join(''))
  }

  build(): DocumentText {
    if (this.lines.length === 0) throw new UnreadableFile(this.omissions.has('image') ? 'picture' : 'empty')
    return documentOfLines(this.lines, this.tables, this.headings, this.omissions)
  }
}
