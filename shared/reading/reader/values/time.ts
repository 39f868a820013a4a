/** A time, read from its first character to its last: 6月底前, 2028年1月15日, 二季度末, 4–6 June, Christmas. */
import { monthOf } from '#shared/plan/calendar/days.ts'
import { isBlankValue } from '#shared/plan/fields/fields.ts'
import { ENGLISH_MONTHS } from '#shared/plan/blocks/lang.ts'
import { memoize } from '#shared/plan/lib/memoize.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import type { Deadline, Month, Part, Plan } from '#shared/plan/plan.ts'
import type { Span } from '../text/clauses.ts'
import { pattern } from '../text/patterns.ts'
import { listNumberLength } from './time/months.ts'
import { spellDates } from './time/numericDates.ts'
import { normalizeTime } from './time/normalize.ts'
import { ENGLISH_QUARTER } from './time/yearParts.ts'
import { YEAR } from './time/years.ts'
import { isOpenAnswer } from './open.ts'
import { beforeRemarks, isArrangement } from './remarks.ts'
import { dateListOf, isWholeYear, type ListedDate } from './time/dateList.ts'
import { ANY_YEAR, monthsOfSpans, placeDates } from './time/placeDates.ts'
import { spellDay, TIME_RULES, type TimeConventions, type TimeToken } from './time/rules.ts'
import { hasBalancedBrackets, MAX_TIME_LENGTH, timeTokensOf } from './time/tokens.ts'

export type { TimeConventions }

export type TimeValue = {
  /** Null if the words leave the month open (下午3点). Empty for a whole year, and for a lunar date without its year. */
  months: Month[] | null
  part: Part | null
  /** Its days and time of day, as an item's `time` gives them. */
  time: string | null
  /** The same time as a goal's deadline. */
  deadline: Deadline | null
  dates: readonly ListedDate[]
}

function deadlineIn(dates: readonly ListedDate[], month: Month | undefined): Deadline | null {
  const last = dates.at(-1) ?? {}
  if (last.isYearEnd ?? isWholeYear(last)) return { month: null, part: 'year-end' }
  if (last.months?.length === 6) return { month: null, part: month === 6 ? 'first-half' : 'second-half' }
  return month === undefined ? null : { month, part: last.part ?? null }
}

/** Whether a token gives a part of a date other than `skipped`. */
const isNamed = ({ date = {} }: TimeToken, skipped: string): boolean =>
  Object.keys(date).some((part) => part !== 'qualifier' && part !== skipped)

/** The words from the first day to the last day or hour, without a leading year. */
function daysAsWritten(
  text: string,
  tokens: readonly (TimeToken & Span)[],
  dates: readonly ListedDate[],
): string | null {
  const isExact = ({ day, nth, weekday, clock, part, isFestival }: ListedDate): boolean =>
    clock !== undefined ||
    (!isFestival && (day ?? nth ?? weekday) !== undefined) ||
    (part !== undefined && dates.some(({ endsRange }) => endsRange))
  if (!dates.some(isExact)) return null
  const hasDay = dates.some(({ day }) => day)
  const kept = tokens.slice(
    tokens.findIndex((token) => isNamed(token, 'year')),
    tokens.findLastIndex((token) => isNamed(token, hasDay ? 'weekday' : '')) + 1,
  )
  const days = kept
    .map(({ spelled, role, start, end }, at) => {
      const previous = kept[at - 1]
      const word = role === 'range' && previous?.spelled?.endsWith('日') ? '—' : text.slice(start, end)
      return text.slice(previous?.end ?? start, start) + (spelled ?? word)
    })
    .join('')
    .replace(/(?<=月\d\d?|日[-—]\d\d?)$/u, '日')
  return hasBalancedBrackets(days) ? days : days.replace(/\s?[（()）]/gu, ' ')
}

/** 09-01 may be a day or five months. */
const DAY_OR_RANGE = /^(?:0\d-(?:0\d|1[012])|\d\d-0\d)$/u

function readTime(words: string, conventions: TimeConventions): TimeValue | null {
  if (!hasBalancedBrackets(words) || listNumberLength(words, false) > 0) return null
  if (DAY_OR_RANGE.test(words)) return null
  const isEnglish = conventions.isEnglish === true || /[a-z]{2}/iu.test(words)
  const text = normalizeTime(isEnglish ? spellDates(words, conventions.dateOrder ?? null) : words)
  const tokens = timeTokensOf(text, TIME_RULES, isEnglish ? { ...conventions, isEnglish } : conventions)
  const dates = tokens.at(-1)?.end === text.length ? dateListOf(tokens, text) : null
  const [first] = dates ?? []
  if (dates === null || first === undefined) return null
  // 元旦前 may be before the plan's year or at its end.
  if (first.isFestival && first.months?.[0] === 1 && first.qualifier === 'before' && !first.year) return null
  const spans = placeDates(dates, ANY_YEAR, 2004)
  if (spans === null) return null
  const hasMonths = (first.months ?? first.lunar) !== undefined
  const isPlaced = hasMonths && (typeof first.year === 'number' || dates.every(({ lunar }) => !lunar))
  // The months between this year and the next depend on their distance.
  const placed = isPlaced ? (placeDates(dates, ANY_YEAR) ?? spans) : []
  return {
    months: hasMonths || isWholeYear(first) ? monthsOfSpans(placed) : null,
    part: dates.every(({ part, endsRange }) => part === first.part && !endsRange)
      ? (first.part ?? null)
      : null,
    time: daysAsWritten(text, tokens, dates),
    deadline: deadlineIn(dates, placed.map(({ last }) => monthOf(last.month)).at(-1)),
    dates,
  }
}

/** A plan repeats a few times, and each is asked for by several steps. */
const readerFor = memoize((key) => memoize((words) => readTime(words, JSON.parse(key))))

/** Like `parseTime`, but the words may have no remark. */
export const wholeTime = (
  words: string,
  { isEnglish, dateOrder, firstMonth }: TimeConventions,
): TimeValue | null =>
  words.length > MAX_TIME_LENGTH
    ? null
    : readerFor(JSON.stringify({ isEnglish, dateOrder, firstMonth }))(words)

export const STATED_YEAR = pattern`${YEAR} ?年|(?:民[国國])?1[0-3]\d年|[今本明来來次翌]年`
const YEAR_IN_WORDS = pattern`${STATED_YEAR}|(?<![\d/–-])20\d\d(?![\d/–—学學-])|next year`

/** 学期末（6月）: any words, and the date that the author put beside them. */
function besideWords(words: string, conventions: TimeConventions): { own: string; time: TimeValue } | null {
  const [bracket = '', date = ''] = /[（(]([^（()）]{2,40})[)）]$/u.exec(words) ?? []
  if (/^\d*$/u.test(date)) return null
  const own = words.slice(0, -bracket.length).trimEnd()
  const year = YEAR_IN_WORDS.exec(own)?.[0]
  const time = (year && wholeTime(`${year} ${date}`, conventions)) || wholeTime(date, conventions)
  if (!time?.months?.length) return null
  // A date in brackets may narrow a time or define a quarter, but 3月（4月） is two answers.
  const stated = ENGLISH_QUARTER.test(own) ? null : wholeTime(own, conventions)
  const isOutside = stated?.months?.length && !time.months.some((month) => stated.months?.includes(month))
  return isOutside || (stated?.months && stated.time) ? null : { own, time }
}

/** A date that is not the work's own (报名截止4月30日, 去年是4月), a length, or a frequency, which has its own field. */
const ABOUT_TIME =
  /^(?:报名|备用|[去往]年[是为在])|报名$|^(?:(?:reserve|rain|backup) date|book by|last year)\b|^(?:为期|会期)?(?:[\d一两三半]天|[\d一两三]个?小时)$|^每[天周月][\d一两二三四五六日]次?$/iu

/** Says nothing that the dates do not: 即日起至6月, 3月、9月各一次, 3月8日（妇女节）. */
const REDUNDANT =
  /^即日起?[至到]|各[一1]次$|(?<=[办辦]理)完[毕畢]$|(?<=\d日)[（(]\p{Script=Han}{2}[节節][）)]$/gu

/** Null means that the value is kept as words. */
export const parseTime = (words: string, conventions: TimeConventions = {}): TimeValue | null =>
  beforeRemarks(
    words.replace(REDUNDANT, ''),
    (own) => wholeTime(own, conventions) ?? besideWords(own.trim(), conventions)?.time ?? null,
    (remark) => ABOUT_TIME.test(remark) || isArrangement(remark),
  )

/** 全年 has no months of its own, and means all those of the plan. */
export const isAllYear = (due = ''): boolean => parseTime(due)?.dates.every(isWholeYear) === true

/** 全年, 待定 and a cleared time are complete answers, so nothing asks for their month. */
export const isCompleteTime = (due = ''): boolean =>
  (due !== '' && isBlankValue(due)) || isOpenAnswer(due) || isAllYear(due)

export const monthName = (month: number, lang: Plan['lang']): string =>
  lang === 'en' ? (ENGLISH_MONTHS[month - 1] ?? '') : `${month}月`

/** The words without the month that stands beside them: 学期末 of 学期末（6月）. */
export const withoutMonth = (words: string): string => besideWords(words.trim(), {})?.own ?? words.trim()

/** Whether words name whole months and nothing else: 5月, 5—6月, 第二季度. */
export function isOnlyMonths(words: string, conventions: TimeConventions): boolean {
  const time = wholeTime(words, conventions)
  return !!time?.months?.length && time.dates.every((one) => !(one.day ?? one.nth ?? one.part ?? one.clock))
}

/** Writes months beside words, in place of any that stood there: 学期末（6月）. A bare day joins its month: 6月8日. */
export function withMonth(words: string, months: Month | string, lang: Plan['lang']): string {
  const own = withoutMonth(words)
  const name = typeof months === 'string' ? months : monthName(months, lang)
  if (own === '') return name
  const isEnglish = lang === 'en'
  const [first] = wholeTime(own, { isEnglish })?.dates ?? []
  const joined = isEnglish ? `${own} ${name}` : name + own
  if ((first?.day ?? first?.part) && wholeTime(joined, { isEnglish })?.months?.length === 1) return joined
  return isEnglish ? `${own} (${name})` : `${own}（${name}）`
}

/**
 * How a typed time is written: figures get their month by name, and anything else stays as typed. An unsettled
 * 01/07/2027 has two answers. A year is left out only if it is `year`, that of the whole plan.
 */
export function spellTime(
  words: string,
  lang: Plan['lang'],
  conventions: TimeConventions & { year?: number | null } = {},
): string[] {
  const isEnglish = lang === 'en'
  // A member with a Chinese screen may type 4月 in an English plan.
  const figures = isEnglish
    ? words.replace(/[\d一二三四五六七八九十]{1,4}(?:月份?|[年日号號])[至到]?/gu, '0')
    : words
  if (!/^[\d\s./、,，~～—–-]+$/u.test(narrow(figures))) return [words]
  const spell = ({ year, months: [month = 0] = [], day, endsRange }: ListedDate, at: number): string => {
    const join = at === 0 ? '' : endsRange ? (isEnglish ? ' to ' : '至') : isEnglish ? ', ' : '、'
    const date = day === undefined ? monthName(month, lang) : spellDay(month, day, isEnglish)
    if (year === undefined || year === conventions.year) return join + date
    return join + (isEnglish ? `${date} ${year}` : `${year}年${date}`)
  }
  const orders = conventions.dateOrder ? [conventions.dateOrder] : (['day', 'month'] as const)
  const answers = orders.flatMap((dateOrder) => {
    const time = wholeTime(words, { dateOrder, isEnglish })
    return time?.months?.length ? time.dates.map(spell).join('') : []
  })
  return answers.length > 0 ? [...new Set(answers)] : [words]
}
