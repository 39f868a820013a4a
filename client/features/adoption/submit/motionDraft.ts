import type { OpeningEvent, RoundTerms } from '../../../../shared/adoption/events.ts'
import { termsOf } from '../../../../shared/adoption/rounds.ts'
import type { Rule } from '../../../../shared/adoption/rule.ts'
import type { UserId } from '../../../../shared/plan/ids.ts'
import { mayWrite } from '../../../../shared/record/permissions.ts'
import type { MemberRow } from '../../../../shared/wire/api.ts'
import { localDateTime } from '../../../lib/dates.ts'
import { draftOfTally, type TallyDraft, tallyOfDraft } from '../tallyDraft.ts'

/** The 提交表决 form. Absent fields follow the committee's members. */
export type MotionDraft = {
  mode: 'held' | 'named' | 'meeting'
  meeting: string
  rule: Rule
  eligible?: number | undefined
  voters?: ReadonlySet<UserId> | undefined
  tellers: ReadonlySet<UserId>
  opensAt: string
  closesAt: string
  tally: TallyDraft
}

/** With fewer accounts than this, the rest of the committee has not joined, and its size is unknown. */
const MIN_COMMITTEE = 3

const idsOf = (people: readonly { id: UserId | null }[]): Set<UserId> =>
  new Set(people.flatMap(({ id }) => id ?? []))

export const votersOf = ({ voters }: MotionDraft, members: readonly MemberRow[]): MemberRow[] =>
  members.filter(({ id, role }) => voters?.has(id) ?? mayWrite(role, 'draft'))

export function eligibleOf(draft: MotionDraft, members: readonly MemberRow[]): number {
  const { length } = votersOf(draft, members)
  if (draft.mode === 'named') return length
  return draft.eligible ?? (draft.voters || length >= MIN_COMMITTEE ? length : NaN)
}

/** What the next round takes over from an earlier one. */
export const draftOfTerms = ({
  meeting,
  rule,
  eligible,
  roster,
  tellers,
  method,
}: RoundTerms): Partial<MotionDraft> => ({
  mode: method === 'named' ? 'named' : 'held',
  meeting,
  rule,
  eligible,
  voters: roster.length > 0 ? idsOf(roster) : undefined,
  tellers: idsOf(tellers),
})

const timeField = (at: number | null): string => (at === null ? '' : localDateTime(at))
const parseTime = (field: string): number | null => (field === '' ? null : new Date(field).getTime())

/** Refills the form from an event that the server refused. */
export const draftOfEvent = (event: OpeningEvent): Partial<MotionDraft> => ({
  ...draftOfTerms(termsOf(event)),
  ...(event.kind === 'meeting-recorded'
    ? { tally: draftOfTally(event.tally) }
    : { mode: event.method, opensAt: timeField(event.opensAt), closesAt: timeField(event.closesAt) }),
})

export function eventOfDraft(
  draft: MotionDraft,
  members: readonly MemberRow[],
  fingerprint: string,
): OpeningEvent {
  const { mode, meeting, rule } = draft
  const voters = votersOf(draft, members)
  const eligible = eligibleOf(draft, members)
  const motion = { fingerprint, meeting, rule, eligible, roster: voters.length === eligible ? voters : [] }
  if (mode === 'held')
    return { kind: 'meeting-recorded', ...motion, tally: tallyOfDraft(draft.tally, eligible) }
  return {
    kind: 'round-opened',
    ...motion,
    method: mode,
    tellers: mode === 'meeting' ? members.filter(({ id }) => draft.tellers.has(id)) : [],
    opensAt: parseTime(draft.opensAt),
    closesAt: mode === 'named' ? parseTime(draft.closesAt) : null,
  }
}
