import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { eventApi } from '#shared/wire/routes/events.ts'
import { call } from '../../api/call.ts'
import { ResponseError, isRetryable } from '../../api/errors.ts'
import type { MergeReport } from '../storage/mergeReport.ts'

/**
 * Posts a merge's conflicts ahead of its text, when the store has not taken them. The repair removes our version from
 * the text, so a tab that died between the two would lose it. Rejects on errors that are worth a retry.
 */
export async function sendConflicts(from: UserId, plan: PlanId, { events }: MergeReport): Promise<void> {
  for (const body of events)
    await call(eventApi.append, { params: { plan }, body, from }).catch((error: unknown) => {
      // The outbox sends the same event, and shows its refusal.
      if (!(error instanceof ResponseError) || isRetryable(error.code)) throw error
    })
}
