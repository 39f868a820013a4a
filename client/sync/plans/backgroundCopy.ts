/** Keeps a writer's current plans on the device, so that one that was never opened there opens offline (RULES L5). */
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { Me, PlanRow } from '#shared/wire/api.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { countUnsent } from '../record/unsent.ts'
import { type KnownPlan, knownPlans, saveKnownPlan } from '../storage/deviceIndex.ts'
import { saveMembers } from '../storage/heldFacts.ts'
import { copyFacts } from './copyFacts.ts'
import { syncClosedPlan } from './sendUnsynced.ts'
import { unsyncedPlans } from './unsyncedWork.ts'

/** As many as Home lists at first. */
const MAX_PLANS = 50
/** The list shows edits but not comments, so an unedited plan is also copied again. */
const MAX_AGE_MS = 30 * 60_000

/** A closed year hardly changes, but a recovery needs it too. */
const MAX_CLOSED_AGE_MS = 7 * 86_400_000

const isUpToDate = (row: PlanRow, known: KnownPlan | undefined): boolean =>
  known?.copied?.seq === row.seq &&
  (known.copied.stage ?? known.stage) === row.stage &&
  Date.now() - known.copied.at < (row.stage === 'closed' ? MAX_CLOSED_AGE_MS : MAX_AGE_MS)

/** Also keeps the member list and the plans' ids for a recovery. */
async function memberNames(from: UserId, plans: PlanId[]): Promise<Map<UserId, string>> {
  const rows = await call(memberApi.list, { query: { guests: '1' }, from })
  await saveMembers(from, { at: Date.now(), rows, plans })
  return new Map(rows.map(({ id, name }) => [id, name]))
}

/**
 * Syncs the text and the record of each plan, one at a time, which also sends what waits on the
 * device. Throws ApiError or NetworkError.
 */
export async function copyCurrentPlans(me: Me, stop: AbortSignal): Promise<void> {
  const user = me.user.id
  const { plans, unlisted } = await call(planApi.recent, { query: { limit: MAX_PLANS }, from: user })
  const known = new Map((await knownPlans(user)).map((one) => [one.plan, one]))
  const unsynced = new Set((await unsyncedPlans(user)).map(({ plan }) => plan))
  const names = await memberNames(user, [...plans.map(({ id }) => id), ...unlisted])
  for (const row of plans) {
    const { id: plan, title, stage, period, seq } = row
    if (stop.aborted) return
    await copyFacts(user, row)
    // An open plan syncs itself. Edits that would be refused wait until their writer opens the plan and is told.
    if (location.pathname === `/plan/${plan}` || (unsynced.has(plan) && !mayWrite(me.role, stage))) continue
    const before = known.get(plan)
    if (isUpToDate(row, before) && !unsynced.has(plan) && (await countUnsent(user, plan)) === 0) continue
    if (!(await syncClosedPlan(me, plan, stop, names))) continue
    // Offline, Home is ordered by `openedAt`.
    const openedAt = Math.max(before?.openedAt ?? 0, row.editedAt)
    await saveKnownPlan(user, {
      plan,
      title,
      stage,
      period,
      openedAt,
      copied: { seq, stage, at: Date.now() },
    })
  }
}
