import { mayCorrect } from '#shared/record/progress.ts'
import { canTick, plannedDate } from '#shared/plugins/year/progress/doneAsPlanned.ts'
import { isOpenWork } from '#shared/plugins/year/progress/due.ts'
import type { ReportContent } from '#shared/record/progress/events.ts'
import type { Progress } from '#shared/plugins/year/progress/rollUp.ts'
import type { ProgressRow, Work } from '#shared/plugins/year/progress/rows.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { today } from '../../../../lib/dates.ts'
import type { useMe } from '../../../../ui/useMe.ts'

type Me = ReturnType<typeof useMe>

/** Whether the plan's last month has come. */
export const isYearEnding = ({ baseline }: Progress): boolean => baseline.span.last.slice(0, 7) <= today()

/** What a report on a row is about at first: its next open time or, for an arrangement, all of it. */
export function firstKey({ key, kind, occurrences, statusReport }: ProgressRow): string {
  if (kind === 'standing' || statusReport?.work === key) return key
  return (occurrences.find(isOpenWork) ?? occurrences.at(-1))?.key ?? key
}

/** Open work starts as done at its planned time, so that the usual report takes one tap. A note on finished work sets no status. */
export function newReport(progress: Progress, row: ProgressRow, key: string): ReportContent {
  if (row.kind === 'goal') return { date: today(), goal: row.key }
  const subject = row.occurrences.find((one) => one.key === key) ?? row
  const isFinished = subject.status === 'done' || subject.status === 'cancelled'
  const goesOn = subject === row && row.kind === 'standing' && !isYearEnding(progress)
  return {
    date: plannedDate(progress, subject, today()),
    asPlanned: true,
    work: subject.key,
    status: isFinished ? undefined : goesOn ? 'under-way' : 'done',
  }
}

const hasDetails = ({ note, sentence, participants, honour }: Report): boolean =>
  (note ?? sentence ?? participants ?? honour) !== undefined

/** The report that finished some work or has its details, if this person may change it. A second would count people twice. */
export function reportToReopen(
  { status, statusReport, reports }: ProgressRow | Work,
  { user, role }: Me,
): Report | undefined {
  if (status !== 'done' && status !== 'cancelled') return undefined
  const own = reports.filter((one) => mayCorrect(user.id, role, one))
  // One without a status may be an expense.
  const told = own.findLast(
    (one) => hasDetails(one) && (one.status ?? (one.spent === undefined && status)) === status,
  )
  return told ?? own.find((one) => one === statusReport)
}

/** What the fields under a row are about once it cannot be ticked: the last time that was done, if more are to come. */
const lastDone = (row: ProgressRow): ProgressRow | Work =>
  (row.status !== 'done' && row.occurrences.findLast(({ status }) => status === 'done')) || row

/** The key that the fields under a row report on. */
export const detailsKey = (row: ProgressRow): string =>
  canTick(row, today()) || row.status === 'done' ? firstKey(row) : lastDone(row).key

/** The fields under a row that is done already change the report that has its details, as it was entered. */
export function reportToEdit({ state }: Progress, row: ProgressRow, me: Me): Report | undefined {
  const report = row.goal || canTick(row, today()) ? undefined : reportToReopen(lastDone(row), me)
  return report && state.reports.get(report.id)
}
