/** Programs have no Yjs positions, so they name a place by its block and its words. */
import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { ProposedEvent } from '#shared/record/events.ts'
import { firstFault } from '#shared/wire/firstFault.ts'
import type { QuotedComment } from '#shared/wire/routes/operations.ts'
import { malformed } from '../../lib/apiError.ts'
import { workerModule } from '../../lib/workers/jobs.ts'
import type { Session } from '../../store/people/sessions.ts'
import { planScope } from '../../store/record/journal.ts'
import type { Store } from '../../store/store.ts'
import type * as AnchorJobs from './anchorJobs.ts'

const runJob = workerModule<typeof AnchorJobs>(new URL('./anchorJobs.ts', import.meta.url))

/** For a repeat, whose quote may be gone by now. `appendEvent` answers it by its id, without reading the body. */
const NO_PLACE = { from: null, to: null, quote: '', before: '', after: '' }

const Unplaced = z.object({
  body: z.union([
    z.object({ kind: z.literal('comment'), anchor: z.object({ from: z.undefined().optional() }) }),
    // Without a wording, nulls mean a whole section.
    z.object({ kind: z.literal('comment'), anchor: z.object({ from: z.null() }), suggestion: z.string() }),
  ]),
})

/** Whether a request is meant as a `QuotedComment`. */
export const isQuotedComment = (request: unknown): boolean => Unplaced.safeParse(request).success

/** The comment as a screen would send it. Throws ApiError. */
export async function placeComment(
  store: Store,
  { user }: Session,
  plan: PlanId,
  { id, body }: QuotedComment,
): Promise<ProposedEvent> {
  if ((await store.journal.find(planScope(plan), id)) !== null)
    return { id, body: { ...body, anchor: { block: body.anchor.block, ...NO_PLACE } } }
  const placed = await runJob('place', { plan, user }, async () => ({
    text: await store.texts.encoded(plan),
    body,
  }))
  if ('fault' in placed) throw malformed(placed.fault.field, placed.fault.reason)
  const event = { id, body: { ...body, ...placed } }
  const { data, error } = failFast(ProposedEvent).safeParse(event)
  if (data !== undefined) return data
  const { field, reason } = firstFault(error.issues, event)
  throw malformed(field, reason)
}
