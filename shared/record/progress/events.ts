import { z } from 'zod'
import { Attachment } from '#shared/plan/files/file.ts'
import { BlockId, EventId } from '#shared/plan/ids.ts'
import { MAX_COMMENT_LENGTH, MAX_NAME_LENGTH } from '#shared/plan/validation/limits.ts'
import type { Fault } from '#shared/plan/validation/refusals.ts'

export const MAX_ATTACHMENTS = 9
export const MAX_TITLE_LENGTH = 200
/** Room for a whole note and a row's name. */
export const MAX_SENTENCE_LENGTH = 2 * MAX_COMMENT_LENGTH
export const MAX_FIGURE = 1e10
export const MAX_POINTS = 1_000
export const MAX_PARTICIPANTS = 1_000_000
/** Rows in one event. */
export const MAX_TICKS = 1_000
export const MAX_SCORES = 5_000

/** Names an item, occurrence, goal or score row in every version of a plan. */
export const Key = z.string().min(1).max(100)

/** Both days are included. */
export const DateSpan = z.object({ first: z.iso.date(), last: z.iso.date() })
export type DateSpan = z.infer<typeof DateSpan>

export const WorkStatus = z.enum(['not-started', 'under-way', 'done', 'postponed', 'cancelled'])
export type WorkStatus = z.infer<typeof WorkStatus>

/** 达标, 基本达标, 未达标. */
export const Rating = z.enum(['met', 'mostly-met', 'not-met'])
export type Rating = z.infer<typeof Rating>

/** Who may open a report's files: the chair and members, or all who see the plan. */
export const Audience = z.enum(['writers', 'everyone'])
export type Audience = z.infer<typeof Audience>

/** Whether a second report that some work is done tells of the same work, or of more. */
export const Overlap = z.enum(['same', 'more'])
export type Overlap = z.infer<typeof Overlap>

const Figure = z.number().min(0).max(MAX_FIGURE)

export const ReportContent = z.object({
  /** When it happened, which may be long before the report reaches the server. */
  date: z.iso.date(),
  /** The date stands for the planned time: nobody entered that day. */
  asPlanned: z.literal(true).optional(),
  /** The key of a row, or of one of its occurrences. */
  work: Key.optional(),
  /** Adds work that the schedule lacks. It is not `unplanned` if the plan's prose calls for it. */
  adds: z
    .object({
      title: z.string().trim().min(1).max(MAX_TITLE_LENGTH),
      section: BlockId.nullable(),
      unplanned: z.boolean(),
    })
    .optional(),
  status: WorkStatus.optional(),
  /** The new due date of postponed work. */
  until: z.iso.date().optional(),
  /** For postponed and cancelled work, the reason. */
  note: z.string().trim().max(MAX_COMMENT_LENGTH).optional(),
  /** What a summary prints for it, unchanged. See sentence.ts. */
  sentence: z.string().trim().max(MAX_SENTENCE_LENGTH).optional(),
  participants: z.int().min(0).max(MAX_PARTICIPANTS).optional(),
  /** An award or title that the work won. */
  honour: z.string().trim().max(MAX_TITLE_LENGTH).optional(),
  goal: Key.optional(),
  value: Figure.optional(),
  /** For a goal that counts units: `value` of this many complied. */
  outOf: z.int().min(1).max(MAX_FIGURE).optional(),
  rating: Rating.optional(),
  spent: Figure.optional(),
  overlap: Overlap.optional().describe(
    'If another report says that this work is done, the figures that both give are added only with `more`. Without the field, the screen asks.',
  ),
  files: z.array(Attachment).max(MAX_ATTACHMENTS).optional(),
  /** The server fills it in if there are files. See shared/record/audience.ts. */
  audience: Audience.optional(),
  /** Made up for a demonstration. */
  invented: z.literal(true).optional(),
})
export type ReportContent = z.infer<typeof ReportContent>

export const needsReason = (status?: WorkStatus): boolean => status === 'postponed' || status === 'cancelled'

const fault = (key: keyof ReportContent, reason: string): Fault => ({ field: `body.content.${key}`, reason })

/** Null if a report's fields fit together. */
export function faultInReport(content: ReportContent): Fault | null {
  const { work, adds, status, until, date, note, goal, value, outOf, rating, spent } = content
  const isAboutWork = work !== undefined || adds !== undefined
  if (work !== undefined && adds !== undefined) return fault('adds', 'Cannot be sent with `work`')
  if (status !== undefined && !isAboutWork) return fault('status', 'Needs `work` or `adds`')
  if (needsReason(status) && !note) return fault('note', 'Required for postponed or cancelled work')
  if (until !== undefined && (status !== 'postponed' || until < date))
    return fault('until', 'Only for postponed work, and not before `date`')
  if (goal === undefined && (value ?? rating) !== undefined)
    return fault('goal', 'Required with `value` or `rating`')
  if (outOf !== undefined && (value === undefined || value > outOf || !Number.isInteger(value)))
    return fault('value', 'Expected a whole number up to `outOf`')
  const hasSubject = isAboutWork || goal !== undefined || spent !== undefined
  return hasSubject ? null : fault('work', 'Expected `work`, `adds`, `goal` or `spent`')
}

export const ScoreColumn = z.enum(['points', 'self', 'review'])
export type ScoreColumn = z.infer<typeof ScoreColumn>

/** Null clears a cell. */
const Score = z.object({ row: Key, value: z.number().min(0).max(MAX_POINTS).nullable() })
export type Score = z.infer<typeof Score>
export const ScoreList = z.array(Score).min(1).max(MAX_SCORES)

/** How a goal's reports count: added up, the latest level, how many units complied, or a judgement. */
export const Counting = z.enum(['sum', 'latest', 'units', 'rating'])
export type Counting = z.infer<typeof Counting>

const Title = z.string().trim().min(1).max(MAX_TITLE_LENGTH)

export const MAX_UNIT_LENGTH = 20

/** The target of a goal that the reading missed. `value` is null where it has no figure. */
const AddedGoal = z.object({
  counting: Counting,
  value: Figure.nullable(),
  unit: z.string().trim().max(MAX_UNIT_LENGTH),
})
export type AddedGoal = z.infer<typeof AddedGoal>

/** Changes to the tracking list. Null goes back to what the reading proposes. */
export const RowEvent = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('row-renamed'), row: Key, title: Title.nullable() }),
  z.object({ kind: z.literal('row-hidden'), row: Key, hidden: z.boolean() }),
  /** Goals merge with goals, and work with work. Null also separates what the reading merged. */
  z.object({ kind: z.literal('row-merged'), row: Key, into: Key.nullable() }),
  /** `row` may also be one occurrence. */
  z.object({ kind: z.literal('row-retimed'), row: Key, span: DateSpan.nullable() }),
  z.object({ kind: z.literal('goal-counted'), row: Key, counting: Counting.nullable() }),
  /** The event's id is the row's key. */
  z.object({
    kind: z.literal('row-added'),
    title: Title,
    section: BlockId.nullable(),
    span: DateSpan.nullable(),
    unplanned: z.boolean(),
    goal: AddedGoal.optional(),
  }),
])
export type RowEvent = z.infer<typeof RowEvent>

const firstAt = z
  .number()
  .optional()
  .describe(
    'For a report that returns after a restore: when it first arrived, which gives its place among the others.',
  )

export const ProgressEvent = z.discriminatedUnion('kind', [
  ...RowEvent.options,
  z.object({ kind: z.literal('progress-reported'), content: ReportContent, firstAt }),
  /** Many reports of "done as planned" at once. Withdrawing the event withdraws them all. */
  z.object({
    kind: z.literal('work-ticked'),
    done: z
      .array(z.object({ work: Key, date: z.iso.date() }))
      .min(1)
      .max(MAX_TICKS),
    firstAt,
  }),
  z.object({ kind: z.literal('report-corrected'), report: EventId, content: ReportContent }),
  z.object({ kind: z.literal('report-withdrawn'), report: EventId }),
  z.object({
    kind: z.literal('budget-set'),
    /** The amount overrides the total read from the text; null goes back to it. */
    amount: Figure.nullable(),
  }),
  Score.extend({ kind: z.literal('score-entered'), column: ScoreColumn }),
  /** Scores that the reviewing body entered itself. */
  z.object({
    kind: z.literal('scores-reviewed'),
    reviewer: z.string().trim().min(1).max(MAX_NAME_LENGTH),
    scores: ScoreList,
  }),
  z.object({ kind: z.literal('year-started') }),
  z.object({
    kind: z.literal('year-closed'),
    reading: z.int().optional(),
    /** The year's totals count both reports of work that was reported twice. */
    addsRepeats: z.literal(true).optional(),
  }),
])
export type ProgressEvent = z.infer<typeof ProgressEvent>
