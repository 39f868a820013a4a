/** Who a sentence says will do its work. These names are too unsure to be read, so they are offered or compared. */
import { memoize } from '#shared/plan/memoize.ts'
import { matchesOf } from './fields/spans.ts'
import { markerLength } from './items/proseTask.ts'
import { type Candidate, TIME_MASK } from './names/candidate.ts'
import { chineseCandidates } from './names/chinese.ts'
import { englishCandidates } from './names/english.ts'
import { PRONOUNS } from './phrases/people.ts'
import { frequenciesIn } from './phrases/recurrence.ts'
import { timesIn } from './phrases/times.ts'
import { maskQuoted, type Span } from './text/clauses.ts'
import { pattern, withFlags } from './text/patterns.ts'
import { toSimplified } from './text/toSimplified.ts'
import { isCompleteTime, parseTime } from './values/time.ts'

const LATIN_NAME = /\p{Lu}\p{Ll}+(?: \p{Lu}[\p{L}'’-]+)?/u
const AGENT = withFlags(
  'g',
  /(?<=(?:^|[，,；;。（(\s])由)(?![于於此])\p{Script=Han}{2,16}/u,
  pattern`(?<=[a-z] by )${LATIN_NAME}`,
  pattern`\b(?!${PRONOUNS}\b|The )${LATIN_NAME}(?= (?:will (?!be )|(?:is|are) [a-z]+ing\b))`,
  pattern`(?<=[,;(–—-] ?)${LATIN_NAME}(?= to [a-z])`,
)

/** Who does the work, whatever the verb: 由张建宏主责, "run by Sunita", "Tom will ask", "£40, Dev to book". */
export const agentsIn = (text: string): Span[] => matchesOf(text, AGENT)

/** @小林, as in a chat. An email address has a letter or a digit before the sign. */
const MENTION = /(?<=(?<![\w.])@)(?:\p{Script=Han}{2,4}(?!\p{L})|[A-Za-z]{2,20})/gu

/** An owner is looked for in this much of a task's words. */
const MAX_WORDS = 400

/** The month is a name in "with June Porter" and "May will lead", but not in "in May Tom will". */
const MONTH_AS_NAME =
  /(?<=(?:[,:(–—-]|with|by|and) ?)(?:April|May|June|Jan)(?= (?:\p{Lu}\p{Ll}|will (?!be )))/gu

function maskTimes(text: string): string {
  const plain = text.replace(MONTH_AS_NAME, (name) => 'X'.padEnd(name.length, 'x'))
  return [...timesIn(plain), ...frequenciesIn(plain)].reduce(
    (rest, { start, end }) => rest.slice(0, start).padEnd(end, TIME_MASK) + rest.slice(end),
    plain,
  )
}

const isTime = (words: string): boolean => parseTime(words) !== null || isCompleteTime(words)

/** Each edit asks again for every row, so a large plan's rows must all fit. */
const MAX_CACHED = 20_000

export type Name = { name: string; isLikely: boolean }

/** Everything in these words that may name an owner, in text order. */
export const candidatesIn = memoize((words: string): readonly Name[] => {
  const written = maskQuoted(words.slice(markerLength(words), MAX_WORDS)).trim()
  const mentioned = written.match(MENTION)
  if (mentioned !== null) return mentioned.map((name) => ({ name, isLikely: true }))
  const text = toSimplified(maskTimes(written))
  // In 制作PPT the Latin letters are part of a Chinese phrase.
  const latin = englishCandidates(text).filter(
    ({ start }) => !/\p{Script=Han}(?<![由请给找])/u.test(text.charAt(start - 1)),
  )
  const found = [...chineseCandidates(text), ...latin]
    .toSorted((a, b) => a.start - b.start)
    .filter(({ start, end }) => !isTime(text.slice(start, end)))
  // 王芳、阮芳: a name in a list with a likely one is likely too.
  const areListed = (left?: Candidate, right?: Candidate): boolean =>
    left !== undefined &&
    right !== undefined &&
    (left.isLikely || right.isLikely) &&
    /^(?:[、和与及/]| and | & )$/u.test(text.slice(left.end, right.start))
  return found.map((one, at) => ({
    name: written.slice(one.start, one.end),
    isLikely: one.isLikely || areListed(found[at - 1], one) || areListed(one, found[at + 1]),
  }))
}, MAX_CACHED)

/** The names that a sentence is likely to give as its owners. */
export const possibleOwners = (words: string): string[] =>
  candidatesIn(words).flatMap(({ name, isLikely }) => (isLikely ? name : []))
