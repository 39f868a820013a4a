import { z } from 'zod'
import { EventId, PlanId, UserId } from '#shared/plan/ids.ts'
import { Seal } from '#shared/record/adoption/seal.ts'
import { Stage } from '#shared/record/roles.ts'

/** Has no fingerprint: the device computes it from `canonical`. `seq` is the text's log position. */
export const FrozenCopy = z.object({ round: EventId, seq: z.number(), canonical: z.string() })
export type FrozenCopy = z.infer<typeof FrozenCopy>

export const AdoptionInfo = z.object({
  seal: Seal.nullable(),
  /** The adopted plan that this one amends. */
  amends: PlanId.nullable(),
  /** Set if the caller, such as a guest, may not see that plan. */
  isOriginalHidden: z.literal(true).optional(),
  /** Set for a new draft of a void plan, which amends nothing. */
  isRedraft: z.literal(true).optional(),
  /** This plan's amendment, if the caller may see it. Once adopted, it supersedes this plan. */
  amendment: z.object({ id: PlanId, stage: Stage }).nullable(),
})
export type AdoptionInfo = z.infer<typeof AdoptionInfo>

/** `syncedAt` is when the writer was last connected to the plan, or null if that is not on record. */
export const WriterSync = z.object({
  id: UserId,
  name: z.string(),
  online: z.boolean(),
  syncedAt: z.number().nullable(),
})
export type WriterSync = z.infer<typeof WriterSync>
