/** English numbers: 1,200, 10k, 1.5 million, twenty-five, two hundred and fifty. Use the patterns with the `i` flag. */
import { times } from '#shared/plan/numbering/numerals.ts'
import type { Goal } from '#shared/plan/plan.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'

const ONES = words`one two three four five six seven eight nine`
const TEENS = words`ten eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen`
const TENS = words`twenty thirty forty fifty sixty seventy eighty ninety`
const VALUES = new Map([
  ...[...ONES, ...TEENS].map((word, at) => [word, at + 1] as const),
  ...TENS.map((word, at) => [word, 10 * (at + 2)] as const),
])
/** These multiply the group that they are in. */
const FACTORS: Record<string, number> = { dozen: 12, hundred: 100 }
/** These close a group. */
const SCALES: Record<string, number> = { thousand: 1e3, million: 1e6, billion: 1e9, k: 1e3, m: 1e6, bn: 1e9 }

const LARGE = words`thousand million billion`
/** One word of a number. A run of these compiles far faster than the grammar below. */
export const NUMBER_WORD = pattern`${[TENS, TEENS, ONES, LARGE, 'hundred', 'dozen']}(?![a-z])`
const BELOW_100 = pattern`${[pattern`${TENS}(?:[- ]${ONES})?`, TEENS, ONES]}\b`
const BELOW_1000 = pattern`(?:${BELOW_100}|a)[- ]hundred(?:(?: and)? ${BELOW_100})?|${BELOW_100}`
const GROUP = pattern`(?:${BELOW_1000}|(?:half )?a)(?: and a half)? ${[LARGE, 'dozen']}\b`
const NUMBER_IN_WORDS = pattern`
  \b(?:${GROUP}(?:(?: and)? ${GROUP}){0,2}(?:(?: and)? ${BELOW_1000})?|${BELOW_1000}(?: and a half)?)\b`

const DIGITS = /(?<![\d.,:])(?:\d{1,3}(?:[,\u00A0\u202F]\d{3}| 000)+(?!\d)|\d+)(?:\.\d+)?/u
/** Without a currency, 5m is metres. */
const SCALE = pattern`(?:[ -]${[LARGE, 'hundred', 'dozen']}|k|bn|(?<=\p{Sc}[\d.,\s–-]{1,16})m)\b`
/** A number that `numeralValue` cannot read. */
export const SPELLED_NUMBER = oneOf(
  pattern`${DIGITS}${SCALE}`,
  /\d{1,3}(?:[\u00A0\u202F]\d{3}| 000)+(?!\d)/u,
  NUMBER_IN_WORDS,
)
export const ENGLISH_NUMBER = oneOf(pattern`${DIGITS}${SCALE}?`, NUMBER_IN_WORDS)

/** The value of what ENGLISH_NUMBER matches. */
export function englishValue(written: string): number {
  const text = written.toLowerCase().replace(/(?<=\d)[,\s](?=\d)/gu, '')
  let [total, group] = [0, 0]
  for (const [token] of text.matchAll(/[\d.]+|[a-z]+/gu)) {
    const [factor, scale] = [FACTORS[token], SCALES[token]]
    if (factor !== undefined) group = (group || 1) * factor
    else if (scale !== undefined) [total, group] = [total + times(group || 1, scale), 0]
    else group += token === 'half' ? 0.5 : (VALUES.get(token) ?? (Number(token) || 0))
  }
  return total + group
}

/** The scale at the end of a range applies to both ends in 5–10k, but not in 500–2k. */
export function withEnglishScale(value: number, highest: string): number {
  const scale = /(?:hundred|thousand|[mb]illion|(?<=\d)(?:k|m|bn))$/iu.exec(highest)?.[0]
  const scaled = scale === undefined ? value : times(value, englishValue(scale))
  return scaled < englishValue(highest) ? scaled : value
}

const FRACTIONS = words`half halves thirds? quarters? fifths? tenths?`
/** The rest of a number that the grammar stopped in: 1,5; 1/2; 3 lakh; two thirds of; twenty-odd; one in five. */
const GOES_ON = withFlags(
  'i',
  /^(?:[.,/]\d|[½¼¾]| \d{3}\b| \d\/\d|(?!st|nd|rd|th|p[pa]\b)[a-z]{1,3}\b)/u,
  pattern`^[- ](?:${words`hundred thousand [mb]illion trillion lakhs? crores? grand odd k mn? bn`}\b|${FRACTIONS} of\b)`,
  pattern`^ (?:point|in|out of) (?:${NUMBER_IN_WORDS}|\d{1,3}\b(?! [a-z]+s\b))`,
)

/** The doubt about a number that was only partly understood. `after` is the text that follows it. */
export function partialDoubt(written: string, after: string): Goal['doubt'] {
  // In 1.500 the point may separate thousands.
  const isGrouped = /^[1-9]\d{0,2}\.\d{3}$/u.test(written)
  if (!isGrouped && !GOES_ON.test(after)) return null
  const readings = [englishValue(written), ...(isGrouped ? [written.replace('.', '')] : [])]
  return { reason: 'partial', readings: readings.map(String) }
}
