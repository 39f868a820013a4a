/** Finds recurring tasks in running text. */
import { matchesAny, patternRule, type NamedRule } from '../text/namedRule.ts'
import { oneOf } from '../text/patterns.ts'
import { clausesOf, maskQuoted, type Span } from '../text/clauses.ts'
import { peopleIn } from '../phrases/people.ts'
import { type Frequency, frequencyPhrase, repetitionIn } from '../phrases/recurrence.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { frequencyFields, itemOf, type ItemReading, NO_ITEM_CONTEXT, trimTask } from './items.ts'
import { markerLength, withoutTime } from './proseTask.ts'

/** 提案办复率达100%: a goal, not a task. */
export const RATE_TARGET = /[率面度].{0,8}(?:\d[%％]|百分之|[一-九]成)/u
/** 时间安排在每月最后一个周五下午: says when, but not what. */
export const SCHEDULING_CLAUSE = /^(?:具体|活动|会议|学习|开放)?(?:时间|日期)|^(?:定|安排|选|放)(?:在|于)/u
/** 活动时间：每周三下午 */
const FIELD_LABEL = /^[\p{Script=Han}]{2,6}\s?[:：]/u
/** 一个季度走访一次: a verb and a frequency, without an object. */
const LACKS_OBJECT = /^(?:每|[一1]个?|半)(?:个?月|周|季度?|学期|年).{0,3}[一1两][次遍回]$/u
const DOCUMENT_NAME = /每(?:月|周|季度|学期)(?:工作|活动|教育)?(?:安排|计划|要点|主题|行事历)(?:表)?$/u
const DESCRIPTION = /^每(?:个)?(?:[月周天日]|季度|学期)的.{1,12}(?:像|是|取决|体现|成为)/u
/** A shorter clause gives only the frequency. */
const MIN_CLAUSE_LENGTH = 6

/** Clauses that have a frequency but are not tasks. */
export const NON_RECURRING: readonly NamedRule<string>[] = [
  patternRule(
    'cost',
    '办公费每月800元',
    oneOf(
      /[费費][^，,]{0,4}每(?:[月周天]|季度|学期|學期)约?[\d.]+[万萬]?元/u,
      /每[人生名位户]每[天日周月][^，,]{0,6}[费費]约?[\d.]+元/u,
    ),
  ),
  patternRule(
    'working hours',
    '上班时间为每天8:00-17:00',
    /(?:办公|辦公|上班|作息|营业|營業|哺乳|休息)(?:时间|時間)(?:[为為是]|[:：])?每/u,
  ),
  {
    name: 'name of a document',
    example: '计划及每月安排',
    matches: (text) => DOCUMENT_NAME.test(toSimplified(text)),
  },
  patternRule(
    'introduction to a schedule',
    '各项工作分月推进：',
    /[按逐分](?:月|季度?)[^，,：:]{0,12}[：:]$/u,
  ),
  patternRule('rate', '每学期家访率达20%', RATE_TARGET),
  {
    name: 'description',
    example: '每月的活动就像约定',
    matches: (text) => DESCRIPTION.test(toSimplified(text)),
  },
]

/** 每月第一个周三 is only a frequency, whereas 每月学习一次 includes its task. */
const isFrequencyOnly = (clause: string, { text }: Frequency): boolean =>
  clause.length - markerLength(clause) - text.length < 2 && !/[次回遍期场]$/u.test(text)

/** What follows the frequency in 每月5日前 and 每季度末. */
const DUE_IN_INTERVAL =
  /^(?:.{0,6}(?:[\d一二三四五六七八九十][日号號]|[旬前]|[日周]内|[月学][初底末])|[初底末])$/u

/** The recurring tasks in a sentence. A clause that only says when (训练时间定在每周六下午) is a last resort. */
export function recurringItems(sentence: string): ItemReading[] {
  const masked = maskQuoted(sentence)
  const parts = clausesOf(sentence, 'comma')
  // English commas also separate names and lists, so a sentence with one frequency is one task.
  const isWhole =
    !/\p{Script=Han}/u.test(sentence) &&
    parts.filter(({ start, end }) => frequencyPhrase(masked.slice(start, end))).length === 1
  const clauses = isWhole ? [{ start: parts[0]?.start ?? 0, end: parts.at(-1)?.end ?? 0 }] : parts
  const found = clauses.flatMap((own, index): { span: Span; text: string; frequency: Frequency }[] => {
    const clause = masked.slice(own.start, own.end)
    const frequency = repetitionIn(clause)
    if (frequency === null) return []
    // 检查食堂，半年一次; 退休职工，一个季度走访一次: the object is in the previous clause.
    const previous = clauses[index - 1]
    const needsPrevious =
      LACKS_OBJECT.test(clause) &&
      previous !== undefined &&
      frequencyPhrase(masked.slice(previous.start, previous.end)) === null
    // 每月最后一个周五，由家长讲课: the task is in the next clause.
    const isDue = DUE_IN_INTERVAL.test(clause.slice(frequency.end)) || isFrequencyOnly(clause, frequency)
    const last = !needsPrevious && isDue ? clauses[index + 1] : undefined
    const isShort = own.end - own.start < MIN_CLAUSE_LENGTH
    const first = last === undefined && (isShort || isDue || needsPrevious) ? previous : undefined
    const span = { start: (first ?? own).start, end: (last ?? own).end }
    const text = sentence.slice(span.start, span.end)
    return text.length < MIN_CLAUSE_LENGTH || matchesAny(NON_RECURRING, text)
      ? []
      : [{ span, text, frequency }]
  })
  const withTask = found.filter(({ text }) => !SCHEDULING_CLAUSE.test(toSimplified(text)))
  const kept = withTask.length > 0 ? withTask : found.filter(({ text }) => !FIELD_LABEL.test(text))
  return kept.map(({ span, text, frequency }) => {
    // 每月第一个周三，…: a frequency in its own clause is left out of the task.
    const unmarked = text.slice(markerLength(text))
    const rest = unmarked.startsWith(frequency.text) ? unmarked.slice(frequency.text.length) : ''
    const [, due = '', work = text] =
      (isWhole ? /^()\s?[,:–—-](.*)/su : /^([^，,]*)[，,](.*)/su).exec(rest) ?? []
    const task = due === '' || DUE_IN_INTERVAL.test(due) ? work : text
    const item = itemOf(text, NO_ITEM_CONTEXT)
    // 每月更换一次，由陈静负责: the owner can be in another clause.
    const people = item.owner === null && kept.length === 1 ? peopleIn(sentence) : {}
    return {
      ...item,
      ...people,
      ...span,
      months: [],
      ...frequencyFields(frequency),
      task: trimTask(withoutTime(task).replace(/^and /u, '')),
    }
  })
}
