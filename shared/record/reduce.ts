import { enableMapSet, produce } from 'immer'
import type { UserId } from '#shared/plan/ids.ts'
import { rulesOf } from './decide.ts'
import type { ProposedEvent, StampedPlanEvent } from './events.ts'
import type { PlanEvent } from './subject.ts'
import { type PlanState, subjects } from './subjects.ts'

enableMapSet()

export const INITIAL_STATE = Object.fromEntries(
  Object.entries(subjects).map(([name, { initial }]) => [name, initial]),
) as PlanState

/** Applies events in order, skipping those already applied. Unchanged parts of the state keep their identity. */
export const reduce = (state: PlanState, events: readonly PlanEvent[]): PlanState =>
  produce(state, (draft) => {
    for (const event of events) {
      if (draft.entries.has(event.id)) continue
      for (const subject of Object.values(subjects)) subject.reduce(draft, event, rulesOf)
    }
  })

/** The state of a whole journal, given in any order. */
export const replay = (events: readonly StampedPlanEvent[]): PlanState =>
  reduce(
    INITIAL_STATE,
    events.toSorted((a, b) => a.seq - b.seq),
  )

/** The optimistic state: as if the server had accepted the author's unsent events. */
export const reducePending = (
  state: PlanState,
  author: UserId,
  events: readonly ProposedEvent[],
): PlanState =>
  reduce(
    state,
    events.map(({ id, body }) => ({ id, author, at: null, body })),
  )
