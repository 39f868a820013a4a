import { z } from 'zod'
import { FileHash } from '#shared/plan/files/file.ts'
import { EventId, PlanId } from '#shared/plan/ids.ts'
import { MAX_FRAME_BYTES } from '#shared/plan/validation/limits.ts'
import { LostEvent } from '#shared/record/lost.ts'
import { ErasureBody, LostFacts } from '#shared/record/lostSummary.ts'
import { mayInvite } from '#shared/record/permissions.ts'
import { Empty, PlanParams } from '../fields.ts'
import type { RouteGroup } from '../route.ts'

export const MAX_LOST_AT_ONCE = 100

const LostOutcome = z.object({
  /** The record has these again, or they were erased. */
  settled: z.array(EventId),
  /** Those of the rest that an erasure has shortened. */
  changed: z.array(LostEvent),
  /** Erasures whose content is back, and which wait for the chair. */
  unapplied: z.array(EventId),
  /** Files that the record attaches and the server lacks. */
  wantedFiles: z.array(FileHash),
  erasedFiles: z.array(FileHash),
})
export type LostOutcome = z.infer<typeof LostOutcome>

const LostRow = z.object({
  id: EventId,
  kind: z.string(),
  at: z.number(),
  facts: LostFacts,
  /** Names; null for somebody who joined after the backup. */
  author: z.string().nullable(),
  voter: z.string().nullable(),
  heldBy: z.string().nullable(),
  /** With the texts and file names that it would erase. */
  erasure: z.object({ body: ErasureBody, content: z.array(z.string()) }).optional(),
})
export type LostRow = z.infer<typeof LostRow>

const LostInPlan = z.object({ plan: PlanId, title: z.string().nullable(), events: z.array(LostRow) })
export type LostInPlan = z.infer<typeof LostInPlan>

export const lostApi = {
  offer: {
    method: 'POST',
    path: '/plans/:plan/lost-events',
    summary:
      'Offer events that a restore took away; the caller’s comments and reports, and changes to the tracking list, are appended again',
    auth: 'session',
    params: PlanParams,
    body: z.object({ events: z.array(LostEvent).max(MAX_LOST_AT_ONCE) }),
    maxBodyBytes: MAX_FRAME_BYTES,
    response: LostOutcome,
  },
  list: {
    method: 'GET',
    path: '/lost-events',
    summary: 'List the offered events that are not in the record, and not yet reviewed',
    auth: 'session',
    role: mayInvite,
    response: z.array(LostInPlan),
  },
  review: {
    method: 'POST',
    path: '/plans/:plan/lost-events/review',
    summary: 'Take offered events off the chair’s list',
    auth: 'session',
    role: mayInvite,
    params: PlanParams,
    body: z.object({ events: z.array(EventId) }),
    maxBodyBytes: MAX_FRAME_BYTES,
    response: Empty,
  },
  presence: {
    method: 'GET',
    path: '/plan-presence/:id',
    summary: 'Tell a plan that the server lacks from one that is deleted or not shared',
    auth: 'session',
    params: z.object({ id: PlanId }),
    response: z.object({ presence: z.enum(['visible', 'hidden', 'missing']), epoch: z.string() }),
  },
} as const satisfies RouteGroup
