import type { PlanId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/refusals.ts'
import type { Me, PlanRow } from '#shared/wire/api.ts'
import { planApi, type RecentPlans } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { checkAbsence } from '../record/absence.ts'
import { forgetRecord } from '../record/unsent.ts'
import { sendCreations } from '../session/sendCreations.ts'
import {
  type Absence,
  pendingCreations,
  deleteKnownPlan,
  type KnownPlan,
  knownPlans,
  saveKnownPlan,
} from '../storage/deviceIndex.ts'
import { unsyncedPlans } from './unsyncedWork.ts'

/** A home page entry, from the server or the local cache. */
export type HomePlan = PlanRow & {
  /** Created on this device; the server does not have it yet. */
  waiting: boolean
  /** Why the server refused it; 'not-found' if it was deleted. */
  refused: RefusalCode | null
  /** With 'not-found', if a restore is the cause. */
  absence?: Absence | undefined
  /** The number of blocks with unsynced changes. */
  unsynced: number
}

/** `fresh` is false for cached data. */
export type HomePlans = { plans: HomePlan[]; fresh: boolean; hasMore?: boolean }

/**
 * Sends pending creations, then shows the server's list, newest edit first. Shows the cached list while the network is
 * down or slow. Throws ApiError if the server refuses.
 */
export async function loadHomePlans(me: Me, show: (home: HomePlans) => void, limit?: number): Promise<void> {
  const asked = askServer(me, limit)
  const rows = await withTimeout(asked, null)
  show(await homeOf(me, rows))
  if (rows !== null) return
  const late = await asked
  if (late !== null) show(await homeOf(me, late))
}

async function askServer(me: Me, limit: number | undefined): Promise<RecentPlans | null> {
  await sendCreations(me)
  return call(planApi.recent, { query: { limit } }).catch((error: unknown) => {
    if (error instanceof NetworkError) return null
    throw error
  })
}

async function homeOf(me: Me, recent: RecentPlans | null): Promise<HomePlans> {
  const rows = recent?.plans ?? null
  const unlisted = new Set(recent?.unlisted)
  const waiting = new Map((await pendingCreations(me.user.id)).map((creation) => [creation.plan, creation]))
  const remembered = await knownPlans(me.user.id)
  const unsynced = new Map((await unsyncedPlans(me.user.id)).map(({ plan, places }) => [plan, places]))
  const isKept = (plan: PlanId): boolean => waiting.has(plan) || unsynced.has(plan)
  const listed = remembered.filter(({ plan }) => !unlisted.has(plan))
  const absent = rows === null ? null : await refresh(me, listed, rows, isKept)
  const onServer = new Set(rows?.map((row) => row.id))
  const local = remembered.filter(
    ({ plan }) => !onServer.has(plan) && (absent === null || isKept(plan) || absent.has(plan)),
  )
  const here = local.map(({ plan, title, stage, openedAt, period }): HomePlan => {
    const creation = waiting.get(plan)
    const isGone = rows !== null && creation === undefined && !unlisted.has(plan)
    return {
      id: plan,
      title,
      period: period ?? { from: null, to: null, text: null },
      stage,
      createdBy: me.user.id,
      createdAt: creation?.createdAt ?? openedAt,
      editedAt: openedAt,
      seq: 0,
      waiting: creation !== undefined,
      refused: isGone ? 'not-found' : (creation?.refused ?? null),
      absence: absent?.get(plan),
      unsynced: unsynced.get(plan) ?? 0,
    }
  })
  const theirs = (rows ?? []).map((row): HomePlan => {
    return { ...row, waiting: false, refused: null, unsynced: unsynced.get(row.id) ?? 0 }
  })
  const plans = [...here, ...theirs]
  return {
    plans: plans.toSorted((a, b) => b.editedAt - a.editedAt),
    fresh: rows !== null,
    hasMore: unlisted.size > 0,
  }
}

/** Updates the cache from the server's list. Drops deleted plans unless they have local work, and returns the absent ones. */
async function refresh(
  me: Me,
  remembered: readonly KnownPlan[],
  rows: readonly PlanRow[],
  isKept: (plan: PlanId) => boolean,
): Promise<Map<PlanId, Absence>> {
  const user = me.user.id
  const byId = new Map(rows.map((row) => [row.id, row]))
  const absent = new Map<PlanId, Absence>()
  for (const known of remembered) {
    const row = byId.get(known.plan)
    if (row !== undefined) {
      const { title, stage, period } = row
      await saveKnownPlan(user, { ...known, title, stage, period })
      continue
    }
    // Without an answer, nothing is dropped.
    const absence = await checkAbsence(user, known.plan).catch(() => known.absence ?? null)
    if (absence) absent.set(known.plan, absence)
    else if (absence === undefined && !isKept(known.plan)) {
      await forgetRecord(user, known.plan)
      await deleteKnownPlan(user, known.plan)
    }
  }
  return absent
}
