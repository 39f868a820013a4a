import type { Attachment } from '#shared/plan/files/file.ts'
import type { Baseline, Criterion } from '#shared/record/progress/baseline.ts'
import type { ScoreColumn } from '#shared/record/progress/events.ts'
import { isCurrentCriterion, isFirstReading } from './scores/criteria.ts'
import { evenShare } from './scores/points.ts'
import { hasScoreSheet } from './scores/scheme.ts'
import type { ProgressState, Report } from '#shared/record/progress/state.ts'
import { sum } from '#shared/plan/lib/sum.ts'

type Columns = Record<ScoreColumn, number | null>

export type ScoreRow = Columns & {
  key: string
  text: string
  /** '' for none. */
  group: string
  points: number
  /** What the adopted text gives; null for a row that the committee added. */
  original: { text: string; points: number } | null
  /** Set if the reviewing body entered `review` itself. Otherwise the unit copied it (单位代录). */
  reviewer: string | undefined
  /** Why points were deducted; '' without a deduction. */
  reasons: Record<'self' | 'review', string>
  files: Attachment[]
  reports: Report[]
}

/** A column's total is null while the column is empty. */
export type ScoreGroup = { name: string; rows: ScoreRow[]; total: Columns }

export type ScoreSheet = {
  /** Group by group. */
  rows: ScoreRow[]
  groups: ScoreGroup[]
  total: Columns
  /** Taken off the sheet by the chair. */
  removed: ScoreRow[]
  /** Rows that are no criteria but have scores. Removing them brings up the text's criteria. */
  superseded: string[]
}

const FULL_MARKS = 100

export function scoreColumnTotals(rows: readonly Columns[]): Columns {
  const total = (column: ScoreColumn) =>
    rows.some((row) => row[column] !== null) ? sum(rows.map((row) => row[column])) : null
  return { points: total('points'), self: total('self'), review: total('review') }
}

export const countScored = (rows: readonly Columns[], column: ScoreColumn): number =>
  rows.filter((row) => row[column] !== null).length

/** Where the text states no points, the rows share 100. */
const withPoints = (criteria: Criterion[]) =>
  criteria.map((row, index) => ({
    ...row,
    points: row.points ?? Math.max(1, evenShare(FULL_MARKS, criteria.length, index)),
  }))

/** A sheet that was scored on the first reading's rows stays as it was, until the chair removes them. */
function rowsOfText(criteria: readonly Criterion[], { scores, sheet }: ProgressState) {
  const isScored = ({ key }: Criterion): boolean =>
    Object.values(scores.get(key) ?? {}).some((value) => typeof value === 'number')
  const current = withPoints(criteria.filter(isCurrentCriterion))
  const first = withPoints(criteria.filter((row) => isFirstReading(row) && !row.removed))
  const old = first.filter(({ superseded }) => superseded)
  if (!old.some(isScored)) return current
  if (old.every(({ key }) => sheet.get(key)?.removed)) return [...current, ...old.filter(isScored)]
  // Scores on both: an old one arrived late, from a device that was offline.
  const isInUse = current.some((row) => !isFirstReading(row) && (isScored(row) || sheet.has(row.key)))
  return isInUse ? [...current, ...old] : first
}

/** Null if the plan is not one that is scored. */
export function scoreSheet({ title, criteria }: Baseline, state: ProgressState): ScoreSheet | null {
  if (!hasScoreSheet(title)) return null
  // An amendment that adds points to a line, or takes them away, moves it to the other reading.
  const dropped = Map.groupBy(
    criteria.filter((row) => row.removed && !row.superseded),
    (row) => `${row.block} ${!isFirstReading(row)}`,
  )
  const rowOf = (key: string, start: { text: string; points: number }, criterion?: Criterion): ScoreRow => {
    const former = criterion && dropped.get(`${criterion.block} ${isFirstReading(criterion)}`)?.[0]?.key
    const cells = { ...state.scores.get(former ?? key), ...state.scores.get(key) }
    const edits = { ...state.sheet.get(former ?? key), ...state.sheet.get(key) }
    const points = cells.points ?? start.points
    // The points may have been lowered after scoring.
    const cap = (score: number | null = null) => score && Math.min(score, points)
    const [self, review] = [cap(cells.self), cap(cells.review)]
    const reasonFor = (score: number | null, reason = '') => ((score ?? points) < points ? reason : '')
    return {
      key,
      text: edits.text || start.text,
      group: edits.group ?? criterion?.group ?? '',
      original: criterion ? start : null,
      points,
      self,
      review,
      reviewer: cells.reviewer,
      reasons: {
        self: reasonFor(self, edits.reason),
        review: reasonFor(review, cells.reviewer === undefined ? edits.copiedReason : edits.reviewReason),
      },
      files: edits.files ?? [],
      reports: (edits.reports ?? [])
        .flatMap((id) => state.reports.get(id) ?? [])
        .filter(({ withdrawn }) => !withdrawn),
    }
  }
  const read = rowsOfText(criteria, state)
  const all = [
    ...read.map((row) => rowOf(row.key, { text: row.text ?? row.quote, points: row.points }, row)),
    ...[...state.sheet].flatMap(([key, { added }]) => (added ? rowOf(key, added) : [])),
  ]
  const isRemoved = ({ key }: { key: string }): boolean => state.sheet.get(key)?.removed === true
  const kept = all.filter((row) => !isRemoved(row))
  const groups = [...Map.groupBy(kept, ({ group }) => group)].map(([name, rows]) => ({
    name,
    rows,
    total: scoreColumnTotals(rows),
  }))
  return {
    rows: groups.flatMap(({ rows }) => rows),
    groups,
    total: scoreColumnTotals(kept),
    removed: all.filter(isRemoved),
    superseded: read.filter((row) => row.superseded && !isRemoved(row)).map(({ key }) => key),
  }
}
