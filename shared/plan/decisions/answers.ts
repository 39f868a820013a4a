/**
 * The verdicts that tie a member's answer to its line. A verdict of verdicts.ts is stored under a hash of some words,
 * and lapses with them. These are stored under the block's id. Each is `right` while it holds, and `wrong` afterwards.
 */
import { blockOfKey, HELD, SUM_ROLES, type Verdicts } from './verdicts.ts'

/** What a member said that a whole line is. */
export const LINE_ANSWERS = ['goal', 'item', 'plain'] as const
/** `costs` is a heading's: the lines of a name and a price in its section count. */
export type LineAnswer = (typeof LINE_ANSWERS)[number] | 'costs'

export const lineKey = (block: string, answer: LineAnswer): string => `${block}${HELD}${answer}`

export const hasAnswer = (verdicts: Verdicts, block: string, answer: LineAnswer): boolean =>
  verdicts[lineKey(block, answer)] === 'right'

/** `sum` and `row` have no answer. They tell the answered ones of their line from the others. */
const PART_ANSWERS = [...SUM_ROLES, 'sum', 'dropped', 'row'] as const

/** One sum or row of a line as it was when she answered. Its words are hashed, so that deleted ones do not stay. */
export type PartAnswer = {
  answer: (typeof PART_ANSWERS)[number]
  title: string
  values: string
  /** What a sum looked like, such as `income`, or the kind that a row was marked as. */
  shape: string
  /** For a total that she entered, the rate and the count that it comes from. Otherwise ''. */
  basis: string
}

export const partKey = (block: string, { answer, title, values, shape, basis }: PartAnswer): string =>
  block + HELD + [answer, title, values, shape, basis].join('_')

export const isHeldKey = (key: string): boolean => key.includes(HELD)

function partOfKey(key: string): PartAnswer | undefined {
  const [name, title, values, shape, basis] = key.slice(key.indexOf(HELD) + HELD.length).split('_')
  const answer = PART_ANSWERS.find((one) => one === name)
  return answer && title && values && basis !== undefined
    ? { answer, title, values, shape: shape ?? '', basis }
    : undefined
}

/** The answers to the sums and rows of each block that has any answer. */
export function answersByBlock(verdicts: Verdicts = {}): Map<string, PartAnswer[]> {
  const keys = Object.keys(verdicts).filter((key) => isHeldKey(key) && verdicts[key] === 'right')
  return new Map(
    Array.from(Map.groupBy(keys.sort(), blockOfKey), ([block, own]) => [
      block,
      own.flatMap((key) => partOfKey(key) ?? []),
    ]),
  )
}

/** Whether the reader turns this key into verdicts under the line's present words. */
export const isResolvedKey = (key: string): boolean =>
  isHeldKey(key) && (key.endsWith(lineKey('', 'plain')) || partOfKey(key) !== undefined)
