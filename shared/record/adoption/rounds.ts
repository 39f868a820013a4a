import type { Draft } from 'immer'
import type { EventId, UserId } from '#shared/plan/ids.ts'
import type { Stage } from '../roles.ts'
import { type MeetingCorrection, MeetingRecord } from './corrections.ts'
import {
  type AdoptionEvent,
  type AdoptionEventOf,
  isAdoptionEvent,
  type MeetingDetails,
  type OpeningEvent,
  opensRound,
  type RoundTerms,
  type Tally,
  type VoteChoice,
} from './events.ts'
import { type VoteCount, evaluate, type VoteOutcome, type VoteResult } from './rule.ts'

/** An event's id, author and server time. `at` is null while it is in the outbox. */
export type EventStamp = { id: EventId; author: UserId; at: number | null }

export type Vote = EventStamp & { choice: VoteChoice; byTelephone: boolean }

export type Round = EventStamp &
  RoundTerms & {
    /** 'void' was adopted, until a correction made its tally fail. */
    status: 'open' | 'withdrawn' | 'void' | VoteOutcome
    /** Oldest first. The round's other fields hold the corrected values. */
    corrections?: readonly MeetingCorrection[]
    /** What was typed about its meeting when it ended without an adoption. Set by meeting.ts. */
    details?: Partial<MeetingDetails>
    /** Voters and tellers who were removed from the committee while the round was open. */
    left: readonly UserId[]
    votes: ReadonlyMap<UserId, Vote>
    tally: (EventStamp & Tally & { confirmedBy: readonly UserId[] }) | null
    /** The event that ended the round. `date` is the day of the decision, null for a withdrawal. */
    end: (EventStamp & { date: string | null; reason: string }) | null
  }

/** Oldest first. Only the last can be open, adopted or void. */
export type Rounds = readonly Round[]

export function roundTermsOf(body: OpeningEvent): RoundTerms {
  if (body.kind === 'round-opened') {
    const { kind: _kind, ...terms } = body
    return terms
  }
  const { kind: _kind, tally: _tally, ...motion } = body
  return { ...motion, method: 'meeting', tellers: [], opensAt: null, closesAt: null }
}

/** With named votes, those who voted are present. */
export function countOf({ eligible, tally, votes }: Round): VoteCount {
  if (tally !== null) {
    const { present, yes, no, abstain, invalid } = tally
    return { eligible, present, yes, no, abstain, invalid }
  }
  const count = { eligible, present: votes.size, yes: 0, no: 0, abstain: 0, invalid: 0 }
  for (const { choice } of votes.values()) count[choice] += 1
  return count
}

/** The result so far; final once the round has ended. */
export const roundResult = (round: Round): VoteResult => evaluate(round.rule, countOf(round))

/** Null unless a meeting's tally decided the round. Only such a round can be corrected. */
export const meetingRecordOf = (round: Round): MeetingRecord | null =>
  round.tally !== null && round.end?.date
    ? { meeting: round.meeting, date: round.end.date, ...countOf(round) }
    : null

export const withChanges = (
  record: MeetingRecord,
  { changes }: AdoptionEventOf<'meeting-corrected'>,
): MeetingRecord =>
  MeetingRecord.parse({
    ...record,
    ...Object.fromEntries(Object.entries(changes).filter(([, value]) => value !== undefined)),
  })

/** Whether the round has a seal. */
export const wasAdopted = ({ status }: Round): boolean => status === 'adopted' || status === 'void'

/** Tellers whose confirmation is needed and cannot come: they have left, or entered the tally themselves. */
export const stuckTellers = ({ status, tellers, tally, left }: Round): Round['tellers'] =>
  tellers.filter(
    ({ id }) =>
      status === 'open' && !tally?.confirmedBy.includes(id) && (left.includes(id) || id === tally?.author),
  )

/** How many named votes could still be cast. */
export const missingVotes = ({ roster, votes, left }: Round): number =>
  roster.filter(({ id }) => id !== null && !votes.has(id) && !left.includes(id)).length

function correct(round: Draft<Round>, body: AdoptionEventOf<'meeting-corrected'>): void {
  const before = meetingRecordOf(round)
  if (before === null || round.tally === null || round.end === null) return
  const after = withChanges(before, body)
  const { meeting, eligible, ...tally } = after
  round.corrections = [...(round.corrections ?? []), { on: body.on, reason: body.reason, before, after }]
  Object.assign(round, { meeting, eligible })
  Object.assign(round.tally, tally)
  round.end.date = after.date
  const { outcome } = roundResult(round)
  if (wasAdopted(round)) round.status = outcome === 'adopted' ? outcome : 'void'
  else if (outcome !== 'adopted') round.status = outcome
}

function finish(
  round: Draft<Round>,
  stamp: EventStamp,
  { date, note = '' }: Pick<Tally, 'date' | 'note'>,
): void {
  round.status = roundResult(round).outcome
  round.end = { ...stamp, date, reason: note }
}

/** A tally decides its round as soon as every teller has confirmed it. */
function finishIfConfirmed(round: Draft<Round>, stamp: EventStamp): void {
  const { tally, tellers } = round
  if (tally !== null && tellers.every(({ id }) => tally.confirmedBy.includes(id))) finish(round, stamp, tally)
}

function applyToRound(round: Draft<Round>, stamp: EventStamp, body: AdoptionEvent): void {
  // Whoever acts has joined again.
  if (round.left.includes(stamp.author)) round.left = round.left.filter((id) => id !== stamp.author)
  switch (body.kind) {
    case 'round-opened':
    case 'meeting-corrected':
      break
    case 'participant-left':
      round.left.push(body.user)
      break
    case 'teller-replaced':
      round.tellers = round.tellers.map((teller) => (teller.id === body.teller ? body.by : teller))
      break
    case 'vote-cast':
      round.votes.set(body.voter, { ...stamp, choice: body.choice, byTelephone: body.voter !== stamp.author })
      break
    case 'meeting-recorded':
    case 'tally-entered':
      round.tally = { ...stamp, ...body.tally, confirmedBy: [] }
      finishIfConfirmed(round, stamp)
      break
    case 'tally-confirmed':
      if (round.tally?.id === body.entry) round.tally.confirmedBy.push(stamp.author)
      finishIfConfirmed(round, stamp)
      break
    case 'round-closed':
      finish(round, stamp, body)
      break
    case 'round-withdrawn':
      round.status = 'withdrawn'
      round.end = { ...stamp, date: null, reason: body.reason }
  }
}

type AnyEvent = EventStamp & { body: { kind: string } | null }

/**
 * Mutates `rounds`, and returns whether the stage follows from them. It does not after a correction, another
 * subject's event, or an unsent one that the record has overtaken.
 */
export function applyEvent(rounds: Draft<Rounds>, { id, author, at, body }: AnyEvent): boolean {
  if (body === null || !isAdoptionEvent(body)) return false
  if (body.kind === 'meeting-corrected') {
    const corrected = rounds.find((round) => round.id === body.round)
    if (corrected !== undefined) correct(corrected, body)
    return false
  }
  const stamp = { id, author, at }
  if (opensRound(body) && currentRound(rounds) === null)
    rounds.push({
      ...stamp,
      ...roundTermsOf(body),
      status: 'open',
      left: [],
      votes: new Map(),
      tally: null,
      end: null,
    })
  const round = rounds.at(-1)
  if (round?.status !== 'open' || round.id !== (opensRound(body) ? id : body.round)) return false
  applyToRound(round, stamp, body)
  return true
}

export function roundsOf(events: readonly AnyEvent[]): Rounds {
  const rounds: Draft<Rounds> = []
  for (const event of events) applyEvent(rounds, event)
  return rounds
}

/** The open, adopted or void round, which keeps the text frozen. */
export function currentRound(rounds: Rounds): Round | null {
  const last = rounds.at(-1)
  return last !== undefined && (last.status === 'open' || wasAdopted(last)) ? last : null
}

/** The plan's stage right after an adoption event. */
export function stageAfter(rounds: Rounds): Stage {
  const round = currentRound(rounds)
  return round === null ? 'draft' : round.status === 'open' ? 'ballot' : 'adopted'
}
