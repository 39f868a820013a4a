/** All that a federation sees. The server parses progress with these schemas, which drops every other field. */
import { z } from 'zod'
import { MAX_YEAR, MIN_YEAR } from '#shared/documents/export/formats.ts'
import { CommitteeId } from '#shared/plan/ids.ts'
import { Plan } from '#shared/plan/plan.ts'
import { SummaryKind } from '#shared/plan/blocks/summaryRef.ts'
import { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { Category } from '#shared/record/category.ts'
import { Key, Rating, WorkStatus } from '#shared/record/progress/events.ts'

export const MAX_RETURN_LENGTH = 1_000

export const Year = z.int().min(MIN_YEAR).max(MAX_YEAR)
const Figure = z.number().nullable()
const Ratio = z.object({ done: z.int(), total: z.int() })
const Scores = z.object({ points: Figure, self: Figure, review: Figure })

export const Totals = z.object({
  work: Ratio,
  goals: Ratio,
  budget: z.object({ planned: Figure, spent: z.number(), currency: z.string() }),
  scores: Scores.nullable(),
  /** `scores.review`, split into what the federation entered and what the unit copied in (单位代录). */
  reviews: z.object({ own: Figure, copied: Figure }),
  /** How many of the sheet's rows each sum covers. One of fewer than `all` is partial. */
  scored: z.object({ all: z.int(), self: z.int(), own: z.int(), copied: z.int() }).optional(),
  /** How many rows the unit has hidden or re-timed. */
  disclosed: z.int(),
})
export type Totals = z.infer<typeof Totals>

export const DocumentKind = z.enum(['plan', ...SummaryKind.options])
export type DocumentKind = z.infer<typeof DocumentKind>

export const SubmissionDeadline = z.object({ year: Year, category: Category, date: z.iso.date() })
export type SubmissionDeadline = z.infer<typeof SubmissionDeadline>

export const Returned = z.object({ at: z.number(), comment: z.string() })

export const SubmissionRow = z.object({
  id: z.string(),
  kind: DocumentKind,
  category: Category,
  returned: Returned.nullable(),
  title: z.string().nullable(),
  year: z.int(),
  submittedAt: z.number(),
  adoption: z.object({
    meeting: z.string(),
    date: z.string(),
    code: z.string(),
    amended: z.literal(true).optional(),
    isVoid: z.literal(true).optional(),
  }),
  /** Null for a summary. */
  totals: Totals.nullable(),
})
export type SubmissionRow = z.infer<typeof SubmissionRow>

export const Overview = z.object({
  year: z.int(),
  /** The years to choose from, newest first. */
  years: z.array(z.int()),
  /** `unreadable` counts submissions whose stored data is damaged. */
  committees: z.array(
    z.object({ id: CommitteeId, name: z.string(), submissions: z.array(SubmissionRow), unreadable: z.int() }),
  ),
  deadlines: z.array(SubmissionDeadline),
})
export type Overview = z.infer<typeof Overview>
export type Affiliate = Overview['committees'][number]

/** `utcOffset` is in minutes, for the days of submission. */
export const WorkbookRequest = z.object({
  year: Year,
  lang: Plan.shape.lang,
  utcOffset: z.int().min(-840).max(840),
})
export type WorkbookRequest = z.infer<typeof WorkbookRequest>

/** `evidence` counts files and cited reports, which the federation cannot open. */
const SharedScore = Scores.extend({
  key: Key,
  text: z.string(),
  points: z.number(),
  group: z.string(),
  original: z.object({ text: z.string(), points: z.number() }).nullable(),
  reviewer: z.string().optional(),
  reasons: z.object({ self: z.string(), review: z.string() }),
  evidence: z.int(),
})
export type SharedScore = z.infer<typeof SharedScore>

/** Has no report's author, note or attachment. */
export const SharedProgress = z.object({
  work: z.array(z.object({ key: Key, title: z.string(), due: z.string().nullable(), status: WorkStatus })),
  /** The tracking list without its goals. `when` and `change` are in the plan's language. */
  rows: z.array(
    z.object({
      key: Key,
      title: z.string(),
      when: z.string(),
      status: z.enum([...WorkStatus.options, 'unreported']),
    }),
  ),
  /** Counts the work and goals that were added during the year, except those that the chair included in the lists. */
  added: Ratio,
  /** Hidden and re-timed rows, in the plan's own words. */
  disclosed: z.array(z.object({ key: Key, title: z.string(), change: z.string() })),
  goals: z.array(
    z.object({
      key: Key,
      quote: z.string(),
      unit: z.string().nullable(),
      actual: Figure,
      /** For a goal that counts units: `actual` of this many complied. */
      outOf: Figure,
      verdict: z.enum([...Rating.options, 'unreported', 'short', 'above', 'unjudged']),
    }),
  ),
  scores: z.object({ rows: z.array(SharedScore), removed: z.array(SharedScore) }).nullable(),
})
export type SharedProgress = z.infer<typeof SharedProgress>

export const SubmissionDetail = SubmissionRow.extend({
  committee: z.string(),
  document: FrozenPlan.shape.document,
  progress: SharedProgress.nullable(),
})
export type SubmissionDetail = z.infer<typeof SubmissionDetail>
