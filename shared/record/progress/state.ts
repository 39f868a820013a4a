import type { BlockId, EventId, UserId } from '#shared/plan/ids.ts'
import type { AddedGoal, Counting, ReportContent, ScoreColumn, DateSpan } from './events.ts'
import type { RowEdits } from './scoreEvents.ts'

/** A report as last corrected. It keeps the id and author of the original. */
export type Report = ReportContent & {
  id: EventId
  author: UserId
  /** Server time; null while it or its correction is in the outbox. */
  at: number | null
  /** When it first arrived, if a restore took it away since. */
  firstAt?: number
  /** The `work-ticked` event that made it, unless it was corrected since. */
  batch?: EventId
  correctedBy?: UserId
  withdrawn?: true
  /** Set only by `rollUp`, on a copy that lacks the figures which this earlier report gives too. */
  repeats?: EventId
}

/** `reviewer` is set if the reviewing body entered `review` itself. */
export type ScoreCells = Partial<Record<ScoreColumn, number | null>> & { reviewer?: string | undefined }

/** What the committee changed in a row or an occurrence. */
export type RowChange = {
  title?: string | null
  hidden?: boolean
  into?: string | null
  span?: DateSpan | null
  /** Server time of the re-timing; null while it is in the outbox. */
  retimedAt?: number | null
  counting?: Counting | null
}

export type AddedRow = {
  title: string
  section: BlockId | null
  span: DateSpan | null
  unplanned: boolean
  goal?: AddedGoal | undefined
  author: UserId
}

export type ProgressState = {
  changes: ReadonlyMap<string, RowChange>
  added: ReadonlyMap<string, AddedRow>
  /** In the order of their first arrival. */
  reports: ReadonlyMap<string, Report>
  scores: ReadonlyMap<string, ScoreCells>
  sheet: ReadonlyMap<string, RowEdits>
  budget: number | null
  /** The `year-closed` event, until the year is reopened. */
  closed?: { event: EventId; reading: number | undefined; addsRepeats?: true | undefined } | undefined
}
