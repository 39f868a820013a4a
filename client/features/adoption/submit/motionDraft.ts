import type { UserId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { isAssociation, isCommittee, rollOf, ruleFor } from '#shared/record/adoption/bodies.ts'
import type { MeetingDetails, MeetingMethod, OpeningEvent } from '#shared/record/adoption/events.ts'
import { mayWrite } from '#shared/record/permissions.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import type { MemberRow } from '#shared/wire/api.ts'
import { localDateTime } from '../../../lib/dates.ts'
import { type DetailChanges, plannedDetails } from '../details/changes.ts'
import { draftOfTally, heldOn, type TallyDraft, tallyOfDraft } from '../tallyDraft.ts'

/** The 提交表决 form: the meeting's details, and what belongs to this round alone. */
export type MotionDraft = MeetingDetails & {
  method: MeetingMethod
  tellers: readonly UserId[]
  opensAt: string
  closesAt: string
  tally: TallyDraft
}

export type MotionProps = {
  draft: MotionDraft
  members: readonly MemberRow[]
  onChange: (fields: Partial<MotionDraft>) => void
}

/** With fewer accounts than this, the rest of the committee has not joined, and its size is unknown. */
const MIN_COMMITTEE = 3

/** Whether the roll of a larger body has nobody from outside the committee. */
export const lacksDelegates = (draft: MotionDraft, members: readonly MemberRow[]): boolean =>
  !isCommittee(draft.body) && rollOf(draft, members).every(({ role }) => mayWrite(role, 'draft'))

/** NaN while the accounts do not tell and the chair has not typed it. */
export function eligibleOf(draft: MotionDraft, members: readonly MemberRow[]): number {
  const { length } = rollOf(draft, members)
  const isEnough = draft.method === 'named' || length >= MIN_COMMITTEE
  const isWhole = draft.voters !== null || (isEnough && !lacksDelegates(draft, members))
  return draft.eligible ?? (isWhole ? length : NaN)
}

/** 应到 follows the ticks only if it was their number. */
export function changeVoters(
  draft: MotionDraft,
  members: readonly MemberRow[],
  voters: Iterable<UserId>,
): Partial<MotionDraft> {
  const isTyped = Boolean(draft.eligible) && draft.eligible !== rollOf(draft, members).length
  return { voters: [...voters], eligible: isTyped ? draft.eligible : null }
}

const timeField = (at: number | null): string => (at === null ? '' : localDateTime(at))
const parseTime = (field: string): number | null => (field === '' ? null : new Date(field).getTime())

/** Refills the form from an event that the server refused. The meeting's details are in the record already. */
function draftOfEvent(event: OpeningEvent): Partial<MotionDraft> {
  if ('tally' in event) return { method: 'held', eligible: event.eligible, tally: draftOfTally(event.tally) }
  return {
    method: event.method === 'named' ? 'named' : 'paper',
    tellers: event.tellers.map(({ id }) => id),
    opensAt: timeField(event.opensAt),
    closesAt: timeField(event.closesAt),
  }
}

export type DraftSources = {
  state: Pick<PlanState, 'meeting' | 'rounds'>
  /** From the committee's last meeting on another plan. */
  earlier: DetailChanges | undefined
  refused: OpeningEvent | undefined
  edits: Partial<MotionDraft>
  isHeld: boolean
  /** The meeting is under way, so it has not been held. */
  isInRoom?: boolean
  /** The method if nothing else suggests one. */
  fallback: MeetingMethod
  today: string
  lang: Plan['lang']
}

/** Later sources win: an earlier meeting, the details in the record, a refused attempt, this form. */
export function motionDraftOf(sources: DraftSources): MotionDraft {
  const { state, earlier, refused, edits, isHeld, isInRoom, fallback, today, lang } = sources
  const details = plannedDetails(state, earlier, lang)
  const planned = isInRoom === true && details.method === 'held' ? null : details.method
  const draft: MotionDraft = {
    ...details,
    method: isHeld ? 'held' : (planned ?? fallback),
    tellers: state.rounds.at(-1)?.tellers.map(({ id }) => id) ?? [],
    opensAt: '',
    closesAt: '',
    tally: {},
    ...(refused && draftOfEvent(refused)),
    ...edits,
  }
  return draft.method === 'held' && edits.date === undefined
    ? { ...draft, date: heldOn(draft.date, today) }
    : draft
}

/** Paper ballots start out secret, also under a rule that the chair chose. An association's other votes start out open. */
export function changeMethod({ rule, body }: MotionDraft, method: MeetingMethod): Partial<MotionDraft> {
  const secret = method === 'paper'
  return rule !== null && (secret || isAssociation(body)) ? { method, rule: { ...rule, secret } } : { method }
}

export function eventOfDraft(
  draft: MotionDraft,
  members: readonly MemberRow[],
  { fingerprint, meeting }: Pick<OpeningEvent, 'fingerprint' | 'meeting'>,
): OpeningEvent {
  const { method, body } = draft
  const voters = rollOf(draft, members)
  const eligible = eligibleOf(draft, members)
  const roster = voters.length === eligible ? voters : []
  const rule = ruleFor(draft, method)
  const motion = { fingerprint, meeting, body, rule, eligible, roster }
  if (method === 'held')
    return { kind: 'meeting-recorded', ...motion, tally: tallyOfDraft(draft.tally, draft) }
  const isNamed = method === 'named'
  return {
    kind: 'round-opened',
    ...motion,
    ...(isNamed && voters.length < eligible && { roster: voters, unlisted: eligible - voters.length }),
    method: isNamed ? 'named' : 'meeting',
    tellers: isNamed ? [] : members.filter(({ id }) => draft.tellers.includes(id)),
    opensAt: parseTime(draft.opensAt),
    closesAt: isNamed ? parseTime(draft.closesAt) : null,
  }
}
