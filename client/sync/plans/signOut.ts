import type { UserId } from '#shared/plan/ids.ts'
import { sessionApi } from '#shared/wire/routes/session.ts'
import { call } from '../../api/call.ts'
import { ApiError } from '../../api/errors.ts'
import { pendingCreations, clearMe, knownPlans } from '../storage/deviceIndex.ts'
import { cachedRoots } from '../storage/baselineCache.ts'
import { hasDraft } from '../record/draftStore.ts'
import { countUnsent } from '../record/unsent.ts'
import { unsyncedPlans } from './unsyncedWork.ts'

/** Counts the user's unsynced changes, plans, events and files. */
export async function countUnsynced(user: UserId): Promise<number> {
  const plans = await unsyncedPlans(user)
  const created = (await pendingCreations(user)).filter(({ plan }) => !plans.some((one) => one.plan === plan))
  const opened = new Set([...(await knownPlans(user)).map(({ plan }) => plan), ...(await cachedRoots(user))])
  const events = await Promise.all([...opened].map((plan) => countUnsent(user, plan)))
  return [...plans.map(({ places }) => places), created.length, ...events].reduce((a, b) => a + b, 0)
}

/** Counts the plans in whose 建议模式 the user has unsubmitted changes. */
export async function countDrafts(user: UserId): Promise<number> {
  const kept = await Promise.all((await knownPlans(user)).map(({ plan }) => hasDraft(user, plan)))
  return kept.filter(Boolean).length
}

/** Signs out of every committee and keeps the user's local stores (RULES L2). Throws NetworkError. */
export async function signOut(): Promise<void> {
  try {
    await call(sessionApi.logout, { from: null })
  } catch (error) {
    if (!(error instanceof ApiError && error.code === 'signed-out')) throw error
  }
  await clearMe()
}
