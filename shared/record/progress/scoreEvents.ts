import { z } from 'zod'
import { Attachment } from '#shared/plan/files/file.ts'
import { EventId } from '#shared/plan/ids.ts'
import { Key, MAX_ATTACHMENTS, MAX_POINTS, MAX_SCORES, MAX_TITLE_LENGTH } from './events.ts'

export const MAX_CRITERION_LENGTH = 2_000
export const MAX_SCORE_REASON_LENGTH = 500
export const MAX_CITED_REPORTS = 100

const Text = z.string().trim().max(MAX_CRITERION_LENGTH)
const Group = z.string().trim().max(MAX_TITLE_LENGTH)
export const ScoreReason = z.string().trim().max(MAX_SCORE_REASON_LENGTH)

/** Each changes only the fields that it names. */
export const SheetEvent = z.discriminatedUnion('kind', [
  /** The event's id is the new row's key. */
  z.object({
    kind: z.literal('criterion-added'),
    text: Text.optional(),
    group: Group.optional(),
    points: z.number().min(0).max(MAX_POINTS),
  }),
  z.object({
    kind: z.literal('criterion-changed'),
    row: Key,
    text: Text.optional(),
    group: Group.optional(),
    removed: z.boolean().optional(),
  }),
  /** Why points were deducted, and the evidence: files, and reports of the year. */
  z.object({
    kind: z.literal('score-explained'),
    row: Key,
    reason: ScoreReason.optional(),
    reviewReason: ScoreReason.optional(),
    files: z.array(Attachment).max(MAX_ATTACHMENTS).optional(),
    reports: z.array(EventId).max(MAX_CITED_REPORTS).optional(),
  }),
  /** Reasons that the reviewing body entered itself. */
  z.object({
    kind: z.literal('review-explained'),
    reasons: z
      .array(z.object({ row: Key, reason: ScoreReason.optional() }))
      .min(1)
      .max(MAX_SCORES),
  }),
])
export type SheetEvent = z.infer<typeof SheetEvent>

/** What the events have said of one row. */
export type RowEdits = {
  /** As it was added. Absent for a row of the text. */
  added?: { text: string; points: number }
  text?: string
  group?: string
  removed?: boolean
  /** For the unit's own deduction, for a review that the chair copied, and for the reviewer's own. */
  reason?: string
  copiedReason?: string
  reviewReason?: string
  files?: Attachment[]
  reports?: EventId[]
}
