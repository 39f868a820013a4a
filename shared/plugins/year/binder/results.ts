/** The year's figures. Each paper is null while there is nothing to put in it. */
import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import { formatBudgetCorrection, formatSpending } from '../progress/format.ts'
import type { Progress } from '../progress/rollUp.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import type { Role } from '#shared/record/roles.ts'
import { progressTables } from '../export/progressTables.ts'
import { scoreTable } from '../export/scoreTable.ts'
import { cell, flush, grid, label, type Paper, POINTS, title } from '#shared/documents/papers/blocks.ts'
import { type Activity, activityDate } from './activities.ts'
import { attachmentRows, type Attachments, form, photosOf, withEvidenceFor } from './attachments.ts'
import { BINDER_WORDS } from './words.ts'

/** A column this wide, in a spreadsheet's characters, holds prose. */
const PROSE_WIDTH = 16

const line = (text: string, before = 0) => flush(text, { points: POINTS.small, before })

const money = (amount: number) => cell(amount.toFixed(2))

export function sheetPaper({ title: name, summary, columns, widths, rows }: SheetTable): Paper {
  const cells = rows.map((row) =>
    row.map((text, column) => cell(String(text), (widths[column] ?? 0) >= PROSE_WIDTH ? 'left' : 'center')),
  )
  return {
    landscape: true,
    blocks: [
      title([name]),
      ...summary.map((text) => line(text)),
      grid([columns.map(label), ...cells], { widths }),
    ],
  }
}

export function goalResults(progress: Progress): Paper | null {
  const name = PROGRESS_WORDS[progress.baseline.lang].sheet.goals
  const table = progressTables(progress).find((one) => one.title === name)
  return table && progress.goals.some(({ reports }) => reports.length > 0) ? sheetPaper(table) : null
}

/** The sheet, then the photos among each row's evidence. */
export function scoresPaper(progress: Progress, role: Role, stored: Attachments['stored']): Paper | null {
  const visible = withEvidenceFor(progress, role)
  const rows = visible.scores?.rows ?? []
  if (rows.length === 0) return null
  const sheet = sheetPaper(scoreTable(visible))
  const evidence = rows.flatMap(({ text, files }) => {
    const photos = attachmentRows({ files: photosOf({ files, stored }), stored }, progress.baseline.lang)
    return photos.length > 0 ? [line(text, 0.6), form(photos)] : []
  })
  return { ...sheet, blocks: [...sheet.blocks, ...evidence] }
}

/** The ledger, then the receipts of entries that are not shown as activities. */
export function spending(
  progress: Progress,
  activities: readonly Activity[],
  attachmentsOf: (report: Report) => Attachments,
  locale?: string,
): Paper | null {
  const { ledger, budget } = progress
  const { lang, currency } = progress.baseline
  if (ledger.length === 0) return null
  const words = BINDER_WORDS[lang]
  const { noted, colon, column } = PROGRESS_WORDS[lang]
  const shown = new Set(activities.map(({ report }) => report.id))
  const isShown = ({ id, repeats }: Report): boolean => shown.has(id) || repeats !== undefined
  const rows = ledger.map(({ report, row, amount, total }, index) => [
    cell(String(index + 1)),
    cell(activityDate(report, row, lang, locale)),
    cell([row?.title, !isShown(report) && report.note].filter(Boolean).join(colon), 'left'),
    money(amount),
    money(total),
  ])
  const head = [words.number, column.date, words.purpose, noted(words.amount, currency), words.runningTotal]
  const receipts = ledger.flatMap(({ report }, index) => {
    const files = isShown(report) ? [] : attachmentRows(attachmentsOf(report), lang)
    return files.length > 0 ? [line(words.receipts(index + 1), 0.6), form(files)] : []
  })
  return {
    blocks: [
      title([words.spending]),
      ...[formatSpending(budget, currency, lang), formatBudgetCorrection(progress, lang)]
        .filter(Boolean)
        .map((text) => line(text)),
      grid([head.map(label), ...rows], { widths: [3, 10, 11, 6, 6] }),
      ...receipts,
    ],
  }
}
