import { daysInMonth, isoDate } from '#shared/plan/calendar/days.ts'
import { parseMonth } from '#shared/plan/calendar/spans.ts'
import type { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { isOpenWork } from '../progress/due.ts'
import { type Progress, rollUp } from '../progress/rollUp.ts'
import type { Report } from '#shared/record/progress/state.ts'

export const monthAt = (date: string): number => parseMonth(date.slice(0, 7))

/** The last day that a summary covers: the end of the plan's first half, or no limit for the year-end summary. */
export function cutoffOf({ span }: Baseline, kind: SummaryKind): string | undefined {
  if (kind === 'year-end') return undefined
  const month = Math.floor((monthAt(span.first) + monthAt(span.last)) / 2)
  return isoDate({ month, day: daysInMonth(month) })
}

/**
 * Progress up to `cutoff`, without scores or linked owners. Members catch up when the summary is being written, and a
 * quick report carries that day's date, so the next month's reports on work that was due by the cutoff count too.
 */
export function progressThrough({ baseline, reports, state }: Progress, cutoff: string): Progress {
  const rollUpOnly = (counts: (report: Report) => boolean): Progress =>
    rollUp(
      { ...baseline, closed: undefined },
      {
        ...state,
        reports: new Map(reports.filter(counts).map((report) => [report.id, report])),
        scores: new Map(),
        sheet: new Map(),
      },
      [],
    )
  const isInTime = ({ date }: Report): boolean => date <= cutoff
  const overdue = new Set<string | undefined>(
    rollUpOnly(isInTime)
      .work.filter((one) => isOpenWork(one) && one.due !== null && one.due <= cutoff)
      .map(({ key }) => key),
  )
  return rollUpOnly(
    (report) =>
      isInTime(report) || (overdue.has(report.work) && monthAt(report.date) === monthAt(cutoff) + 1),
  )
}
