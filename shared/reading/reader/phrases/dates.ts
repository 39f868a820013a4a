import { narrow, valueOf } from '#shared/plan/numerals.ts'
import type { Part } from '#shared/plan/plan.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { maskQuoted } from '../text/clauses.ts'
import type { DateOrder } from '../values/time/numericDates.ts'
import { englishMonths, type MonthPhrase, monthsBetween } from './english.ts'
import { DAY_NUMBER, listNumberLength, MONTH_COUNT, MONTH_NUMBER, RANGE } from '../values/time/months.ts'
import { normalizeText } from '../values/time/normalize.ts'

export type { MonthPhrase }

/** Word puts spaces around digits: 3 月份. */
const MONTH_SUFFIX = / ?月(?: ?份)?/u
const LIST = /[、,，和及与/]/u
const MONTH = pattern`${MONTH_NUMBER}${MONTH_SUFFIX}?`
/** One or more months: 七、八月份; 3—4月; 3月、6月和9月. The caller requires 月 after the last. */
const MONTHS = withFlags(
  'g',
  pattern`${MONTH}(?:(?: ?${[RANGE, LIST]} ?(?:[上下]半年)?)?${MONTH})*(?:(?<![月份])${MONTH_COUNT})?`,
)
const TOKENS = withFlags('g', pattern`(${MONTH_NUMBER})(${MONTH_SUFFIX})?|(${RANGE})|${LIST}`)
/** Not 四月初赛 or 三月头条. */
const EARLY = /上旬|初(?![中级赛选评审步稿定试])|头(?![脑部条])/u
/** Not 八月中秋. */
const MID = /中旬|中(?![秋学小层考外医国共华央旬])/u
/** The part of a month. The first group (中下旬) spans two thirds, and so gives none. */
const PART = pattern`^ ?的?(?:([上中][、]?[上中下]旬)|(${EARLY})|(${MID})|(下旬|底|末))`
/** A day or a range of days after a month: 5日, 10日至9月10日. Captures the second month. */
const DAYS = pattern`
  ^ ?${DAY_NUMBER} ?[日号號]?(?: ?${RANGE} ?(?:(${MONTH_NUMBER}) ?月 ?)?${DAY_NUMBER} ?)?[日号號]`

/** Lunar dates are not calendar months: 九月初九, 农历八月. */
const LUNAR_DAY = /^初[一二三四五六七八九十](?![次场場期届个個])/u
const LUNAR_MONTH = /[农農][历曆]$/u

/** Makes the following number part of something else: 第, 每2月, another digit, a decimal point. */
const NOT_A_MONTH_BEFORE = /[第每隔\d〇零一二三四五六七八九十百]$|(?<![\p{Script=Han}”）)])[.．]$/u
/** In 3.四月 the point ends a list number. */
const LIST_NUMBER = /(?:^|\n)\s*\d{1,2}[.．]$/u
/** 一月 as a frequency, not January: 一月一次, 一月组织一次, 一月一更换. */
const ONCE_A_MONTH = /^(?:[^，,。；;份]{0,4}(?<!第)[一1](?:次|期|回|遍)|一(?![月日号號、，,]))/u
const YEAR_BEFORE = /(?:(?:19|20)\d\d|20[xX×*_]{1,2}|20\d[xX×*_]|[xX×*_]{2}|[~～]) ?年{1,2} ?$/u

const partOf = (text: string): { part: Part | null; length: number } => {
  const match = PART.exec(text)
  if (match === null) return { part: null, length: 0 }
  const part = match[1] ? null : match[2] ? 'early' : match[3] ? 'mid' : 'late'
  return { part, length: match[0].length }
}

function monthsOf(phrase: string): number[] {
  const months: number[] = []
  let inRange = false
  for (const match of phrase.matchAll(TOKENS)) {
    if (match[1] !== undefined) {
      const month = match[1] === '元' ? 1 : valueOf(match[1].replace(' ', ''))
      if (month === null || month < 1 || month > 12) return []
      const from = months.at(-1)
      if (inRange && from !== undefined) months.push(...monthsBetween(from, month))
      if (!months.includes(month)) months.push(month)
      inRange = false
    } else if (match[3] !== undefined) inRange = true
  }
  return months.length > 12 ? [] : months
}

/** All month phrases of a text, in order. Quoted names are ignored. `order` settles 04/06/2027. */
export function monthPhrases(text: string, order: DateOrder | null = null): MonthPhrase[] {
  const dates = datesInBrackets(text)
  if (!text.includes('月'))
    return dates.length > 0 || !/[A-Za-z]/u.test(text) ? dates : englishMonths(text, order)
  const { text: normalized, sourceOffset } = normalizeText(text)
  const masked = maskQuoted(normalized)
  const found = [...chineseMonths(masked), ...gluedMonths(masked)]
  for (const phrase of found) {
    const end = sourceOffset(phrase.end - 1) + 1
    if (phrase.time !== null)
      phrase.time = narrow(text.slice(sourceOffset(phrase.end - phrase.time.length), end))
    phrase.start = sourceOffset(phrase.start)
    phrase.end = end
  }
  return [...found, ...dates].sort((a, b) => a.start - b.start)
}

/** Two consecutive months that lost their dash in copying: 34月, 1011月. */
const GLUED = /(?<!\d)([1-9]|1[01])([2-9]|1[0-2])月份?/gu
const gluedMonths = (text: string): MonthPhrase[] =>
  [...text.matchAll(GLUED)].flatMap((match) => {
    const months = match.slice(1).map(Number)
    const [first = 0, second] = months
    return second === first + 1 && Number(months.join('')) > 12
      ? [{ start: match.index, end: match.index + match[0].length, months, part: null, time: null }]
      : []
  })

/** A date after a task: （2026/9/26）, （115/9/26前）. */
const IN_BRACKETS =
  /(?<=[（(])(?:20\d\d|1[01]\d)[/.-](1[0-2]|0?[1-9])[/.-](?:3[01]|[12]\d|0?[1-9])(?=前?[）)])/gu

/** 第7周（3.28—4.1）: the days of a school week. */
const MONTH_AND_DAY = /(1[0-2]|0?[1-9])[.．/](?:3[01]|[12]\d|0?[1-9])/u
const WEEK_DATES = withFlags(
  'g',
  pattern`(?<=[周週]\s?[（(])${MONTH_AND_DAY}(?:\s?${RANGE}\s?${MONTH_AND_DAY})?(?=[）)])`,
)

const datesInBrackets = (text: string): MonthPhrase[] =>
  !text.includes('）') && !text.includes(')')
    ? []
    : [...text.matchAll(IN_BRACKETS), ...text.matchAll(WEEK_DATES)].map((match) => ({
        start: match.index,
        end: match.index + match[0].length,
        months: [
          ...new Set(
            match.slice(1).flatMap((month: string | undefined) => (month === undefined ? [] : Number(month))),
          ),
        ],
        part: null,
        time: match[0],
      }))

function chineseMonths(text: string): MonthPhrase[] {
  const found: MonthPhrase[] = []
  for (const match of text.matchAll(MONTHS)) {
    // Skip the second month of 6月10日至9月10日, which was read with the first.
    if (match.index < (found.at(-1)?.end ?? 0)) continue
    let phrase = match[0]
    // What follows the last 月 belongs to the words after it.
    const last = phrase.lastIndexOf('月')
    if (last < 0) continue
    phrase = phrase.slice(0, last + (/^月 ?份?/u.exec(phrase.slice(last))?.[0].trimEnd().length ?? 1))
    let { index } = match
    const numberLength = listNumberLength(phrase, index === 0 || text[index - 1] === '\n')
    phrase = phrase.slice(numberLength)
    index += numberLength
    const before = text.slice(Math.max(0, index - 6), index)
    if (numberLength === 0 && NOT_A_MONTH_BEFORE.test(before.slice(-2)) && !LIST_NUMBER.test(before)) continue
    const following = text.slice(index + phrase.length, index + phrase.length + 8)
    if ((/^(?:一|1)月$/u.test(phrase) && ONCE_A_MONTH.test(following)) || /^[饼季刊息薪租]/u.test(following))
      continue
    if (LUNAR_DAY.test(following) || LUNAR_MONTH.test(before)) continue
    const months = monthsOf(phrase)
    if (months.length === 0) continue
    let end = index + phrase.length
    const { part, length } = partOf(text.slice(end, end + 6))
    end += length
    const day = length === 0 ? DAYS.exec(text.slice(end, end + 20)) : null
    if (day !== null) {
      end += day[0].length
      const until = day[1] === undefined ? null : valueOf(day[1])
      if (until !== null && !months.includes(until))
        months.push(...monthsBetween(months.at(-1) ?? until, until), until)
    }
    const year = YEAR_BEFORE.exec(text.slice(Math.max(0, index - 8), index))
    if (year !== null) index -= year[0].length
    const earlier = found.at(-1)
    const [until] = months
    // 五月中旬至六月初 is one range.
    if (earlier !== undefined && until !== undefined && RANGE_BETWEEN.test(text.slice(earlier.end, index))) {
      earlier.months = [
        ...new Set([...earlier.months, ...monthsBetween(earlier.months.at(-1) ?? until, until), ...months]),
      ]
      earlier.part = null
      earlier.time = text.slice(earlier.start, end)
      earlier.end = end
      continue
    }
    found.push({
      start: index,
      end,
      months,
      part,
      time: day === null ? null : text.slice(match.index + numberLength, end),
    })
  }
  return found
}

const RANGE_BETWEEN = pattern`^\s?(?:起|开始|開始)?\s?${RANGE}\s?$`
