import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { fileCache } from '../files/fileCache.ts'
import { hasDraft } from '../record/draftStore.ts'
import { countUnsent } from '../record/unsent.ts'
import { cachedRoots } from '../storage/baselineCache.ts'
import { knownPlans, pendingCreations } from '../storage/deviceIndex.ts'
import { countRejected } from '../storage/rejectedRecords.ts'
import { openPlanDatabase } from '../storage/rows.ts'
import { unsyncedPlans } from './unsyncedWork.ts'

/** `isRecordOnly`: its text was never opened here, so the work is a report. */
export type LocalWork = { plan: PlanId; title: string | null; isRecordOnly: boolean }

async function hasRejectedEdits(user: UserId, plan: PlanId): Promise<boolean> {
  const db = openPlanDatabase(user, plan)
  // A store that cannot be opened has nothing to offer at this address either.
  const count = await countRejected(db).catch(() => 0)
  db.close()
  return count > 0
}

async function workOf(user: UserId): Promise<LocalWork[]> {
  const [created, known] = [await pendingCreations(user), await knownPlans(user)]
  const titles = new Map([...created, ...known].map(({ plan, title }) => [plan, title]))
  const plans = new Set([...created, ...(await unsyncedPlans(user))].map(({ plan }) => plan))
  for (const { plan } of await fileCache(user).uploads()) plans.add(plan)
  for (const plan of new Set([...titles.keys(), ...(await cachedRoots(user))]))
    if ((await countUnsent(user, plan)) > 0 || (titles.has(plan) && (await hasRejectedEdits(user, plan))))
      plans.add(plan)
  for (const plan of titles.keys()) if (await hasDraft(user, plan)) plans.add(plan)
  return [...plans].map((plan) => ({
    plan,
    title: titles.get(plan) ?? null,
    isRecordOnly: !titles.has(plan),
  }))
}

/** The plans with anything that only this browser has: text, events, files, the plan itself, a private copy, or edits that were set aside. */
export const localWork = async (users: readonly UserId[]): Promise<LocalWork[]> =>
  (await Promise.all(users.map(workOf))).flat()
