import type { MeetingDetails, Tally } from '#shared/record/adoption/events.ts'
import { isCountConsistent, evaluate, type VoteResult, VotingRule } from '#shared/record/adoption/rule.ts'
import { joinWords } from '../../lib/joinWords.ts'

/** A count being typed. It gives no result until those present and the yes votes are entered, and it adds up. */
export type TallyDraft = Partial<Pick<Tally, 'present' | 'yes' | 'no' | 'abstain' | 'invalid'>> &
  Pick<Tally, 'signedBy' | 'note'>

export const draftOfTally = ({ present, yes, no, abstain, invalid, signedBy, note }: Tally): TallyDraft => ({
  present,
  yes,
  no,
  abstain,
  invalid,
  signedBy,
  note,
})

export const wordsOfTally = ({
  present,
  yes,
  no,
  abstain,
  invalid,
  signedBy = [],
  note,
}: TallyDraft): string => joinWords(present, yes, no, abstain, invalid, ...signedBy, note)

/** 全票通过: those who were entered as present, or else everyone, voted yes. */
export function unanimous(draft: TallyDraft, eligible: number): TallyDraft {
  const present = draft.present || eligible
  return { ...draft, present, yes: present, no: 0, abstain: 0, invalid: 0 }
}

/** A space separates Chinese names, but not the parts of "Li Ming" or "王 芳". */
export const splitNames = (text: string): string[] =>
  text
    .split(/[、，,；;]|(?<=\p{Script=Han}{2})\s+(?=\p{Script=Han}{2})/u)
    .map((name) => name.trim())
    .filter(Boolean)

type Minutes = Pick<MeetingDetails, 'date' | 'place' | 'presider' | 'recorder' | 'observers'>

export function tallyOfDraft(draft: TallyDraft, meeting: Minutes): Tally {
  const { date, place, presider, recorder, observers } = meeting
  const { present = NaN, yes = NaN } = draft
  const [no, abstain, invalid] = [draft.no || 0, draft.abstain || 0, draft.invalid || 0]
  return {
    ...draft,
    date: date ?? '',
    present,
    yes,
    no,
    abstain,
    invalid,
    place,
    presider,
    recorder,
    observers,
  }
}

/** A count is entered on the day of the meeting or later, so a planned date that is still ahead gives way. */
export const heldOn = (planned: string | null | undefined, today: string): string =>
  planned && planned < today ? planned : today

export function isConsistent(eligible: number, { present, yes, no, abstain, invalid }: Tally): boolean {
  const count = { eligible, present, yes, no, abstain, invalid }
  return (
    Object.values(count).every((number) => Number.isInteger(number) && number >= 0) &&
    eligible > 0 &&
    isCountConsistent(count)
  )
}

/** Null while the rule is invalid or lacks its quorum, or the numbers do not add up. */
export function previewResult(rule: VotingRule, eligible: number, tally: Tally): VoteResult | null {
  const { present, yes, no, abstain, invalid } = tally
  const isComplete = VotingRule.safeParse(rule).success && rule.attendance.people !== null
  return isComplete && isConsistent(eligible, tally)
    ? evaluate(rule, { eligible, present, yes, no, abstain, invalid })
    : null
}
