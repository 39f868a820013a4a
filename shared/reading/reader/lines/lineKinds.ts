/** Tells tasks from the other lines in and around a schedule. */
import { fieldsIn, isFieldLine } from '#shared/plan/fields/fields.ts'
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { isStage, isTimeHeading } from '../front/sections.ts'
import { isIssuer } from '../front/signature.ts'
import { goalsIn } from '../goals/goals.ts'
import { readItemBlock } from '../items/itemBlock.ts'
import { type NewBlock, undatedItem } from '../items/monthRun.ts'
import { itemsInProse } from '../items/prose.ts'
import { splitTasks } from '../items/schedule.ts'
import { HOLIDAY_LIST, isPastReport } from '../items/tense.ts'
import { recapLength } from '../phrases/recap.ts'
import type { SourceLine } from '../text/lines.ts'
import { matchesAny, patternRule, type NamedRule } from '../text/namedRule.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { datesIn, monthPhrases } from '../phrases/dates.ts'
import { deadlineOf, isDeadlineOnly } from '../phrases/deadlines.ts'
import { timesIn } from '../phrases/times.ts'
import { festivalMonth, leadingFestivalMonths } from '../phrases/festivals.ts'
import { figuresIn } from '../values/figures.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { isOpenAnswer } from '../values/open.ts'
import { ENGLISH_OFFICES } from '../values/people.ts'
import { isAllYear } from '../values/time.ts'
import { whenOf } from '../phrases/when.ts'

/** (二)每季度末召开一次例会, 一、新建工会20家: a task or goal numbered like a heading. A stage is a heading. */
export const statesWork = (text: string, inGoals: boolean): boolean =>
  !isStage(text) && (goalsIn(text, inGoals).length > 0 || itemsInProse(text).length > 0)

const MAX_GOAL_LINE = 90
const IS_DEADLINE = /^(?:by|before)\b|前$/iu

/** 年底前建好一个书吧, Open a library by May: a result with one deadline, and no other time. */
export function isDueResult(text: string): boolean {
  const [time, other] = text.length > MAX_GOAL_LINE ? [] : timesIn(text)
  if (time === undefined || other !== undefined || /[。；;]./u.test(text)) return false
  const isDeadline =
    IS_DEADLINE.test(text.slice(time.start, time.end)) ||
    /\b(?:by|before) (?:the )?$/iu.test(text.slice(0, time.start))
  return isDeadline && deadlineOf(toSimplified(text)) !== null && !isDeadlineOnly(toSimplified(text))
}

/** 9月举行结对仪式 / 负责人：王芳: only an item block takes the fields below it, so a line of one dated task becomes one. */
export function isTaskAboveFields(text: string, next: SourceLine | undefined): boolean {
  if (next === undefined || !isFieldLine(next.text) || fieldsIn(text).length > 0 || /[。；;]./u.test(text))
    return false
  const [item, other] = itemsInProse(text)
  return (
    item !== undefined &&
    other === undefined &&
    item.months.length > 0 &&
    readItemBlock(text, { months: [], part: null }).months.join() === item.months.join()
  )
}

/** 11月下旬召开总结会，12月上报材料: a later clause of the first sentence has another date. */
function hasSecondDate(text: string): boolean {
  const [first, ...later] = monthPhrases(text)
  const end = text.search(/[。；;]/u)
  return later.some(
    ({ start, months }) =>
      (end < 0 || start <= end) &&
      months.join() !== first?.months.join() &&
      /[，,]\s?$/u.test(text.slice(Math.max(0, start - 2), start)),
  )
}

/** 上半年，工会完成了换届。总的看…: a review of a half-year. */
const HALF_YEAR_REVIEW = /^[上下]半年[，,][^。]*了[^。]*。./u
const isHalfYearReview = (text: string): boolean =>
  HALF_YEAR_REVIEW.test(text) || recapLength(toSimplified(text)) > 0

/** 4月份的文化节由我们负责。节目要新颖。: the month belongs to the first of several sentences only. */
const MONTH_IN_FIRST_SENTENCE = /^.{1,8}月份?(?![：:、，,\s])[^。]*。./u
/** 三月份，我们谈了两次，写进了合同: 了 as the mark of a completed action. */
const COMPLETED = /(?<![为除到得])了(?=[\p{Script=Han}\d])/gu

/** Whether a line that starts with a month is prose. Outside a schedule, weaker evidence is enough. */
export const readsAsProse = (text: string, isOutsideSchedule: boolean): boolean =>
  hasSecondDate(text) ||
  isPastReport(text, 1) ||
  isHalfYearReview(text) ||
  (isOutsideSchedule && (MONTH_IN_FIRST_SENTENCE.test(text) || (text.match(COMPLETED)?.length ?? 0) > 1))

/** 活动时间 labels the date of the whole event below it; the shorter 时间 is a column name. */
const MIN_TIME_LABEL = 4

/** The month heading after a line's number of `skip` characters, and the offset where its tasks start. */
export function leadingMonthHeading(
  text: string,
  skip: number,
  inSchedule: boolean,
  isListed: boolean,
  above: string,
): { months: number[]; end: number } | null {
  const heading = monthHeadingOf(text.slice(skip))
  if (heading === null || isHalfYearReview(text) || (above.length >= MIN_TIME_LABEL && isTimeHeading(above)))
    return null
  const end = skip + heading.length
  const rest = text.slice(end)
  const isDelimited = rest === '' || /[：:】]$/u.test(text.slice(0, end).trimEnd())
  const isHeading =
    !isPastReport(rest, 1) && (isDelimited || inSchedule || (isListed && typedNumber(rest) !== null))
  return isHeading ? { months: heading.months, end } : null
}

export const isHalfYear = (months: readonly number[]): boolean => months.length === 6

/** 上半年，车队工会新建驿站3个, in a plan for the second half-year: past work, not a month heading. */
export const isBeforePlan = (months: readonly number[], title = ''): boolean =>
  isHalfYear(months) && months[0] === 1 && title.includes('下半年')

const NO_TASKS =
  /^(?:暂?无|\/|[—–-]+|none|nil|no(?:thing)? [a-z]+|.{0,8}(?:不安?排|暂?无安排|不搞)(?:活动)?)[。.]?$/iu

/** 9月 无, "August: no meeting": whether the words after a month say that it has no tasks. */
export const hasNoTasks = (rest: string): boolean => NO_TASKS.test(toSimplified(rest))

const OWNER_COLUMN =
  /^(?:persons?|people|owners?|responsible(?: person)?|who|负责人|责任人|责任单位|责任部门)$/iu

/** Whether the text has an owner column's name on its own line, as a table copied cell by cell does. */
export const hasOwnerColumn = (lines: readonly Pick<SourceLine, 'text'>[]): boolean =>
  lines.some(({ text }) => text.length <= 20 && OWNER_COLUMN.test(toSimplified(text)))

const ROLE_WORDS = words`
  vice co executive sub past committees? board members? representatives? officers? liaisons? elect staff
  office nominations? evaluation all and of the with [A-Z]{2,6}`
/** Vice President and Treasurer: a cell of an owner column. */
export const ROLES_ONLY = withFlags('i', pattern`^(?:${[ROLE_WORDS, ENGLISH_OFFICES]}(?:[\s/&,-]+|$))+$`)

const CONTENT_LABEL = /^(?:主要|具体|重点|本月|活动|工作){0,2}(?:活动|工作|内容|任务|安排|重点)[:：]$/u
const SEASONS = /spring|summer|autumn|fall|winter/u
const TERMS = /j-term|(?:term|semester) \d|第?[一二上下]个?学期/u

/** Lines under a month that are not tasks and do not end the month. */
export const REMARKS: readonly NamedRule<string>[] = [
  patternRule('page number or separator', '12', /^(?:\d{1,3}|[|｜/／—–-]+)$/u),
  patternRule(
    'total',
    '经费合计：5万元',
    /^(?:(?:全年|本月)?(?:[经經][费費]|[预預]算)?[合总總小][计計]|全年(?:[经經][费費]|[预預]算))[:：]\s?[约約]?[\d.,]+[万萬]?元。?$/u,
  ),
  patternRule('school week', '第八周', /^第[一二三四五六七八九十\d]{1,3}[周週]$/u),
  { name: 'label', example: '主要内容：', matches: (text) => CONTENT_LABEL.test(toSimplified(text)) },
  {
    name: 'list of holidays',
    example: '重要节日：3月12日植树节',
    matches: (text) => HOLIDAY_LIST.test(toSimplified(text)),
  },
  patternRule('season or term', '第二学期', withFlags('i', pattern`^${[SEASONS, TERMS]}\s?[:：]?$`)),
]

const SEASON_LABEL = withFlags('i', pattern`^${SEASONS}$`)

/** Summer: …, 全年：…: the line has a time of its own, so it is no task of the month above it. */
export function hasMonthlessLabel(text: string): boolean {
  const label = /^[^:：]{2,20}(?=[:：]\s*\S)|^\p{Script=Han}{2}(?=\s)/u.exec(text)?.[0]
  return label !== undefined && (SEASON_LABEL.test(label) || isAllYear(label) || isOpenAnswer(label))
}

export const isRemark = (text: string, hasOwners: boolean): boolean =>
  matchesAny(REMARKS, text) || (hasOwners && text.length <= 60 && ROLES_ONLY.test(text))

const CONTEST_WORDS = words`比赛 竞赛 参赛 报名 奖励 录取 评奖 奖项 计分 裁判`
const RULE_WORDS = words`项目 地点 办法 方法 规则 规程 对象 资格 人员 要求 时间 设置 安排`
const CONTEST_RULE = pattern`^${CONTEST_WORDS}${RULE_WORDS}?\s?[:：]`

/** 比赛项目：…, 奖励办法：…: the rules of a contest, which follow the schedule that names it. */
export const isContestRule = (text: string): boolean => CONTEST_RULE.test(toSimplified(text))

/** — 2 —, 第 1 页 共 2 页, Page 1 of 2. */
const PAGE_FOOTER = withFlags(
  'i',
  pattern`^${[
    /[—–-]\s?\d{1,3}\s?[—–-]/u,
    /第\s?\d{1,3}\s?页(?:[\s，,/]*共\s?\d{1,3}\s?页)?/u,
    /page \d{1,3}(?: of \d{1,3})?/u,
  ]}$`,
)

/** The indexes of page footers and running headers. A running header repeats the first line. */
export function pageMarks(lines: readonly SourceLine[]): ReadonlySet<number> {
  const header = lines[0]?.text
  return new Set(
    lines.flatMap(({ text }, index) =>
      PAGE_FOOTER.test(text) || (index > 0 && text === header) ? [index] : [],
    ),
  )
}

const DATE_WITH_YEAR = /^(20\d\d[-./][-\d./—–~～至]{1,22})[：:\s]+(?=\p{L}|[“《])/u
const DATE_WITHOUT_YEAR = /^((\d{1,2})[./][-\d./—–~～至]{1,10})\s?[：:]\s*(?=\S)/u
/** After a list's own number, 3.18 is no outline number, so it needs no colon. */
const DATE_IN_LIST = /^(\d\d?[./]\d\d?(?:[-—–~～至]\d\d?)?)[日号]?[\s，,]*(?=[\p{Script=Han}“《（(])/u
/** 4.12-4.16 is a date even without a colon, unless a unit follows. */
export const DAY_RANGE =
  /^((\d\d?)[./]\d\d?[-—–~～至]{1,2}\d\d?[./]\d\d?)[：:\s]*(?![万千亿元米倍个名])(?=[\p{L}“《])/u
const WEEK_LABEL = /^第[-—~～至、一二三四五六七八九十\d]{1,7}[周週][：:\s]+\S/u

/** The sections N that have lines N.1 and N.2, which are then outline numbers rather than dates. */
export function outlineSections(lines: readonly SourceLine[]): ReadonlySet<string> {
  const labels = new Set(lines.flatMap(({ text }) => /^\d{1,2}\.[12](?!\d)/u.exec(text)?.[0] ?? []))
  const sections = [...labels].map((label) => label.slice(0, -2))
  return new Set(sections.filter((section) => labels.has(`${section}.1`) && labels.has(`${section}.2`)))
}

/** The numeric date before a task (2027-04, 4.9：), with its length up to the task. */
export function dateLabel(
  line: string,
  outline: ReadonlySet<string>,
  isNumbered: boolean,
): { months: readonly number[]; length: number } | null {
  const text = narrow(line)
  const listed = isNumbered ? DATE_IN_LIST.exec(text) : null
  // 2.5公里健步走 starts with a figure.
  const isFigure = listed !== null && /\d$/u.test(listed[0]) && figuresIn(toSimplified(text))[0]?.start === 0
  const [label, date = '', section = ''] =
    DATE_WITH_YEAR.exec(text) ??
    DATE_WITHOUT_YEAR.exec(text) ??
    DAY_RANGE.exec(text) ??
    (isFigure ? null : listed) ??
    []
  if (label === undefined || outline.has(section) || isIssuer(text.slice(label.length))) return null
  const months = whenOf(date)?.months ?? []
  return months.length === 0 ? null : { months, length: label.length }
}

/** The months of a task that starts with a festival; empty for a school week, and null for other lines. */
export const occasionMonths = (line: string): number[] | null =>
  WEEK_LABEL.test(narrow(line)) && itemsInProse(line).length === 0 ? [] : leadingFestivalMonths(line)

/** One entry of a month list as an item; empty if it has no date. A festival's （1）（2） sub-list stays prose. */
function listedItem(line: SourceLine, number: TypedNumber): NewBlock[] {
  const { lead, text } = line
  const { length } = number.text
  const isDated = datesIn(text.slice(length, length + 30))[0]?.start === 0
  const subList = isDated ? text.length : (text.search(/[（(]1[)）]/u) + 1 || text.length + 1) - 1
  if (!isDated && festivalMonth(text) === null) return []
  // 9、9月份庆祝教师节：（1）表彰新秀；（2）看望老教师。
  if (isDated && /[:：]\s?[（(]1[)）]/u.test(text)) return datedLineTasks(line, number)
  const item = undatedItem(lead, number.text, text.slice(length, subList))
  return subList < text.length ? [item, { kind: 'paragraph', lead: '', text: text.slice(subList) }] : [item]
}

/** The items on one line of a month list, which can hold several (3、6月…；4、10月…). */
export function listedItems(line: SourceLine, number: TypedNumber): NewBlock[] {
  const entries = splitTasks(line.text).map((text, index) => {
    const own = typedNumber(text)
    return own === null ? [] : listedItem({ ...line, lead: index === 0 ? line.lead : '', text }, own)
  })
  return entries.every((items) => items.length > 0) ? entries.flat() : listedItem(line, number)
}

/** The tasks of a line that starts with its own date, in a schedule without month headings. */
export function datedLineTasks(line: SourceLine, number: TypedNumber | null): NewBlock[] {
  const text = line.text.slice(number?.text.length ?? 0)
  const [phrase] = monthPhrases(text.slice(0, 40))
  if (phrase?.start !== 0 || phrase.end >= text.length - 1 || hasSecondDate(text)) return []
  const [first = '', ...more] = splitTasks(text)
  return [
    undatedItem(line.lead, number?.text ?? '', first),
    ...more.map((task) => {
      const prefix = typedNumber(task)?.text ?? ''
      return { ...undatedItem('', prefix, task.slice(prefix.length)), months: phrase.months }
    }),
  ]
}
