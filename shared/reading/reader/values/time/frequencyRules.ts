/** The words of a frequency: an interval, how often in it, on which days, and with what exceptions. */
import type { Every, Month, MonthlyItem } from '#shared/plan/plan.ts'
import { oneOf, pattern, words } from '../../text/patterns.ts'
import { DAY_NUMBER } from './months.ts'
import { NUMBER_WORD } from '../englishNumbers.ts'
import { parseTime } from '../time.ts'
import { CLOCK, NTH, WEEKDAY, weekdayNumber } from './rules.ts'
import { hasBalancedBrackets, dateNumberOf, tokenRule, timeTokensOf } from './tokens.ts'

export type Recurrence = NonNullable<MonthlyItem['recurrence']>

type Parts = {
  every?: Every
  /** 半月一次 is 24 times a year, and a fortnight 26. */
  isHalfMonth?: boolean
  times?: number
  /** How many weekdays, how many of a month's weeks, and how many of its days are named. */
  weekdays?: number
  weeks?: number
  days?: number
  except?: Month[]
}
/** `isUncounted`: the words give no count. `isLink`: a frequency does not end with this token. */
type Token = { parts?: Parts; isUncounted?: boolean; isLink?: true }

const rule = tokenRule<Token>

const INTERVALS: readonly [RegExp, Record<number, Every>][] = [
  [/[天日晚早]|da[yi]/iu, { 1: 'day', 7: 'week', 14: '2weeks' }],
  [/周|星期|礼拜|week/iu, { 1: 'week', 2: '2weeks' }],
  [/fortnight/iu, { 1: '2weeks' }],
  [/月|month/iu, { 0.5: 'month', 1: 'month', 2: '2months', 3: 'quarter', 6: 'half-year', 12: 'year' }],
  [/季度?|quarter/iu, { 1: 'quarter', 2: 'half-year' }],
  [/学期|semester|term/iu, { 1: 'half-year' }],
  [/学?年度?|year|annual|annum/iu, { 0.5: 'half-year', 1: 'year' }],
]
const UNIT = oneOf(INTERVALS.map(([unit]) => unit))
export const COUNT = oneOf(/[1-9]\d?|两/u, DAY_NUMBER, pattern`${NUMBER_WORD}(?:-${NUMBER_WORD})?`)

/** Null for an interval that an item cannot have: 每三周. */
function interval(unit = '', length = '1'): Token | null {
  const count = /半|half|semi/iu.test(length)
    ? 0.5
    : /[单双隔]|other|second|alternate|bi/iu.test(length)
      ? 2
      : dateNumberOf(length)
  const every = INTERVALS.find(([name]) => name.test(unit))?.[1][count]
  // A year has two semesters, but two, three or four terms.
  return every
    ? { parts: { every, isHalfMonth: every === 'month' && count < 1 }, isUncounted: /term/iu.test(unit) }
    : null
}

const AND = /\s?(?:,? and |[、,，和及与/&])\s?(?:the )?/u
const TO = /\s?(?:[-—–~～至到]|to)\s?/u
const DAY_NAME = pattern`${WEEKDAY}s?(?![a-z次])|(?<=[周期拜、和及至到一二三四五])[一二三四五六日天](?![次期场回个遍节趟轮讲篇堂本]|小时)`
const DAY_NAMES = new RegExp(`(${TO.source})?(${WEEKDAY.source}|[一二三四五六日天])`, 'giu')

/** 周一、三 is two days, and Monday to Friday five. */
function countWeekdays(list: string): number {
  let [count, last] = [0, 0]
  for (const [, range, name = ''] of list.matchAll(DAY_NAMES)) {
    count += range ? (weekdayNumber(name) - last + 7) % 7 : 1
    last = weekdayNumber(name)
  }
  return count
}

const HOLIDAYS =
  /^(?:寒、?暑假|[寒暑]假|(?:法定)?节假日|假期|周末|(?:(?:in|during|the|school|public|bank|summer) )*(?:holidays|weekends))$/iu

function exception(written: string): Token | null {
  if (HOLIDAYS.test(written)) return { isUncounted: true }
  const time = parseTime(written)
  if (!time?.months?.length || time.months.length === 12) return null
  const isWholeMonths = time.dates.every((date) =>
    Object.keys(date).every((part) => part === 'months' || part === 'endsRange'),
  )
  return isWholeMonths ? { parts: { except: time.months } } : { isUncounted: true }
}

const DATE = pattern`(?!3[2-9])${DAY_NUMBER}`
const DATE_SUFFIX = /[日号]|(?:st|nd|rd|th)\b/u
export const OCCASION = /[次期场回遍]/u

export const FREQUENCY_RULES = [
  rule(
    '除8月外',
    /除了?([^，,（()）]{1,24}?)[以之]?外|(?:不含|不包括|except(?: for)? |excluding |apart from |(?:but )?not in )([^，；;。.（()）]{1,40})/u,
    ([, months, other = '']) => exception(months ?? other),
  ),
  rule('1、2月除外', /([^，,每次（()）]{1,24}?)(?:除外|暂停)/u, ([, months = '']) => exception(months)),
  rule(
    'in term time',
    /(?:(?:in|during) )?term[- ]time(?: only)?|during term\b|学期[内中]|上课期间/u,
    () => ({ isUncounted: true }),
  ),
  rule('每个工作日', /每个?工作日|(?:every|each) (?:week|working )day/u, () => ({
    parts: { every: 'day' },
    isUncounted: true,
  })),
  rule(
    '1—2次',
    pattern`${COUNT}(?:${TO}| or |或)${COUNT} ?(?:${OCCASION}|times)|once or twice|(?:一两|多|若干)次`,
    () => ({ isUncounted: true }),
  ),
  rule('三次', pattern`(各)?(${COUNT}) ?(?:${OCCASION}(?:以上)?|times\b|x\b)`, ([, each, count]) =>
    each ? (dateNumberOf(count) === 1 ? {} : null) : { parts: { times: dateNumberOf(count) } },
  ),
  rule('twice-yearly', /twice[- ]yearly|bi-?annual(?:ly)?/u, () => interval('year', 'half')),
  rule('semi-monthly', /semi-?monthly/u, () => ({ parts: { every: 'month', times: 2 } })),
  rule('twice', /(?:once|(twice))\b-?/u, ([, twice]) => ({ parts: { times: twice ? 2 : 1 } })),
  rule('每隔一周', /每?隔一?个?(周|星期|礼拜|月)/u, ([, unit]) => interval(unit, '2')),
  // 每隔一天 is every second day, which an item cannot have.
  rule(
    '每两个月',
    pattern`(?!每隔一?[天日])(?:每[隔逢]?|[按逐逢/]|(?=[单双半]))(${COUNT}|[单双半])?个?(${UNIT})`,
    ([, length, unit]) => interval(unit, length),
  ),
  // 三月一次 may be once in March, and 二季度一次 once in the second quarter.
  rule(
    '两周',
    pattern`^(?![二三六2-9]月|12月|十二月|[二2]季)(?:(${COUNT})个?|全(?=年))?(${UNIT})(?=\D{0,2}(?:${COUNT}${TO})?${COUNT}${OCCASION})|^([月季年])度$`,
    ([, length, unit, alone]) => interval(unit ?? alone, length),
  ),
  // "In a week" and "the end of the month" happen once.
  rule(
    'every other week',
    pattern`(?:every|each|per|(?<=(?:once|twice|times|x) )an?|(?<=(?:days?|week|\d..) of )the|(?=alternate)) ?(?:(${COUNT}|other|second|alternate|half)[- ])?(${UNIT})s?\b`,
    ([, length, unit]) => interval(unit, length),
  ),
  rule(
    'three-monthly',
    pattern`(?:(${COUNT}|bi|half|semi)[- ]?)?(${UNIT})(?:ly|(?<=annual))\b`,
    ([, length, unit]) => interval(unit, length),
  ),
  rule(
    'every',
    pattern`(?:(?:every|each)( other| second)?|(alternate))(?= ${WEEKDAY}s?\b(?! (?:of|in) (?:the|each|every) month))`,
    ([, other, alternate]) => interval('week', other ?? alternate),
  ),
  rule('首月', pattern`(?:${NTH}|末)月`, () => ({})),
  rule(
    '第一、三个',
    pattern`(${NTH}(?:${AND}(?:${NTH}|[二三四]个?)){0,3})(?:(?= ?${WEEKDAY})| ?(?:周|工作日|天|week|(?:working )?day))`,
    ([, list = '']) => ({
      parts: { weeks: list.split(AND).length },
    }),
  ),
  rule('下午3点', pattern`${CLOCK}(?:${AND}(?=\D{0,2}\d\d?[:：])${CLOCK}){0,3}`, () => ({})),
  rule('5日至10日', pattern`${DATE}${DATE_SUFFIX}?${TO}${DATE}${DATE_SUFFIX}`, () => ({
    parts: { days: 1 },
  })),
  rule(
    '5日、20日',
    pattern`(?:${DATE}${DATE_SUFFIX}?${AND}){0,6}${DATE}${DATE_SUFFIX}(?:之?前)?`,
    ([list = '']) => ({
      parts: { days: list.split(AND).length },
    }),
  ),
  rule('周一、三', pattern`${DAY_NAME}(?:${[AND, TO]}?${DAY_NAME}){0,6}`, ([list = '']) => ({
    parts: { weekdays: countWeekdays(list) },
  })),
  rule('月底', /(?:[上中下]旬|[月季期]?[初底末]|月中)(?:之?前)?|(?:start|beginning|end)(?= of)/u, () => ({})),
  rule(
    '至少',
    [
      words`至少 不少于 固定 定期 召开 举[行办] 开展 组织 进行 [的于在，,（(] [。.]$`,
      /(?:at least|on|at|of|in|by|the|every)\b/u,
    ],
    () => ({ isLink: true }),
  ),
  rule('）', /[)）]/u, () => ({})),
]

/** Null if a part is given twice, or does not fit the interval. */
function recurrenceOf(tokens: readonly Token[], text: string): Recurrence | null {
  const all: Parts = {}
  for (const { parts = {} } of tokens) {
    if (Object.keys(parts).some((part) => part in all)) return null
    Object.assign(all, parts)
  }
  const { weekdays, weeks, days, except } = all
  // Tuesdays and Fridays
  const every = all.every ?? (weekdays && /days\b/iu.test(text) ? 'week' : undefined)
  if (every === undefined || all.times === 0 || !hasBalancedBrackets(text)) return null
  const isWeekly = every === 'week' || every === '2weeks'
  if (isWeekly || every === 'day' ? (weeks ?? days) : days && (weeks ?? weekdays)) return null
  if (weekdays && !isWeekly && !weeks) return null
  const named = (weekdays ?? 1) * (weeks ?? days ?? 1)
  const times = (all.times ?? named) * (all.isHalfMonth ? 2 : 1)
  if ((weekdays ?? weeks ?? days) && times !== named) return null
  // Leaving out a month need not leave out its quarter.
  const isUncounted =
    tokens.some((token) => token.isUncounted) || (except && !isWeekly && every !== 'month' && every !== 'day')
  return {
    every,
    text,
    ...(isUncounted ? { times: null } : times > 1 && { times }),
    ...(except && { except }),
  }
}

/** The frequency that is all of a text. */
export function wholeFrequency(text: string): Recurrence | null {
  const tokens = timeTokensOf(text, FREQUENCY_RULES, null)
  return tokens.at(-1)?.end === text.length ? recurrenceOf(tokens, text) : null
}

/** The longest frequency that a text starts with. It ends before a verb, and goes past a comma only to an exception. */
export function leadingFrequency(text: string): Recurrence | null {
  const tokens = timeTokensOf(text, FREQUENCY_RULES, null)
  const stop = tokens.findIndex(({ start, isLink }, at) => {
    const next = tokens[at + 1]
    return (
      isLink &&
      /[，,召举舉开開组組进進]/u.test(text.charAt(start)) &&
      !(/[，,]/u.test(text.charAt(start)) && (next?.parts?.except ?? next?.isUncounted))
    )
  })
  for (let count = stop < 0 ? tokens.length : stop; count > 0; count--) {
    const last = tokens[count - 1]
    const found = last?.isLink ? null : recurrenceOf(tokens.slice(0, count), text.slice(0, last?.end))
    if (found !== null) return found
  }
  return null
}
