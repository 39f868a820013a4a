import type { SheetTable } from '#shared/documents/export/sheetTable.ts'
import {
  formatBudgetCorrection,
  formatChange,
  formatGoal,
  formatPostponement,
  formatSpending,
  formatWhen,
} from '../progress/format.ts'
import { inventedMark } from '../progress/invented.ts'
import type { Progress } from '../progress/rollUp.ts'
import { ownTotals, type ProgressRow, ROW_KINDS } from '../progress/rows.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { PROGRESS_WORDS } from '../progress/words.ts'
import { formatTarget } from '#shared/documents/export/rows.ts'
import { scoreTable } from './scoreTable.ts'

type Value = string | number | null | undefined
/** `width` is in characters. A sheet of 102 fits across a landscape A4 page. */
type Column<Entry> = [heading: string, width: number, value: (entry: Entry) => Value]

const lines = (...values: (Value | false)[]): string => values.filter(Boolean).join('\n')
const titlesOf = (rows: readonly ProgressRow[]): Map<Report, string> =>
  new Map(rows.flatMap(({ reports, title }) => reports.map((report) => [report, title] as const)))

const dateOf = (report: Report | null): Value => (report?.asPlanned ? report.date.slice(0, 7) : report?.date)

/** The sheets that progress adds to a workbook, in the plan's language. Those without rows are left out. */
export function progressTables(progress: Progress): SheetTable[] {
  const { baseline, rows, hidden, counts, budget, ledger, reports } = progress
  const { lang, currency } = baseline
  const words = PROGRESS_WORDS[lang]
  const { column, sheet } = words
  const table = <Entry>(
    title: string,
    summary: string[],
    entries: readonly Entry[],
    columns: Column<Entry>[],
  ): SheetTable => ({
    title,
    summary: [baseline.title ?? '', inventedMark(reports, lang), ...summary].filter(Boolean),
    columns: columns.map(([heading]) => heading),
    widths: columns.map(([, width]) => width),
    rows: entries.map((entry) => columns.map(([, , value]) => value(entry) ?? '')),
  })
  const all = [...rows.filter(({ isOptional }) => !isOptional), ...hidden].toSorted(
    (a, b) => ROW_KINDS.indexOf(a.kind) - ROW_KINDS.indexOf(b.kind),
  )
  const work = all.filter(({ kind }) => kind !== 'goal')
  const goals = all.flatMap((row) => (row.goal ? [{ ...row.goal, row }] : []))
  const [workTitles, goalTitles] = [titlesOf(work), titlesOf(goals.map(({ row }) => row))]
  const notesOf = (row: ProgressRow): string => {
    const { participants } = ownTotals(row)
    return lines(
      formatChange(row, lang),
      ...row.reports.map(({ sentence, note }) => sentence || note),
      participants !== null && `${column.participants}${words.colon}${participants}`,
      ...row.honours,
    )
  }
  const spent = words.noted(column.spent, currency)
  const spending = [formatSpending(budget, currency, lang), formatBudgetCorrection(progress, lang)]
  return [
    table(sheet.work, [counts.total > 0 ? words.doneOf(counts.done, counts.total) : '', ...spending], work, [
      [
        column.when,
        14,
        (row) =>
          lines(
            // Work that a report added has only that report's date.
            !progress.state.reports.has(row.key) && formatWhen(row, lang),
            row.kind !== 'measure' || row.origin === 'removed'
              ? words.origin[row.origin]
              : words.kind.measure,
            ...new Set(row.occurrences.map((one) => formatPostponement(one, lang))),
          ),
      ],
      [column.work, 26, (row) => row.title],
      [column.owners, 9, (row) => row.owners.map(({ name }) => name).join(words.separator)],
      [column.status, 10, (row) => words.status[row.status]],
      [column.date, 12, (row) => dateOf(row.statusReport)],
      [spent, 11, (row) => row.spent || null],
      [column.note, 20, notesOf],
    ]),
    table(sheet.goals, [], goals, [
      [column.goal, 38, (goal) => lines(goal.title, goal.removed && words.origin.removed)],
      [column.target, 11, (goal) => goal.outOf ?? formatTarget(goal, lang)],
      [column.actual, 10, (goal) => goal.actual],
      [column.unit, 6, (goal) => (goal.outOf === null ? goal.unit : null)],
      [column.verdict, 13, (goal) => words.verdict[goal.verdict]],
      [column.note, 24, (goal) => lines(goal.outOf !== null && formatGoal(goal, lang), notesOf(goal.row))],
    ]),
    table(sheet.reports, spending, reports, [
      [column.date, 12, dateOf],
      [column.work, 18, (row) => workTitles.get(row)],
      [column.status, 9, (row) => row.status && words.status[row.status]],
      [column.goal, 14, (row) => goalTitles.get(row)],
      [column.actual, 9, (row) => row.value ?? (row.rating && words.verdict[row.rating])],
      [spent, 11, (row) => row.spent],
      [column.note, 17, (row) => lines(row.repeats && words.repeated, row.note, row.honour, row.sentence)],
      [column.files, 12, (row) => row.files?.flatMap(({ name }) => name || []).join('\n')],
    ]),
    scoreTable(progress),
    table(sheet.ledger, spending, ledger, [
      [column.date, 12, ({ report }) => dateOf(report)],
      [column.work, 30, ({ row }) => row?.title],
      [column.note, 34, ({ report }) => report.note],
      [spent, 13, ({ amount }) => amount],
      [column.runningTotal, 13, ({ total }) => total],
    ]),
  ].filter((one) => one.rows.length > 0)
}

/** What a plan's own workbook gains: nothing until something has been entered. */
export const reportedTables = (progress: Progress): SheetTable[] =>
  progress.reports.length > 0 || progress.disclosed.length > 0 || progress.scores
    ? progressTables(progress)
    : []
