import type { UserId } from '#shared/plan/ids.ts'
import type { RefusalCode, Rejection } from '#shared/plan/validation/refusals.ts'
import type { Role } from '../roles.ts'
import { correctedMeetingFields } from './corrections.ts'
import {
  type AdoptionEvent,
  type AdoptionEventOf,
  MAX_CORRECTIONS,
  type OpeningEvent,
  opensRound,
  type RoundTerms,
  type Tally,
} from './events.ts'
import {
  countOf,
  currentRound,
  missingVotes,
  meetingRecordOf,
  roundResult,
  type Round,
  type Rounds,
  stuckTellers,
  roundTermsOf,
  wasAdopted,
  withChanges,
} from './rounds.ts'
import { isCountConsistent, evaluate, quorumFault } from './rule.ts'

/** `at` is the server's time. A device passes null, which skips the checks that need a clock. */
export type Actor = { user: UserId; role: Role; at: number | null }

const hasDuplicates = (ids: readonly UserId[]): boolean => new Set(ids).size !== ids.length

const isBefore = (at: number | null, limit: number | null): boolean =>
  at !== null && limit !== null && at < limit
const hasReached = (at: number | null, limit: number | null): boolean =>
  at !== null && limit !== null && at >= limit

function validateTerms(terms: RoundTerms, { user, at }: Actor): Rejection | null {
  const { method, rule, eligible, roster, unlisted = 0, opensAt, closesAt } = terms
  const accounts = roster.flatMap(({ id }) => id ?? [])
  const tellers = terms.tellers.map(({ id }) => id)
  if (hasDuplicates(accounts) || (roster.length + unlisted > 0 && roster.length + unlisted !== eligible))
    return 'roster-invalid'
  if (hasDuplicates(tellers) || tellers.includes(user)) return 'tellers-required'
  if (quorumFault(rule, eligible) !== null)
    return {
      field: 'body.rule.attendance.people',
      reason: `Expected a quorum from 1 to the ${eligible} who are eligible`,
    }
  if (method === 'meeting')
    return closesAt === null
      ? null
      : { field: 'body.closesAt', reason: 'A vote at a meeting has no deadline' }
  if (accounts.length === 0 || accounts.length + unlisted !== eligible) return 'roster-invalid'
  if (rule.secret) return { field: 'body.rule.secret', reason: 'An online vote cannot be secret' }
  if (tellers.length > 0) return { field: 'body.tellers', reason: 'An online vote has no tellers' }
  return hasReached(at, closesAt) || hasReached(opensAt, closesAt) ? 'date-invalid' : null
}

function validateTally({ eligible, rule, tellers }: RoundTerms, tally: Tally): RefusalCode | null {
  if (!isCountConsistent({ ...tally, eligible })) return 'tally-invalid'
  return rule.secret && tellers.length === 0 && !tally.signedBy?.length ? 'tellers-required' : null
}

function decideOpening(rounds: Rounds, actor: Actor, body: OpeningEvent): Rejection | null {
  if (actor.role !== 'chair') return 'not-allowed'
  if (currentRound(rounds) !== null) return 'plan-frozen'
  const terms = roundTermsOf(body)
  return validateTerms(terms, actor) ?? ('tally' in body ? validateTally(terms, body.tally) : null)
}

function decideVote(round: Round, actor: Actor, body: AdoptionEventOf<'vote-cast'>): RefusalCode | null {
  const byTelephone = body.voter !== actor.user
  if (round.method !== 'named' || (byTelephone && actor.role !== 'chair')) return 'not-allowed'
  if (!round.roster.some(({ id }) => id === body.voter)) return 'not-on-roster'
  if (hasReached(actor.at, round.closesAt)) return 'vote-closed'
  const previous = round.votes.get(body.voter)
  if (previous === undefined) return null
  // The chair never overwrites a vote that the voter cast in person.
  return previous.id !== body.replaces || (byTelephone && !previous.byTelephone) ? 'already-voted' : null
}

/** Before an announced deadline, a round can close only if the missing votes could not change whether it passes. */
export function canClose(round: Round, at: number | null): boolean {
  if (!isBefore(at, round.closesAt)) return true
  const count = countOf(round)
  const missing = missingVotes(round)
  const passes = (yes: number, no: number): boolean => {
    const possible = { ...count, present: count.present + yes + no, yes: count.yes + yes, no: count.no + no }
    return evaluate(round.rule, possible).outcome === 'adopted'
  }
  return passes(0, 0) ? passes(0, missing) : !passes(missing, 0)
}

function decideCorrection(round: Round, body: AdoptionEventOf<'meeting-corrected'>): RefusalCode | null {
  if (round.method === 'named') return 'not-allowed'
  const before = meetingRecordOf(round)
  if (before === null) return 'conflict'
  if (round.corrections?.length === MAX_CORRECTIONS) return 'too-large'
  const after = withChanges(before, body)
  if (correctedMeetingFields(before, after).length === 0) return 'conflict'
  if (!isCountConsistent(after)) return 'tally-invalid'
  // The text has been open to edits since the round failed.
  return !wasAdopted(round) && evaluate(round.rule, after).outcome === 'adopted' ? 'record-again' : null
}

function decideTeller(
  round: Round,
  actor: Actor,
  body: AdoptionEventOf<'teller-replaced'>,
): RefusalCode | null {
  if (actor.role !== 'chair') return 'not-allowed'
  if (!stuckTellers(round).some(({ id }) => id === body.teller)) return 'conflict'
  const barred = [actor.user, round.tally?.author, ...round.tellers.map(({ id }) => id)]
  return barred.includes(body.by.id) ? 'tellers-required' : null
}

/** Why an adoption event is refused, or null. The server also checks the text, the members and the date. */
export function decideAdoption(rounds: Rounds, actor: Actor, body: AdoptionEvent): Rejection | null {
  if (opensRound(body)) return decideOpening(rounds, actor, body)
  const round = rounds.find(({ id }) => id === body.round)
  if (round === undefined) return 'not-found'
  if (round.status !== 'open' && body.kind !== 'meeting-corrected') return 'vote-closed'
  if (round.fingerprint !== body.fingerprint) return 'text-changed'
  const isChair = actor.role === 'chair'
  if (body.kind === 'round-withdrawn') return isChair ? null : 'not-allowed'
  if (body.kind === 'meeting-corrected') return isChair ? decideCorrection(round, body) : 'not-allowed'
  if (body.kind === 'teller-replaced') return decideTeller(round, actor, body)
  if (body.kind === 'participant-left') return null
  if (isBefore(actor.at, round.opensAt)) return 'vote-not-open'
  switch (body.kind) {
    case 'vote-cast':
      return decideVote(round, actor, body)
    case 'tally-entered':
      return isChair && round.method === 'meeting' ? validateTally(round, body.tally) : 'not-allowed'
    case 'tally-confirmed':
      if (!round.tellers.some(({ id }) => id === actor.user)) return 'not-allowed'
      if (round.tally?.id !== body.entry || round.tally.confirmedBy.includes(actor.user)) return 'conflict'
      return round.tally.author === actor.user ? 'tellers-required' : null
    case 'round-closed':
      if (!isChair || round.method !== 'named') return 'not-allowed'
      if (!canClose(round, actor.at)) return 'votes-outstanding'
      return roundResult(round).outcome === body.outcome ? null : 'conflict'
  }
}
