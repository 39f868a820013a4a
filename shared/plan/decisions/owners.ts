/** The decisions about owners and their names. */
import { memoizeWeak } from '../lib/memoize.ts'
import type { DecisionAbout } from './decision.ts'
import { allAbout, type Decisions } from './decisions.ts'

export type OwnerAnswer = DecisionAbout<'owner'>
export type OwnerAnswers = ReadonlyMap<string, readonly OwnerAnswer[]>

const NONE: Decisions = {}

const byBlock = memoizeWeak((decisions: Decisions): OwnerAnswers =>
  Map.groupBy(allAbout('owner', decisions), ({ block }) => block),
)

export const ownerAnswersOf = (decisions: Decisions = NONE): OwnerAnswers => byBlock(decisions)

/** The Dev of Dev Patel; any other name whole. */
export const givenName = (name: string): string => /^\p{Lu}\p{Ll}{2,}(?= \p{Lu}\S+$)/u.exec(name)?.[0] ?? name
