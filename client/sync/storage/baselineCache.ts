/** What a device needs besides the journal to show progress offline. A failing store behaves as an empty one. */
import { z } from 'zod'
import { PlanId, type UserId } from '#shared/plan/ids.ts'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { readBaselineCopy } from '#shared/upgrade/baselines/steps.ts'
import { KnownMember } from '#shared/wire/api.ts'
import { inSoleStore, type Mode, requestResult } from './idb.ts'
import { baselineStoreName } from './names.ts'

const Stored = z.object({ baseline: z.unknown(), roster: z.array(KnownMember) })

/** An outdated baseline is shown until the server has sent its own. */
export type CachedBaseline = { baseline: Baseline; roster: KnownMember[]; isOutdated?: boolean }

const run = (user: UserId, mode: Mode, work: (store: IDBObjectStore) => IDBRequest): Promise<unknown> =>
  inSoleStore([baselineStoreName(user), 'baselines'], mode, (store) =>
    requestResult<unknown>(work(store)),
  ).catch((cause: unknown) => console.warn('baseline cache:', cause))

/** Stored under the root. The key of an amendment holds the root's id. */
export async function saveBaseline(user: UserId, plan: PlanId, cached: CachedBaseline): Promise<void> {
  const { root, current } = cached.baseline
  await run(user, 'readwrite', (store) => {
    for (const version of [plan, current]) store.put(root, `version ${version}`)
    return store.put(cached, root)
  })
}

export async function readCachedBaseline(user: UserId, plan: PlanId): Promise<CachedBaseline | null> {
  const root = PlanId.catch(plan).parse(await run(user, 'readonly', (store) => store.get(`version ${plan}`)))
  const stored = Stored.safeParse(await run(user, 'readonly', (store) => store.get(root))).data
  const copy = readBaselineCopy(stored?.baseline)
  return stored && copy ? { ...copy, roster: stored.roster } : null
}

/** The plans whose progress this device has shown. */
export async function cachedRoots(user: UserId): Promise<PlanId[]> {
  const keys = await run(user, 'readonly', (store) => store.getAllKeys())
  return Array.isArray(keys) ? keys.flatMap((key) => PlanId.safeParse(key).data ?? []) : []
}

export const deleteBaseline = (user: UserId, root: PlanId): Promise<unknown> =>
  run(user, 'readwrite', (store) => store.delete(root))
