import { leadingMonth, monthHeadingOf, monthPhrases } from '../phrases/dates.ts'
import { goalsIn } from '../goals/goals.ts'
import { itemsInProse } from '../items/prose.ts'
import { festivalMonth } from '../phrases/festivals.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { typedNumber, type TypedNumber } from '../../plan/numbering.ts'
import { type NewBlock, undatedItem } from '../items/monthRun.ts'
import type { ColumnRole } from '../../plan/block.ts'
import type { Line } from '../lines.ts'
import { splitTasks } from '../items/schedule.ts'
import { isStage, isTimeHeading, sectionKind } from '../front/sections.ts'
import { cellInColumn } from '../items/tables.ts'
import { isPastReport, HOLIDAY_LIST, recapLength } from '../items/tense.ts'
import { whenOf } from '../phrases/when.ts'
import type { SectionKind } from '../../plan/plan.ts'

/** What a line of a source says has to be done, where its number or its date alone does not tell what it is. */

/** 11月下旬召开总结会，12月上报材料: two tasks in one line, to be read as prose. */
function isDatedAgain(text: string): boolean {
  const [first, ...later] = monthPhrases(text)
  const end = text.search(/[。；;]/u)
  return later.some(
    ({ start, months }) =>
      (end < 0 || start <= end) &&
      months.join() !== first?.months.join() &&
      /[，,]\s?$/u.test(text.slice(Math.max(0, start - 2), start)),
  )
}

/** (二)每季度末召开一次例会。 is a task that is numbered like a heading, 一、新建工会20家 a goal; a stage (准备阶段（3月）) is a heading. */
export const statesWork = (text: string, inGoals: boolean): boolean =>
  !isStage(text) && (goalsIn(text, inGoals).length > 0 || itemsInProse(text).length > 0)

/** 上半年，工会完成了换届。总的看…: what a half-year brought. */
const TELLS = /^[上下]半年[，,][^。]*了[^。]*。./u
const tellsOfHalf = (words: string): boolean => TELLS.test(words) || recapLength(toSimplified(words)) > 0

/** The months that a line begins with as a heading, behind its number of `skip` characters, and where its tasks begin; null for any other line. */
export function headedMonths(
  words: string,
  skip: number,
  inSchedule: boolean,
  isListed: boolean,
  above: string,
): { months: number[]; end: number } | null {
  const heading = monthHeadingOf(words.slice(skip))
  // 活动时间 / 4月至11月: when all of it is; 时间 alone is a column's name.
  if (heading === null || tellsOfHalf(words) || (above.length >= MIN_LABEL && isTimeHeading(above)))
    return null
  const end = skip + heading.length
  const rest = words.slice(end)
  const hasSign = rest === '' || /[：:】]$/u.test(words.slice(0, end).trimEnd())
  const isHeading =
    !isPastReport(rest, 1) && (hasSign || inSchedule || (isListed && typedNumber(rest) !== null))
  return isHeading ? { months: heading.months, end } : null
}

const MIN_LABEL = 4

/** 二、下半年工作安排: a part of the plan, and no month. */
export const isHalfYear = (months: readonly number[]): boolean => months.length === HALF_YEAR
const HALF_YEAR = 6

/** 上半年，车队工会新建驿站3个, in a plan of the second half-year: what was done before it, and no heading. */
export const isBeforePlan = (months: readonly number[], title = ''): boolean =>
  isHalfYear(months) && months[0] === 1 && title.includes('下半年')

/** What a style calls a heading and is longer is a paragraph. */
export const LONGEST_HEADING = 60
/** A longer line of a deeper number is no heading. */
const LONGEST_DEEP = 24
/** Whether the words of a deeper number can be a heading. */
export const isShort = (words: string): boolean =>
  words.length <= LONGEST_DEEP && !/[。；;，,：:]/u.test(words)
const NAMED = new Set<SectionKind>(['guiding', 'principles', 'goals', 'schedule', 'budget'])

/** Whether the words of a deeper number (2、工作目标; 1.宣传阶段（3月）) are those of a section. */
export const isDeepHeading = (words: string): boolean =>
  (isStage(words) ||
    (words.length <= LONGEST_DEEP && NAMED.has(sectionKind(words)) && monthPhrases(words).length === 0)) &&
  // 1、九月份 委员竞选: a task in its month.
  leadingMonth(words, true) === null &&
  !/[。；;，,]/u.test(words)

/** Where an unnumbered stage's heading ends (第一阶段：动员（4月）。召开启动会…); 0 for none. */
export function stageLength(words: string): number {
  // 第三阶段（11月）：检查验收。 names its time, and then what is done.
  const sign = /[)）]\s?[：:]/u.exec(words.slice(0, LONGEST_HEADING))
  const end =
    sign === null
      ? (words.slice(0, LONGEST_HEADING).search(/。/u) + 1 || words.length + 1) - 1
      : sign.index + sign[0].length - 1
  const head = words.slice(0, end)
  return isStage(head) && !/[；;，,]/u.test(head) ? Math.min(end + 1, words.length) : 0
}

/** Whether a line is a row of a table whose time stands behind the task. */
export const readsBehind = (words: string, columns: readonly ColumnRole[]): boolean =>
  whenOf(cellInColumn(words, columns, 'month') ?? '') !== null

/** A column of people that a copy took apart has its name on a line of its own. */
const PEOPLE_COLUMN =
  /^(?:persons?|people|owners?|responsible(?: person)?|who|负责人|责任人|责任单位|责任部门)$/iu
/** Whether a table of this text had a column of people, whose cells stand on lines of their own. */
export const namesPeople = (lines: readonly Line[]): boolean =>
  lines.some(({ words }) => words.length <= 20 && PEOPLE_COLUMN.test(toSimplified(words)))

const ROLES =
  /^(?:(?:vice|co|executive|sub|past|chairs?|chairperson|committees?|board|members?|representatives?|secretary|treasurer|officers?|liaisons?|presidents?|elect|directors?|coordinators?|staff|office|nominations?|evaluation|all|and|of|the|with|[A-Z]{2,6})(?:[\s/&,-]+|$))+$/iu

/** 活动：, 主要内容：: what stands below, and no task. */
const LABEL = /^(?:主要|具体|重点|本月|活动|工作){0,2}(?:活动|工作|内容|任务|安排|重点)[:：]$/u

/** 比赛项目：…, 奖励办法：…: the rules of a contest, behind the schedule that names it. */
export const isRule = (words: string): boolean =>
  /^(?:比赛|竞赛|参赛|报名|奖励|录取|评奖|奖项|计分|裁判)(?:项目|地点|办法|方法|规则|规程|对象|资格|人员|要求|时间|设置|安排)?\s?[:：]/u.test(
    toSimplified(words),
  )

/** Spring: what the next months are part of. */
const SEASON =
  /^(?:spring|summer|autumn|fall|winter|j-term|(?:term|semester) \d|第?[一二上下]个?学期)\s?[:：]?$/iu

/** A line under a month that is no task: a label, a page's number, signs alone, or in a table with people who does it. */
export const isNoTask = (words: string, namesPeople: boolean): boolean =>
  /^(?:\d{1,3}|[|｜/／—–-]+|第[一二三四五六七八九十\d]{1,3}[周週])$/u.test(words) ||
  LABEL.test(toSimplified(words)) ||
  HOLIDAY_LIST.test(toSimplified(words)) ||
  SEASON.test(words) ||
  (namesPeople && words.length <= 60 && ROLES.test(words))

/** A line of a list of months as an item, and what it counts in brackets as text; nothing for a line without a time. */
function listedItem(line: Line, number: TypedNumber): NewBlock[] {
  const { lead, words } = line
  const { text } = number
  const { length } = text
  const isDated = monthPhrases(words.slice(length, length + 30))[0]?.start === 0
  const inner = isDated ? words.length : (words.search(/[（(]1[)）]/u) + 1 || words.length + 1) - 1
  if (!isDated && festivalMonth(words) === null) return []
  // 9、9月份庆祝教师节：（1）表彰新秀；（2）看望老教师。
  if (isDated && /[:：]\s?[（(]1[)）]/u.test(words)) return datedItems(line, number)
  const item = undatedItem(lead, text, words.slice(length, inner))
  return inner < words.length ? [item, { kind: 'paragraph', lead: '', text: words.slice(inner) }] : [item]
}

/** The items of a line of such a list, which may hold several (3、6月…；4、10月…). */
export function listedItems(line: Line, number: TypedNumber): NewBlock[] {
  const each = splitTasks(line.words).map((words, index) => {
    const own = typedNumber(words)
    return own === null ? [] : listedItem({ ...line, lead: index === 0 ? line.lead : '', words }, own)
  })
  return each.every((items) => items.length > 0) ? each.flat() : listedItem(line, number)
}

/** The tasks of a line of a schedule without month headings that begins with its own date; none for any other. */
export function datedItems({ lead, words }: Line, number: TypedNumber | null): NewBlock[] {
  const text = words.slice(number?.text.length ?? 0)
  const [phrase] = monthPhrases(text.slice(0, 40))
  if (phrase?.start !== 0 || phrase.end >= text.length - 1 || isDatedAgain(text)) return []
  const [first = '', ...more] = splitTasks(text)
  return [
    undatedItem(lead, number?.text ?? '', first),
    ...more.map((task) => {
      const own = typedNumber(task)?.text ?? ''
      return { ...undatedItem('', own, task.slice(own.length)), months: phrase.months }
    }),
  ]
}

/** 4月份的文化节由我们负责。节目要新颖。, 3月份召开大会。公开栏每月更新。: running text, of which only a sentence has its month. */
const isProse = (words: string): boolean => /^.{1,8}月份?(?![：:、，,\s])[^。]*。./u.test(words)

/** 9月 无: a month without tasks. */
export const isNothing = (words: string): boolean =>
  /^(?:暂?无|暫?無|\/|[—–-]+|none|nil)[。.]?$/iu.test(words.trim())

/** 三月份，我们谈了两次，写进了合同: what came about. */
const CAME = /(?<![为除到得])了(?=[\p{Script=Han}\d])/gu
const tells = (words: string): boolean => (words.match(CAME)?.length ?? 0) > 1

/** Whether a line that begins with its month is running text: dated again, told as done, or, where it stands free, of several sentences. */
export const readsAsProse = (words: string, isFree: boolean): boolean =>
  isDatedAgain(words) ||
  isPastReport(words, 1) ||
  tellsOfHalf(words) ||
  (isFree && (isProse(words) || tells(words)))
