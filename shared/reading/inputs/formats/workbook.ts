/** Turns the sheets of an .xlsx or .xls into a document's lines and tables. */
import { langOf } from '#shared/plan/blocks/lang.ts'
import { BUDGET_NOTE, PAGE_NUMBER } from '../exportMarks.ts'
import type { Omissions } from '../omissions.ts'
import { type DocumentBuilder, type ImportGrid, splitTitle } from './builder.ts'
import { cellText, type WorkbookValue } from './cellText.ts'
import { writeSerialDates } from './serialDates.ts'
import type { SheetLayout } from './sheetLayout.ts'

/** `sheet` is the name on its tab. */
export type WorkbookSheet = { sheet: string; data: WorkbookValue[][]; layout: SheetLayout }

const SAMPLE_ROWS = 40
const NOTES_TAB = /[说說]明$|[备備][注註]$|[须須]知$|^(?:notes?|read ?me|instructions)$/iu
const DEFAULT_TAB = /^(?:Sheet|工作表)\s?\d+$/u
const PLAN_TITLE = /计划|計[劃畫]|要[点點]|\bplan\b/iu

function sheetGrid({ data, layout }: WorkbookSheet, omissions: Omissions, isEnglish: boolean): ImportGrid {
  const grid = data.map((values, row) =>
    values.map((value, column) => {
      const style = layout.styleAt(row, column)
      const text = cellText(value, style?.format, isEnglish)
      // Read again, an export's total would be added to the budgets that it sums.
      if (column === 0 && BUDGET_NOTE.test(text)) return { text: '' }
      const omitted =
        text === '' ? null : layout.isHidden(row, column) ? 'hidden' : style?.isStruck ? 'struck' : null
      if (omitted !== null) omissions.add(omitted, `${text} `)
      return { text: omitted === null ? text : '' }
    }),
  )
  for (const { first, last } of layout.merges) {
    const cell = grid[first.row]?.[first.column]
    if (cell !== undefined)
      for (const row of grid.slice(first.row, last.row + 1)) row.fill(cell, first.column, last.column + 1)
  }
  writeSerialDates(grid, isEnglish)
  return grid
}

/** Font, colour, size, position and field codes in a print header. && is an ampersand. */
const HEADER_CODE = /&(?:"[^"]*"|K[\dA-Fa-f+-]{6}|\d+|.)/gu

/** Reports a print header or footer, unless it only numbers the pages. */
export function reportMargin(kind: 'header' | 'footer', coded: string, omissions: Omissions): void {
  const text = coded.replace(HEADER_CODE, (code) => (code === '&&' ? '&' : ' '))
  if (!PAGE_NUMBER.test(text.replace(/\b(?:page|of)\b/giu, ''))) omissions.add(kind, `${text} `)
}

/** Throws UnreadableFile. */
export function addSheets(builder: DocumentBuilder, sheets: readonly WorkbookSheet[]): void {
  const texts = sheets
    .flatMap(({ data }) => data.slice(0, SAMPLE_ROWS).flat())
    .filter((one) => typeof one === 'string')
  const isEnglish = langOf(texts) === 'en'
  const grids = sheets.flatMap((one) => {
    const grid = sheetGrid(one, builder.omissions, isEnglish)
    return grid.some((row) => row?.some((cell) => cell?.text !== '')) ? [{ sheet: one.sheet, grid }] : []
  })
  // Marked as the title, or a tab named 工作计划 above it would be read as one.
  const main =
    grids.length > 1 ? grids.find(({ grid }) => PLAN_TITLE.test(splitTitle(grid).title)) : undefined
  for (const { sheet, grid } of grids) {
    const { title, rest } = grid === main?.grid ? splitTitle(grid) : { title: '', rest: grid }
    builder.addText(title, 0)
    if (grids.length > 1 && !DEFAULT_TAB.test(sheet) && !title.includes(sheet)) builder.addText(sheet, 1)
    // As lines, a date at the end of the notes would sign the plan.
    if (grids.length > 1 && grid !== main?.grid && NOTES_TAB.test(sheet)) builder.addTable(rest)
    else builder.addGrid(rest)
  }
}
