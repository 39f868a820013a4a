import { z } from 'zod'
import { EventId, PlanId, UserId } from '#shared/plan/ids.ts'

/** Why a plan, or the end of its record, could not be recovered. Other recovery files may change that. */
export const CutKind = z.enum([
  'no-text', // no file has the plan's text
  'diverged', // the files hold different records
  'no-frozen-text', // no file has the text that was put to the vote
  'no-original', // no file has the adopted plan that this one amends
  'guest-record', // only a guest's copy has the vote
])
export type CutKind = z.infer<typeof CutKind>

export const LossKind = z.enum([
  ...CutKind.options,
  'withheld', // events whose bodies were kept from every device that gave a file
  'files', // images and attachments
  'seal',
  'frozen-edits', // unsynced edits of a text that is frozen
])
export type LossKind = z.infer<typeof LossKind>

/** `count` is of events, or of what the kind names. */
export const RecoveryLoss = z.object({ plan: PlanId, kind: LossKind, count: z.int() })
export type RecoveryLoss = z.infer<typeof RecoveryLoss>

export const isCut = ({ kind }: RecoveryLoss): boolean => CutKind.safeParse(kind).success

/** The first event of a committee that was rebuilt from its members' devices. */
export const Recovered = z.object({
  kind: z.literal('recovered'),
  /** Done on the command line. Otherwise the author did it. */
  byOperator: z.literal(true).optional(),
  /** Whose devices gave files. */
  holders: z.array(UserId),
  /** What no device ever holds. */
  missing: z.array(z.string()),
  losses: z.array(RecoveryLoss),
  /** The events that lack a body without an erasure, and the rounds that lack their text. */
  gaps: z.array(z.object({ plan: PlanId, bodies: z.array(z.int()), rounds: z.array(EventId) })),
})
export type Recovered = z.infer<typeof Recovered>
