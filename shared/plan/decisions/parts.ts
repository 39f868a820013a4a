/** The decisions about one row, sum or other words of a block. */
import type { BlockId } from '../ids.ts'
import { FIELD_NAMES, type FieldName } from '../fields/fields.ts'
import { shortHashOf } from '../lib/hash.ts'
import type { Sum } from '../plan.ts'
import type { Decision, DecisionAbout, DecisionReason, SumRole } from './decision.ts'
import { decisionOn, type Decisions, decisionKey } from './decisions.ts'

/** A goal, a task or other words. `metric` is a goal's, or tells several decisions about the same words apart. */
export type QuotedPart = { block: BlockId; quote: string; metric?: string }
type QuotedSum = Pick<Sum, 'block' | 'quote' | 'title'>

export type PartRef = { block: string; part: string }

const YEARS = /(?:19|20)\d\d|[\d〇○零一二三四五六七八九]{2,4}(?=[学學]?年)/gu

export const withoutYears = (words: string): string => words.replace(YEARS, '')

/** Years do not count, so a decision also holds in next year's copy. */
export const partRefOf = ({ block, quote, metric = '-' }: QuotedPart): PartRef => ({
  block,
  part: shortHashOf(withoutYears(`${metric} ${quote}`)),
})

export const refOfSum = ({ block, quote, title }: QuotedSum): PartRef =>
  partRefOf({ block, quote, metric: `sum ${title}` })

export const rowDecision = (entry: QuotedPart, is: 'dropped' | 'kept'): DecisionAbout<'row'> => ({
  about: 'row',
  ...partRefOf(entry),
  is,
})

export const readingDecision = (entry: QuotedPart): DecisionAbout<'reading'> => ({
  about: 'reading',
  ...partRefOf(entry),
})

export const valueDecision = (entry: QuotedPart, field: FieldName): DecisionAbout<'value'> => ({
  about: 'value',
  ...partRefOf(entry),
  field,
})

export const sumDecision = (sum: QuotedSum, role: SumRole | null): DecisionAbout<'sum'> => ({
  about: 'sum',
  ...refOfSum(sum),
  role,
})

export const sentenceDecision = (sentence: QuotedPart): DecisionAbout<'sentence'> => ({
  about: 'sentence',
  ...partRefOf(sentence),
})

/** These words are right as they stand. */
export const wordsDecision = (words: QuotedPart): DecisionAbout<'words'> => ({
  about: 'words',
  ...partRefOf(words),
  isRight: true,
})

export const rowState = (
  entry: QuotedPart,
  decisions: Decisions | undefined,
): 'dropped' | 'kept' | undefined =>
  decisions && decisionOn({ about: 'row', ...partRefOf(entry) }, decisions)?.is

export const withoutDropped = <T extends QuotedPart>(entries: T[], decisions: Decisions | undefined): T[] =>
  decisions === undefined ? entries : entries.filter((one) => rowState(one, decisions) !== 'dropped')

export const isRightAsRead = (entry: QuotedPart, decisions: Decisions | undefined): boolean =>
  decisions !== undefined && decisionKey(readingDecision(entry)) in decisions

export const wasEntered = (entry: QuotedPart, field: FieldName, decisions: Decisions | undefined): boolean =>
  decisions !== undefined && decisionKey(valueDecision(entry, field)) in decisions

export const areWordsRight = (words: QuotedPart, decisions: Decisions | undefined): boolean =>
  decisions !== undefined && decisionOn(wordsDecision(words), decisions)?.isRight === true

export const decidedRole = (sum: QuotedSum, decisions: Decisions | undefined): SumRole | undefined =>
  (decisions && decisionOn({ about: 'sum', ...refOfSum(sum) }, decisions)?.role) ?? undefined

/** Why the reader asks about a sum or a row again. */
export const reasonToAsk = (
  { block, part }: PartRef,
  decisions: Decisions | undefined,
): DecisionReason | undefined => decisionOn({ about: 'question', block, part }, decisions)?.reason

export type EntryDecision = DecisionAbout<'row' | 'reading' | 'value'>

/** All that was decided about a goal or a task. */
export function decisionsAbout(entry: QuotedPart, decisions: Decisions | undefined): EntryDecision[] {
  const ref = partRefOf(entry)
  return [
    decisionOn({ about: 'row', ...ref }, decisions),
    decisionOn({ about: 'reading', ...ref }, decisions),
    ...FIELD_NAMES.map((field) => decisionOn({ about: 'value', ...ref, field }, decisions)),
  ].filter((one) => one !== undefined)
}

/** Whether a member has said anything about a goal or a task that vouches for it. */
export const isVouchedFor = (entry: QuotedPart, decisions: Decisions | undefined): boolean =>
  decisionsAbout(entry, decisions).some((one) => !isDrop(one))

/** Whether a decision takes a goal or a task out of the plan. */
export const isDrop = (decision: Decision): boolean =>
  decision.about === 'row'
    ? decision.is === 'dropped'
    : decision.about === 'words' && !decision.isRight && !decision.isSum
