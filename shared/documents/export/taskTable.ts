/** Writes the 任务分解表 as a workbook, a Word file or a web page. */
import { encodeUtf8 } from 'lib0/string'
import type { RenderedPlan } from '#shared/reading/paper/render.ts'
import { taskGrid } from '#shared/reading/paper/taskGrid.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedTable } from '#shared/reading/render/tree.ts'
import { POINTS, title } from '../papers/blocks.ts'
import { adoptionLines, closingNotes } from './adoption.ts'
import { type Edition, printEdition } from './edition.ts'
import { exportFileName, type ExportOptions, type ReportFormat } from './formats.ts'
import { writeHtml } from './html.ts'
import type { ExportLoss } from './losses.ts'
import { checkRowCount } from './rowLimit.ts'
import { type TaskSheet, taskSheet } from './taskSheet.ts'

/** A table of up to this many rows can fit one upright page, but would need two on its side. */
const MAX_PORTRAIT_ROWS = 26

/** The table in small type, so that its columns hold what they hold in Excel. */
function smallGrid(sheet: TaskSheet, isPortrait: boolean): RenderedTable {
  const { rows, sums, notes, widths, portraitWidths } = sheet
  const sumRows = new Set(sums.rows)
  const lastRow = rows.findLastIndex((_, index) => !sumRows.has(index))
  // A group's heading stays on the page of its first row, and the total on that of the last row and the notes.
  const keepsNext = (index: number): boolean =>
    index === rows.length - 1 ? notes.length > 0 : sumRows.has(index) || index === lastRow
  const table = taskGrid(sheet)
  const small = table.rows.map((cells, row) => {
    const layout = { points: POINTS.note, keepNext: keepsNext(row - 1) }
    return cells.map((cell) => ({ ...cell, blocks: cell.blocks.map((block) => laidOut(block, layout)) }))
  })
  return laidOut({ ...table, rows: small }, { slimEnd: true, widths: isPortrait ? portraitWidths : widths })
}

type Written = { name: string; bytes: Uint8Array; losses: ExportLoss[] }

export async function writeTaskTable(
  rendered: RenderedPlan,
  edition: Edition,
  format: ReportFormat,
  { locale, group }: ExportOptions = {},
): Promise<Written> {
  const { document } = rendered
  const { lang, version } = document
  const sheet = taskSheet(rendered, group)
  // The groups' headings count too.
  checkRowCount(format, () => sheet.rows.length)
  const isPortrait = sheet.rows.length <= MAX_PORTRAIT_ROWS
  const lines = [document.title ?? '', sheet.name].filter(Boolean)
  const heading = lines.join(lang === 'en' ? ': ' : '')
  const blocks = [
    title(...lines.map((line) => [line])),
    smallGrid(sheet, isPortrait),
    ...closingNotes(sheet.notes),
  ]
  const {
    footer,
    suffix,
    document: paper,
  } = printEdition({ version, lang, title: heading, blocks }, edition, locale)

  const write = async (): Promise<Uint8Array> => {
    if (format === 'html') return encodeUtf8(writeHtml(paper, { footer }).text)
    if (format === 'docx')
      return (await import('./docx/writeDocx.ts')).writeDocx(paper, {
        landscape: !isPortrait,
        footer,
        locale,
      })
    const adoption = edition.kind === 'adopted' ? adoptionLines(edition.adoption, lang, locale) : []
    const table = {
      ...sheet,
      title: heading + (adoption.length > 0 ? '' : suffix),
      summary: adoption.slice(0, 1),
      notes: [...sheet.notes, ...adoption.slice(1)],
    }
    return (await import('./xlsx.ts')).writeTablesXlsx([table], lang)
  }
  return {
    // The kind comes first, so that it survives the shortening of a long name.
    name: exportFileName(lines.toReversed().join(' '), format, suffix),
    bytes: await write(),
    losses: sheet.count === 0 ? ['no-entries'] : [],
  }
}
