/** A plan's decisions: at most one for each subject. */
import { shortHashOf } from '../lib/hash.ts'
import type { Decision, DecisionAbout } from './decision.ts'

/** By `decisionKey`. A key only tells subjects apart, and is never taken apart. */
export type Decisions = Record<string, Decision>

type Outcome =
  | 'is'
  | 'role'
  | 'parts'
  | 'isGiven'
  | 'isRight'
  | 'isSum'
  | 'includeEntries'
  | 'order'
  | 'hasCosts'
  | 'reason'
type SubjectOf<One> = One extends unknown ? Omit<One, Outcome> : never

/** What a decision is about, without what was decided. */
export type DecisionSubject = SubjectOf<Exclude<Decision, { about: 'anchor' }>> | DecisionAbout<'anchor'>

function namesOf(subject: DecisionSubject): (string | number)[] {
  switch (subject.about) {
    case 'costs':
    case 'dates':
      return []
    case 'name':
      return [shortHashOf(subject.name)]
    case 'rename':
      return [subject.from, subject.to]
    case 'anchor':
      return [subject.anchor, subject.is, subject.place]
    case 'parts':
      return [subject.block, subject.of]
    case 'value':
      return [subject.block, subject.part, subject.field]
    case 'owner': {
      const { block, kind, isAlone, place, count, name } = subject
      return [block, kind, ...(isAlone ? [] : [place, count]), shortHashOf(name)]
    }
    default:
      return 'part' in subject ? [subject.block, subject.part] : [subject.block]
  }
}

export const decisionKey = (subject: DecisionSubject): string =>
  [subject.about, ...namesOf(subject)].join(' ')

/** A later decision replaces an earlier one about the same subject. */
export const decisionsOf = (list: readonly Decision[]): Decisions =>
  Object.fromEntries(list.map((one) => [decisionKey(one), one]))

export function setDecision(decisions: Decisions, decision: Decision): void {
  decisions[decisionKey(decision)] = decision
}

export const decisionOn = <About extends Decision['about']>(
  subject: DecisionSubject & { about: About },
  decisions: Decisions | undefined,
): DecisionAbout<About> | undefined => decisions?.[decisionKey(subject)] as DecisionAbout<About> | undefined

export const allAbout = <About extends Decision['about']>(
  about: About,
  decisions: Decisions = {},
): DecisionAbout<About>[] =>
  Object.values(decisions).filter((one): one is DecisionAbout<About> => one.about === about)

export const filterDecisions = (
  decisions: Decisions = {},
  isKept: (decision: Decision, key: string) => boolean,
): Decisions => Object.fromEntries(Object.entries(decisions).filter(([key, one]) => isKept(one, key)))

export const hasDecisions = (decisions: Decisions = {}): boolean => Object.keys(decisions).length > 0

/** The same text for equal decisions, whatever the order of their fields. */
export const printDecision = (decision: Decision): string =>
  JSON.stringify(decision, (_, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  )

export const isSameDecision = (a: Decision | undefined, b: Decision | undefined): boolean =>
  a === b || (a !== undefined && b !== undefined && printDecision(a) === printDecision(b))

/** The decisions of `now` that `old` lacks, or has otherwise. */
export const changedSince = (old: Decisions | undefined, now: Decisions | undefined): Decisions =>
  filterDecisions(now, (one, key) => !isSameDecision(old?.[key], one))

/** The blocks that have decisions. Looking here first spares hashing the words of every row. */
export const decidedBlocks = (
  decisions: Decisions = {},
  isCounted: (decision: Decision) => boolean = () => true,
): ReadonlySet<string> =>
  new Set(Object.values(decisions).flatMap((one) => ('block' in one && isCounted(one) ? one.block : [])))
