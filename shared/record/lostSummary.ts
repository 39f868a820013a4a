import { z } from 'zod'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { Tally, VoteChoice } from './adoption/events.ts'
import { VoteOutcome } from './adoption/rule.ts'
import { Erase } from './entries.ts'
import { ContentErased, MAX_ERASED_AT_ONCE } from './erasures.ts'
import { Counting, Key, MAX_TICKS, Rating, WorkStatus } from './progress/events.ts'
import { Stage } from './roles.ts'

/** What the chair needs to enter a vote, a meeting or a report again. It has no free text, which could not be erased. */
export const LostFacts = z
  .object({
    voter: UserId,
    choice: VoteChoice,
    outcome: VoteOutcome,
    stage: Stage,
    tally: Tally.pick({ date: true, present: true, yes: true, no: true, abstain: true }),
    /** The keys of the tracked rows, or of the score sheet's. */
    rows: z.array(Key).max(MAX_TICKS),
    date: z.iso.date(),
    status: WorkStatus,
    rating: Rating,
    counting: Counting.nullable(),
    value: z.number().nullable(),
    outOf: z.number(),
    participants: z.number(),
    spent: z.number(),
    amount: z.number().nullable(),
  })
  .partial()
export type LostFacts = z.infer<typeof LostFacts>

export const ErasureBody = z.discriminatedUnion('kind', [Erase, ContentErased])
export type ErasureBody = z.infer<typeof ErasureBody>

/** The events that a `content-erased` applied to. A later correction is not among them. */
export const ErasedVersions = z.array(EventId).max(MAX_ERASED_AT_ONCE)

/** What the committee's journal keeps of an event that a device holds and the plan's record lacks. */
export const LostSummary = z.object({
  id: EventId,
  /** Null if the committee does not know them: they joined after the backup. */
  author: UserId.nullable(),
  at: z.number(),
  kind: z.string().max(100),
  facts: LostFacts,
  erasure: ErasureBody.optional(),
  versions: ErasedVersions.optional(),
  /** Its author's device has appended it again. */
  isResent: z.literal(true).optional(),
  /** The restore itself read this erasure in the data that it replaced. */
  byRestore: z.literal(true).optional(),
})
export type LostSummary = z.infer<typeof LostSummary>
