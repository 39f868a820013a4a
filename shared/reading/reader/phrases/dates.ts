/** Locates the dates in running text. What each one means is decided by values/time.ts. */
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { pattern, withFlags } from '../text/patterns.ts'
import { maskQuoted } from '../text/clauses.ts'
import type { DateOrder } from '../values/time/numericDates.ts'
import { type DateWords, englishDates } from './english.ts'
import { type TimeValue, wholeTime } from '../values/time.ts'
import {
  DAY_NUMBER,
  listNumberLength,
  MONTH_COUNT,
  MONTH_NUMBER,
  DATE_RANGE_JOINER,
} from '../values/time/months.ts'
import { normalizeText } from '../values/time/normalize.ts'

/** Word puts spaces around digits: 3 月份. */
const MONTH_SUFFIX = / ?月(?: ?份)?/u
const LIST = /[、,，和及与/]/u
const MONTH = pattern`${MONTH_NUMBER}${MONTH_SUFFIX}?`
/** One or more months: 七、八月份; 3—4月; 3月、6月和9月. The caller requires 月 after the last. */
const MONTHS = withFlags(
  'g',
  pattern`${MONTH}(?:(?: ?${[DATE_RANGE_JOINER, LIST]} ?(?:[上下]半年)?)?${MONTH})*(?:(?<![月份])${MONTH_COUNT})?`,
)
/** Not 四月初赛 or 三月头条. */
const EARLY = /上旬|初(?![中级赛选评审步稿定试])|头(?![脑部条])/u
/** Not 八月中秋. */
const MID = /中旬|中(?![秋学小层考外医国共华央旬])/u
const PART = pattern`^ ?的?(?:[上中]、?[上中下]旬|${EARLY}|${MID}|下旬|底|末)`
/** A day or a range of days after a month: 5日, 10日至9月10日. */
const DAYS = pattern`
  ^ ?${DAY_NUMBER} ?[日号號]?(?: ?${DATE_RANGE_JOINER} ?(?:${MONTH_NUMBER} ?月 ?)?${DAY_NUMBER} ?)?[日号號]`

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

/** A date that names a month: 三月份, 7月8月, March to June. `time` has its words if it names days. */
export type MonthPhrase = DateWords & Pick<TimeValue, 'part' | 'deadline'> & { months: number[] }

/** A day that its month lacks (4月31日) leaves the work in that month. Proofreading points at the day. */
const LAST_DAYS = /(?<!\d)(?:29|3\d)(?!\d)|三十一?/gu

/** All month phrases of a text that the grammar reads, in order. `order` settles 04/06/2027. */
export function monthPhrases(text: string, order: DateOrder | null = null): MonthPhrase[] {
  const conventions = { dateOrder: order }
  return datesIn(text, order).flatMap((date) => {
    const time =
      wholeTime(date.words, conventions) ?? wholeTime(date.words.replace(LAST_DAYS, '28'), conventions)
    return time?.months?.length
      ? { ...date, months: [...time.months], part: time.part, deadline: time.deadline }
      : []
  })
}

/** 1、2月20日: a day has one month, so the number that starts its line numbers a list. */
const NUMBER_BEFORE_DAY = pattern`^${MONTH_NUMBER} ?[、,，] ?(?=${MONTH_NUMBER} ?月 ?${DAY_NUMBER})`

function withoutListNumber(text: string, date: DateWords): DateWords {
  const startsLine = date.start === 0 || text[date.start - 1] === '\n'
  const isDay = startsLine && date.time !== null
  const number = isDay ? NUMBER_BEFORE_DAY.exec(narrow(text.slice(date.start, date.end)))?.[0] : undefined
  if (number === undefined) return date
  const rest = (words: string): string => words.replace(NUMBER_BEFORE_DAY, '')
  return { ...date, start: date.start + number.length, words: rest(date.words), time: rest(date.time ?? '') }
}

const YEAR_FIRST = /20\d\d[/.-](?:1[0-2]|0?[1-9])[/.-](?:3[01]|[12]\d|0?[1-9])/u
const LIST_MARKER = /(?:[-*•·●■◆]|\d{1,2}[、.．)）]|[（(]\d{1,2}[)）])\s?/u
/** What follows the date of a web page or a notice, and not of a task. */
const BYLINE =
  /[来來]源|作者|[发發][布佈表]于?(?!\p{Script=Han})|印[发發]$|(?:[阅閱][读讀]|[浏瀏][览覽]|[点點][击擊])\S{0,2}[:：\d]/u
/** 3、2027-09-15 消防培训: a day in figures, or a range of them, that starts a Chinese line. */
const LEADING_DAY = pattern`
  ^(${LIST_MARKER}?)(${YEAR_FIRST}(?:\s?${DATE_RANGE_JOINER}\s?${YEAR_FIRST})?)
  (?=[:：，,\s]{0,3}(?!${BYLINE})[\p{Script=Han}“《（])`

/** Where a text has dates that name a month, in order. Quoted names are ignored. */
export function datesIn(text: string, order: DateOrder | null = null): DateWords[] {
  const dates = rawDatesIn(text, order).map((date) => withoutListNumber(text, date))
  const [, marker = '', day] = LEADING_DAY.exec(text) ?? []
  if (day === undefined) return dates
  const end = marker.length + day.length
  return [{ start: marker.length, end, words: day, time: day }, ...dates.filter(({ start }) => start >= end)]
}

/** The dates as first found, before `datesIn` corrects them. shared/upgrade depends on this result. */
export function rawDatesIn(text: string, order: DateOrder | null = null): DateWords[] {
  const dates = datesInBrackets(text)
  if (!text.includes('月'))
    return dates.length > 0 || !/[A-Za-z]/u.test(text) ? dates : englishDates(text, order)
  const { text: normalized, sourceOffset } = normalizeText(text)
  const masked = maskQuoted(normalized)
  const found = [...chineseDates(masked), ...gluedMonths(masked)]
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
const gluedMonths = (text: string): DateWords[] =>
  [...text.matchAll(GLUED)].flatMap(({ 0: written, 1: first, 2: second, index }) =>
    Number(second) === Number(first) + 1 && Number(`${first}${second}`) > 12
      ? { start: index, end: index + written.length, words: `${first}—${second}月`, time: null }
      : [],
  )

/** A date after a task: （2026/9/26）, （115/9/26前）. */
const IN_BRACKETS =
  /(?<=[（(])(?:20\d\d|1[01]\d)[/.-](?:1[0-2]|0?[1-9])[/.-](?:3[01]|[12]\d|0?[1-9])(?=前?[）)])/gu

/** 第7周（3.28—4.1）: the days of a school week. */
const MONTH_AND_DAY = /(?:1[0-2]|0?[1-9])[.．/](?:3[01]|[12]\d|0?[1-9])/u
const WEEK_DATES = withFlags(
  'g',
  pattern`(?<=[周週]\s?[（(])${MONTH_AND_DAY}(?:\s?${DATE_RANGE_JOINER}\s?${MONTH_AND_DAY})?(?=[）)])`,
)

const datesInBrackets = (text: string): DateWords[] =>
  !text.includes('）') && !text.includes(')')
    ? []
    : [...text.matchAll(IN_BRACKETS), ...text.matchAll(WEEK_DATES)].map((match) => ({
        start: match.index,
        end: match.index + match[0].length,
        words: match[0],
        time: match[0],
      }))

function chineseDates(text: string): DateWords[] {
  const found: DateWords[] = []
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
    const monthEnd = index + phrase.length
    const part = PART.exec(text.slice(monthEnd, monthEnd + 6))
    const days = part === null ? DAYS.exec(text.slice(monthEnd, monthEnd + 20)) : null
    const end = monthEnd + ((part ?? days)?.[0].length ?? 0)
    const start = index - (YEAR_BEFORE.exec(text.slice(Math.max(0, index - 8), index))?.[0].length ?? 0)
    const earlier = found.at(-1)
    // 五月中旬至六月初 is one range.
    if (earlier !== undefined && RANGE_BETWEEN.test(text.slice(earlier.end, start))) {
      const words = text.slice(earlier.start, end)
      Object.assign(earlier, { end, words, time: words })
    } else found.push({ start, end, words: text.slice(index, end), time: days && text.slice(index, end) })
  }
  return found
}

const RANGE_BETWEEN = pattern`^\s?(?:起|开始|開始)?\s?${DATE_RANGE_JOINER}\s?$`
