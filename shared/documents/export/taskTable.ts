/** Writes the 任务分解表 as a workbook, a Word file or a web page. */
import { encodeUtf8 } from 'lib0/string'
import type { Plan } from '#shared/plan/plan.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedDocument, Run, Table, TextBlock } from '#shared/reading/render/tree.ts'
import { type Cell, grid, POINTS, title } from '../papers/blocks.ts'
import { adoptionLines, closingNotes } from './adoption.ts'
import { type Edition, printEdition } from './edition.ts'
import { exportFileName, type ExportOptions, type ReportFormat } from './formats.ts'
import { writeHtml } from './html.ts'
import type { Loss } from './losses.ts'
import { checkRowCount } from './rowLimit.ts'
import { type TaskSheet, taskSheet } from './taskSheet.ts'

const formatMoney = (value: number): string =>
  value.toLocaleString(
    'en',
    Number.isInteger(value) ? {} : { minimumFractionDigits: 2, maximumFractionDigits: 2 },
  )

/** In small type, so that the columns hold what they hold in Excel. */
function smallCell(text: string, align: TextBlock['align'], isBold = false, keepNext = false): Cell {
  const block = paragraph(text, align)
  const runs = block.runs.map((run): Run => (isBold ? { ...run, bold: true } : run))
  return { blocks: [laidOut({ ...block, runs }, { points: POINTS.note, keepNext })] }
}

function taskGrid({ columns, widths, rows, sums, notes }: TaskSheet): Table {
  const sumRows = new Set(sums.rows)
  const lastRow = rows.findLastIndex((_, index) => !sumRows.has(index))
  const cells = rows.map((row, index) =>
    row.flatMap((value, column) => {
      const isSum = sumRows.has(index)
      // A group's heading stays on the page of its first row, and the total on that of the last row and the notes.
      const keepNext = index === rows.length - 1 ? notes.length > 0 : isSum || index === lastRow
      if (column === sums.column)
        return smallCell(typeof value === 'number' ? formatMoney(value) : value, 'right', isSum, keepNext)
      if (isSum && column < sums.column)
        return column > 0 ? [] : { ...smallCell(String(value), 'left', true, keepNext), span: sums.column }
      const isProse = column === 1 || column === columns.length - 1
      return smallCell(String(value), isProse ? 'left' : 'center', false, keepNext)
    }),
  )
  return grid([columns.map((text) => ({ ...smallCell(text, 'center'), header: true })), ...cells], { widths })
}

type Written = { name: string; bytes: Uint8Array; losses: Loss[] }

export async function writeTaskTable(
  { plan, document }: { plan: Plan; document: RenderedDocument },
  edition: Edition,
  format: ReportFormat,
  { group = 'month', locale }: ExportOptions = {},
): Promise<Written> {
  const { lang, version } = document
  const sheet = taskSheet(plan, document, group)
  // The groups' headings count too.
  checkRowCount(format, () => sheet.rows.length)
  const lines = [document.title ?? '', sheet.name].filter(Boolean)
  const heading = lines.join(lang === 'en' ? ': ' : '')
  const blocks = [title(...lines.map((line) => [line])), taskGrid(sheet), ...closingNotes(sheet.notes)]
  const {
    footer,
    suffix,
    document: paper,
  } = printEdition({ version, lang, title: heading, blocks }, edition, locale)

  const write = async (): Promise<Uint8Array> => {
    if (format === 'html') return encodeUtf8(writeHtml(paper, { footer }).text)
    if (format === 'docx')
      return (await import('./docx/writeDocx.ts')).writeDocx(paper, { landscape: true, footer, locale })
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
