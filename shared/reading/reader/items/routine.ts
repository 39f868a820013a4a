/** Headings that give a whole list its recurrence (每周工作：1、…2、…; Each month: • … • …). */
import { memoize } from '#shared/plan/lib/memoize.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { frequencyIn, type Recurrence } from '../phrases/recurrence.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { LEADING_BULLET } from './schedule.ts'

const MAX_LENGTH = 60

const HEADING_NUMBER = /[一二三四五六七八九十]{1,3}、|[（(][一二三四五六七八九十]{1,3}[)）]/u
const INTERVALS = words`月 周 星期 季度? 学期 半年 天 日`
const QUALIFIERS = words`固定 常规 例行 日常 经常性 基本 重点 主要 必做 要做 都要做 应做 需做 的`
/** Not 安排 or 主题: 每月活动安排 and 每月主题 head a month-by-month schedule. */
const WORK_NOUNS = words`工作 任务 事项 事务 活动`
const CHINESE_HEADING = pattern`^${HEADING_NUMBER}?\s?每(?:个|一)?${INTERVALS}${QUALIFIERS}*${WORK_NOUNS}?[:：]?$`

const EVERY = [
  /(?:each|every) (?:day|week|month|quarter|semester|term)/u,
  words`daily weekly monthly quarterly annually yearly`,
]
const WORK = [
  words`tasks? activities duties actions? items jobs things responsibilities business`,
  /to-?do(?: list)?/u,
]
/** Monthly tasks, Tasks to Be Done Each Month. */
const ENGLISH_HEADING = withFlags(
  'i',
  pattern`
    ^(?:(?:ongoing|regular|recurring|routine) )?
    (?:${EVERY}(?: ${WORK})?|${WORK}(?: [a-z]+){0,4} ${EVERY})\s?:?$`,
)

const recurrenceOf = memoize((line): Recurrence | null => {
  const text = toSimplified(line.trim())
  return CHINESE_HEADING.test(text) || ENGLISH_HEADING.test(text) ? frequencyIn(line) : null
})

/** The recurrence that such a heading gives, as the same object for the same line; null for other lines. */
export const routineHeadingOf = (line: string): Recurrence | null =>
  line.length > MAX_LENGTH ? null : recurrenceOf(line.replace(LEADING_BULLET, ''))

export const startsWithListMarker = (line: string): boolean =>
  LEADING_BULLET.test(line) || typedNumber(line) !== null
