import type { Block } from '#shared/plan/blocks/block.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { isDateCell } from '../tables/columnContent.ts'
import { markerLength } from '../items/proseTask.ts'
import { isColumnName, isTotalRow } from '../phrases/columnNames.ts'
import { DOCUMENT_DATE } from '../items/tense.ts'
import { namesWork } from '../items/workWords.ts'
import { isContestRule, isRemark } from '../lines/lineKinds.ts'
import { endsSchedule } from '../lines/scheduleEnds.ts'
import { oneOf, words } from '../text/patterns.ts'
import { sentencesIn, type Span, trimTrailing } from '../text/clauses.ts'
import { datesIn } from '../phrases/dates.ts'
import { isDetailLine } from '../phrases/details.ts'
import { numericDates } from '../values/time/numericDates.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { leadingDate, monthsIn } from './looseDates.ts'

/** What a line is by itself. The span is its words, without its number and its date. */
export type LineShape = Span & {
  /** A `date` is nothing else, an `end` closes a schedule, and a `detail` is a label, column name or page number. */
  kind: 'text' | 'date' | 'detail' | 'end'
  /** The months of the date that it starts with; null if it starts with none. */
  months: readonly number[] | null
  /** Its sentences that name a month and sound like work. */
  dated: readonly (Span & { months: readonly number[] })[]
}

/** Fewer signs than the reader's, since one of those can be why it missed a sentence. */
const PAST = oneOf(
  words`去年 上年度 往年 以来 已[于经] 曾经 [年月日]出生 [^为除到得]了(?!解) \bwas\b \bwere\b`,
)
/** When a web page was published. */
const TIMESTAMP = /\d{4}-\d\d?-\d\d? \d\d?:\d\d|(?:来源|作者|发布\p{Script=Han}{0,2})[:：]/u
/** A longer range is the plan's period. */
const MAX_MONTHS = 6
/** A dated sentence this short is the name of an event. */
const MAX_NAME = 16
/** A line shows what it is within this many characters. */
const HEAD = 80

/** 现将3月工作安排如下 introduces the plan itself. */
const INTRODUCES_PLAN = /(?:工作|计划|方案|要点|通知|半年)(?:安排)?如下/u

const isPlanned = (simplified: string): boolean =>
  !PAST.test(simplified) && !INTRODUCES_PLAN.test(simplified) && !DOCUMENT_DATE.test(simplified)

const isWork = (sentence: string): boolean =>
  (sentence.length <= MAX_NAME && !isDateCell(sentence)) || namesWork(sentence)

const datedSentences = (text: string): LineShape['dated'] =>
  sentencesIn(text).flatMap((span) => {
    const sentence = toSimplified(text.slice(span.start, span.end))
    const months = monthsIn(sentence)
    const isDated = months.length > 0 && months.length <= MAX_MONTHS
    const start = span.start + markerLength(sentence)
    // 04/06/2027 is in April or in June.
    const isUnclear =
      /[A-Za-z]{2}/u.test(sentence) && numericDates(sentence).some(({ spelled }) => spelled === null)
    return ((isDated && isWork(sentence)) || isUnclear) && isPlanned(sentence)
      ? { start, end: span.end, months }
      : []
  })

const isDetail = (body: string): boolean =>
  !/\p{L}.*\p{L}/su.test(body.slice(0, HEAD)) ||
  isRemark(body, false) ||
  isDetailLine(body) ||
  isTotalRow(body) ||
  (isColumnName(body) && (!namesWork(body) || /(?:措施|内容|任务|时间|时限)$/u.test(body)))

/** Memoized, so that after an edit only the changed line is looked at again. */
export const shapeOf = memoizeWeak(({ text }: Block): LineShape => {
  // 7、8月份 starts with a date, not with a number.
  const skip = datesIn(text.slice(0, HEAD))[0]?.start === 0 ? 0 : markerLength(text)
  const body = trimTrailing(text.slice(skip), '|｜')
  const head = toSimplified(body.slice(0, HEAD))
  const date = leadingDate(body)
  const whole = { start: skip, end: skip + body.length, months: null, dated: [] }
  // 【相关文章】 ends a schedule, and 【3月·女工月】 does not.
  const isEnd = endsSchedule(text) && !(date !== null && text.startsWith('【'))
  if (isEnd || isContestRule(body) || TIMESTAMP.test(head)) return { ...whole, kind: 'end' }
  const rest = body.slice(date?.end ?? 0)
  if (
    date !== null &&
    (isDateCell(body) || monthHeadingOf(body)?.length === body.length || !/\p{L}{2}/u.test(rest))
  )
    return { ...whole, kind: 'date', months: date.months }
  if (isDetail(body)) return { ...whole, kind: 'detail' }
  const line = { ...whole, kind: 'text' as const, dated: datedSentences(text) }
  if (date === null || !isPlanned(head)) return line
  const separator = /^[\s：:，,、）)|｜]+/u.exec(rest)?.[0].length ?? 0
  return { ...line, months: date.months, start: separator === 0 ? skip : skip + date.end + separator }
})
