import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { RefusalCode } from '#shared/plan/validation/refusals.ts'
import type { Me, PlanRow } from '#shared/wire/api.ts'
import { planApi, type RecentPlans } from '#shared/wire/routes/plans.ts'
import { call } from '../../api/call.ts'
import { NetworkError } from '../../api/errors.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { type Holding, holdingsOf } from '../holdings/holdings.ts'
import { changeMeta } from '../holdings/storedText.ts'
import { hasWork, NO_WORK, type UnsentCounts } from '../holdings/work.ts'
import { checkAbsence } from '../record/absence.ts'
import { forgetRecord } from '../record/unsent.ts'
import { sendCreations } from '../session/sendCreations.ts'
import {
  type Absence,
  pendingCreations,
  deleteKnownPlan,
  type KnownPlan,
  saveKnownPlan,
} from '../storage/deviceIndex.ts'

/** A home page entry, from the server or the local cache. */
export type HomePlan = PlanRow & {
  /** Created on this device; the server does not have it yet. */
  waiting: boolean
  /** Why the server refused it; 'not-found' if it was deleted. */
  refused: RefusalCode | null
  /** With 'not-found', if a restore is the cause. */
  absence?: Absence | undefined
  /** What only this device has. */
  work: UnsentCounts
}

/** `fresh` is false for cached data. */
export type HomePlans = { plans: HomePlan[]; fresh: boolean; hasMore?: boolean }

/**
 * Sends pending creations, then shows the server's list, newest edit first. Shows the cached list while the network is
 * down or slow. Throws ResponseError if the server refuses.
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
  const onServer = new Set(rows?.map((row) => row.id))
  const held = await holdingsOf(me.user.id)
  const isGone = (plan: PlanId): boolean =>
    rows !== null && !onServer.has(plan) && !waiting.has(plan) && !unlisted.has(plan)
  const absent = rows === null ? null : await refresh(me.user.id, held, rows, isGone)
  const local = held.filter(({ plan, known, work }) =>
    absent === null || unlisted.has(plan)
      ? known !== undefined && (absent === null || hasWork(work))
      : !onServer.has(plan) && (hasWork(work) || absent.has(plan)),
  )
  const here = local.map((holding): HomePlan => {
    const { plan, title, stage, openedAt, period } = entryOf(holding)
    const creation = waiting.get(plan)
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
      refused: isGone(plan) ? 'not-found' : (creation?.refused ?? null),
      absence: absent?.get(plan),
      work: holding.work,
    }
  })
  const theirs = (rows ?? []).map((row): HomePlan => ({
    ...row,
    waiting: false,
    refused: null,
    work: held.find(({ plan }) => plan === row.id)?.work ?? NO_WORK,
  }))
  const plans = [...here, ...theirs]
  return {
    plans: plans.toSorted((a, b) => b.editedAt - a.editedAt),
    fresh: rows !== null,
    hasMore: unlisted.size > 0,
  }
}

const entryOf = ({ plan, title, known }: Holding): KnownPlan =>
  known ?? { plan, title, stage: 'draft', openedAt: Date.now() }

/** Updates the index from the server's list. Drops deleted plans unless they have work, and returns the absent ones. */
async function refresh(
  user: UserId,
  held: readonly Holding[],
  rows: readonly PlanRow[],
  isGone: (plan: PlanId) => boolean,
): Promise<Map<PlanId, Absence>> {
  const byId = new Map(rows.map((row) => [row.id, row]))
  const absent = new Map<PlanId, Absence>()
  for (const holding of held) {
    const { plan, known, work } = holding
    const row = byId.get(plan)
    if (row !== undefined && known !== undefined)
      await saveKnownPlan(user, { ...known, title: row.title, stage: row.stage, period: row.period })
    if (!isGone(plan) || (known === undefined && !hasWork(work))) continue
    if (known === undefined) await saveKnownPlan(user, entryOf(holding))
    // Without an answer, nothing is dropped.
    const absence = await checkAbsence(user, plan).catch(() => known?.absence ?? null)
    if (absence) absent.set(plan, absence)
    if (absence !== undefined) continue
    if (work.edits === 0) await forgetRecord(user, plan)
    await (hasWork(work) ? markDeleted(user, plan) : deleteKnownPlan(user, plan))
  }
  return absent
}

/** So that a recovery from this device's file does not bring the plan back. */
const markDeleted = (user: UserId, plan: PlanId): Promise<void> =>
  changeMeta(user, plan, { gone: true }).catch((cause: unknown) => console.warn('home:', cause))
