import type { PlanId } from '../../../shared/plan/ids.ts'
import type { SummaryRef } from '../../../shared/plan/summaryRef.ts'
import { draftSummary } from '../../../shared/summary/draft.ts'
import type { Me } from '../../../shared/wire/api.ts'
import { today } from '../../lib/dates.ts'
import { ApiError } from '../../api/errors.ts'
import { loadProgress } from '../progress/loadProgress.ts'
import { createPlan } from '../../sync/plans/createPlan.ts'

/** Drafts from the server's latest reports, or offline from this device's. */
export async function createSummary(me: Me, { kind, plan }: SummaryRef): Promise<PlanId> {
  const progress = await loadProgress(me.user.id, plan)
  if (progress === null) throw new ApiError('not-found')
  const { front, blocks } = draftSummary(progress, kind, today())
  return (await createPlan(me, front, blocks)).plan
}
