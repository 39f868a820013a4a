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

export const Rule = z.object({
  /** The share of eligible voters who must attend. */
  attendance: z.object(fraction).refine(isReachable, 'Expected a share that can be reached'),
  /** The share of `base` that must vote yes. */
  passing: z
    .object({ ...fraction, base: z.enum(['eligible', 'present']) })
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
export type Rule = z.infer<typeof Rule>

/** `invalid` counts spoiled and unreturned ballots. */
export type Count = Record<'eligible' | 'present' | 'yes' | 'no' | 'abstain' | 'invalid', number>

export const Outcome = z.enum(['adopted', 'no-quorum', 'rejected'])
export type Outcome = z.infer<typeof Outcome>

export type Result = Count & { presentNeeded: number; yesNeeded: number; outcome: Outcome }

/** The fewest people out of `base` that meet a threshold, and never zero. Uses integers only. */
export function needed({ numerator, denominator, strict }: Threshold, base: number): number {
  const product = base * numerator
  const remainder = product % denominator
  const quotient = (product - remainder) / denominator
  return Math.max(1, strict || remainder > 0 ? quotient + 1 : quotient)
}

export function evaluate({ attendance, passing }: Rule, count: Count): Result {
  const presentNeeded = needed(attendance, count.eligible)
  const yesNeeded = needed(passing, count[passing.base])
  const outcome = count.present < presentNeeded ? 'no-quorum' : count.yes < yesNeeded ? 'rejected' : 'adopted'
  return { ...count, presentNeeded, yesNeeded, outcome }
}

/** Whether everyone present is eligible and counted exactly once. */
export const addsUp = ({ eligible, present, yes, no, abstain, invalid }: Count): boolean =>
  present <= eligible && yes + no + abstain + invalid === present
