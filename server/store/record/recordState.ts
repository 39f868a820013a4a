import type { PlanId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { knownEvents, type RawEvent, type StampedPlanEvent } from '#shared/record/events.ts'
import { INITIAL_STATE, reduce, replay } from '#shared/record/reduce.ts'
import { remainderIn } from '#shared/record/remainders.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { LruCache } from '../../lib/lruCache.ts'
import type { Store } from '../store.ts'
import { planScope } from './journal.ts'
import { withoutSuggestionContent } from './outline.ts'

const MAX_CACHED_PLANS = 64
const MAX_CACHED_BYTES = 128 * 1024 * 1024
/** Estimates of a state's memory: for each character of its events' JSON, and for each event. */
const CHAR_BYTES = 2
const EVENT_BYTES = 512

type Cached = { seq: number; hash: string; state: PlanState; bytes: number }

const cacheOf = memoizeWeak<Store, LruCache<PlanId, Cached>>(() => new LruCache(MAX_CACHED_BYTES))

const memoryOf = (events: readonly RawEvent[]): number =>
  events.reduce((sum, { body }) => sum + EVENT_BYTES + CHAR_BYTES * JSON.stringify(body).length, 0)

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
  const outlines = events.map(withoutSuggestionContent)
  // A remainder changes an event that `before` has reduced already.
  const state =
    before !== INITIAL_STATE && events.some(remainderIn)
      ? { ...replay(knownEvents(await store.journal.outlines(planScope(plan)))), stage: before.stage }
      : reduce(before, parsed?.map(withoutSuggestionContent) ?? knownEvents(outlines))
  const cache = cacheOf(store)
  const bytes = (before === INITIAL_STATE ? 0 : (cache.get(plan)?.bytes ?? 0)) + memoryOf(outlines)
  // Even the largest state is kept, because every request would otherwise replay it.
  const charged = Math.min(MAX_CACHED_BYTES, Math.max(MAX_CACHED_BYTES / MAX_CACHED_PLANS, bytes))
  cache.set(plan, { seq: last.seq, hash: last.hash, state, bytes }, charged)
  return state
}

async function latestState(store: Store, plan: PlanId): Promise<PlanState> {
  const scope = planScope(plan)
  const cached = cacheOf(store).get(plan)
  if (cached !== undefined) {
    // The last event may be long, so it is not read again.
    if (cached.hash === (await store.journal.lastHash(scope))) return cached.state
    const [known, ...tail] = await store.journal.outlines(scope, cached.seq - 1)
    if (known?.hash === cached.hash) return advanceRecord(store, plan, cached.state, tail)
  }
  return advanceRecord(store, plan, INITIAL_STATE, await store.journal.outlines(scope))
}

/**
 * The state of a plan's record, as the caller's transaction sees it. The cache is used only if its last event
 * is in the database with the same hash, so rollbacks and other processes need no invalidation.
 * It is made of outlines, so it lacks the content of suggestions.
 */
export async function readRecordState(store: Store, plan: PlanId): Promise<PlanState> {
  const state = await latestState(store, plan)
  // The relay enforces the stage in the plan's row, so events are decided by the same value.
  return { ...state, stage: (await store.plans.find(plan))?.stage ?? state.stage }
}
