/** Reads the period that one line states: 2026年, 2025—2026学年第一学期, 2026年1—6月. */
import { oneOf, pattern } from '../text/patterns.ts'
import { englishPeriod } from '../phrases/english.ts'
import {
  FULL_YEAR,
  MINGUO_OFFSET,
  minguoInDigits,
  YEAR,
  yearMonth,
  yearOfDigits,
} from '../values/time/years.ts'
import {
  FIRST_AUTUMN_MONTH,
  periodFromMonths,
  type Schedule,
  schoolPeriod,
  seasonPeriod,
  type StatedPeriod,
} from './schoolYears.ts'

const TERM = /第?([一二12上下])个?学期|([上下])学期/u
const RANGE = /起?\s?[-—–~～－至到]{1,2}\s?/u
const MONTH = /(1[0-2]|0?[1-9])/u
/** 2025—2026学年第一学期. The dash may have been lost in copying. */
const SCHOOL_YEAR = pattern`
  (${FULL_YEAR})(?:\s?[-—–~～－至/]{1,2}\s?(?:19|20)?\d\d|\s?20\d\d)\s?学年?年?度?\s?${TERM}?`
/** 2025学年第一学期. */
const SHORT_SCHOOL_YEAR = pattern`(${FULL_YEAR})\s?学年度?\s?${TERM}?`
const SEASON = pattern`(${FULL_YEAR})年?度?(春|秋)季?(?:学期|开学)?`
/** A semester with the calendar year in which it starts: 2026年上学期. */
const TERM_OF_YEAR = pattern`(${FULL_YEAR})\s?年?\s?${TERM}`
const CALENDAR_YEAR = pattern`(${YEAR})\s?(?:年度?\s?(上半年|下半年)?|(上半年|下半年))`
/** A year without 年 in a title. */
const BARE_YEAR = oneOf(
  // 2026学校工会工作计划
  pattern`^(${FULL_YEAR})(?=[^\d年\s—–\-~～－至/.上下春秋])`,
  // 局工会2022工作计划, 春游活动方案2026
  pattern`(?<=\p{Script=Han}[（(]?)(${FULL_YEAR})(?=(?:工会)?(?:工作|活动)|计划|[)）]?$)`,
)
/** 2026—2030年. */
const YEAR_RANGE = pattern`(?<![\d.])(${FULL_YEAR})年?${RANGE}(${FULL_YEAR})(?![\d.])年?`
/** 2025/26 school year. */
const ENGLISH_SCHOOL_YEAR = /((?:19|20)\d\d)\s?[-–/]\s?(?:20)?\d\d (?:school|academic) (?:year|session)/iu
/** 2025-2026, alone or after an English name: one year that starts with the schedule's first month. */
export const SPLIT_YEAR = /(?<=^|[a-z] )((?:19|20)\d\d)\s?[-–/]\s?(?:19|20)?(\d\d)$/iu
/** The same anywhere in a line: 2025/26年度. */
const CHINESE_SPLIT_YEAR = pattern`(${FULL_YEAR})\s?[-–—/]\s?(?:19|20)?(\d\d)\s?年度`
/** 112學年度第1學期. */
const MINGUO_SCHOOL_YEAR = pattern`(?:民国\s?)?(?<![\dxX×])(1[01]\d)\s?学年度?\s?${TERM}?`
/** 民國113年, 113年度. */
const MINGUO_YEAR = /民国\s?(\d{2,3})年度?|(?<![\dxX×])(1[01]\d)(?:年度|学年度)/u
const DATE = pattern`(${FULL_YEAR})\s?[年.]\s?${MONTH}(?!\d)\s?月?(?:\.?\d{1,2}日?)?`
/** 2024年4月至2025年3月, 2026.9—2027.1. */
const DATE_RANGE = pattern`${DATE}${RANGE}${DATE}`
const DAY = /\s?\d{1,2}[日号]/u
/** 2026年1—6月. */
const MONTH_RANGE = pattern`(${FULL_YEAR})\s?年\s?${MONTH}\s?月?${DAY}?${RANGE}${MONTH}\s?月份?${DAY}?(?![\d.])`
/** 2026年3月期间, 2026年3月5日—20日. */
const SINGLE_MONTH = pattern`
  ^(${FULL_YEAR})\s?年\s?${MONTH}\s?月份?(?:期间|期間|之?内|\s?\d{1,2}[日号]?${RANGE}\d{1,2}[日号])`
export const yearPeriod = (year: string | number, text: string, half?: string): StatedPeriod => ({
  from: yearMonth(year, half === '下半年' ? 7 : 1),
  to: yearMonth(year, half === '上半年' ? 6 : 12),
  text,
})

/** A period whose first and last months are both given. */
export function explicitPeriod(text: string): StatedPeriod | null {
  const oneYear = MONTH_RANGE.exec(text)
  if (oneYear !== null) {
    const [whole, year = '', first = '', last = ''] = oneYear
    const lastYear = Number(year) + (Number(last) < Number(first) ? 1 : 0)
    return { from: yearMonth(year, first), to: yearMonth(lastYear, last), text: whole }
  }
  const month = SINGLE_MONTH.exec(text)
  if (month !== null) {
    const at = yearMonth(month[1] ?? '', month[2] ?? '')
    return { from: at, to: at, text: month[0] }
  }
  const chinese = DATE_RANGE.exec(text)
  if (chinese !== null) {
    const [whole, from = '', first = '', to = '', last = ''] = chinese
    // 1977年1月至1991年12月 is an age group.
    if (Number(to) - Number(from) > (Number(from) < 2000 ? 1 : 5)) return null
    return { from: yearMonth(from, first), to: yearMonth(to, last), text: whole }
  }
  return englishPeriod(text)
}

export function periodOfLine(line: string, isTitle: boolean, schedule: Schedule): StatedPeriod | null {
  const explicit = explicitPeriod(line)
  if (explicit !== null) return explicit
  const years = YEAR_RANGE.exec(line)
  if (years?.[1] !== undefined && Number(years[2]) > Number(years[1]) + 1)
    return { from: `${years[1]}-01`, to: `${years[2]}-12`, text: years[0] }
  const school = SCHOOL_YEAR.exec(line) ?? SHORT_SCHOOL_YEAR.exec(line) ?? ENGLISH_SCHOOL_YEAR.exec(line)
  if (school !== null) return schoolPeriod(school, schedule)
  const split = SPLIT_YEAR.exec(line) ?? CHINESE_SPLIT_YEAR.exec(line)
  const isConsecutive = split !== null && Number(split[2]) === (Number(split[1]) + 1) % 100
  const [begin = 1, ...later] = schedule.months
  if (isConsecutive && (begin >= FIRST_AUTUMN_MONTH || later.some((month) => month < begin)))
    return periodFromMonths(Number(split[1]), split[0], [begin, ...later])
  const season = SEASON.exec(line)
  if (season?.[1] !== undefined) return seasonPeriod(season[0], Number(season[1]), schedule)
  const ofYear = TERM_OF_YEAR.exec(line)
  if (ofYear !== null) {
    const [text] = ofYear
    const { months } = schedule
    return months.length === 0
      ? { from: null, to: null, text }
      : periodFromMonths(Number(ofYear[1]), text, months)
  }
  const bareMatch = isTitle ? BARE_YEAR.exec(line) : null
  const bare = bareMatch?.[1] ?? bareMatch?.[2]
  if (bare !== undefined) return yearPeriod(bare, bare)
  const minguoSchool = MINGUO_SCHOOL_YEAR.exec(minguoInDigits(line))
  if (minguoSchool !== null) {
    const { index } = minguoSchool
    const text = line.slice(index, index + minguoSchool[0].length).trim()
    return { ...schoolPeriod(minguoSchool, schedule, MINGUO_OFFSET), text }
  }
  const minguo = MINGUO_YEAR.exec(minguoInDigits(line))
  if (minguo !== null) {
    const year = Number(minguo[1] ?? minguo[2]) + MINGUO_OFFSET
    return yearPeriod(year, line.slice(minguo.index, minguo.index + minguo[0].length))
  }
  const calendar = CALENDAR_YEAR.exec(line)
  if (calendar?.[1] === undefined) return null
  const year = /^\d{4}$/u.test(calendar[1]) ? Number(calendar[1]) : yearOfDigits(calendar[1])
  // 2026年机关工会下半年计划
  const half = calendar[2] ?? calendar[3] ?? (isTitle ? /[上下]半年/u.exec(line)?.[0] : undefined)
  if (year === null || year < 1900) return { from: null, to: null, text: calendar[0] }
  return yearPeriod(year, calendar[0], half)
}
