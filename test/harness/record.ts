import type { UserId } from '#shared/plan/ids.ts'
import type { ProposedEvent, StampedPlanEvent } from '#shared/record/events.ts'
import { reducePending, replay } from '#shared/record/reduce.ts'
import { listThreads, type Thread } from '#shared/record/threads.ts'

export function threadsOf(
  events: readonly StampedPlanEvent[],
  pending?: { author: UserId; events: readonly ProposedEvent[] },
): Thread[] {
  const state = replay(events)
  return listThreads((pending ? reducePending(state, pending.author, pending.events) : state).threads)
}
