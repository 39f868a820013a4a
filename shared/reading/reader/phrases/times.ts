/** Locates the times in running text. What each one means is decided by values/time.ts. */
import { maskQuoted, type Span } from '../text/clauses.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { STATED_YEAR, type TimeValue, type TimeConventions, wholeTime } from '../values/time.ts'
import { FESTIVALS } from '../values/time/festivals.ts'
import { numericDates } from '../values/time/numericDates.ts'
import { TIME_RULES } from '../values/time/rules.ts'
import { timeTokensOf } from '../values/time/tokens.ts'
import { ENGLISH_QUARTER, YEAR_PARTS } from '../values/time/yearParts.ts'
import { YEAR } from '../values/time/years.ts'
import { datesIn } from './dates.ts'
import { festivalTimes } from './festivals.ts'

const NAMED_TIME = withFlags(
  'gi',
  pattern`(?<![每a-z一半学青老少])${[...YEAR_PARTS.map(({ name }) => name), ENGLISH_QUARTER, /(?<![二三四五两]|\b\d)年内/u]}`,
  /(?<=^|[，,（(于在])(?:[上中下]旬|月[初底末]|月中(?!秋))/u,
  /end of (?:20\d\d|next year)|(?<=^|[（(])\d\d?[日号](?=[，,：:)）])/u,
)
const FESTIVAL_NAME = withFlags('i', pattern`[“"「]?${FESTIVALS.map(({ name }) => name)}`)
/** What belongs to the time after it. The 年 of 2028年底 is shared. */
const PREFIX = pattern`(?:${STATED_YEAR}的? ?|${YEAR}|[今本明次]|(?:\b[Tt]he )?(?:end of )?)$`
/** Words that only start like more of a time: 3月前往, 4月初赛, 5月中层. */
const OTHER_WORD =
  /^(?:前[往期台沿]|间[接隔断歇]|内[部容]|初[中级赛选评审步稿定试]|中(?![旬午，,。前至到]|$)|[早晚][^上间晨\d]|大?约|假期)/u

/** Where a text's times start, and how far they reach at least. The phrase rules know what is no date in prose. */
function anchorsIn(text: string, { dateOrder = null }: TimeConventions): Span[] {
  const simplified = toSimplified(text)
  const festivals = (FESTIVAL_NAME.test(simplified) ? festivalTimes(text) : []).map(
    ({ start, end }) => start + simplified.slice(start, end).search(FESTIVAL_NAME),
  )
  const named = [...maskQuoted(simplified).matchAll(NAMED_TIME)].map(({ index }) => index)
  return [
    ...datesIn(text, dateOrder),
    ...numericDates(text, dateOrder),
    ...[...festivals, ...named].map((start) => ({ start, end: start + 1 })),
  ].toSorted((a, b) => a.start - b.start)
}

/** A time in a sentence has at most this many tokens after its anchor. */
const MAX_EXTRA_TOKENS = 8

/** The longest time around an anchor that starts at or after `from`. */
function timeAt(
  text: string,
  anchor: Span,
  from: number,
  conventions: TimeConventions,
): (Span & { time: TimeValue }) | null {
  const prefix = PREFIX.exec(text.slice(Math.max(from, anchor.start - 12), anchor.start))?.[0] ?? ''
  const start = anchor.start - prefix.length
  const length = anchor.end - start
  const rest = toSimplified(text.slice(start, anchor.end + 40))
  const ends = [length]
  const tokens = timeTokensOf(rest, TIME_RULES, conventions).filter(({ end }) => end > length)
  for (const { date, role, start: at, end } of tokens.slice(0, MAX_EXTRA_TOKENS)) {
    const word = rest.slice(at, end)
    const leaves =
      role === 'filler'
        ? word !== 'at'
        : /^(?:[，,；;]$|[，]|by|before|about|around|early|late|first|second)/u.test(word)
    if (at >= length && (leaves || OTHER_WORD.test(rest.slice(at)))) break
    if (role === 'bracket' || (date && date.number === undefined)) ends.unshift(end)
  }
  for (const end of ends) {
    // A full stop is the sentence's.
    const words = text.slice(start, start + end).replace(/(?<!\.m)[.,]$/u, '')
    const time = words.length > 1 ? wholeTime(words, conventions) : null
    if (time !== null) return { start, end: start + words.length, time }
  }
  return null
}

/** 8月除外, except August: a part of a frequency. */
const isExcepted = (text: string, { start, end }: Span): boolean =>
  /^(?:除外|[以之]?外(?![出来部]))/u.test(text.slice(end, end + 3)) ||
  /(?:不含|不包括|(?:except|excluding|apart from|not)(?: in| for)? )$/iu.test(
    text.slice(Math.max(0, start - 14), start),
  )

/** The times in running text, in order. Parsing a span gives its time. */
export function timesIn(text: string, conventions: TimeConventions = {}): (Span & { time: TimeValue })[] {
  const found: (Span & { time: TimeValue })[] = []
  for (const anchor of anchorsIn(text, conventions)) {
    const from = found.at(-1)?.end ?? 0
    const time = anchor.start < from ? null : timeAt(text, anchor, from, conventions)
    if (time !== null && !isExcepted(text, time)) found.push(time)
  }
  return found
}
