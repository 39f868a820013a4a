/** Writes the 任务分解表 as a workbook, a Word file or a web page. */
import { encodeUtf8 } from 'lib0/string'
import type { Plan } from '#shared/plan/plan.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedDocument, Table } from '#shared/reading/render/tree.ts'
import type { Grouping } from '#shared/reading/table/groups.ts'
import { type Cell, cell, grid, label, title } from '../papers/blocks.ts'
import { adoptionLines, closingNotes } from './adoption.ts'
import { type Edition, printEdition } from './edition.ts'
import { exportFileName, type ReportFormat } from './formats.ts'
import { writeHtml } from './html.ts'
import type { Loss } from './losses.ts'
import { type TaskSheet, taskSheet } from './taskSheet.ts'

const FIGURE = new Intl.NumberFormat('en', { maximumFractionDigits: 2 })

function taskGrid({ columns, widths, rows, sums }: TaskSheet): Table {
  const isSum = new Set(sums.rows)
  const alignOf = (column: number): 'left' | 'center' | 'right' =>
    column === sums.column ? 'right' : column === 1 || column === columns.length - 1 ? 'left' : 'center'
  const textOf = (value: string | number, column: number): string =>
    typeof value === 'number' && column === sums.column ? FIGURE.format(value) : String(value)
  const sumCell = (text: string, column: number, keepNext: boolean): Cell => {
    const block = paragraph(text, column === 0 ? 'left' : alignOf(column))
    const runs =
      column > sums.column ? block.runs : block.runs.map((run) => ({ ...run, bold: true as const }))
    return { blocks: [laidOut({ ...block, runs }, { keepNext })], span: column === 0 ? sums.column : 1 }
  }
  const cells = rows.map((row, index) =>
    row.flatMap((value, column) => {
      const text = textOf(value, column)
      if (!isSum.has(index)) return cell(text, alignOf(column))
      // A group's heading stays on the page of its first row.
      return column > 0 && column < sums.column ? [] : sumCell(text, column, index < rows.length - 1)
    }),
  )
  return grid([columns.map(label), ...cells], { widths })
}

type Written = { name: string; bytes: Uint8Array; losses: Loss[] }

export async function writeTaskTable(
  { plan, document }: { plan: Plan; document: RenderedDocument },
  edition: Edition,
  format: ReportFormat,
  grouping: Grouping = 'month',
): Promise<Written> {
  const { lang, version } = document
  const sheet = taskSheet(plan, document, grouping)
  const lines = [document.title ?? '', sheet.name].filter(Boolean)
  const heading = lines.join(lang === 'en' ? ': ' : '')
  const blocks = [title(...lines.map((line) => [line])), taskGrid(sheet), ...closingNotes(sheet.notes)]
  const { footer, suffix, document: paper } = printEdition({ version, lang, title: heading, blocks }, edition)

  const write = async (): Promise<Uint8Array> => {
    if (format === 'html') return encodeUtf8(writeHtml(paper, { footer }).text)
    if (format === 'docx')
      return (await import('./docx/writeDocx.ts')).writeDocx(paper, { landscape: true, footer })
    const adoption = edition.kind === 'adopted' ? adoptionLines(edition.adoption, lang) : []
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
