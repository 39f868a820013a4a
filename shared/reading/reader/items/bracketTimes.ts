/** Brackets in or after a sentence, and sentences after it, that give its date, deadline or owner. */
import { oneOf, pattern, words } from '../text/patterns.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { toSimplified } from '../text/toSimplified.ts'
import {
  saysPending,
  itemOf,
  type ItemReading,
  NO_ITEM_CONTEXT,
  trimTask,
  withoutLeadingMonth,
} from './items.ts'
import { markerLength, withoutTime } from './proseTask.ts'
import { soundsLikeWork } from './workWords.ts'

/** （责任人：王红）: a text that is one pair of brackets. */
export const ONLY_BRACKETS = /^[（(][^（）()]*[）)]$/u
/** （具体要求详见通知） at the end of a task. */
export const CROSS_REFERENCE = /[（(][^（）()]{0,40}(?:详见|参见)[^（）()]{0,40}[)）]$/u
/** 子女（2016年6月1日之后出生）, （详见〔2026〕3号文件）, except August: dates that are not the task's. */
const ASIDES =
  /[（(][^（）()]{0,60}(?:出生|生日|入职|参加工作|退休|详见|参见|\b(?:reviewed|born|see|last held)\b)[^（）()]{0,40}[)）]|\b(?:except|excluding|apart from|not) (?:in |for )?[A-Z][^.;()]{0,40}/gu
/** （责任人：王红；完成时间：6月）: the date is within this many characters. */
const DATE_SEARCH_LENGTH = 60
const MIN_TASK_IN_BRACKETS = 6

/** Offsets are unchanged. */
export const maskAsides = (text: string): string =>
  text.replace(ASIDES, (brackets) => '＊'.repeat(brackets.length))

/** （6月底前完成）, （六月份）: whether a text is brackets that date the sentence before them. */
export function isBracketedDate(text: string): boolean {
  if (!ONLY_BRACKETS.test(text)) return false
  const [phrase] = monthPhrases(text.slice(0, DATE_SEARCH_LENGTH))
  const isDateOnly = phrase?.start === 1 && phrase.end === text.length - 1
  return phrase !== undefined && (isDateOnly || /前|完成|截止|待定|暂定/u.test(text))
}

/** The item for such a date. Its task is in the brackets (4月底前完成申报), or else is the sentence. */
export function bracketedDateItems(sentence: string, brackets: string): ItemReading[] {
  const inner = brackets.slice(1, -1)
  const [phrase] = monthPhrases(inner)
  if (phrase === undefined) return []
  const { months, part } = phrase
  const innerTask = withoutLeadingMonth(inner).replace(/^[以之]?前/u, '')
  const hasOwnTask = phrase.start === 0 && innerTask.length >= MIN_TASK_IN_BRACKETS
  const task = hasOwnTask ? innerTask : trimTask(withoutTime(sentence))
  const pending = saysPending(`${sentence}${brackets}`)
  return [{ ...itemOf(sentence, { months, part }), months, part, task, pending }]
}

/** It points back (这次比武), or is too short or too general to name work by itself (决赛, 评选工作). */
const SUBJECT = /(?:[此该本这]|上述|以上)\p{Script=Han}{0,7}?|\p{Script=Han}{0,3}?(?:工作|活动)?/u
const SCHEDULING = words`具体 初步 完成 举办 时间 日期 期限 时限 计划 预计 安排 争取 力争 确保 今年 [拟将暂定于在为是要须：:]`
const HOLDING = words`[份之以前内] 期间 左右 全部 正式 进行 举行 举办 开展 完成 召开 实施 组织 启动 结束 落实`
const ENGLISH_SCHEDULING = words`
  will should is are be to takes? place held run done due planned scheduled completed finished happens? set for in
  on by during before`
/** Matches a sentence with | in the place of its date. Either group is its subject, unless that is a pronoun. */
const ONLY_SCHEDULES = oneOf(
  pattern`^(${SUBJECT})(?:${SCHEDULING}{1,6}\|${HOLDING}{0,4}|\|${HOLDING}{1,4})$|^\|$`,
  pattern`^(?:(?:The|This|That|These)((?: [a-z-]+){0,2}?) |(?:It|They|Date|Deadline|Due|Planned|Scheduled|To):? )?(?:${ENGLISH_SCHEDULING}:? ){0,8}\|$`,
  /^(?:In|On|By|Before|During|We(?: [a-z]+){1,4} (?:it|this|them) [a-z]+) \|$/u,
)
/** A subject that adds nothing to the sentence before. */
const GENERAL_SUBJECT = /^(?:[此该本这]|上述|以上)|^(?:工作|活动|任务|event|work|date|deadline|)$/u

/** 手续将在|办妥, We hope to finish in |: a short subject and any verb, but no object. */
const HAS_NO_OBJECT = oneOf(
  pattern`^\p{Script=Han}{2,8}\|${HOLDING}{0,3}\p{Script=Han}{0,2}$`,
  /^(?:(?:The|This|That|These|It|They)(?: (?!the |an? )[a-z-]+){1,6}|We(?: [a-z]+ to| will)? [a-z]+) (?:in|on|by|for|before|during) \|$/u,
)

/** A short sentence with | in the place of its date; '' if it has none. */
function withoutDate(text: string): string {
  const [date] = text.length > DATE_SEARCH_LENGTH ? [] : monthPhrases(text)
  return date ? toSimplified(`${text.slice(0, date.start)}|${text.slice(date.end)}`) : ''
}

/** 计划于6月中旬进行, It will be held in June: whether a sentence says when, and leaves the task to the one before. */
export function isDateSentence(text: string): boolean {
  const rest = withoutDate(text)
  return (
    ONLY_SCHEDULES.test(rest) || (HAS_NO_OBJECT.test(rest) && !soundsLikeWork(rest.replace(BEFORE_DATE, ' ')))
  )
}
const BEFORE_DATE = pattern`${SCHEDULING}{0,6}\|`

export function hasSameSubject(sentence: string, dating: string): boolean {
  const match = ONLY_SCHEDULES.exec(withoutDate(dating))
  const subject = (match?.[1] ?? match?.[2] ?? '').trim()
  // 举办棋赛。比赛…: the subject repeats the task. Any other may be work of its own, so its words stay.
  const repeated = subject.replace(/工作|活动/u, '').match(/\p{Script=Han}|[a-z]+$/gu) ?? []
  return (
    match !== null &&
    (GENERAL_SUBJECT.test(subject) || repeated.some((word) => toSimplified(sentence).includes(word)))
  )
}

/** The item of a sentence and of such a one after it. `both` is the text that they span. */
export function itemDatedBy(both: string, sentence: string, dating: string): ItemReading {
  const { months, part, time } = itemOf(dating, NO_ITEM_CONTEXT)
  return {
    ...itemOf(both, { months, part }),
    months,
    part,
    time,
    task: trimTask((hasSameSubject(sentence, dating) ? sentence : both).slice(markerLength(sentence))),
  }
}
