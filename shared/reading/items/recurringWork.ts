import { clausesOf, type Span, maskQuoted } from '../phrases/clauses.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { itemOf, type ItemReading, trimTask } from './items.ts'
import { peopleIn } from '../phrases/people.ts'
import { markerLength, withoutTime } from './proseTask.ts'
import { frequencyIn, type Recurrence } from '../phrases/recurrence.ts'

/** Recurring tasks in running prose. */

/** 计划及每月安排: what a text is called. */
const IS_NAME = /每(?:月|周|季度|学期)(?:工作|活动|教育)?(?:安排|计划|要点|主题|行事历)(?:表)?$/u
/** 各项工作分月推进：: how the plan is laid out below. */
const LAYS_OUT = /[按逐分](?:月|季度?)[^，,：:]{0,12}[：:]$/u
/** 每月的活动就像约定: what it is like. */
const IS_LIKE = /^每(?:个)?(?:[月周天日]|季度|学期)的.{1,12}(?:像|是|取决|体现|成为)/u
/** 办公费每月800元, 每人每天收餐费12元: what it costs. */
const COSTS =
  /[费費][^，,]{0,4}每(?:[月周天]|季度|学期|學期)约?[\d.]+[万萬]?元|每[人生名位户]每[天日周月][^，,]{0,6}[费費]约?[\d.]+元/u
/** 上班时间为每天8:00-17:00: a rule, and nothing to be done. */
const RULES = /(?:办公|辦公|上班|作息|营业|營業|哺乳|休息)(?:时间|時間)(?:[为為是]|[:：])?每/u
/** 每学期家访率达20%: how much, and nothing to be done. */
const STATES_SHARE = /[率面度].{0,8}(?:\d[%％]|百分之|[一-九]成)/u
/** What says when, and not yet what: 时间安排在每月最后一个周五下午. */
export const ONLY_WHEN = /^(?:具体|活动|会议|学习|开放)?(?:时间|日期)|^(?:定|安排|选|放)(?:在|于)/u
/** 活动时间：每周三下午: a label, and no sentence. */
const LABEL = /^[\p{Script=Han}]{2,6}\s?[:：]/u

/** A shorter clause says how often, and not what. */
const SHORTEST = 6
/** 一个季度走访一次: so does one that says no more than what is done so often. */
const ONLY_OFTEN = /^(?:每|[一1]个?|半)(?:个?月|周|季度?|学期|年).{0,3}[一1两][次遍回]$/u

/** 每月第一个周三: says only how often, where 每月学习一次 says what. */
const saysOnlyOften = (said: string, { text }: Recurrence): boolean =>
  said.length - markerLength(said) - text.length < 2 && !/[次回遍期场]$/u.test(text)

/** What the clauses of a sentence say recurs. One that says only when counts where no other says what (训练时间定在每周六下午). */
export function recurringItems(words: string): ItemReading[] {
  const names = maskQuoted(words)
  const clauses = clausesOf(words, 'comma')
  const found = clauses.flatMap((own, index): { clause: Span; recurrence: Recurrence }[] => {
    const recurrence = frequencyIn(names.slice(own.start, own.end))
    // 检查食堂，半年一次; 退休职工，一个季度走访一次: what or who is meant stands before it.
    const said = names.slice(own.start, own.end)
    const last = clauses[index - 1]
    const isBare =
      recurrence !== null &&
      ONLY_OFTEN.test(said) &&
      last !== undefined &&
      frequencyIn(names.slice(last.start, last.end)) === null
    // 每月最后一个周五，由家长讲课: what is done stands behind it.
    const next =
      !isBare && recurrence !== null && saysOnlyOften(said, recurrence) ? clauses[index + 1] : undefined
    const before = next === undefined && (own.end - own.start < SHORTEST || isBare) ? last : undefined
    const clause = { start: (before ?? own).start, end: (next ?? own).end }
    const isNone =
      recurrence === null ||
      recurrence.every === 'year' ||
      clause.end - clause.start < SHORTEST ||
      COSTS.test(words.slice(clause.start, clause.end)) ||
      RULES.test(words.slice(clause.start, clause.end)) ||
      IS_NAME.test(toSimplified(words.slice(clause.start, clause.end))) ||
      LAYS_OUT.test(words.slice(clause.start, clause.end)) ||
      STATES_SHARE.test(words.slice(clause.start, clause.end)) ||
      IS_LIKE.test(toSimplified(words.slice(clause.start, clause.end)))
    return isNone ? [] : [{ clause, recurrence }]
  })
  const wordsOf = ({ clause }: { clause: Span }): string => words.slice(clause.start, clause.end)
  const whole = found.filter((one) => !ONLY_WHEN.test(toSimplified(wordsOf(one))))
  const kept = whole.length > 0 ? whole : found.filter((one) => !LABEL.test(wordsOf(one)))
  return kept.map(({ clause, recurrence }) => {
    const part = wordsOf({ clause })
    // 每月第一个周三，…: how often is no part of what is done.
    const bare = part.slice(markerLength(part))
    const behind = bare.startsWith(recurrence.text) ? bare.slice(recurrence.text.length) : ''
    const done = /^[，,]/u.test(behind) ? behind.slice(1) : part
    const item = itemOf(part, { months: [], part: null, columns: [] })
    // 每月更换一次，由陈静负责: who does it stands behind.
    const people = item.owner === null && kept.length === 1 ? peopleIn(words) : {}
    return { ...item, ...people, ...clause, months: [], recurrence, task: trimTask(withoutTime(done)) }
  })
}
