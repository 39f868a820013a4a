/** Keeps a writer's current plans on the device, so that one that was never opened there opens offline (RULES L5). */
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import { circleOf, isAdopted } from '#shared/record/visibility.ts'
import type { Me, PlanRow } from '#shared/wire/api.ts'
import { adoptionApi } from '#shared/wire/routes/adoption.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { planApi } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { holdingsOf } from '../holdings/holdings.ts'
import { countUnsynced, NO_WORK } from '../holdings/work.ts'
import type { StoredName } from '../record/recordStore.ts'
import { type KnownPlan, saveKnownPlan } from '../storage/deviceIndex.ts'
import { readFacts, saveFacts, saveMembers } from '../storage/heldFacts.ts'
import { syncClosedPlan } from './sendUnsynced.ts'

/**
 * Keeps a plan's origin, seal and frozen text for a recovery. The frozen text cannot be derived from the text later,
 * because a later version may read it differently. Throws ResponseError or NetworkError.
 */
async function copyFacts(user: UserId, row: PlanRow): Promise<void> {
  const { id: plan, stage, seq, createdBy, createdAt, amends } = row
  // A correction adds to the seal and shows in no row.
  const asOf = [stage, seq, row.isVoid, isAdopted(stage) && new Date().toDateString()].join()
  const held = await readFacts(user, plan)
  if (held?.asOf === asOf) return
  const request = { params: { plan }, from: user }
  const seal = (isAdopted(stage) && (await call(adoptionApi.info, request)).seal) || undefined
  let frozen = held?.frozen
  if (seal === undefined && stage !== 'ballot') frozen = undefined
  else if (frozen === undefined || fingerprintOf(frozen) !== seal?.fingerprint)
    frozen = (await call(adoptionApi.frozen, request)).canonical
  await saveFacts(user, plan, { asOf, row: { createdBy, createdAt, amends }, seal, frozen })
}

/** As many as Home lists at first. */
const MAX_PLANS = 50
/** The list shows edits but not comments, so an unedited plan is also copied again. */
const MAX_AGE_MS = 30 * 60_000

/** A closed year hardly changes, but a recovery needs it too. */
const MAX_CLOSED_AGE_MS = 7 * DAY_MS

const isUpToDate = (row: PlanRow, known: KnownPlan | undefined): boolean =>
  known?.copied?.seq === row.seq &&
  (known.copied.stage ?? known.stage) === row.stage &&
  Date.now() - known.copied.at < (row.stage === 'closed' ? MAX_CLOSED_AGE_MS : MAX_AGE_MS)

/** Also keeps the member list and the plans' ids for a recovery. */
async function memberNames(from: UserId, plans: PlanId[]): Promise<StoredName[]> {
  const rows = await call(memberApi.list, { from })
  await saveMembers(from, { at: Date.now(), rows, plans })
  return rows.map((row) => [row.id, row.name, circleOf(row)])
}

/**
 * Syncs the text and the record of each plan, one at a time, which also sends what waits on the
 * device. Throws ResponseError or NetworkError.
 */
export async function copyCurrentPlans(me: Me, stop: AbortSignal): Promise<void> {
  const user = me.user.id
  const { plans, unlisted } = await call(planApi.recent, { query: { limit: MAX_PLANS }, from: user })
  const held = new Map((await holdingsOf(user)).map((one) => [one.plan, one]))
  const names = await memberNames(user, [...plans.map(({ id }) => id), ...unlisted])
  for (const row of plans) {
    const { id: plan, title, stage, period, seq } = row
    if (stop.aborted) return
    await copyFacts(user, row)
    const { known: before, work = NO_WORK } = held.get(plan) ?? {}
    // An open plan syncs itself. Edits that would be refused wait until their writer opens the plan and is told.
    if (location.pathname === `/plan/${plan}` || (work.edits > 0 && !mayWrite(me.role, stage))) continue
    if (isUpToDate(row, before) && countUnsynced(work) === 0) continue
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
