import { z } from 'zod'

/** The largest voting body. */
export const MAX_VOTERS = 5_000

const fraction = {
  numerator: z.int().min(0).max(100),
  denominator: z.int().min(1).max(100),
  /** True for "more than" (过半数), false for "at least" (半数以上). */
  strict: z.boolean(),
}
export type Threshold = { numerator: number; denominator: number; strict: boolean }

const isReachable = ({ numerator, denominator, strict }: Threshold): boolean =>
  strict ? numerator < denominator : numerator <= denominator

const Days = z.int().min(0).max(365)

/** The share of eligible voters who must attend, or their number. */
const Quorum = z
  .object({
    ...fraction,
    people: z
      .int()
      .min(1)
      .max(MAX_VOTERS)
      .nullable()
      .optional()
      .describe(
        'A quorum in people, or null until it is stated. It replaces the share, which must be 1/1 and strict.',
      ),
  })
  .refine(
    (quorum) => quorum.people !== undefined || isReachable(quorum),
    'Expected a share that can be reached',
  )
  .refine(
    ({ people, numerator, denominator, strict }) =>
      people === undefined || (numerator === 1 && denominator === 1 && strict),
    'Expected the share 1/1 and strict beside a number of people',
  )

/** The share cannot be reached, so whoever ignores `people` cannot count the round by another quorum. */
export const quorumOf = (people: number | null): z.infer<typeof Quorum> => ({
  numerator: 1,
  denominator: 1,
  strict: true,
  people,
})

export const VotingRule = z.object({
  attendance: Quorum,
  /** The share of `base` that must vote yes. The votes `cast` are those for and against. */
  passing: z
    .object({ ...fraction, base: z.enum(['eligible', 'present', 'cast']) })
    .refine(
      (passing) => passing.numerator > 0 && isReachable(passing),
      'Expected a share above 0 that can be reached',
    ),
  /** Paper ballots, counted by tellers. */
  secret: z.boolean(),
  /** Suggested lengths of the notice before the vote and of the 公示 after it. */
  noticeDays: Days,
  publicityDays: Days,
})
export type VotingRule = z.infer<typeof VotingRule>

/** `invalid` counts spoiled and unreturned ballots. */
export type VoteCount = Record<'eligible' | 'present' | 'yes' | 'no' | 'abstain' | 'invalid', number>

export const VoteOutcome = z.enum(['adopted', 'no-quorum', 'rejected'])
export type VoteOutcome = z.infer<typeof VoteOutcome>

export type VoteResult = VoteCount & { presentNeeded: number; yesNeeded: number; outcome: VoteOutcome }

/** The fewest people out of `base` that meet a threshold, and never zero. Uses integers only. */
export function needed({ numerator, denominator, strict }: Threshold, base: number): number {
  const product = base * numerator
  const remainder = product % denominator
  const quotient = (product - remainder) / denominator
  return Math.max(1, strict || remainder > 0 ? quotient + 1 : quotient)
}

/** Whether the rule has only shares of those eligible or present. */
export const hasOnlyShares = ({ attendance, passing }: VotingRule): boolean =>
  attendance.people === undefined && passing.base !== 'cast'

/** Abstentions and invalid ballots are not cast. */
export const votesCast = ({ yes, no }: VoteCount): number => yes + no

/** A quorum that nobody has stated is never met. */
export function evaluate({ attendance, passing }: VotingRule, count: VoteCount): VoteResult {
  const presentNeeded =
    attendance.people === undefined ? needed(attendance, count.eligible) : (attendance.people ?? Infinity)
  const yesNeeded = needed(passing, passing.base === 'cast' ? votesCast(count) : count[passing.base])
  const outcome = count.present < presentNeeded ? 'no-quorum' : count.yes < yesNeeded ? 'rejected' : 'adopted'
  return { ...count, presentNeeded, yesNeeded, outcome }
}

/** Why a body of this size cannot vote under the rule's quorum, or null. */
export function quorumFault(
  { attendance: { people } }: VotingRule,
  eligible: number,
): 'unstated' | 'too-high' | null {
  if (people === undefined) return null
  if (people === null || people < 1 || !Number.isInteger(people)) return 'unstated'
  return people > eligible ? 'too-high' : null
}

/** Whether everyone present is eligible and counted exactly once. */
export const isCountConsistent = ({ eligible, present, yes, no, abstain, invalid }: VoteCount): boolean =>
  present <= eligible && yes + no + abstain + invalid === present
