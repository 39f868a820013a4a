/** Divides a sentence into one task for each of its times. */
import { matchesAny, patternRule, type NamedRule } from '../text/namedRule.ts'
import { pattern, words } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'
import { isDeadlineOnly } from '../phrases/deadlines.ts'
import { peopleIn } from '../phrases/people.ts'
import { repetitionIn } from '../phrases/recurrence.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { CROSS_REFERENCE } from './bracketTimes.ts'
import { itemOf, type ItemReading, NO_ITEM_CONTEXT, ONCE_EACH, trimTask } from './items.ts'
import { clausesAtTimes, MAX_TASK_CLAUSES, MIN_TASK_LENGTH, taskEndClause, withoutTime } from './proseTask.ts'
import { RATE_TARGET, SCHEDULING_CLAUSE } from './recurringWork.ts'
import { isNewDateOnly } from './rescheduled.ts'
import type { TimeInSentence } from './timeLists.ts'

/** A sentence with more times is a list of dates, not of tasks. */
export const MAX_TIMES = 24
/** A longer range of months is the plan's period, not a task's date. */
export const MAX_TASK_MONTHS = 10

/** Dated clauses, without their date, that rely on earlier clauses to name the task. */
export const DATE_ONLY_CLAUSES: readonly NamedRule<string>[] = [
  { name: 'deadline', example: '投入使用', matches: (text) => isDeadlineOnly(toSimplified(text)) },
  { name: 'scheduling', example: '定在8月', matches: (text) => SCHEDULING_CLAUSE.test(toSimplified(text)) },
  { name: 'new date', example: '推迟到6月', matches: (text) => isNewDateOnly(toSimplified(text)) },
  patternRule('one of several rounds', '第一梯次4月底', /^第[一二三四1-4](?:[批期场轮次]|梯次|阶段)/u),
]

const TIME_WORDS = [
  words`(?:全部)?完成 截止 结束`,
  // 下午2点30分（2点签到）
  /(?:[上下中]午|晚上?)\s?[\d:：点时半分\s—–~～至-]+(?:[（(][^（）()]*[）)])?/u,
  words`期间 之?内 左右 前后 为?止 上午 下午 晚上? 全天 中旬 每[天日]`,
  /(?:\d{1,2}|[一二三四五六七八九十]{1,2})月份?|[\d二〇零○xX×]{2,4}年|[一二三四五六七八九十]{1,3}[日号]/u,
  /[\d:：\s—–~～至-]/u,
]
const ONLY_TIME_WORDS = pattern`^${TIME_WORDS}+$`
const MAX_TIME_LENGTH = 24

/** What is left of a dated clause when it is not a task. The input is in Simplified characters. */
export const NON_TASKS: readonly NamedRule<string>[] = [
  { name: 'too short', example: '起', matches: (task) => task.length < 2 },
  {
    name: 'more of the time',
    example: '下午2点30分',
    matches: (task) => task.length <= MAX_TIME_LENGTH && ONLY_TIME_WORDS.test(task),
  },
  patternRule('label of the time', '时  间', /^(?:时\s*间|日\s*期)$/u),
  patternRule('what a day is', '是妇女节', /^是/u),
  patternRule('expiry', '现行合同到八月期满', /^(?!.*(?:续|提醒|清理|办理|核查)).{2,14}(?:期满|到期|届满)$/u),
  patternRule('forecast', '节后人员还会增加', /^.{0,10}还会(?:增|减|更)/u),
  patternRule(
    'accounting or appraisal',
    '纳入考核',
    /^有[预决]算|^.{0,4}(?:纳入|列入|作为)[^，]{0,8}考[核评]$/u,
  ),
]

/** 针对两部电梯，6月底前完成更换: the sentence starts with the object of the task. */
const STARTS_WITH_OBJECT =
  /^(?:\d{1,2}[、.．]\s?)?(?:针对|对|就)(?![^，,]*(?:实行|开展|进行|做好|加强|给予|实施))/u
/** 开展读书活动，六月份，举办座谈会: a month between commas belongs to the next clause if that has such a verb. */
const ACTION_VERB = /举[办行]|召开|组织|开展|进行|参[加观]|慰问|评[选比]|安排|迎接|协助|配合|做好/u
/** 办理入会手续（3月底前完成: a bracket that closes after the task's last clause. */
const UNCLOSED_BRACKET = /^([^（(]{4,})[（(][^（）()]*$/u
/** 12月1日是读书日，我们将在当天…: the task is in the next clause. */
const NAMES_THE_DAY = /^[是为].{2,14}[日节]$/u

/** One item for each time in a sentence. */
export function datedItems(sentence: string, times: readonly TimeInSentence[]): ItemReading[] {
  if (times.length > MAX_TIMES) return []
  // 4月、9月各组织一次义诊 is one item, unless another time follows.
  const onceEach = ONCE_EACH.exec(toSimplified(sentence))?.index ?? -1
  if (times.length > 1 && times.every(({ start }) => start < onceEach))
    return [
      { ...itemOf(sentence, NO_ITEM_CONTEXT), months: [...new Set(times.flatMap(({ months }) => months))] },
    ]
  const clauses = clausesAtTimes(sentence, times)
  const clauseAt = (offset: number): number => clauses.findIndex((clause) => offset < clause.end)
  const clauseText = (at: number): string => sentence.slice(clauses[at]?.start ?? 0, clauses[at]?.end)
  return times.flatMap((time, index): ItemReading[] => {
    const timeClause = clauseAt(time.start)
    const next = times[index + 1]
    const nextTimeClause =
      next === undefined ? clauses.length : Math.max(timeClause + 1, clauseAt(next.start))
    const namesDay =
      timeClause + 1 < nextTimeClause && NAMES_THE_DAY.test(toSimplified(withoutTime(clauseText(timeClause))))
    const dated = namesDay ? timeClause + 1 : timeClause
    const rest = withoutTime(clauseText(dated))
    // …，时间定在10月 names no task of its own. The first task is in doubt instead.
    if (
      index > 0 &&
      SCHEDULING_CLAUSE.test(toSimplified(clauseText(dated))) &&
      clauses[dated]?.end === time.end
    )
      return []
    const belongsToNext =
      rest === '' && dated + 1 < nextTimeClause && ACTION_VERB.test(toSimplified(clauseText(dated + 1)))
    // 组织女职工体检，4月底前完成: the task starts in an earlier clause.
    const needsEarlier =
      (rest.length < MIN_TASK_LENGTH && !belongsToNext) ||
      matchesAny(DATE_ONLY_CLAUSES, rest) ||
      STARTS_WITH_OBJECT.test(toSimplified(sentence))
    const first =
      index === 0 && !time.isLoose && needsEarlier ? afterRecurring(sentence, clauses, dated) : dated
    const start = clauses[first]?.start ?? 0
    const limit = Math.min(nextTimeClause, first + MAX_TASK_CLAUSES)
    const endClause = taskEndClause(sentence, clauses, [first, dated, limit], time.end)
    const end = clauses[endClause - 1]?.end ?? sentence.length
    // 召开职代会，提案办复率达100%: the rate is a goal, not part of the task.
    const rate = clauses.find((_, at) => at > dated && at < endClause && RATE_TARGET.test(clauseText(at)))
    const task = trimTask(
      withoutTime(sentence.slice(start, rate?.start ?? end))
        .replace(CROSS_REFERENCE, '')
        .replace(UNCLOSED_BRACKET, '$1'),
    )
    if (time.months.length > MAX_TASK_MONTHS || matchesAny(NON_TASKS, toSimplified(task))) return []
    const context = { months: time.months, part: time.part }
    const item = itemOf(sentence.slice(start, end), context)
    // An amount or 待定 can come after the task's own clauses.
    const { amount, pending } = itemOf(sentence.slice(start, clauses[limit - 1]?.end), context)
    const people = item.owner === null && times.length === 1 ? peopleIn(sentence) : {}
    return [{ ...item, ...people, amount, pending, months: time.months, start, end, task }]
  })
}

/**
 * The first clause that can share the date of clause `dated`: the one after the last recurring task. A yearly
 * task can share it (每年组织两次义诊，安排在六月和十二月).
 */
function afterRecurring(sentence: string, clauses: readonly Span[], dated: number): number {
  const last = clauses.findLastIndex(
    ({ start, end }, index) => index < dated && repetitionIn(sentence.slice(start, end)) !== null,
  )
  return last + 1
}
