/**
 * Unsynced work per user. On a shared computer another user's work can be viewed and downloaded, but only its owner can
 * send it (RULES L2).
 */
import * as Y from 'yjs'
import type { CommitteeId, PlanId, UserId } from '#shared/plan/ids.ts'
import { sourceOf } from '#shared/plan/sourceOf.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { fileCache } from '../files/fileCache.ts'
import { knownPlans, deviceUsers, expiredUser } from '../storage/deviceIndex.ts'
import { openPlanDatabase, readRows } from '../storage/rows.ts'
import type { StoreContents } from '../storage/localStore.ts'
import { NO_REPORT, readReport } from '../storage/mergeReport.ts'
import { docOf } from '../yjs/updates.ts'

export type UnsyncedPlan = { plan: PlanId; title: string | null; places: number }

/** The user's plans with unacknowledged changes. Skips stores that fail to open. */
export async function unsyncedPlans(user: UserId): Promise<UnsyncedPlan[]> {
  const plans = await Promise.all(
    (await knownPlans(user)).map(async ({ plan, title }) => {
      const { rows, report } = await storedOf(user, plan)
      const pending = rows.filter((row) => row.pending)
      const places = new Set(pending.flatMap((row) => row.places))
      const edits = pending.length === 0 ? report.events.length : Math.max(1, places.size)
      return { plan, title, places: edits + (await fileCache(user).queued(plan)).length }
    }),
  )
  return plans.filter(({ places }) => places > 0)
}

async function storedOf(user: UserId, plan: PlanId): Promise<StoreContents> {
  const db = openPlanDatabase(user, plan)
  try {
    return await db.run('readonly', ['rows', 'meta'], async (tx) => ({
      rows: await readRows(tx),
      report: await readReport(tx),
    }))
  } catch (cause) {
    console.warn('unsynced work:', cause)
    return { rows: [], report: NO_REPORT }
  } finally {
    db.close()
  }
}

export type OthersWork = UnsyncedPlan & { user: UserId; name: string }

/**
 * Other users' unsynced work. With nobody signed in, only that of a user whose session expired: after a deliberate
 * sign-out nothing is shown, until somebody of the same `committee` signs in.
 */
export async function othersWork(me: UserId | null, committee?: CommitteeId): Promise<OthersWork[]> {
  const ended = me === null ? await expiredUser() : null
  const others =
    me === null
      ? []
      : (await deviceUsers()).filter(
          ({ user, signedOutOf = committee }) => user !== me && signedOutOf === committee,
        )
  if (ended !== null) others.push(ended)
  const work = await Promise.all(
    others.map(async ({ user, name }) => (await unsyncedPlans(user)).map((one) => ({ ...one, user, name }))),
  )
  return work.flat()
}

/** The user's local copy of a plan as plain text. */
export async function textOnDevice(user: UserId, plan: PlanId): Promise<string> {
  const { rows } = await storedOf(user, plan)
  if (rows.length === 0) return ''
  const doc = docOf(Y.mergeUpdates(rows.map((row) => row.update)))
  const { front, blocks } = blocksOfDoc(doc)
  return sourceOf(front, blocks)
}
