/** Turns the runs of tab-separated lines, or of one cell to a line, into tables. */
import { CELL_COLUMNS } from '#shared/plan/blocks/block.ts'
import { TABLE } from '../../reader/text.ts'
import { withoutLines } from '../collection.ts'
import { UnreadableFile } from '../decode.ts'
import type { ImportedCell } from '../docx/cell.ts'
import type { DocumentText } from '../docx/document.ts'
import { usedGridCells, type ImportGridCell, MAX_IMPORTED_CELLS } from './builder.ts'
import { cellRunAt } from './cellRun.ts'
import type { TextRow } from './lineCells.ts'
import { completeRows } from './shortRows.ts'
import { tableLength } from './tableEnd.ts'
import { type TabRowRun, runAt } from './tabRows.ts'

const isRegular = (all: ImportGridCell[][]): boolean => all.every(({ length }) => length === all[0]?.length)

/** Rows of several lengths that have equally many texts were lined up by typing more tabs. */
function withoutSpareTabs(rows: ImportGridCell[][]): ImportGridCell[][] {
  const packed = rows.map((row) => row.filter(({ text }) => text !== ''))
  return !isRegular(rows) && isRegular(packed) ? packed : rows
}

function tableOf(textRows: readonly TextRow[]): ImportedCell[][] {
  const rows = withoutSpareTabs(
    textRows.map((row) => row.map(({ words, marks }) => ({ text: words, marks }))),
  )
  const width = rows.reduce(
    (most, row) => Math.max(most, row.findLastIndex(({ text }) => text !== '') + 1),
    0,
  )
  if (width > CELL_COLUMNS || width * rows.length > MAX_IMPORTED_CELLS)
    throw new UnreadableFile('too-many-cells')
  return usedGridCells(
    completeRows(
      rows.map((row) => row.slice(0, width)),
      width,
    ),
  )
}

/** 注：…⇥⇥: a spreadsheet copies the lines below a table with its tabs. */
function withoutNotes({ rows, end }: TabRowRun, lines: readonly string[]): TabRowRun {
  const texts = rows.map((row) => row.map(({ words }) => words))
  const count = tableLength(texts, (at) => texts[at]?.length === 1 || texts[at]?.slice(1).join('') !== '')
  let last = end
  for (const [note = ''] of texts.slice(count).toReversed()) {
    last -= note.split('\n').length
    while (lines[last - 1]?.trim() === '') last -= 1
  }
  return { rows: rows.slice(0, count), end: last }
}

/** An exported file stays as it was written. Throws UnreadableFile. */
export function withTabTables<Text extends DocumentText>(document: Text): Text {
  if (document.isExport === true || document.planTag !== undefined) return document
  const texts = document.text.split('\n')
  const lines = texts.map((words, line) => ({ words, marks: document.marks?.get(line) ?? [] }))
  const marks = new Map(document.marks)
  const existing = document.tables.values()
  const tables: ImportedCell[][][] = []
  const removed: number[] = []
  let cells = document.tables.flat(2).length
  for (let at = 0; at < lines.length; at++) {
    if (texts[at] === TABLE) tables.push(existing.next().value ?? [])
    const run = cellRunAt(lines, at) ?? runAt(lines, at)
    const { rows, end } = withoutNotes(run, texts)
    const own = Array.from({ length: end - at }, (_, offset) => at + offset)
    if (rows.length > 0 && !own.some((line) => document.images?.has(line))) {
      tables.push(tableOf(rows))
      cells += tables.at(-1)?.flat().length ?? 0
      texts[at] = TABLE
      marks.delete(at)
      for (const line of own.slice(1)) removed.push(line)
    }
    at = Math.max(at, run.end - 1)
  }
  if (removed.length === 0) return document
  if (cells > MAX_IMPORTED_CELLS) throw new UnreadableFile('too-many-cells')
  return { ...document, ...withoutLines({ ...document, text: texts.join('\n'), tables, marks }, removed) }
}
