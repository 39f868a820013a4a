/** When a row is due, after re-timings and postponements, and how each of those times stands. */
import type { DateSpan } from '#shared/record/progress/baseline.ts'
import type { ProgressRow, Work } from './rows.ts'
import type { RowContext, WorkSource } from './sources.ts'
import type { Report, RowChange } from '#shared/record/progress/state.ts'
import { sum } from '#shared/plan/lib/sum.ts'

export const lastStatus = (reports: readonly Report[]): Report | null =>
  reports.findLast(({ status }) => status !== undefined) ?? null

export function hull(times: readonly { span: DateSpan | null }[]): DateSpan | null {
  const days = times.flatMap(({ span }) => (span ? [span.first, span.last] : [])).sort()
  const [first, last] = [days[0], days.at(-1)]
  return first === undefined || last === undefined ? null : { first, last }
}

/** The last day on which work is on time. Of a postponement and a re-timing, the later one counts. */
function dueOf(
  reports: readonly Report[],
  span: DateSpan | null,
  change: RowChange | undefined,
): string | null {
  const postponement = reports.findLast(({ status }) => status === 'postponed')
  const planned = span?.last ?? null
  if (postponement === undefined) return planned
  if (change?.span && (change.retimedAt ?? Infinity) >= (postponement.at ?? Infinity)) return planned
  const { until = null } = postponement
  // An amendment may have moved the work beyond the date it was postponed to.
  return until !== null && until < (span?.first ?? '') ? planned : until
}

/** A report on a whole row that is due several times: done speaks for the times that had begun, cancelled for all. */
const speaksFor = ({ status, date }: Report, span: DateSpan | null): boolean =>
  status === 'cancelled' || (status === 'done' && date >= (span?.first ?? ''))

/** A re-timed arrangement runs within its new span. Any other re-timed row is due once. */
function timesOf({ key, kind, times }: WorkSource, { state, reportsOn }: RowContext): WorkSource['times'] {
  const moved = state.changes.get(key)?.span
  if (!moved || times.some((one) => one.key === key)) return times
  const isKept = ({ key: own, span }: WorkSource['times'][number]): boolean =>
    kind === 'standing' &&
    (reportsOn([own]).length > 0 || (span !== null && span.first <= moved.last && span.last >= moved.first))
  const kept = times.filter(isKept)
  return kept.length > 0 ? kept : [{ key, span: hull(times), removed: false }]
}

/** The occurrences of one of a row's parts. `whole` are the reports on more than one of them. */
export function workOfSource(
  part: WorkSource,
  row: { key: string; title: string; whole: Report[]; hasParts: boolean },
  context: RowContext,
): Work[] {
  const { reportsOn, state } = context
  const { item, section, owners } = part
  const times = timesOf(part, context)
  const overall = lastStatus(row.whole)
  const isOnce = !row.hasParts && times.length === 1
  return times.map(({ key, span: planned, removed }): Work => {
    const change = state.changes.get(key)
    const span = change?.span ?? planned
    const reports = reportsOn([key])
    const deciding = isOnce && overall !== null ? row.whole : reports
    const statusReport =
      lastStatus(deciding) ?? (overall !== null && speaksFor(overall, span) ? overall : null)
    // Work that a report added has no deadline.
    const deadline = change?.span || !state.reports.has(key) ? span : null
    return {
      key,
      row: row.key,
      title: row.title,
      origin: removed ? 'removed' : part.origin,
      item,
      section,
      owners,
      span,
      retimed: Boolean(change?.span),
      due: dueOf(deciding, deadline, change),
      status: statusReport?.status ?? 'not-started',
      statusReport,
      spent: sum(reports.map(({ spent }) => spent)),
      reports,
    }
  })
}

export function movesOf({ key, times }: WorkSource, { state }: RowContext): ProgressRow['moves'] {
  const whole = times.some((one) => one.key === key) ? [] : [{ key, span: hull(times) }]
  return [...whole, ...times].flatMap(({ key: own, span: from }) => {
    const to = state.changes.get(own)?.span
    return to && (to.first !== from?.first || to.last !== from.last) ? [{ key: own, from, to }] : []
  })
}
