/** A user's events that the server has lost, by plan. A database of its own, because the record's cannot get a store. */
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import type { LostEvent } from '#shared/record/lost.ts'
import { createObservable } from '../../lib/observable.ts'
import { Idb, resultOf } from '../storage/idb.ts'
import { lostStoreName } from '../storage/names.ts'

/** `isQuiet` marks an erasure whose content has not come back, which needs no notice. */
export type KeptEvent = LostEvent & { isQuiet?: boolean }
export type KeptEvents = { plan: PlanId; events: KeptEvent[] }

const STORE = 'plans'

/** Counts this tab's changes to what the notices show. */
export const keptChanges = createObservable(0)
export const announceKept = (): void => keptChanges.set(keptChanges.get() + 1)

function run<T>(
  user: UserId,
  mode: 'readonly' | 'readwrite',
  work: (store: IDBObjectStore) => Promise<T>,
): Promise<T> {
  const db = new Idb(lostStoreName(user), (created) => created.createObjectStore(STORE, { keyPath: 'plan' }))
  return db.run(mode, STORE, (tx) => work(tx.objectStore(STORE))).finally(() => db.close())
}

/** Empty if the store fails. */
export const readKept = (user: UserId): Promise<KeptEvents[]> =>
  run(user, 'readonly', (store) => resultOf(store.getAll() as IDBRequest<KeptEvents[]>)).catch(() => [])

/** Changes a plan's list in one transaction, and returns the new one. */
export const changeKept = (
  user: UserId,
  plan: PlanId,
  change: (events: KeptEvent[]) => KeptEvent[],
): Promise<KeptEvent[]> =>
  run(user, 'readwrite', async (store) => {
    const stored = await resultOf(store.get(plan) as IDBRequest<KeptEvents | undefined>)
    const events = change(stored?.events ?? [])
    if (events.length === 0) store.delete(plan)
    else store.put({ plan, events })
    return events
  })

/** Call it before the stored record is replaced, so that an event is always in one of the two. */
export async function keepLost(user: UserId, plan: PlanId, lost: readonly LostEvent[]): Promise<void> {
  if (lost.length === 0) return
  await changeKept(user, plan, (events) => {
    const ids = new Set(events.map(({ id }) => id))
    return [...events, ...lost.filter(({ id }) => !ids.has(id))]
  })
}
