import { typedNumber } from '../../plan/numbering.ts'
import type { Part } from '../../plan/plan.ts'
import { clausesOf, type Span } from '../phrases/clauses.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { isDeadlineOnly } from '../phrases/deadlines.ts'
import { festivalTimes } from '../phrases/festivals.ts'
import { peopleIn } from '../phrases/people.ts'
import { EACH_TIME, itemOf, type ItemReading, trimTask } from './items.ts'
import {
  MIN_OWN,
  lastClause,
  markerLength,
  MAX_CLAUSES,
  partedByTimes,
  WEEK,
  withoutTime,
} from './proseTask.ts'
import { ONLY_WHEN, recurringItems } from './recurringWork.ts'
import { frequencyIn } from '../phrases/recurrence.ts'
import { IN_BRACKETS, isUntil, SEE, untilBracket, withoutAsides } from './bracketTimes.ts'
import { AFTER_QUARTER } from '../phrases/quarters.ts'
import { respectiveItems, itemsOfTimeList } from './timeLists.ts'
import { movesOnly, withoutOldTimes } from './rescheduled.ts'
import { isMonthHeaderRow } from './monthColumns.ts'
import { isRunIn, sentencesOf } from './sentences.ts'
import { stageOf } from './stageText.ts'
import { DOCUMENT_DATE, isPastReport, HOLIDAY_LIST, recapLength, futureStart } from './tense.ts'

/** Dated and recurring tasks in running prose (found, `source: 'prose'`). */

/** A sentence with more times than this is a list of dates, not of tasks. */
const MAX_TIMES = 24
/** A longer stretch of months is what the plan is for, not when something is done. */
const MAX_MONTHS = 10

type Time = Span & { months: number[]; part: Part | null; isLoose: boolean }

/** At the start of a clause only: 按照年初计划 and 年末互动 are no dates. */
const AT_START =
  '(?:^(?:\\d{1,2}\\s?[、.．]\\s*|[（(][一二三四五六七八九十\\d]{1,3}[)）]\\s*)?|[，,：:和及与])(?:(?:每年|今年|本年|在|于|到|拟|计划|力争|的)*)'
/** 下半年适逢校庆，事务繁多: what the time is like, and nothing to be done. */
const OCCURS =
  '适逢|適逢|恰逢|正值|任务|形势|的|订单|[^，,。；;]{2,16}(?:任务|压力)(?:繁?重|[较很更]重|大|多)'
const LOOSE: readonly [RegExp, readonly number[]][] = [
  [new RegExp(`${AT_START}(上半年)(?!${OCCURS})`, 'u'), [1, 2, 3, 4, 5, 6]],
  [new RegExp(`${AT_START}(下半年)(?!${OCCURS})`, 'u'), [7, 8, 9, 10, 11, 12]],
  [new RegExp(`${AT_START}(第?[一1]季度|第[一1]季${AFTER_QUARTER})(?!一次)`, 'u'), [1, 2, 3]],
  [new RegExp(`${AT_START}(第?[二2]季度|第[二2]季${AFTER_QUARTER})`, 'u'), [4, 5, 6]],
  [new RegExp(`${AT_START}(第?[三3]季度|第[三3]季${AFTER_QUARTER})`, 'u'), [7, 8, 9]],
  [new RegExp(`${AT_START}(第?[四4]季度|第[四4]季${AFTER_QUARTER})`, 'u'), [10, 11, 12]],
  [new RegExp(`${AT_START}(每?年底|每?年末|年终(?!结余|奖)|岁末)`, 'u'), [12]],
  [new RegExp(`${AT_START}(每?年初)`, 'u'), [1]],
]

/** Festivals as times, halves, quarters and ends of the year have one of these; most sentences have none. */
const MAY_NAME_TIME = /[一八四][”"」]|[：:节節期前后後际來来天日]|每年|假|半年|季|年[底末终終初]|岁末|歲末/u

/** When the words of a sentence say that something is to be done: months; in clauses without one festivals as times, else halves and ends of the year. */
function timesOf(words: string): Time[] {
  const times: Time[] = monthPhrases(words).map((phrase) => ({ ...phrase, isLoose: false }))
  if (times.length > MAX_TIMES || !MAY_NAME_TIME.test(words)) return times
  const clauses = clausesOf(words, 'comma')
  const isFree = ({ start, end }: Span): boolean => {
    const clause = clauses.find((one) => start < one.end)
    return (
      clause !== undefined &&
      times.every((time) => time.end <= clause.start || time.start >= (time.isLoose ? end : clause.end))
    )
  }
  const festivals = festivalTimes(words)
    .slice(0, MAX_TIMES + 1)
    .map((time) => ({ ...time, part: null, isLoose: true }))
  // What is done each year at a lunar festival recurs: its month is another one each time.
  const isYearly = festivals.some(({ months }) => months.length === 0) && frequencyIn(words) !== null
  times.push(...festivals.filter((time) => isFree(time) && (time.months.length > 0 || !isYearly)))
  const loose = LOOSE.flatMap(([pattern, list]): Time[] => {
    const match = pattern.exec(words)
    if (match === null) return []
    const end = match.index + match[0].length
    return [{ start: end - (match[1]?.length ?? 0), end, months: [...list], part: null, isLoose: true }]
  })
  times.push(...loose.filter(isFree))
  return times.toSorted((a, b) => a.start - b.start)
}

/** The months that a paragraph begins with hold for all its sentences ((2)3—4月份，…；…, 第2周（9月8日—12日）：…；…). */
function monthOfAll(text: string): number[] {
  const week = WEEK.exec(text)?.[0]
  if (week !== undefined) return monthPhrases(toSimplified(week))[0]?.months ?? []
  // 7、8月份: two months.
  if (/^\d{1,2}、\d{1,2}月份/u.test(text)) return []
  const number = typedNumber(text)?.text.length ?? 0
  const month = monthPhrases(text.slice(number, number + 24))[0]
  return number > 0 && month?.start === 0 && text.slice(number, number + month.end).endsWith('份')
    ? month.months
    : []
}

/** All items of a text that is no item itself; `stage` are the months that its heading names for all that stands under it. */
export function itemsInProse(text: string, stage: readonly number[] = []): ItemReading[] {
  if (isPastReport(text) || HOLIDAY_LIST.test(toSimplified(text)) || isMonthHeaderRow(text)) return []
  const staged = stageOf(text)
  if (staged !== null) return itemsOfStage(text, staged)
  const own = monthOfAll(text)
  const carried = own.length > 0 ? own : [...stage]
  const told = recapLength(toSimplified(text))
  const sentences = sentencesOf(text).filter(({ start }) => start >= told)
  return sentences.flatMap(({ start, end }, index) => {
    const from = futureStart(withoutOldTimes(withoutAsides(toSimplified(text.slice(start, end)))))
    if (from === null) return []
    const sentence = { start: start + from, end }
    const words = text.slice(sentence.start, end)
    if (IN_BRACKETS.test(words)) return []
    const next = sentences[index + 1]
    const behind = next === undefined ? '' : text.slice(next.start, next.end)
    const people = IN_BRACKETS.test(behind) ? peopleIn(behind) : null
    const plain = withoutOldTimes(withoutAsides(toSimplified(words)))
    if (DOCUMENT_DATE.test(plain) || isPastReport(words, 1)) return []
    const times = timesOf(plain).filter(({ months }) => months.length > 0 || carried.length === 0)
    const found =
      // “三八”慰问护士。（3月初）: a festival says less than the month behind it.
      times.every(({ start, end }) => !/月/u.test(plain.slice(start, end))) && isUntil(behind)
        ? untilBracket(words, behind)
        : times.length > 0
          ? (respectiveItems(words, times) ??
            itemsOfTimeList(words, times) ??
            withRecurring(words, datedItems(words, times)))
          : carried.length > 0 && words.length >= 4 && !isRunIn(text, sentence)
            ? [carriedItem(words, carried)]
            : recurringItems(words)
    return found.map((item) => ({
      ...item,
      ...(people === null || item.owner !== null ? {} : people),
      start: item.start + sentence.start,
      end: item.end + sentence.start,
    }))
  })
}

/** A sentence that names no time, in the months that stand over it; its number is no part of the task. */
function carriedItem(words: string, months: readonly number[]): ItemReading {
  const start = markerLength(words)
  return { ...itemOf(words.slice(start), { months, part: null, columns: [] }), start, end: words.length }
}

/** What is done in a stage: what its text dates itself, else one task, which its first sentence says. */
function itemsOfStage(text: string, { length, months }: { length: number; months: number[] }): ItemReading[] {
  const rest = text.slice(length)
  const [first] = monthPhrases(rest).length > 0 ? [] : clausesOf(rest, 'sentence')
  const found =
    first === undefined
      ? itemsInProse(rest)
      : [{ ...itemOf(rest.slice(first.start, first.end), { months, part: null, columns: [] }), ...first }]
  return found.map((item) => ({ ...item, start: item.start + length, end: item.end + length }))
}

/** 5月期间, 5月3日下午2点30分（2点签到）, 5月底前完成: when alone. */
const IS_TIME =
  /^(?:(?:全部)?完成|截止|结束|(?:[上下中]午|晚上?)\s?[\d:：点时半分\s—–~～至-]+(?:[（(][^（）()]*[）)])?|期间|之?内|左右|前后|为?止|上午|下午|晚上?|全天|中旬|每[天日]|(?:\d{1,2}|[一二三四五六七八九十]{1,2})月份?|[\d二〇零○xX×]{2,4}年|[一二三四五六七八九十]{1,3}[日号]|[\d:：\s—–~～至-])+$/u
const LONGEST_TIME = 24
/** 提案办复率达100%: a goal beside the task, not part of it. */
const STATES_SHARE = /[率面度].{0,8}(?:\d[%％]|百分之|[一-九]成)/u
/** 第一梯次4月底: which of several. */
const ONE_OF_THEM = /^第[一二三四1-4](?:[批期场轮次]|梯次|阶段)/u
/** 针对两部电梯，6月底前完成更换: what the clause with the date is about stands before it. */
const FOR_WHOM = /^(?:\d{1,2}[、.．]\s?)?(?:针对|对|就)(?![^，,]*(?:实行|开展|进行|做好|加强|给予|实施))/u

/** 开展读书活动，六月份，举办座谈会: a month alone belongs to what is done behind it. */
const DOES = /举[办行]|召开|组织|开展|进行|参[加观]|慰问|评[选比]|安排|迎接|协助|配合|做好/u

/** 现行合同到八月期满, 节后人员还会增加, 年终纳入考核: nothing that anybody does then. */
const NO_DEED =
  /^(?!.*(?:续|提醒|清理|办理|核查)).{2,14}(?:期满|到期|届满)$|^.{0,10}还会(?:增|减|更)|^有[预决]算|^.{0,4}(?:纳入|列入|作为)[^，]{0,8}考[核评]$/u
/** 办理入会手续（3月底前完成: a bracket that goes on behind what is taken for the task. */
const CUT_BRACKET = /^([^（(]{4,})[（(][^（）()]*$/u
const IS_DAY = /^[是为].{2,14}[日节]$/u

function datedItems(words: string, times: readonly Time[]): ItemReading[] {
  if (times.length > MAX_TIMES) return []
  const [first] = times
  // 4月、9月各组织一次义诊，12月…: what stands behind has its own time.
  const each = EACH_TIME.exec(toSimplified(words))?.index ?? -1
  if (first !== undefined && times.length > 1 && times.every(({ start }) => start < each)) {
    const item = itemOf(words, { months: [], part: null, columns: [] })
    return [{ ...item, months: [...new Set(times.flatMap(({ months }) => months))] }]
  }
  const clauses = partedByTimes(words, times)
  const clauseAt = (offset: number): number => clauses.findIndex((clause) => offset < clause.end)
  const clauseText = (at: number, until: number): string =>
    at < until ? toSimplified(words.slice(clauses[at]?.start ?? 0, clauses[at]?.end)) : ''
  return times.flatMap((time, index): ItemReading[] => {
    const named = clauseAt(time.start)
    const next = times[index + 1]
    const until = next === undefined ? clauses.length : Math.max(named + 1, clauseAt(next.start))
    const ownOf = (at: number): string => withoutTime(words.slice(clauses[at]?.start ?? 0, clauses[at]?.end))
    // 12月1日是读书日，我们将在当天…: what a day is, and behind that what is done.
    const from = named + 1 < until && IS_DAY.test(toSimplified(ownOf(named))) ? named + 1 : named
    const own = ownOf(from)
    // 组织女职工体检，4月底前完成: a clause that only says by when goes with those before it.
    const isBare =
      (own.length < MIN_OWN && !(own === '' && DOES.test(clauseText(from + 1, until)))) ||
      isDeadlineOnly(toSimplified(own)) ||
      ONLY_WHEN.test(toSimplified(own)) ||
      movesOnly(toSimplified(own)) ||
      ONE_OF_THEM.test(own) ||
      FOR_WHOM.test(toSimplified(words))
    const begin = index === 0 && !time.isLoose && isBare ? afterRecurring(words, clauses, from) : from
    const start = clauses[begin]?.start ?? 0
    const reach = Math.min(until, begin + MAX_CLAUSES)
    const last = lastClause(words, clauses, [begin, from, reach], time.end)
    const end = clauses[last - 1]?.end ?? words.length
    const clause = words.slice(start, end)
    const share = clauses.find(
      (one, at) => at > from && at < last && STATES_SHARE.test(words.slice(one.start, one.end)),
    )
    const task = trimTask(
      withoutTime(words.slice(start, share?.start ?? end))
        .replace(SEE, '')
        .replace(CUT_BRACKET, '$1'),
    )
    // 3月8日是妇女节: what a day is.
    if (
      task.length < 2 ||
      (task.length <= LONGEST_TIME && IS_TIME.test(toSimplified(task))) ||
      time.months.length > MAX_MONTHS ||
      task.startsWith('是') ||
      NO_DEED.test(toSimplified(task))
    )
      return []
    const over = { months: time.months, part: time.part, columns: [] }
    const item = itemOf(clause, over)
    // What it costs, and whether it is certain, may stand further behind.
    const { amount, pending } = itemOf(words.slice(start, clauses[reach - 1]?.end), over)
    const people = item.owner === null && times.length === 1 ? peopleIn(words) : {}
    return [{ ...item, ...people, amount, pending, months: time.months, start, end, task }]
  })
}

/** 每年组织两次义诊，安排在六月和十二月: what is due once a year may have its date behind it. */
const YEARLY = { every: 'year' }

/** The first clause that may belong to the date of a later one: those behind what recurs by itself. */
function afterRecurring(words: string, clauses: readonly Span[], dated: number): number {
  const last = clauses.findLastIndex(
    ({ start, end }, index) =>
      index < dated && (frequencyIn(words.slice(start, end)) ?? YEARLY).every !== 'year',
  )
  return last + 1
}

/** What recurs in the clauses before and behind the dated ones. */
function withRecurring(words: string, dated: ItemReading[]): ItemReading[] {
  const from = dated.at(-1)?.end ?? 0
  const behind = recurringItems(words.slice(from))
  const before = recurringItems(words.slice(0, dated[0]?.start ?? 0))
  return [
    ...before,
    ...dated,
    ...behind.map((item) => ({ ...item, start: item.start + from, end: item.end + from })),
  ]
}
