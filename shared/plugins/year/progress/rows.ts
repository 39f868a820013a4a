import type { BlockId } from '#shared/plan/ids.ts'
import type { DateSpan, TrackedItem } from '#shared/record/progress/baseline.ts'
import type { WorkStatus } from '#shared/record/progress/events.ts'
import type { CountedGoal, GoalResult } from './goalResult.ts'
import type { WorkOwner } from './owners.ts'
import type { Report } from '#shared/record/progress/state.ts'
import { sum } from '#shared/plan/lib/sum.ts'
import type { RowTheme } from './themes.ts'

/** In the order that lists show them. */
export const ROW_KINDS = ['monthly', 'standing', 'measure', 'added', 'goal'] as const
export type RowKind = (typeof ROW_KINDS)[number]
export type RowStatus = WorkStatus | 'unreported'

/** One time that a row is due. */
export type Work = {
  key: string
  /** The key of its row, whose title it has. */
  row: string
  title: string
  /** `added` work is called for by the plan's prose. `removed` work has reports, but an amendment dropped it. */
  origin: 'scheduled' | 'added' | 'unplanned' | 'removed'
  item: TrackedItem | null
  section: BlockId | null
  owners: WorkOwner[]
  /** As planned or re-timed; for work that a report added, that report's day. */
  span: DateSpan | null
  retimed: boolean
  /** The last day on which it is on time, after postponements. */
  due: string | null
  status: WorkStatus
  /** The report that set the status, with its date and reason. It may be one on the whole row. */
  statusReport: Report | null
  spent: number
  reports: Report[]
}

export type GoalProgress = CountedGoal &
  GoalResult & { title: string; people: WorkOwner[]; reports: Report[] }

/** A line of the tracking list. */
export type ProgressRow = RowTheme & {
  /** What a report names as its `work`, or for a goal as its `goal`. */
  key: string
  kind: RowKind
  title: string
  /** The title before the committee renamed it. */
  originalTitle: string
  /** The plan's own words, and their block; empty and null for added work. */
  quote: string
  block: BlockId | null
  origin: Work['origin']
  /** Listed, but in no total. */
  uncounted?: boolean
  /** A measure without a report or a date, in a year that tracks the task table. It is in no total, and nobody is asked for it. */
  isOptional?: true
  item: TrackedItem | null
  goal: GoalProgress | null
  owners: WorkOwner[]
  /** From its first day to its last, as planned or re-timed. */
  span: DateSpan | null
  /** The re-timings of the row and its occurrences. */
  moves: { key: string; from: DateSpan | null; to: DateSpan }[]
  hidden: boolean
  /** The rows that were merged into it. Their reports and occurrences are its own. */
  merged: { key: string; title: string; quote: string; section: BlockId | null }[]
  /** In order; none for a goal. */
  occurrences: Work[]
  /** A goal is `done` once it is met. */
  status: RowStatus
  statusReport: Report | null
  reports: Report[]
  /** The sum over its reports; null if none gives a number. */
  participants: number | null
  honours: string[]
  budget: number | null
  spent: number
}

export function reportTotals(
  reports: Report[],
): Pick<ProgressRow, 'reports' | 'participants' | 'honours' | 'spent'> {
  const counts = reports.flatMap(({ participants }) => participants ?? [])
  return {
    reports,
    participants: counts.length > 0 ? sum(counts) : null,
    honours: [...new Set(reports.flatMap(({ honour }) => honour || []))],
    spent: sum(reports.map(({ spent }) => spent)),
  }
}

/** For papers that list tasks beside goals: the people and money of a report on both stand with the task alone. */
export const ownTotals = (row: ProgressRow): Pick<ProgressRow, 'participants' | 'spent'> =>
  row.goal ? reportTotals(row.reports.filter(({ work, adds }) => !work && !adds)) : row

export const isUnreported = ({ status }: ProgressRow): boolean => status === 'unreported'

export const awaitsReport = (row: ProgressRow): boolean => isUnreported(row) && !row.isOptional

/** The federation and the summary's table must show these rows, with `formatChange`. */
export const isDisclosed = ({ hidden, moves }: ProgressRow): boolean => hidden || moves.length > 0
