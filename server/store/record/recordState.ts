import type { PlanId } from '#shared/plan/ids.ts'
import { knownEvents, type RawEvent, type StampedPlanEvent } from '#shared/record/events.ts'
import { INITIAL_STATE, reduce, replay } from '#shared/record/reduce.ts'
import { remainderIn } from '#shared/record/remainders.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import type { Store } from '../store.ts'
import { planScope } from './journal.ts'

const MAX_CACHED_PLANS = 64

type Cached = { seq: number; hash: string; state: PlanState }

/** Per store, least recently used first. */
const caches = new WeakMap<Store, Map<PlanId, Cached>>()

function remember(store: Store, plan: PlanId, latest: Cached): PlanState {
  const cache = caches.get(store) ?? new Map<PlanId, Cached>()
  caches.set(store, cache)
  cache.delete(plan)
  cache.set(plan, latest)
  const [oldest = plan] = cache.keys()
  if (cache.size > MAX_CACHED_PLANS) cache.delete(oldest)
  return latest.state
}

/** Reduces the events that follow `before` and caches the result. They need not be committed yet. */
export async function advanceRecord(
  store: Store,
  plan: PlanId,
  before: PlanState,
  events: readonly RawEvent[],
  parsed?: readonly StampedPlanEvent[],
): Promise<PlanState> {
  const last = events.at(-1)
  if (last === undefined) return before
  // A remainder changes an event that `before` has reduced already.
  const state =
    before !== INITIAL_STATE && events.some(remainderIn)
      ? { ...replay(knownEvents(await store.journal.all(planScope(plan)))), stage: before.stage }
      : reduce(before, parsed ?? knownEvents(events))
  return remember(store, plan, { seq: last.seq, hash: last.hash, state })
}

async function latestState(store: Store, plan: PlanId): Promise<PlanState> {
  const scope = planScope(plan)
  const cached = caches.get(store)?.get(plan)
  if (cached !== undefined) {
    // The last event may be long, so it is not read again.
    if (cached.hash === (await store.journal.lastHash(scope))) return remember(store, plan, cached)
    const tail = await store.journal.from(scope, cached.seq)
    if (tail[0]?.hash === cached.hash) return advanceRecord(store, plan, cached.state, tail)
  }
  return advanceRecord(store, plan, INITIAL_STATE, await store.journal.all(scope))
}

/**
 * The state of a plan's record, as the caller's transaction sees it. The cache is used only if its last event
 * is in the database with the same hash, so rollbacks and other processes need no invalidation.
 */
export async function readRecordState(store: Store, plan: PlanId): Promise<PlanState> {
  const state = await latestState(store, plan)
  // The relay enforces the stage in the plan's row, so events are decided by the same value.
  return { ...state, stage: (await store.plans.find(plan))?.stage ?? state.stage }
}
