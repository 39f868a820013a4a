import { memoize } from '#shared/plan/memoize.ts'
import type { Part } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../patterns.ts'
import { frequenciesIn, parseFrequency } from '../values/frequency.ts'
import { isArrangement } from '../values/remarks.ts'
import { parseTime, type Time, timesIn } from '../values/time.ts'
import { monthPhrases } from './dates.ts'
import { monthHeadingOf } from './monthHeadings.ts'
import { normalizeTime } from './normalize.ts'
import { frequencyIn, type Recurrence } from './recurrence.ts'
import { toSimplified } from './toSimplified.ts'

/** The time cell of a schedule row, parsed: 三月, 4月20日, 第一季度, 每月. */
export type When = { months: readonly number[]; part: Part | null; recurrence: Recurrence | null }

const ONGOING = /^(?:常年|长期|長期|平时|平時|日常)$/u
/** Valid times that give no month: 学期末, 开学初, 待定. */
const VAGUE_TIMES = words`
  第[一二三四五六七八九十\d]{1,3}[周週] (?:[本上下]?[学學])?期[初中末] [开開][学學](?:初|前|后|後|第[一二三1-3][周週])?
  不定期 随时 隨時 适时 適時 机动 機動 待定 另定 另行通知 TB[AC]`
const VAGUE_TIME = withFlags('i', pattern`^${VAGUE_TIMES}$`)

/** 第2周 3月8日, 3.8—3.12（第二周）: a school's week, which adds nothing to the dates beside it. */
const SCHOOL_WEEK =
  /^第?[\d一二三四五六七八九十、—–~～-]{1,7}[周週][\s:：，,]*(?=.)|(?<=[\d日号])\s*[（(]?第[\d一二三四五六七八九十]{1,3}[周週][)）]?$|^week \d\d?\b[\s:,]*/iu

const TIME_LABEL = /^(?:[时時]\s{0,4}[间間]|日\s{0,4}期)[:：]/u

/** A cell without what may stand beside its dates: a school week, a frequency, or a label or place before them. */
function withoutAsides(cell: string): string {
  const [frequency] = frequenciesIn(cell)
  const text = (frequency ? cell.slice(0, frequency.start) + cell.slice(frequency.end) : cell).trim()
  const place = /^\D+/u.exec(text)?.[0] ?? ''
  return text
    .slice(isArrangement(toSimplified(place).trim()) ? place.length : 0)
    .replace(TIME_LABEL, '')
    .replace(SCHOOL_WEEK, '')
    .replace(/^[\s，,]+|[\s，,]+$|[（(][)）]/gu, '')
}

/** The time of a cell, read whole like a field's. */
export const timeInCell = memoize((cell): Time | null => {
  // An English table's dates are spelled out before it is read.
  const time = parseTime(cell, { isEnglish: false }) ?? parseTime(withoutAsides(cell), { isEnglish: false })
  return time?.months && !/^\s*\d{4}\s*$/u.test(cell) ? time : null
})

/** Parses a time cell; null if it is not a time. One that is kept as words has no months. */
export function whenOf(cell: string): When | null {
  const text = normalizeTime(cell)
  const whole = parseFrequency(cell)
  if (whole !== null) return { months: [], part: null, recurrence: whole }
  const recurrence = frequencyIn(text)
  const hasMonth = monthPhrases(text).length > 0
  const time = timeInCell(cell) ?? (hasMonth ? null : monthHeadingOf(text))
  if (time !== null) return { months: time.months ?? [], part: time.part, recurrence }
  return recurrence !== null || hasMonth || ONGOING.test(text) || VAGUE_TIME.test(text)
    ? { months: [], part: null, recurrence }
    : null
}

/** The day or days in a time cell or a month heading, as an item's `time` gives them (9月10日, 9月1日—9月5日). */
export const daysOf = memoize((text): string | null => {
  const whole = timeInCell(text.replace(/[:：]\s?$/u, ''))
  if (whole !== null) return whole.time
  // A heading may have its number or a name too.
  const [first, second] = timesIn(normalizeTime(text))
  return first?.time.months?.length && second === undefined ? first.time.time : null
})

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
