/** All that a federation sees. The server parses progress with these schemas, which drops every other field. */
import { z } from 'zod'
import { FrozenPlan } from '../adoption/frozen.ts'
import { CommitteeId } from '../plan/ids.ts'
import { SummaryKind } from '../plan/summaryRef.ts'
import { Key, Rating, Status } from '../progress/events.ts'

const Figure = z.number().nullable()
const Ratio = z.object({ done: z.int(), total: z.int() })
const Scores = z.object({ points: Figure, self: Figure, review: Figure })

export const Totals = z.object({
  work: Ratio,
  goals: Ratio,
  budget: z.object({ planned: Figure, spent: z.number(), currency: z.string() }),
  scores: Scores.nullable(),
})
export type Totals = z.infer<typeof Totals>

export const DocumentKind = z.enum(['plan', ...SummaryKind.options])
export type DocumentKind = z.infer<typeof DocumentKind>

export const SubmissionRow = z.object({
  id: z.string(),
  kind: DocumentKind,
  title: z.string().nullable(),
  year: z.int(),
  submittedAt: z.number(),
  adoption: z.object({
    meeting: z.string(),
    date: z.string(),
    code: z.string(),
    amended: z.literal(true).optional(),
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
})
export type Overview = z.infer<typeof Overview>

/** Has no report's author, note or attachment. */
export const SharedProgress = z.object({
  work: z.array(z.object({ key: Key, title: z.string(), due: z.string().nullable(), status: Status })),
  goals: z.array(
    z.object({
      key: Key,
      quote: z.string(),
      unit: z.string().nullable(),
      actual: Figure,
      verdict: z.enum([...Rating.options, 'unreported', 'short', 'above']),
    }),
  ),
  scores: z
    .object({ rows: z.array(Scores.extend({ key: Key, text: z.string(), points: z.number() })) })
    .nullable(),
})
export type SharedProgress = z.infer<typeof SharedProgress>

export const SubmissionDetail = SubmissionRow.extend({
  committee: z.string(),
  document: FrozenPlan.shape.document,
  progress: SharedProgress.nullable(),
})
export type SubmissionDetail = z.infer<typeof SubmissionDetail>
