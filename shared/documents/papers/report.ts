/** 征求意见采纳情况表. */
import type { ConsultationReport } from '../export/discussion.ts'
import { cell, field, flush, grid, label, type Paper, POINTS, title } from './blocks.ts'
import type { Facts } from './facts.ts'
import { inLanguages } from './words.ts'

/** In characters of a spreadsheet, which fit across a landscape A4 page. */
export const REPORT_WIDTHS = [6, 29, 27, 9, 11, 20]
const PROSE_COLUMNS = new Set([1, 2, 5])

const AUTHOR = inLanguages({ 'zh-Hans': '起草单位', 'zh-Hant': '起草單位', en: 'Drafted by' })

/** The table as it is handed in, which says whose it is. */
export const withAuthor = (report: ConsultationReport, facts: Facts): ConsultationReport => ({
  ...report,
  summary: [field(facts, AUTHOR[facts.lang], facts.committee), ...report.summary],
})

export function reportPaper({ title: name, summary, columns, rows }: ConsultationReport): Paper {
  const cells = rows.map((row) =>
    row.map((text, column) => cell(String(text), PROSE_COLUMNS.has(column) ? 'left' : 'center')),
  )
  return {
    landscape: true,
    blocks: [
      title([name]),
      ...summary.map((line) => flush(line, { points: POINTS.small })),
      grid([columns.map(label), ...cells], { widths: REPORT_WIDTHS }),
    ],
  }
}
