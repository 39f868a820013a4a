import type { PlanId } from '#shared/plan/ids.ts'
import type { StoredName } from '../record/recordStore.ts'
import { openPlan } from '../session/openPlan.ts'
import type { CopyOwner, PlanSession } from '../planSession.ts'

/** Timeout per plan. */
const GIVE_UP_MS = 30_000

/** Syncs closed plans in sequence. Resolves when each is sent, refused or timed out, or when `stop` aborts. */
export async function sendUnsynced(
  me: CopyOwner,
  plans: readonly PlanId[],
  stop: AbortSignal,
): Promise<void> {
  for (const plan of plans) if (!stop.aborted) await syncClosedPlan(me, plan, stop)
}

function isSynced({ facts, journal }: PlanSession): boolean {
  const { connected, pendingPlaces } = facts.get()
  const hasEvents = journal.waiting.get().some((event) => event.refused === null)
  return connected && pendingPlaces === 0 && !hasEvents && journal.isCurrent.get()
}

/** The server has just listed the plan, so 'not-found' is cached from before it was restored. */
const isRefused = ({ facts }: PlanSession): boolean => (facts.get().refused ?? 'not-found') !== 'not-found'

/** Syncs a plan's text and record both ways, and stores `members` with them. False if refused, timed out or stopped. */
export async function syncClosedPlan(
  me: CopyOwner,
  plan: PlanId,
  stop: AbortSignal,
  members?: readonly StoredName[],
): Promise<boolean> {
  const opened = openPlan(me, plan, { isHidden: true })
  const { promise, resolve } = Promise.withResolvers<boolean>()
  const giveUp = (): void => resolve(false)
  const timer = setTimeout(giveUp, GIVE_UP_MS)
  stop.addEventListener('abort', giveUp)
  opened.failure.subscribe(giveUp)
  // All sessions of a plan share one sync state.
  opened.session.subscribe(() => {
    const session = opened.session.get()
    if (session === null) return
    const check = (): void => {
      if (isRefused(session)) giveUp()
      else if (isSynced(session)) resolve(true)
    }
    const { facts, journal } = session
    if (members !== undefined) journal.keepMembers(members)
    for (const source of [facts, journal.waiting, journal.isCurrent]) source.subscribe(check)
    check()
  })
  const isDone = await promise
  clearTimeout(timer)
  stop.removeEventListener('abort', giveUp)
  await opened.close()
  return isDone
}
