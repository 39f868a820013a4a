import { z } from 'zod'
import { bodyOf, ruleFor } from './adoption/bodies.ts'
import {
  isAdoptionEvent,
  type MeetingBody,
  MeetingDetails,
  type MeetingMethod,
  type RoundTerms,
  type Tally,
} from './adoption/events.ts'
import { currentRound, type Round } from './adoption/rounds.ts'
import type { VotingRule } from './adoption/rule.ts'
import { meetingDateFault } from './meetingDates.ts'
import { mayWrite } from './permissions.ts'
import type { PlanState, Subject } from './subject.ts'

/** Changes only the details that it names, so that two people can each type some. */
const MeetingPlanned = z.object({ kind: z.literal('meeting-planned'), details: MeetingDetails.partial() })
export type MeetingChanges = z.infer<typeof MeetingPlanned>['details']

export const NO_DETAILS: MeetingDetails = {
  body: 'committee',
  name: '',
  date: null,
  time: '',
  place: '',
  presider: '',
  recorder: '',
  contact: '',
  observers: [],
  signatory: '',
  requests: '',
  noticeDate: null,
  method: null,
  rule: null,
  eligible: null,
  voters: null,
}

const defined = (changes: MeetingChanges): Partial<MeetingDetails> =>
  Object.fromEntries(Object.entries(changes).filter(([, value]) => value !== undefined))

const detailsOfTally = ({ place, presider, recorder, observers }: Tally): Partial<MeetingDetails> =>
  defined({ place, presider, recorder, observers })

/** The details typed so far. Read them with `meetingOf`. */
export const meeting: Subject<Partial<MeetingDetails>, typeof MeetingPlanned> = {
  schema: MeetingPlanned,
  initial: {},
  kinds: {
    'meeting-planned': {
      decide: (state, { role, at, body }) =>
        mayWrite(role, 'draft') ? meetingDateFault(state, body, at) : 'not-allowed',
      erasable: { text: ['details.contact'], versionOf: () => 'meeting contact' },
    },
  },
  reduce(state, { id, body }) {
    if (body?.kind === 'meeting-planned') Object.assign(state.meeting, defined(body.details))
    if (body?.kind === 'meeting-recorded' || body?.kind === 'tally-entered')
      Object.assign(state.meeting, detailsOfTally(body.tally))
    // A meeting that adopted nothing is over: the next one has another date.
    const last = body !== null && isAdoptionEvent(body) ? state.rounds.at(-1) : undefined
    if (last?.end?.id !== id || last.status === 'adopted') return
    last.details = { ...state.meeting }
    if (last.end.date !== null) {
      state.meeting.date = null
      delete state.meeting.noticeDate
    }
  },
}

export type Meeting = MeetingDetails & { rule: VotingRule; round: Round | null }

export const methodOf = ({ id, method, tally }: Round): MeetingMethod =>
  method === 'named' ? 'named' : tally?.id === id ? 'held' : 'paper'

export const detailsOfTerms = (
  terms: RoundTerms,
): Pick<Meeting, 'body' | 'name' | 'rule' | 'eligible' | 'voters'> => ({
  body: bodyOf(terms),
  name: terms.meeting,
  rule: terms.rule,
  eligible: terms.eligible,
  voters: terms.roster.length > 0 ? terms.roster.flatMap(({ id }) => id ?? []) : null,
})

/** The state with `body` as its planned meeting, unless the record names one or has a round. */
export const withBody = <State extends Pick<PlanState, 'meeting' | 'rounds'>>(
  state: State,
  body: MeetingBody,
): State => (state.rounds.length > 0 ? state : { ...state, meeting: { body, ...state.meeting } })

/** The meeting of a round, by default the open or adopted one. Without a round, the meeting that is planned. */
export function meetingOf(
  state: Pick<PlanState, 'meeting' | 'rounds'>,
  round: Round | null = currentRound(state.rounds),
): Meeting {
  // After a failed or withdrawn round, the typed details are those of the next meeting.
  const typed = { ...NO_DETAILS, ...(round?.details ?? state.meeting) }
  if (round === null) return { ...typed, rule: ruleFor(typed, typed.method), round }
  const { tally, end } = round
  const date = end?.date ?? tally?.date ?? typed.date
  // Later typing cannot change what the round fixed.
  return { ...typed, ...detailsOfTerms(round), method: methodOf(round), date, round }
}

/** A named vote that has ended. */
export const hasNamedVotes = ({ method, round }: Meeting): boolean =>
  method === 'named' && Boolean(round?.end?.date)

/** A named vote with a place was taken in a room, on the voters' phones. */
export const wasOnline = ({ round, place }: Meeting): boolean => round?.method === 'named' && place === ''
