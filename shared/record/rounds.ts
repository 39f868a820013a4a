import type { RefusalCode, Rejection } from '#shared/plan/validation/refusals.ts'
import { decideAdoption } from './adoption/decide.ts'
import { AdoptionEvent } from './adoption/events.ts'
import { applyEvent, type Rounds, stageAfter } from './adoption/rounds.ts'
import { unanswered } from './consultation/progress.ts'
import { meetingDateFault } from './meetingDates.ts'
import type { KindRules, Proposal, Subject, PlanState } from './subject.ts'
import { listThreads } from './threads.ts'

/** What must be settled before the text can be frozen, or null. */
export function freezeBlocker(state: PlanState): RefusalCode | null {
  if (unanswered(listThreads(state.threads)).length > 0) return 'comments-unanswered'
  return state.conflicts.size > 0 ? 'conflicts-undecided' : null
}

const decide = (state: PlanState, { author, role, at, body }: Proposal<AdoptionEvent>): Rejection | null =>
  decideAdoption(state.rounds, { user: author, role, at }, body) ?? meetingDateFault(state, body, at)

const opening: KindRules<AdoptionEvent> = {
  decide: (state, event) => decide(state, event) ?? freezeBlocker(state),
  waitsForText: true,
}

/** Voting rounds. The rules are in shared/record/adoption. */
export const rounds: Subject<Rounds, typeof AdoptionEvent> = {
  schema: AdoptionEvent,
  initial: [],
  kinds: {
    'meeting-recorded': opening,
    'round-opened': opening,
    'vote-cast': { decide },
    'tally-entered': { decide },
    'tally-confirmed': { decide },
    'round-closed': { decide },
    'round-withdrawn': { decide },
    'participant-left': { decide, serverOnly: true },
    'teller-replaced': { decide },
    'meeting-corrected': { decide, erasable: { text: ['reason'] } },
  },
  reduce(state, event) {
    if (applyEvent(state.rounds, event)) state.stage = stageAfter(state.rounds)
  },
}
