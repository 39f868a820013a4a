/** Finds dated and recurring tasks in running text (`source: 'prose'`). */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { oneOf, pattern, words } from '../text/patterns.ts'
import { clausesOf, sentencesIn, type Span } from '../text/clauses.ts'
import { datesIn, monthPhrases } from '../phrases/dates.ts'
import type { DateOrder } from '../values/time/numericDates.ts'
import { festivalTimes } from '../phrases/festivals.ts'
import { peopleIn } from '../phrases/people.ts'
import { YEAR_PARTS } from '../values/time/yearParts.ts'
import { frequencyIn } from '../phrases/recurrence.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { timesIn } from '../phrases/times.ts'
import {
  bracketedDateItems,
  hasSameSubject,
  isBracketedDate,
  isDateSentence,
  itemDatedBy,
  maskAsides,
  ONLY_BRACKETS,
} from './bracketTimes.ts'
import { datedItems, MAX_TASK_MONTHS, MAX_TIMES } from './datedItems.ts'
import { englishItems, quarterDates } from './englishItems.ts'
import { itemOf, type ItemReading } from './items.ts'
import { markerLength, MIN_TASK_LENGTH, SCHOOL_WEEK } from './proseTask.ts'
import { recurringItems } from './recurringWork.ts'
import { maskOldDates } from './rescheduled.ts'
import { seasonalItems } from './seasonalItems.ts'
import { isMonthHeaderRow } from '../phrases/columnNames.ts'
import { DOCUMENT_DATE, futureStart, HOLIDAY_LIST, isPastReport, lengthBeforeIntroduction } from './tense.ts'
import { recapLength } from '../phrases/recap.ts'
import { itemsOfTimeList, respectiveItems, type TimeInSentence } from './timeLists.ts'

const LIST_NUMBER = /\d{1,2}\s?[、.．]\s*|[（(][一二三四五六七八九十\d]{1,3}[)）]\s*/u
const TIME_LEAD_INS = words`每年 今年 本年 在 于 到 拟 计划 力争 的`
/** A part of the year is a date only at the start of a clause; not in 按照年初计划. */
const CLAUSE_START = pattern`(?:^${LIST_NUMBER}?|[，,：:和及与])${TIME_LEAD_INS}*`
/** 下半年适逢校庆, 下半年检修任务重: describes the half-year instead of dating a task. */
const DESCRIPTIONS = words`
  适逢 適逢 恰逢 正值 任务 形势 的 订单 [^，,。；;]{2,16}(?:任务|压力)(?:繁?重|[较很更]重|大|多)`

/** Group 1 is the time. */
const LEADING_YEAR_PARTS = YEAR_PARTS.map(({ name, months }) => {
  const time = pattern`${CLAUSE_START}((?:每(?=年))?(?![A-Za-z])${name})`
  return [months.length === 6 ? pattern`${time}(?!${DESCRIPTIONS})` : time, months] as const
})
/** A cheap test that every festival date and part of the year passes, and most sentences fail. */
const MAY_HAVE_LOOSE_TIME =
  /[一八四][”"」]|[：:节節期前后後际來来天日]|每年|假|半年|季|年[底末终終初中]|岁末|歲末/u

/** The times in a sentence. In a clause without a month, a festival counts, and then a part of the year. */
function timesOf(sentence: string, order: DateOrder | null): TimeInSentence[] {
  const times: TimeInSentence[] = monthPhrases(sentence, order).map((phrase) => ({
    ...phrase,
    isLoose: false,
  }))
  if (times.length > MAX_TIMES || !MAY_HAVE_LOOSE_TIME.test(sentence)) return times
  const clauses = clausesOf(sentence, 'comma')
  const isInUndatedClause = ({ start, end }: Span): boolean => {
    const clause = clauses.find((one) => start < one.end)
    return (
      clause !== undefined &&
      times.every((time) => time.end <= clause.start || time.start >= (time.isLoose ? end : clause.end))
    )
  }
  const festivals = festivalTimes(sentence)
    .slice(0, MAX_TIMES + 1)
    .map((time) => ({ ...time, part: null, isLoose: true }))
  // 每年春节: a yearly task at a lunar festival has no fixed month.
  const isYearly = festivals.some(({ months }) => months.length === 0) && frequencyIn(sentence) !== null
  times.push(...festivals.filter((time) => isInUndatedClause(time) && (time.months.length > 0 || !isYearly)))
  const yearParts = LEADING_YEAR_PARTS.flatMap(([regex, months]): TimeInSentence[] => {
    const match = regex.exec(sentence)
    if (match === null) return []
    const end = match.index + match[0].length
    return [{ start: end - (match[1]?.length ?? 0), end, months: [...months], part: null, isLoose: true }]
  })
  // 一季度末及11月, 年初、年末: the grammar reads the whole of a time that goes on.
  const longer = (yearParts.length > 0 ? timesIn(sentence) : []).flatMap(
    ({ start, end, time: { months, part, dates } }) =>
      months?.length &&
      months.length <= MAX_TASK_MONTHS &&
      (part !== null || dates.length > 1) &&
      yearParts.some((one) => start <= one.start && one.end <= end)
        ? { start, end, months, part, isLoose: true }
        : [],
  )
  times.push(...yearParts.filter(isInUndatedClause))
  const others = times.filter((one) => longer.every(({ start, end }) => one.end <= start || end <= one.start))
  return [...others, ...longer].toSorted((a, b) => a.start - b.start)
}

/** (2)3—4月份，…；…, 第2周（9月8日—12日）：…；…: leading months that apply to every sentence of a paragraph. */
function paragraphMonths(text: string): number[] {
  const week = SCHOOL_WEEK.exec(text)?.[0]
  if (week !== undefined) return monthPhrases(toSimplified(week))[0]?.months ?? []
  // 7、8月份 is two months, not a list number and a month.
  if (/^\d{1,2}、\d{1,2}月份/u.test(text)) return []
  const skip = typedNumber(text)?.text.length ?? 0
  const month = monthPhrases(text.slice(skip, skip + 24))[0]
  return skip > 0 && month?.start === 0 && text.slice(skip, skip + month.end).endsWith('份')
    ? month.months
    : []
}

/** An introduction on the same line as the first task. */
const INTRODUCTION = oneOf(
  // 活动安排如下：三月份…
  /^[^：:]{0,40}如下[：:]\s*(?=.)/u,
  // 全年活动逐月展开：1月…
  pattern`
    ^[^：:，,]{0,20}(?:全年|各月|[按逐分](?:月|季度?))[^：:，,]{0,16}[：:]\s*
    (?=[\d一二三四五六七八九十元]{1,2}(?:月|季度))`,
)

/** A text's sentences, without the words that introduce a list. Those can be on the line of its first entry. */
const sentencesOf = (text: string): Span[] =>
  sentencesIn(text).flatMap(({ start, end }) => {
    const split = start + (INTRODUCTION.exec(text.slice(start, end))?.[0].length ?? end - start)
    const first = { start, end: start + lengthBeforeIntroduction(text.slice(start, split)) }
    return split === end ? [first] : [first, { start: split, end }]
  })

/** 1.集中入会行动。每月…: a short first sentence is a run-in heading, unless only brackets follow it. */
function isRunInHeading(text: string, { end }: Span): boolean {
  const skip = typedNumber(text)?.text.length ?? 0
  const isShort = skip > 0 && end - skip <= 14
  return isShort && end + 1 < text.length && !ONLY_BRACKETS.test(text.slice(end + 1).trim())
}

const shift = (items: readonly ItemReading[], by: number): ItemReading[] =>
  items.map((item) => ({ ...item, start: item.start + by, end: item.end + by }))

const maskOtherDates = (text: string): string => maskOldDates(maskAsides(toSimplified(text)))

/** The items in a text that is not itself an item. `stageMonths` are the months of the enclosing stage. */
export function itemsInProse(
  text: string,
  stageMonths: readonly number[] = [],
  order: DateOrder | null = null,
  firstMonth = 1,
): ItemReading[] {
  if (isPastReport(text) || HOLIDAY_LIST.test(toSimplified(text)) || isMonthHeaderRow(text)) return []
  const stage = runInStage(text)
  if (stage !== null) return shift(stageItems(text.slice(stage.length), stage.months), stage.length)
  const own = paragraphMonths(text)
  const inherited = own.length > 0 ? own : [...stageMonths]
  const recapEnd = recapLength(toSimplified(text))
  const spans = sentencesOf(text).filter(({ start }) => start >= recapEnd)
  const textOf = (span: Span | undefined): string => text.slice(span?.start ?? 0, span?.end ?? 0)
  const isDatedByNext = (index: number): boolean =>
    isDateSentence(textOf(spans[index + 1])) &&
    index >= 0 &&
    // A semicolon separates points of equal rank.
    (!/[；;]/u.test(text.charAt(spans[index]?.end ?? 0)) ||
      hasSameSubject(textOf(spans[index]), textOf(spans[index + 1]))) &&
    timesOf(maskOtherDates(textOf(spans[index])), order).length === 0
  return spans.flatMap(({ start, end }, index) => {
    if (isDatedByNext(index - 1)) return []
    const from = futureStart(maskOtherDates(text.slice(start, end)))
    if (from === null) return []
    const span = { start: start + from, end }
    const sentence = text.slice(span.start, end)
    if (ONLY_BRACKETS.test(sentence)) return []
    const next = textOf(spans[index + 1])
    const people = ONLY_BRACKETS.test(next) ? peopleIn(next) : null
    const masked = maskOtherDates(sentence)
    if (DOCUMENT_DATE.test(masked) || isPastReport(sentence, 1)) return []
    if (isDatedByNext(index))
      return shift([itemDatedBy(text.slice(span.start, spans[index + 1]?.end), sentence, next)], span.start)
    const times = timesOf(masked, order).filter(({ months }) => months.length > 0 || inherited.length === 0)
    const found =
      // “三八”慰问护士。（3月初）: a month in brackets overrides a festival.
      times.every(({ start, end }) => !/月/u.test(masked.slice(start, end))) && isBracketedDate(next)
        ? bracketedDateItems(sentence, next)
        : times.length > 0
          ? itemsAtTimes(sentence, times, order)
          : inherited.length > 0 && sentence.length >= MIN_TASK_LENGTH && !isRunInHeading(text, span)
            ? [inheritedItem(sentence, inherited)]
            : undatedItems(sentence, masked, order, firstMonth)
    return found.map((item) => ({
      ...item,
      ...(people === null || item.owner !== null ? {} : people),
      start: item.start + span.start,
      end: item.end + span.start,
    }))
  })
}

function itemsAtTimes(
  sentence: string,
  times: readonly TimeInSentence[],
  order: DateOrder | null,
): ItemReading[] {
  if (!/\p{Script=Han}/u.test(sentence))
    return withRecurring(sentence, englishItems(sentence, monthPhrases(maskOtherDates(sentence), order)))
  return (
    respectiveItems(sentence, times) ??
    itemsOfTimeList(sentence, times) ??
    withRecurring(sentence, datedItems(sentence, times))
  )
}

/** Recurring work, or else a task of a quarter, or one whose date is kept as words, as in a field: July or August. */
function undatedItems(
  sentence: string,
  masked: string,
  order: DateOrder | null,
  firstMonth: number,
): ItemReading[] {
  const recurring = recurringItems(sentence)
  if (recurring.length > 0) return recurring
  const quarters = quarterDates(masked, firstMonth)
  if (quarters.length > 0) return englishItems(sentence, quarters)
  const date = datesIn(masked, order)[0]
  if (date === undefined) return seasonalItems(sentence, masked)
  if (sentence.length - (date.end - date.start) < MIN_TASK_LENGTH) return []
  return [{ ...inheritedItem(sentence, []), words: { due: sentence.slice(date.start, date.end) } }]
}

/** An undated sentence as a task in the months of its paragraph or stage. */
export function inheritedItem(sentence: string, months: readonly number[]): ItemReading {
  const start = markerLength(sentence)
  return {
    ...itemOf(sentence.slice(start), { months, part: null }),
    start,
    end: sentence.length,
  }
}

const STAGE_LABEL =
  /^\p{Script=Han}{0,10}(?:阶段|步骤|环节|时期)\s?[（(]([^（）()]{2,30})[）)]\s?[。：:，,、]?\s*/u
const MAX_STAGE_LABEL = 60
const MIN_STAGE_TEXT = 6

/** 2、宣传阶段（5月4日至5月20日）。…: the length and months of a stage label that is followed by text. */
function runInStage(text: string): { length: number; months: number[] } | null {
  const skip = typedNumber(text)?.text.length ?? 0
  const label = skip === 0 ? null : STAGE_LABEL.exec(toSimplified(text.slice(skip, skip + MAX_STAGE_LABEL)))
  const [time] = label === null ? [] : monthPhrases(label[1] ?? '')
  const length = skip + (label?.[0].length ?? 0)
  return time === undefined || text.length - length < MIN_STAGE_TEXT ? null : { length, months: time.months }
}

/** The dated tasks in a stage's text. Without dates, its first sentence is the one task. */
function stageItems(text: string, months: readonly number[]): ItemReading[] {
  const [first] = datesIn(text).length > 0 ? [] : clausesOf(text, 'sentence')
  return first === undefined
    ? itemsInProse(text)
    : [{ ...itemOf(text.slice(first.start, first.end), { months, part: null }), ...first }]
}

/** Adds the recurring tasks in the clauses before and after the dated ones. */
function withRecurring(sentence: string, dated: ItemReading[]): ItemReading[] {
  const end = dated.at(-1)?.end ?? 0
  const before = recurringItems(sentence.slice(0, dated[0]?.start ?? 0))
  return [...before, ...dated, ...shift(recurringItems(sentence.slice(end)), end)]
}
