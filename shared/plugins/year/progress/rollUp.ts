import type { EventId } from '#shared/plan/ids.ts'
import type { Baseline, Closed } from '#shared/record/progress/baseline.ts'
import type { WorkStatus } from '#shared/record/progress/events.ts'
import { goalRows } from './goalRows.ts'
import { ownerLinker, type PossibleOwner } from './owners.ts'
import { findRepeats, type Repeat, withoutHeld } from './repeats.ts'
import { type GoalProgress, isDisclosed, type ProgressRow, type RowStatus, type Work } from './rows.ts'
import { scoreSheet, type ScoreSheet } from './scoreSheet.ts'
import type { RowContext } from './sources.ts'
import type { ProgressState, Report } from '#shared/record/progress/state.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import { workRows } from './workRows.ts'
import { leftOutOf, plannedOf } from './yearBudget.ts'

export type YearBudget = {
  planned: number | null
  /** Where `planned` comes from: the chair, a total in the text, or the rows' shares of `totalBudget`. */
  basis: 'chair' | 'text' | 'items'
  /** The budgets and other currencies that a sum of the rows lacks. Absent when there are none. */
  leftOut?: number
  /** Set if the plan was adopted with undecided sums that could change `planned`. */
  isUndecided?: true
  spent: number
  sources: EventId[]
}

/** A report of money spent. `total` is the running total. */
export type LedgerEntry = { report: Report; row: ProgressRow | null; amount: number; total: number }

/** Unreported work is `not-started`. */
export type StatusCounts = Record<WorkStatus | 'total', number>

/** All lists of reports are oldest first, and leave out withdrawn ones and the held figures of `repeats`. */
export type Progress = {
  baseline: Baseline
  state: ProgressState
  /** The tracking list without its hidden rows: items and measures in the order of the text, added work, goals. */
  rows: ProgressRow[]
  hidden: ProgressRow[]
  /** The hidden and the re-timed rows. */
  disclosed: ProgressRow[]
  /** The occurrences of `rows`. A measure is among them once it has a date or a report. */
  work: Work[]
  /** Of `rows`, without those that are optional, unplanned or removed. Goals count only if the year tracks the task table. */
  counts: StatusCounts
  goals: GoalProgress[]
  budget: YearBudget
  ledger: LedgerEntry[]
  scores: ScoreSheet | null
  reports: Report[]
  repeats: Repeat[]
}

/** A stable bucket sort: journal order decides within a day. */
function byDate(reports: readonly Report[]): Report[] {
  const days = Map.groupBy(reports, ({ date }) => date)
  return [...days.keys()].sort().flatMap((date) => days.get(date) ?? [])
}

export function countWork(work: readonly { status: RowStatus }[]): StatusCounts {
  const counts = { total: work.length, 'not-started': 0, 'under-way': 0, done: 0, postponed: 0, cancelled: 0 }
  for (const { status } of work) counts[status === 'unreported' ? 'not-started' : status] += 1
  return counts
}

export const isCountedRow = ({ kind, origin, uncounted, isOptional }: ProgressRow): boolean =>
  kind !== 'goal' && !uncounted && !isOptional && origin !== 'unplanned' && origin !== 'removed'

const isTableRow = (row: ProgressRow): boolean =>
  row.kind === 'goal' ? row.origin !== 'removed' : isCountedRow(row)

function ledgerOf(rows: readonly ProgressRow[], reports: readonly Report[]): LedgerEntry[] {
  // A report on both work and a goal is listed under the work, which comes first.
  const rowOf = new Map(
    rows.toReversed().flatMap((row) => row.reports.map((report) => [report, row] as const)),
  )
  let total = 0
  return reports.flatMap((report) => {
    if (report.spent === undefined) return []
    total = sum([total, report.spent])
    return [{ report, row: rowOf.get(report) ?? null, amount: report.spent, total }]
  })
}

function budgetOf(baseline: Baseline, state: ProgressState, ledger: readonly LedgerEntry[]): YearBudget {
  const basis = state.budget !== null ? 'chair' : baseline.budget !== null ? 'text' : 'items'
  const leftOut = leftOutOf(baseline, state)
  return {
    planned: plannedOf(baseline, state),
    basis,
    ...(leftOut > 0 && { leftOut }),
    ...(baseline.undecided === basis && { isUndecided: true }),
    spent: sum(ledger.map(({ amount }) => amount)),
    sources: ledger.map(({ report }) => report.id),
  }
}

function finder(
  reports: readonly Report[],
  keyOf: (report: Report) => string | undefined,
): RowContext['reportsOn'] {
  const groups = Map.groupBy(reports, keyOf)
  const places = new Map(reports.map((report, index) => [report, index]))
  return (keys) =>
    [...new Set(keys)]
      .flatMap((key) => groups.get(key) ?? [])
      .sort((a, b) => (places.get(a) ?? 0) - (places.get(b) ?? 0))
}

function asClosed(rows: readonly ProgressRow[], closed: Closed): ProgressRow[] {
  const byKey = new Map(rows.map((row) => [row.key, row]))
  return closed.rows.flatMap(({ key, status, goal }) => {
    const row = byKey.get(key)
    return row ? { ...row, status, goal: row.goal && { ...row.goal, ...goal } } : []
  })
}

/** Linear in occurrences plus reports. With `through`, reports dated after that day are left out. */
export function rollUp(
  baseline: Baseline,
  state: ProgressState,
  roster: readonly PossibleOwner[],
  through?: string,
): Progress {
  const entered = byDate(
    [...state.reports.values()].filter(({ withdrawn, date }) => !withdrawn && date <= (through ?? date)),
  )
  const names = new Map(roster.map(({ id, name }) => [id, name]))
  const context: Omit<RowContext, 'reportsOn'> = {
    baseline,
    state,
    link: ownerLinker(roster),
    nameOf: (user) => names.get(user),
  }
  const rowsOf = (own: readonly Report[]): ProgressRow[] => [
    ...workRows({ ...context, reportsOn: finder(own, ({ id, adds, work }) => (adds ? id : work)) }),
    ...goalRows({ ...context, reportsOn: finder(own, ({ goal }) => goal) }),
  ]
  const asEntered = rowsOf(entered)
  const repeats = state.closed?.addsRepeats ? [] : findRepeats(asEntered, state.reports.values())
  const counted = new Map(repeats.map((one) => [one.report, withoutHeld(one)]))
  const reports = entered.map((one) => counted.get(one) ?? one)
  const all = repeats.length === 0 ? asEntered : rowsOf(reports)
  // A device may hold the baseline of a year that was reopened since.
  const closed =
    through === undefined && baseline.closed?.event === state.closed?.event ? baseline.closed : undefined
  const rows = closed ? asClosed(all, closed) : all.filter(({ hidden }) => !hidden)
  const ledger = ledgerOf(all, reports)
  return {
    baseline,
    state,
    rows,
    hidden: all.filter(({ hidden }) => hidden),
    disclosed: all.filter(isDisclosed),
    work: rows.flatMap(({ kind, span, reports, occurrences }) =>
      kind === 'measure' && span === null && reports.length === 0 ? [] : occurrences,
    ),
    counts: closed?.counts ?? countWork(rows.filter(baseline.tracksTable ? isTableRow : isCountedRow)),
    goals: rows.flatMap(({ goal }) => goal ?? []),
    budget: { ...budgetOf(baseline, state, ledger), ...(closed && { planned: closed.planned }) },
    ledger,
    scores: scoreSheet(baseline, state),
    reports,
    repeats,
  }
}
