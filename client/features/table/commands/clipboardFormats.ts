/** Cells in the formats that Excel and WPS put on the clipboard and take from it. */
import { z } from 'zod'
import { asSheetText, withoutTextMark } from '#shared/documents/export/formulas.ts'
import { parseUntrustedJson } from '#shared/plan/lib/parseJson.ts'
import { rowAt, TAB } from '#shared/reading/inputs/formats/lineCells.ts'
import { isHidden, visibleText } from '#shared/reading/inputs/html/visible.ts'
import { type SpannedCell, walkHtml } from '#shared/reading/inputs/html/walk.ts'
import { clipboardContent, isTooLong } from '../../../editor/paste/ordinaryPaste.ts'
import { MAX_PASTED_CELLS } from '../../../editor/paste/visibleHtml.ts'

/** A spreadsheet gets the `sum` in place of the words, so that it can add a column up. */
export type CopiedCell = { words: string; sum?: number }

/** Rows of cells. Null is a position that a merged cell above it covers. */
export type ClipboardSheet = (string | null)[][]

/** Carries the cells' words between task tables, so that a budget keeps its working: 100元×40人. */
const OWN_TYPE = 'application/x-gongni-cells'
const OwnCells = z.array(z.array(z.string()))

function plainCell({ words, sum }: CopiedCell): string {
  const text = sum?.toString() ?? asSheetText(words)
  return /["\t\n]/u.test(text) ? `"${text.replaceAll('"', '""')}"` : text
}

/** The number format `@` is Text, in which 3月8日 and 1-2 become no dates, and =1+1 no formula. */
function htmlCell({ words, sum }: CopiedCell): string {
  if (sum !== undefined) return `<td x:num>${sum}</td>`
  if (words === '') return '<td></td>'
  const text = words
    .replaceAll('&', '&amp;')
    .replaceAll('<', '&lt;')
    .replaceAll('\n', '<br style="mso-data-placement:same-cell">')
  return `<td x:str style='mso-number-format:"\\@"'>${text}</td>`
}

export function writeClipboard(data: DataTransfer, rows: readonly (readonly CopiedCell[])[]): void {
  const body = rows.map((row) => `<tr>${row.map(htmlCell).join('')}</tr>`).join('')
  const lines = rows.map((row) => row.map(plainCell).join('\t'))
  // A reader drops one line end, which would otherwise be an empty last row's.
  data.setData('text/plain', lines.join('\r\n') + (lines.at(-1) === '' ? '\r\n' : ''))
  data.setData(
    'text/html',
    `<html xmlns:x="urn:schemas-microsoft-com:office:excel"><meta charset="utf-8"><table>${body}</table></html>`,
  )
  data.setData(OWN_TYPE, JSON.stringify(rows.map((row) => row.map(({ words }) => words))))
}

const ownSheet = (json: string): ClipboardSheet | null =>
  parseUntrustedJson(OwnCells, json)?.map((row) => row.map(visibleText)) ?? null

/** Excel also spans text across the empty cells that it overflows, so the further columns of a cell are empty. */
function withoutSpans(rows: readonly SpannedCell[][]): ClipboardSheet {
  const sheet: ClipboardSheet = rows.map(() => [])
  for (const [top, cells] of rows.entries()) {
    let left = 0
    for (const { words, rows: height, columns: width } of cells) {
      while (sheet[top]?.[left] !== undefined) left += 1
      for (const [down, row] of sheet.slice(top, top + height).entries())
        for (let across = 0; across < width; across++)
          row[left + across] = down > 0 ? null : across > 0 ? '' : words
    }
  }
  return sheet
}

/** Null unless the HTML is one table and nothing else. */
function htmlSheet(html: string): ClipboardSheet | null {
  if (!/<table/iu.test(html)) return null
  const { lines, tables } = walkHtml(new DOMParser().parseFromString(html, 'text/html').body, {
    accept: (element) => !isHidden(element),
    isLayoutTable: () => false,
    landscape: [],
  })
  const [rows] = tables
  if (rows === undefined || lines.length > 1) return null
  const cells = rows.flat()
  return cells.length === 1 ? [cells.map(({ words }) => words)] : withoutSpans(rows)
}

/** A spreadsheet ends its last row with a line break too. */
function textSheet(text: string): ClipboardSheet {
  if (text === '') return []
  const lines = visibleText(text)
    .replace(/\n$/u, '')
    .split('\n')
    .map((words) => ({ words, marks: [] }))
  const sheet: ClipboardSheet = []
  for (let at = 0; at < lines.length && sheet.length <= MAX_PASTED_CELLS;) {
    const { cells, end } = rowAt(lines, at, TAB)
    sheet.push(cells.map(({ words }) => withoutTextMark(words)))
    at = end
  }
  return sheet
}

/** A figure as a column shows it, with any sign or unit around it: ¥1,235 or 1.23E+07. */
const SHOWN_FIGURE = /^(\D*?)(\d[\d,]*(?:\.(\d+))?(?:E([+-]\d+))?)(\D*)$/u

const valueOf = (digits = ''): number => Number(digits.replaceAll(',', ''))

/** `shown` with the figure of `plain`, if it is only a rounded form of that, or the ### of a narrow column. */
function unrounded(shown: string, plain: string): string {
  const [, , exact] = SHOWN_FIGURE.exec(plain.trim()) ?? []
  if (exact === undefined) return shown
  if (/^#+$/u.test(shown)) return plain
  const [, before, figure, decimals = '', exponent = 0, after] = SHOWN_FIGURE.exec(shown) ?? []
  // In units of the last digit that is shown.
  const error = Math.abs(valueOf(exact) - valueOf(figure)) / 10 ** (Number(exponent) - decimals.length)
  return figure !== undefined && Number(error.toFixed(6)) <= 0.5 ? `${before}${exact}${after}` : shown
}

/** Excel's HTML has a number as its column shows it, and the plain text has its value. */
function withExactNumbers(sheet: ClipboardSheet, text: string): ClipboardSheet {
  // A cell that begins with a quotation mark can make the text read as fewer cells.
  const unquoted = text.replace(/\r?\n$/u, '').split(/\r?\n/u)
  const plain = [textSheet(text), unquoted.map((line) => line.split('\t'))].find(
    (rows) => rows.length === sheet.length && rows.every((row, at) => row.length === sheet[at]?.length),
  )
  return sheet.map((row, down) =>
    row.map((shown, across) => shown && unrounded(shown, plain?.[down]?.[across] ?? '')),
  )
}

export type PastedSheet = { sheet: ClipboardSheet; isOwn: boolean }

/**
 * Null if there are too many cells. HTML comes before text, in which Excel does not escape a cell's own quotation marks.
 * The picture that it puts beside them is ignored.
 */
export function readClipboard(event: ClipboardEvent): PastedSheet | null {
  const content = clipboardContent(event)
  if (isTooLong(content)) return null
  const own = ownSheet(event.clipboardData?.getData(OWN_TYPE) ?? '')
  const html = own ? null : htmlSheet(content.html)
  const sheet = own ?? (html ? withExactNumbers(html, content.text) : textSheet(content.text))
  return sheet.flat().length > MAX_PASTED_CELLS ? null : { sheet, isOwn: own !== null }
}
