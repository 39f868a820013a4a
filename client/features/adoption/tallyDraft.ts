import type { Tally } from '../../../shared/adoption/events.ts'
import { addsUp, evaluate, type Result, Rule } from '../../../shared/adoption/rule.ts'

/** A tally being typed. Until the chair changes them, everyone is present and all remaining votes are yes. */
export type TallyDraft = Pick<Tally, 'date' | 'place' | 'presider' | 'recorder' | 'note'> &
  Partial<Pick<Tally, 'present' | 'yes' | 'no' | 'abstain' | 'invalid'>> & {
    observers?: string | undefined
    signedBy?: string | undefined
  }

export const draftOfTally = (tally: Tally): TallyDraft => ({
  ...tally,
  observers: tally.observers?.join('、'),
  signedBy: tally.signedBy?.join('、'),
})

/** A space separates Chinese names, but not the parts of "Li Ming" or "王 芳". */
const splitNames = (text: string | undefined): string[] | undefined =>
  text
    ?.split(/[、，,；;]|(?<=\p{Script=Han}{2})\s+(?=\p{Script=Han}{2})/u)
    .map((name) => name.trim())
    .filter(Boolean)

export function tallyOfDraft(draft: TallyDraft, eligible: number): Tally {
  const present = draft.present ?? eligible
  const [no, abstain, invalid] = [draft.no || 0, draft.abstain || 0, draft.invalid || 0]
  const yes = draft.yes ?? Math.max(0, present - no - abstain - invalid)
  const names = { observers: splitNames(draft.observers), signedBy: splitNames(draft.signedBy) }
  return { ...draft, present, yes, no, abstain, invalid, ...names }
}

/** Null while the rule is invalid or the numbers do not add up. */
export function previewResult(
  rule: Rule,
  eligible: number,
  { present, yes, no, abstain, invalid }: Tally,
): Result | null {
  const count = { eligible, present, yes, no, abstain, invalid }
  const isWhole = Object.values(count).every((number) => Number.isInteger(number) && number >= 0)
  return isWhole && eligible > 0 && addsUp(count) && Rule.safeParse(rule).success
    ? evaluate(rule, count)
    : null
}
