import { CsvError, parse } from 'csv-parse/browser/esm/sync'
import { langOf } from '#shared/plan/blocks/lang.ts'
import { columnsOf, isColumnName } from '../../reader/values.ts'
import { refusalOf, UnreadableFile } from '../decode.ts'
import type { DocumentText } from '../docx/document.ts'
import { isMarkdown } from '../markdown.ts'
import { type FileText, textOfString } from '../textToBlocks.ts'
import { DocumentBuilder, gridOf, type ImportGrid, MAX_IMPORTED_CELLS } from './builder.ts'
import { writeDecimalPoints } from './decimalCommas.ts'
import { mended } from './mended.ts'
import { writeSerialDates } from './serialDates.ts'
import { withTabTables } from './tabTables.ts'

const DELIMITERS = ['\t', ',', ';', '，', '；', '|', '｜']
const SAMPLE_LINES = 20
/** A line that tells Excel the delimiter. */
const DELIMITER_HINT = /^"?sep=(.)"?\n/u

function parseRows(text: string, delimiter: string): string[][] {
  try {
    const rows = parse(text, {
      delimiter,
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      to: MAX_IMPORTED_CELLS + 1,
    })
    if (rows.length > MAX_IMPORTED_CELLS) throw new UnreadableFile('too-many-cells')
    return rows
  } catch (cause) {
    throw cause instanceof CsvError ? new UnreadableFile('invalid-csv') : cause
  }
}

function isHeader(line: string, delimiter: string): boolean {
  if (line.length > 400 || !line.includes(delimiter)) return false
  const cells = line
    .replaceAll('"', '')
    .split(delimiter)
    .map((cell) => cell.trim())
  return columnsOf(cells.filter(isColumnName)) !== null
}

/** Delimited text has no number formats, so its dates and sums come as the spreadsheet held them. */
function gridOfValues(rows: readonly (readonly string[])[]): ImportGrid {
  const grid = gridOf(rows)
  writeSerialDates(grid, langOf(rows.slice(0, SAMPLE_LINES).flat()) === 'en')
  writeDecimalPoints(grid)
  return grid
}

/** Reads a .csv or .tsv file. Throws UnreadableFile. */
export function readCsv(source: string): DocumentText {
  const text = source.replace(/\r\n?/gu, '\n')
  const sample = text.split('\n', SAMPLE_LINES)
  const score = (delimiter: string): number =>
    sample.some((line) => isHeader(line, delimiter))
      ? SAMPLE_LINES + 1
      : sample.filter((line) => line.includes(delimiter)).length
  const [likeliest = ','] = DELIMITERS.toSorted((a, b) => score(b) - score(a))
  const builder = new DocumentBuilder()
  builder.addGrid(
    gridOfValues(parseRows(text.replace(DELIMITER_HINT, ''), DELIMITER_HINT.exec(text)?.[1] ?? likeliest)),
  )
  return builder.build()
}

/** The end of the table that starts at a line: the first line outside quotes with text and no delimiter. */
function tableEnd(
  lines: readonly string[],
  start: number,
  delimiter: string,
): { end: number; isClosed: boolean } {
  let isQuoted = false
  let end = start
  for (; end < lines.length; end++) {
    const line = lines[end] ?? ''
    if (!isQuoted && line.trim() !== '' && !line.includes(delimiter) && !line.startsWith('"')) break
    if (line.split('"').length % 2 === 0) isQuoted = !isQuoted
  }
  return { end, isClosed: !isQuoted }
}

/** The rows of a table that has the same number of cells in every row; null for anything else. */
function regularRows(text: string, delimiter: string): string[][] | null {
  try {
    const rows = parseRows(text, delimiter).filter((row) => row.join('').trim() !== '')
    return rows.length > 1 && rows.every(({ length }) => length === rows[0]?.length) ? rows : null
  } catch (cause) {
    if (cause instanceof UnreadableFile) return null
    throw cause
  }
}

/** Plain text with its tables of commas or bars; null if it has none. Prose has these too, so a known header is needed. */
function readTextTables(source: string): DocumentText | null {
  const lines = source.split(/\r?\n/u)
  const builder = new DocumentBuilder()
  let written = 0
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at] ?? ''
    const delimiter = DELIMITERS.find((one) => one !== '\t' && isHeader(line, one))
    if (delimiter === undefined) continue
    const { end, isClosed } = tableEnd(lines, at, delimiter)
    const rows = isClosed ? regularRows(lines.slice(at, end).join('\n'), delimiter) : null
    if (rows !== null) {
      builder.addText(lines.slice(written, at).join('\n'))
      builder.addGrid(gridOfValues(rows))
      written = end
    }
    at = end - 1
  }
  if (written === 0) return null
  builder.addText(lines.slice(written).join('\n'))
  return builder.build()
}

/** Reads plain text, Markdown or a JSON export, like `textOfString`, and finds the tables of plain text. */
export function textWithTables(text: string): FileText {
  const read = textOfString(text)
  if (!read.ok) return read
  try {
    const delimited = isMarkdown(text) ? null : readTextTables(read.document.text)
    return { ok: true, document: mended(withTabTables(delimited ?? read.document)) }
  } catch (cause) {
    return refusalOf(cause)
  }
}
