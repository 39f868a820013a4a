/** A plan's line in the recovery file, with the keys that only a device reads (docs/develop/formats.md). */
import { z } from 'zod'
import { RefusalCode } from '#shared/plan/validation/refusals.ts'
import { CommentDecision } from '#shared/record/consultation.ts'
import { ProposedEvent } from '#shared/record/events.ts'
import { LostEvent } from '#shared/record/lost.ts'
import { ThreadAudience } from '#shared/record/roles.ts'
import { Anchor } from '#shared/text/anchorSchema.ts'
import { HeldPlan } from '#shared/wire/recoveryFile.ts'
import type { StoredDraft } from '../record/privateCopyStore.ts'
import type { RecordDraft } from '../record/recordStore.ts'
import type { SetAsideRecord } from '../storage/setAsideRecord.ts'

const MAX_PIECES = 10_000

/** A field that is added to a stored record does not compile until the file carries it. */
type Shape<T> = Record<keyof T, z.ZodType>

const Update = HeldPlan.shape.text.unwrap()
const Key = z.string().max(200)
const listOf = <T extends z.ZodType>(item: T): z.ZodOptional<z.ZodArray<T>> =>
  z.array(item).max(MAX_PIECES).optional()

export const SavedPlan = HeldPlan.extend({
  unsent: z.array(ProposedEvent.extend({ refused: RefusalCode.nullable() })).max(MAX_PIECES),
  /** The server's epoch when `text` was last synced. */
  epoch: Key.optional(),
  /** Those that a merge found and the outbox may not have yet. */
  conflicts: listOf(ProposedEvent),
  setAside: listOf(
    z.object({
      id: Key,
      at: z.int(),
      reason: z.enum([...RefusalCode.options, 'diverged', 'restored', 'merged-away']),
      base: Update.nullable(),
      mine: Update,
      done: z.array(z.string()),
    } satisfies Shape<Omit<SetAsideRecord, 'keys'>>),
  ),
  drafts: listOf(
    z.object({
      key: Key,
      text: z.string(),
      anchor: Anchor.nullable().catch(null),
      suggestion: z.string().optional(),
      decision: CommentDecision.optional(),
      audience: ThreadAudience.optional(),
      form: z.object({ label: z.string() }).optional(),
    } satisfies Shape<RecordDraft>),
  ),
  suggesting: listOf(z.object({ id: Key, base: Update, edits: Update } satisfies Shape<StoredDraft>)),
  lost: listOf(LostEvent),
})
export type SavedPlan = z.infer<typeof SavedPlan>
