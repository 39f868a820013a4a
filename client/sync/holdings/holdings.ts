/** What this device holds for a user, as its stores report it (RULES L10). */
import { PlanId, type UserId } from '#shared/plan/ids.ts'
import { withTimeout } from '../../lib/withTimeout.ts'
import { announceKept } from '../record/lostStore.ts'
import { loadRecord } from '../record/recordStore.ts'
import { readCachedBaseline } from '../storage/baselineCache.ts'
import { type KnownPlan, knownPlans, pendingCreations } from '../storage/deviceIndex.ts'
import type { SavedPlan } from './savedPlan.ts'
import { type DeviceStore, STORES } from './stores.ts'
import { hasWork, sumWork, type UnsentCounts } from './work.ts'

/** `known` is its entry in the index. A plan has none if only its progress was shown here, or the entry was dropped. */
export type Holding = { plan: PlanId; title: string | null; known: KnownPlan | undefined; work: UnsentCounts }

/** A store that cannot be read has nothing to offer either. */
const count = (stores: readonly DeviceStore[], user: UserId, plan: PlanId): Promise<UnsentCounts> =>
  Promise.all(
    stores.map((store) =>
      store.count(user, plan).catch((cause: unknown) => {
        console.warn(`${store.name(user, plan)}:`, cause)
        return {}
      }),
    ),
  ).then(sumWork)

export const workOf = (user: UserId, plan: PlanId): Promise<UnsentCounts> => count(STORES, user, plan)

/** Null where the browser does not list them, as in Firefox before 126. */
async function databaseNames(): Promise<Set<string> | null> {
  try {
    const databases = await withTimeout(indexedDB.databases(), null)
    return databases && new Set(databases.map(({ name = '' }) => name))
  } catch {
    return null
  }
}

/** Every plan that a store lists or has a database for. The databases' names find those that the index has lost. */
export async function allHoldings(user: UserId): Promise<(Holding & { isListed: boolean })[]> {
  const [existing, listed, known, created] = await Promise.all([
    databaseNames(),
    Promise.all(STORES.map(async (store) => store.plans?.(user))),
    knownPlans(user),
    pendingCreations(user),
  ])
  const inLists = new Set(listed.flatMap((plans) => plans ?? []))
  const inNames = [...(existing ?? [])]
    .map((name) => name.split('.'))
    .flatMap(([, , owner, plan]) => (owner === user ? (PlanId.safeParse(plan).data ?? []) : []))
  return Promise.all(
    [...new Set([...inLists, ...inNames])].map(async (plan) => {
      // Reading a database that does not exist would create it.
      const stores = STORES.filter(
        ({ name }, index) => listed[index]?.includes(plan) ?? existing?.has(name(user, plan)) ?? true,
      )
      const entry = known.find((one) => one.plan === plan)
      const named =
        entry ?? created.find((one) => one.plan === plan) ?? (await readCachedBaseline(user, plan))?.baseline
      const title = named?.title ?? null
      return { plan, title, known: entry, work: await count(stores, user, plan), isListed: inLists.has(plan) }
    }),
  )
}

/** Every plan that a store lists or has work for. */
export const holdingsOf = async (user: UserId): Promise<Holding[]> =>
  (await allHoldings(user)).flatMap(({ isListed, ...holding }) =>
    isListed || hasWork(holding.work) ? holding : [],
  )

/** The plans of which this device alone has something. */
export const unsentWork = async (users: readonly UserId[]): Promise<Holding[]> =>
  (await Promise.all(users.map(holdingsOf))).flat().filter(({ work }) => hasWork(work))

/** Whether one of them has left words in a form that belongs to no plan. */
export async function hasUnsavedForms(users: readonly UserId[]): Promise<boolean> {
  const records = await Promise.allSettled(users.map((user) => loadRecord(user, null)))
  return records.some((one) => one.status === 'fulfilled' && one.value.drafts.length > 0)
}

/** Rejects if a store cannot be read, rather than leave something out. */
export async function exportHolding(user: UserId, { plan, title }: Holding): Promise<SavedPlan> {
  const saved: SavedPlan = { type: 'plan', id: plan, title, isDeleted: false, events: [], unsent: [] }
  for (const store of STORES) Object.assign(saved, await store.export(user, plan))
  return saved
}

/** Drops all that this device has of a plan. Only on its owner's word. */
export async function forgetPlan(user: UserId, plan: PlanId): Promise<void> {
  // The index goes last, so that a plan is still listed after a failure.
  for (const store of STORES.toReversed()) await store.forget(user, plan)
  announceKept()
}
