import { memoize } from '#shared/plan/memoize.ts'
import type { Part } from '#shared/plan/plan.ts'
import { pattern, withFlags, words } from '../patterns.ts'
import { monthPhrases } from './dates.ts'
import { monthHeadingOf } from './monthHeadings.ts'
import { normalizeTime } from './normalize.ts'
import { frequencyIn, type Recurrence } from './recurrence.ts'

/** The time cell of a schedule row, parsed: 三月, 4月20日, 第一季度, 每月. */
export type When = { months: readonly number[]; part: Part | null; recurrence: Recurrence | null }

const ALL_YEAR = /^(?:全年|全学年|全學年|常年|长期|長期|平时|平時|日常|all year)$/iu
/** Valid times that give no month: 学期末, 开学初, 待定. */
const VAGUE_TIMES = words`
  第[一二三四五六七八九十\d]{1,3}[周週] (?:[本上下]?[学學])?期[初中末] [开開][学學](?:初|前|后|後|第[一二三1-3][周週])?
  不定期 随时 隨時 适时 適時 机动 機動 待定 另定 另行通知 TB[AC]`
const VAGUE_TIME = withFlags('i', pattern`^${VAGUE_TIMES}$`)

/** 年底前 means December. */
const YEAR_END = /^(?:[今本当當]?年[底末终終]|[岁歲]末)(?:之?前)?(?:完成)?$/u

/** A month column may leave out 月: 三, 7-8. */
const BARE_MONTHS =
  /^[\d一二三四五六七八九十]{1,2}(?:\s?[-—–~～至、,，]\s?[\d一二三四五六七八九十]{1,2}){0,3}$/u
/** 3.8, 9/1-9/5. */
const MONTH_AND_DAY = /(?<![\d.])(1[0-2]|0?[1-9])[./](?:[12]\d|3[01]|0?[1-9])(?![\d.])/gu

/** 03/04/2026 is March or April, depending on who wrote it. */
const AMBIGUOUS = /^0?(1[0-2]|[1-9])[-./](?!0?\1\D)0?(?:1[0-2]|[1-9])[-./](?:20)?\d\d$/u

/** June 2026 and November 2026: one task at both times. */
const AND = /^(?:[,，]? ?20\d\d)?\s?(?:[、,，;；/和及与與]|and|&)\s?$/u

/** Parses a time cell; null if it is not a time. */
export function whenOf(cell: string): When | null {
  const written = normalizeTime(cell)
  if (AMBIGUOUS.test(written)) return null
  const time = BARE_MONTHS.test(written) ? `${written}月` : written
  const dates = [...time.matchAll(MONTH_AND_DAY)].map((match) => Number(match[1]))
  if (dates.length > 0) return { months: [...new Set(dates)], part: null, recurrence: null }
  const [phrase, ...more] = monthPhrases(time)
  if (phrase !== undefined) {
    const frequency = frequencyIn(time)
    const between = more.length === 0 ? '' : time.slice(phrase.end, more[0]?.start)
    const months = [...phrase.months, ...(AND.test(between) ? more.flatMap((one) => one.months) : [])]
    return {
      months: [...new Set(months)],
      part: phrase.part,
      recurrence: frequency?.every === 'year' ? frequency : null,
    }
  }
  if (YEAR_END.test(time)) return { months: [12], part: null, recurrence: null }
  const heading = monthHeadingOf(time)
  if (heading !== null) return { months: heading.months, part: heading.part, recurrence: null }
  const found = frequencyIn(time)
  // The days of 每月5日、20日 are nowhere else in the row.
  const recurrence = found && /\d[日号號]|[旬初底末]$/u.test(time) ? { ...found, text: cell.trim() } : found
  return recurrence !== null || ALL_YEAR.test(time) || VAGUE_TIME.test(time)
    ? { months: [], part: null, recurrence }
    : null
}

/** 9.10, 9/1-9/5 and 9/1-5. */
const NUMERIC_DAYS =
  /(?<![\d.])0?(1[0-2]|[1-9])[./]0?([12]\d|3[01]|[1-9])(?:\s?[-—–~～至]{1,2}\s?(?:0?(1[0-2]|[1-9])[./])?0?([12]\d|3[01]|[1-9]))?(?![\d./])/u

/** The day or days in a time cell, as an item's `time` gives them (9月10日, 9月1日—9月5日); null if it has none. */
export const daysOf = memoize((cell): string | null => {
  const time = normalizeTime(cell)
  if (AMBIGUOUS.test(time)) return null
  const stated = monthPhrases(time).find((phrase) => phrase.time !== null)?.time ?? null
  const [, month, day, endMonth = month, endDay] = (stated === null && NUMERIC_DAYS.exec(time)) || []
  if (month === undefined) return stated
  return `${month}月${day}日${endDay === undefined ? '' : `—${endMonth}月${endDay}日`}`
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
