import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { ErasureNotices } from '#shared/wire/routes/erasure.ts'
import { fileCache } from '../files/fileCache.ts'
import { cachedRoots, readCachedBaseline, saveBaseline } from '../storage/baselineCache.ts'
import { compactStorage } from '../storage/compact.ts'
import { knownPlans } from '../storage/deviceIndex.ts'
import { forgetPeople } from '../storage/heldFacts.ts'
import { readKept } from './lostStore.ts'
import { withRecord } from './recordStore.ts'
import { refreshStoredRecord } from './storedRecord.ts'

async function forgetNames(user: UserId, plan: PlanId, people: readonly UserId[]): Promise<void> {
  await withRecord(user, plan, (store) => store.deleteNames(people))
  const cached = await readCachedBaseline(user, plan)
  if (cached?.roster.some(({ id }) => people.includes(id)))
    await saveBaseline(user, plan, {
      ...cached,
      roster: cached.roster.filter(({ id }) => !people.includes(id)),
    })
}

/** Clears erased content from this device, also in plans that are not open (RULES J5). */
export async function forgetErased(user: UserId, notices: ErasureNotices): Promise<void> {
  const { plans, people } = notices
  const stored = new Set([...(await knownPlans(user)).map(({ plan }) => plan), ...(await cachedRoots(user))])
  for (const { plan } of await readKept(user)) stored.add(plan)
  for (const { plan, files } of plans) {
    const attached = stored.has(plan) ? await refreshStoredRecord(user, plan) : null
    await fileCache(user).forget(
      plan,
      files.filter((hash) => !attached?.has(hash)),
    )
  }
  // A corrected name stays until it is fetched again, so that its member keeps her work offline.
  if (people.length > 0) for (const plan of stored) await forgetNames(user, plan, people)
  if (people.length > 0) await forgetPeople(user, people)
  await compactStorage()
}
