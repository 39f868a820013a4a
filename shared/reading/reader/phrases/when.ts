import { memoize } from '#shared/plan/lib/memoize.ts'
import type { Part } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { parseFrequency } from '../values/frequency.ts'
import { parseTime, type TimeValue } from '../values/time.ts'
import { timesIn } from './times.ts'
import { datesIn } from './dates.ts'
import { monthHeadingOf } from './monthHeadings.ts'
import { normalizeTime } from '../values/time/normalize.ts'
import { frequencyPhrase, type Recurrence } from './recurrence.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** The time cell of a schedule row, parsed: 三月, 4月20日, 第一季度, 每月. */
export type When = { months: readonly number[]; part: Part | null; recurrence: Recurrence | null }

const ONGOING = /^(?:常年|长期|長期|平时|平時|日常)$/u
/** Valid times that give no month: 学期末, 开学初, 待定. */
const VAGUE_TIMES = words`
  第[一二三四五六七八九十\d]{1,3}[周週] (?:[本上下]?[学學])?期[初中末] [开開][学學](?:初|前|后|後|第[一二三1-3][周週])?
  不定期 随时 隨時 适时 適時 机动 機動 待定 另定 另行通知 TB[AC]`
const VAGUE_TIME = withFlags('i', pattern`^${VAGUE_TIMES}$`)

/** 3.8, 9/1. */
const MONTH_AND_DAY = /(?<![\d./])0?(1[0-2]|[1-9])[./]0?([12]\d|3[01]|[1-9])(?![\d./月])[日号號]?/gu
/** 3月以后, 除8月外: the work is not at the date that these words name. */
const OTHER_TIME = /^除|除外|原定|[月份日底节節][以之]?[后後]|\b(?:after|except|not)\b/iu

/** 5月10日前两周, 5月（农历）: nor at the date before these. */
const MOVES_DATE =
  /^[\d一二两三四五六七八九十半几]{1,3}个?[天周月]|^前[\d一二两三半]|[农阴][历曆]|[推延][迟后期]|取消|postponed|cancell?ed/iu

/** 3月起, 开学后至5月, 3月或另定: the date is only one end of the time, or one choice. */
const OPEN_ENDED = /[至或]|起(?!草)|到(?!位)|以来|开始|\b(?:to|from|until|till|through|onwards?|since|or)\b/iu
/** After a date, a second step or a second time: 3月筹备，暑假完成. */
const GOES_ON =
  /\p{L}.*[，,；;、]\s*\S|\S.*(?:假|学期|期末|[春夏秋冬][季天]|\b(?:spring|summer|autumn|fall|winter|term)\b)/isu

const withoutBrackets = (text: string): string => text.replace(/[（(][^（()）]*[)）]/gu, '')

/**
 * The time of a cell or a heading. A label or a name may stand beside it (第2周 3月8日, 三月（妇女月）), but nothing that
 * adds to the time or changes it.
 */
export const timeInCell = memoize((cell): TimeValue | null => {
  // An English table's dates are spelled out before it is read.
  const whole = parseTime(cell, { isEnglish: false })
  if (whole !== null) return whole.months === null || /^\s*\d{4}\s*$/u.test(cell) ? null : whole
  if (OTHER_TIME.test(cell)) return null
  const text = normalizeTime(cell).replace(MONTH_AND_DAY, '$1月$2日')
  if (datesIn(text).length === 0) return null
  const [first, ...more] = timesIn(text).filter(({ time }) => time.months?.length)
  if (first === undefined) return null
  const after = toSimplified(text.slice((more.at(-1) ?? first).end))
  const before = toSimplified(text.slice(0, first.start))
  if (MOVES_DATE.test(after) || GOES_ON.test(withoutBrackets(after))) return null
  if (OPEN_ENDED.test(withoutBrackets(`${before} ${after}`))) return null
  return more.every(({ time }) => time.months?.every((month) => first.time.months?.includes(month)))
    ? first.time
    : null
})

/** Parses a time cell; null if it is not a time. One that is kept as words has no months. */
export function whenOf(cell: string): When | null {
  const text = normalizeTime(cell)
  const whole = parseFrequency(cell)
  if (whole !== null) return { months: [], part: null, recurrence: whole }
  const frequency = frequencyPhrase(text)
  const recurrence = frequency?.recurrence ?? null
  const hasMonth = datesIn(text).length > 0
  const time = timeInCell(cell) ?? (hasMonth ? null : monthHeadingOf(text))
  if (time !== null) return { months: time.months ?? [], part: time.part, recurrence }
  return frequency !== null || hasMonth || ONGOING.test(text) || VAGUE_TIME.test(text)
    ? { months: [], part: null, recurrence }
    : null
}

/** The day or days in a time cell, as an item's `time` gives them (9月10日, 9月1日—9月5日); null if it has none. */
export const daysInCell = (cell: string): string | null => timeInCell(cell)?.time ?? null

/** The longest label that is not a month: 全年：, 每季度：. */
const MAX_LABEL_LENGTH = 6

/** The time label that starts a line of a cell (3月：召开大会, 全年：), and its length with the colon. */
export function leadingWhen(line: string): { when: When; length: number } | null {
  const colon = line.search(/[：:]/u)
  if (colon < 0) return null
  const heading = monthHeadingOf(line)
  if (heading !== null && heading.length > colon)
    return {
      when: { months: heading.months, part: heading.part, recurrence: null },
      length: heading.length,
    }
  const when = colon > MAX_LABEL_LENGTH ? null : whenOf(line.slice(0, colon))
  return when === null || when.months.length > 0 ? null : { when, length: colon + 1 }
}
