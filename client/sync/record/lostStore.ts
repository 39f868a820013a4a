/** A user's events that the server has lost, by plan. A database of its own, because the record's cannot get a store. */
import type { PlanId, UserId } from '#shared/plan/ids.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import type { LostEvent } from '#shared/record/lost.ts'
import { createObservable } from '../../lib/observable.ts'
import { getEntries, getEntry, inSoleStore, type Mode, type StoreWork } from '../storage/idb.ts'
import { lostStoreName } from '../storage/names.ts'

/** `isQuiet` marks an erasure whose content has not come back, which needs no notice. */
export type KeptEvent = LostEvent & { isQuiet?: boolean }
export type KeptEvents = { plan: PlanId; events: KeptEvent[] }

/** Counts this tab's changes to what the notices show. */
export const keptChanges = createObservable(0)
export const announceKept = (): void => keptChanges.set(keptChanges.get() + 1)

const run = <T>(user: UserId, mode: Mode, work: StoreWork<T>): Promise<T> =>
  inSoleStore([lostStoreName(user), 'plans', { keyPath: 'plan' }], mode, work)

/** Lost events that the store has not taken yet. They are read and offered like the stored ones. */
const unstoredOf = memoize<Map<PlanId, KeptEvent[]>, UserId>(() => new Map())

function joined(events: readonly KeptEvent[] = [], more: readonly KeptEvent[] = []): KeptEvent[] {
  const ids = new Set(events.map(({ id }) => id))
  return [...events, ...more.filter(({ id }) => !ids.has(id))]
}

/** If the store fails, only those that are still in memory. */
export async function readKept(user: UserId): Promise<KeptEvents[]> {
  const held = new Map(unstoredOf(user))
  const all = new Map(
    (await run(user, 'readonly', getEntries<KeptEvents>).catch(() => [])).map(({ plan, events }) => [
      plan,
      events,
    ]),
  )
  for (const [plan, events] of held) if (events.length > 0) all.set(plan, joined(all.get(plan), events))
  return Array.from(all, ([plan, events]) => ({ plan, events }))
}

/** Changes a plan's list in one transaction, and returns the new one. Rejects if only the part in memory was changed. */
export async function changeKept(
  user: UserId,
  plan: PlanId,
  change: (events: KeptEvent[]) => KeptEvent[],
): Promise<KeptEvent[]> {
  const plans = unstoredOf(user)
  const held = plans.get(plan) ?? []
  const changed = held.length === 0 ? held : change(held)
  plans.set(plan, changed)
  const events = await run(user, 'readwrite', async (store) => {
    const stored = await getEntry<KeptEvents>(store, plan)
    const all = change(joined(stored?.events, held))
    if (all.length === 0) store.delete(plan)
    else store.put({ plan, events: all })
    return all
  })
  if (plans.get(plan) === changed) plans.delete(plan)
  return events
}

/** Adds lost events in memory. */
export function holdLost(user: UserId, plan: PlanId, lost: readonly LostEvent[]): void {
  const plans = unstoredOf(user)
  if (lost.length > 0) plans.set(plan, joined(plans.get(plan), lost))
}

/** Stores these and the held events. Call it before the stored record is replaced, so that each is always in one of the two. */
export async function keepLost(user: UserId, plan: PlanId, lost: readonly LostEvent[] = []): Promise<void> {
  holdLost(user, plan, lost)
  if (unstoredOf(user).get(plan)?.length) await changeKept(user, plan, (events) => events)
}
