import { typedNumber, type TypedNumber } from '../../plan/numbering.ts'
import { isCutOff } from '../repairs/cutOff.ts'
import { monthHeadingOf } from '../phrases/dates.ts'
import { englishDate } from '../phrases/english.ts'
import { isCollectionTitle, titleOf } from '../front/front.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import type { Line } from '../lines.ts'
import { routineHeadingOf } from '../items/routine.ts'
import { isTitle, sectionKind } from '../front/sections.ts'
import { headerColumns, spacedColumns } from '../items/tables.ts'

/** Which lines of a source are its title and its headings. A false heading is worse than a missed one. */

const SENTENCE_END = /[。；;！!？?：:.)）”"』」】]$/u
const NO_NAME = /[，,。；;：:|]|\d{4}-\d|作者|来源|发布|时间|您的位置|首页/u

const isName = ({ words }: Line): boolean =>
  words.length >= 6 &&
  words.length <= 30 &&
  !/^[•·●○–—-]\s/u.test(words) &&
  !NO_NAME.test(toSimplified(words)) &&
  typedNumber(words) === null &&
  monthHeadingOf(words) === null &&
  !isPart(words)

/** 关于开展读书月活动的通知: the title of a plan that has no other. */
const NOTICE = /^关于[^，,。；;：:]{4,50}的(?:通知|公告|意见)$/u

/** A title stands within so many lines, and before the first month. */
const FIRST_LINES = 14

const HALF_YEAR = 6

/** Which of the first lines is the title: one that ends in 计划 or the like, else the last short one before the text begins; -1 for none. */
export function titleIndex(lines: readonly Line[]): number {
  const month = lines.findIndex(({ words }, index) => {
    const heading = monthHeadingOf(words)
    // 下半年工会工作计划 names the whole plan.
    return (
      heading?.length === words.length &&
      !(index === 0 && heading.months.length === HALF_YEAR && isTitle(words))
    )
  })
  const first = lines.slice(0, month < 0 ? FIRST_LINES : Math.min(month, FIRST_LINES))
  const titles = first.flatMap(({ words }, index) =>
    typedNumber(titleOf(words)) === null && isTitle(words) && !isPart(words) ? [index] : [],
  )
  // 老年协会计划【汇编3篇】 / … / 老年协会活动计划【第一篇】: a page's name is no plan's where one stands below it.
  const named = titles.find((index) => !isCollectionTitle(first[index]?.words ?? '')) ?? titles[0]
  if (named !== undefined) return named
  const notice = first.findIndex(({ words }) => NOTICE.test(toSimplified(words)))
  if (notice >= 0) return notice
  const body = first.findIndex(({ words }) => words.length > 40)
  const before = first.slice(0, Math.max(0, Math.min(body, 3)))
  return before.length > 0 && before.every(isName) ? before.length - 1 : -1
}

/**
 * Whether a numbered line is a piece of the sentence before it that a copy broke off. A line that merely lacks
 * its last sign is believed to end where the number is the one that is due, or stands in brackets.
 */
export function isBroken(before: string, { level, value }: TypedNumber, due: number, words: string): boolean {
  if (before === '' || level === 3 || isTitle(before) || titleOf(before) === '') return false
  if (isCutOff(before)) return true
  // 7. 出版专刊 / 二、活动安排：in an excerpt.
  if (typedNumber(before) !== null && /^.{4,20}[:：]$/u.test(words)) return false
  return level === 1 && value !== due && before.length > 14 && !SENTENCE_END.test(before)
}

/** A line without any sign that ends a sentence may be a heading up to this length. */
const LONGEST_ALONE = 80

/** 二、推进门禁改造 根据业主大会的决议，…; 一、指导思想 坚持…: only a space tells where the heading ends. */
const BEFORE_SPACE =
  /^\s?(?:\p{Script=Han}{6,24}|\p{Script=Han}{2}(?:思想|思路|目标|原则|要求|任务|重点|措施))(?=\s+\p{Script=Han})/u

/** The first sentence of a numbered paragraph is its heading up to this length, and a longer one where its number is the next. */
const LONGEST_RUN_IN = 70
const LONGEST_DUE = 120

/** Where a numbered line's heading ends: the whole line, up to its first sentence or colon, or 0 for none. */
export function headingLength(words: string, number: TypedNumber, isDue = false): number {
  if (words.length <= number.text.length) return 0
  const isText = words.length > 24 && /[，。]/u.test(words)
  const before = isText ? BEFORE_SPACE.exec(words.slice(number.text.length)) : null
  if (before !== null) return number.text.length + before[0].length
  if (words.length <= 40 && !/。./u.test(words))
    return /^(?:[^：:]|[：:](?=\d\d)){1,24}[：:](?!\d\d).{13,}$/u.test(words)
      ? words.search(/[：:](?!\d\d)/u) + 1
      : words.length
  // The point of 一.加强学习 is its number's.
  const own = number.text.length
  const behind = words
    .slice(own)
    .search(/[。；;]|[：:](?!\d\d)|(?<=\p{Script=Han})\.(?=\p{Script=Han}|\s*$)/u)
  const end = behind < 0 ? behind : own + behind
  if (end < 0 && number.level < 3 && words.length <= LONGEST_ALONE) return words.length
  return end > 0 && end <= (isDue ? LONGEST_DUE : LONGEST_RUN_IN) && words[end] !== '；' && words[end] !== ';'
    ? end + 1
    : 0
}

const KNOWN =
  /^[【[]?(?:(?:总体|工作|主要|基本|年度|具体|重点|保障|奋斗|活动|本学期)?(?:指导思想|目标任务|目标|任务|原则|思路|要求|措施|举措|重点工作|工作重点|工作安排|活动安排)|(?:主要|具体|重点)(?:工作|活动)(?=\s*[:：]?\s*$)|(?:活动|工作|项目|经费|培训|比赛)(?:内容|预算|流程|保障|(?:效果)?评估)(?=\s*[:：]\s*$))[】\]]?\s*(?:[:：]\s*|$)|^(?:[Tt]arget|[Gg]oal|[Oo]bjective)s?\s*:\s*/u
const PART =
  /^附(?:件|表)?\s?\d?[:：]|^附\p{Script=Han}{3,14}[:：]$|(?:安排|附件?|附表|计划表|时间表|进度表|要点|节点|日程|行事[历曆]|活动表|一览表)(?:如下)?\s?[:：]$|^(?:全年|各月|每月|具体|月度|本学期|时间|主要|工作|活动|日程|月份?)[^，。；]{0,12}(?:安排|日程|要点|节点)(?:表|如下)?\s?[:：]?$/u

/** 为做好工作，现将活动安排如下：: a sentence. */
const LEADS_UP = /[，,].*(?:如下|以下)|^现将|^[-–—•·●]/u

/** Main work arrangements for the year: */
const ENGLISH_PART =
  /^(?:[A-Za-z’'-]+ ){0,4}(?:arrangements?|schedule|calendar|timetable|timeline|activities)(?: (?:for|of|in|by) [a-z\d ]{3,24})?:$/iu
const LONGEST_PART = 60

/** An unnumbered line that heads a part: 附：…, 全年主要工作安排：. */
export const isPart = (words: string): boolean =>
  words.length <= LONGEST_PART &&
  (ENGLISH_PART.test(words) ||
    (words.length <= 40 &&
      PART.test(toSimplified(words)) &&
      !LEADS_UP.test(toSimplified(words)) &&
      sectionKind(words) === 'schedule'))

/** 2026年安全工作行事历 above its first month, or the header of its table: the part that is the schedule. */
const headsSchedule = (words: string, next: Line = { lead: '', words: '', at: -1 }): boolean =>
  /\p{Script=Han}/u.test(words) &&
  isTitle(words) &&
  sectionKind(words) === 'schedule' &&
  (next.isBeside === true ||
    monthHeadingOf(next.words) !== null ||
    (headerColumns(next.words) ?? spacedColumns(next.words)) !== null)

/** Goals for 2026:, Association goals might include: alone on the line. */
const ENGLISH_GOALS =
  /^(?!\w+ing )(?:[A-Za-z]+ ){0,3}(?:goals|objectives|targets|aims)(?: (?:for|of|this|may|might|will|include|are|set|\d)[a-z0-9 ]{0,24})?\s?:?$/iu

/** Guiding idea, Measures, Schedule: alone on the line. */
const ENGLISH_KNOWN =
  /^(?:guiding (?:idea|thought|principle)s?|principles|(?:(?:main|key|our) )?(?:measures|priorities)|(?:(?:monthly|annual|activity|work) )?(?:schedule|calendar|timeline|timetable)|budget|finances)\s?:?$/iu

/** Targets for the year: no task of the month above, as Set goals for the year is. */
const headsGoals = (words: string): boolean =>
  ENGLISH_GOALS.test(words) &&
  /^(?:(?:our|main|key|annual) )?(?:goals|objectives|targets|aims)\b/iu.test(words)

/** 有关要求： below the months, over a list that begins anew. */
const LAST_PART =
  /^(?:(?:有关|相关|几点|工作|活动|具体)要求|(?:有关|相关|注意)事项|(?:有关|几点)说明)\s?[:：]?$/u
/** 附：2025年基础数据, alone on its line. */
const APPENDIX = /^附(?:件|表|录)?\s?\d?\s?[:：]\s?[^，,。；;：:]{2,20}$/u
const headsLastPart = (words: string, next: Line | undefined): boolean =>
  APPENDIX.test(words) ||
  (LAST_PART.test(words) &&
    (typedNumber(next?.words ?? '')?.value === 1 || /^.{16,}。/u.test(next?.words ?? '')))

/** Whether an unnumbered line as a whole heads a part; the title that stands twice heads none. */
export const headsPart = (words: string, next: Line | undefined, title: string | undefined): boolean =>
  isPart(words) ||
  headsGoals(words) ||
  headsLastPart(words, next) ||
  (words !== title && headsSchedule(words, next))

/** Where an unnumbered heading that every plan knows ends (指导思想：以…, or alone on its line); 0 for none. */
export function knownHeadingLength(words: string): number {
  if (ENGLISH_GOALS.test(words) || ENGLISH_KNOWN.test(words)) return words.length
  const match = KNOWN.exec(toSimplified(words))
  return match === null ? 0 : match[0].length
}

const DATE_LINE =
  /^(?:(?:中华|中華)?(?:民国|民國))?(?:[二〇零○oOＯ一三四五六七八九xX×~～\d]{1,4})\s*年\s*[\d元一二三四五六七八九十xX×]{1,3}\s*月(?:\s*[\d一二三四五六七八九十xX×]{1,3}\s*[日号號])?(?:印发|印發|制定|制订|修订|通过|公布)?$|^20\d\d\s?[.．/-]\s?\d{1,2}\s?[.．/-]\s?\d{1,2}$/u
const SIGNATURE =
  /(?:委员会|工会|总工会|女[工职]委|退(?:教)?协|联合会|协会|教师会|理事会|家长会|学生会|业委会|管委会|居委会|团委|秘书处|学校|小学|中学|学院|幼儿园|医院|公司|集团|社区)$/u
/** 召开工会委员会, 走访市人民医院: what a task does with such a body, which no signature says. */
const DOES =
  /^(?:召开|召集|参加|参观|走访|慰问|看望|成立|组建|筹建|筹备|组织(?!部|委|处|科|办)|健全|完善|加强|协助|配合|支持|支援|联系|走进|深入|举行|举办|开展|选举|改选|改组|推选|推荐|迎接|创建|建立|建好|上报|表彰|评选|宣传|依托|对接|考察|调研|指导|发动)/u
/** 某校工会 2026年1月5日: on one line. */
const DATE_BEHIND = /\s+20\d\d\s?年[\d\s]{1,4}月(?:[\d\s]{1,4}日)?$/u

/** A name under the plan: no numbered line, no list's, and nobody's task. */
const isSignature = (words: string): boolean =>
  words.length <= 24 &&
  SIGNATURE.test(toSimplified(words).replace(/\s?[谨敬][启上]$/u, '')) &&
  typedNumber(words) === null &&
  !/^[•·●■◆▪○※☆★*]|[，,；;]/u.test(words) &&
  !DOES.test(words)

const CLOSING =
  /^(?:(?:确保|力争|争取|实现)(?:全年|今年|本年)|(?:常年|全年|平时|日常|长期|常规|例行|每月|每周|每季度|其[他它])(?:性?工作)?[：:]|(?:常年|全年|平时|日常|长期|经常)性?(?:工作|活动|事项)$|(?:目标|指标|targets?|goals?|objectives?|(?:every|each) (?:week|month|quarter|term|semester))\s?[:：]|(?:财政|财务|经费)?预算[：:]|(?:报名|咨询|联系)(?:电话|方式|人|地[址点])[：:]|总之|让我们|以上|综上|(?:备?[注註]|说明|注意事项)[:：]|在新的|上一篇|下一篇|(?:相关|推荐|更多|热门|精彩){1,2}(?:阅读|文章|范文|内容|链接|资料|[:：>]|$)|本文|责任编辑|【)|正在阅读/iu

/** 工作安排（表）.doc: what hangs on a web page. */
const FILE = /\.(?:docx?|xlsx?|pdf|rar|zip)$/iu

/** Whether a line ends a schedule: a date or name under the plan, a last word, or what a web page adds. */
export const endsSchedule = (words: string, next?: Line): boolean =>
  DATE_LINE.test(words) ||
  // 语文教研组 / 2026年2月10日: whoever it is.
  (DATE_LINE.test(next?.words ?? '') &&
    /^\p{Script=Han}{2,22}(?:[组部处室科办站队]|中心|车间)$/u.test(words) &&
    !DOES.test(words)) ||
  englishDate(words) !== null ||
  /^(?:approved|adopted|signed|prepared|issued) by\b/iu.test(words) ||
  isSignature(words.replace(DATE_BEHIND, '')) ||
  /(?:如下|规程|规则|须知|细则)\s?[:：]$|(?:以上|上述)(?:活动|安排|计划|工作).{0,12}(?:调整|变动|变更)/u.test(
    words,
  ) ||
  routineHeadingOf(words) !== null ||
  FILE.test(words) ||
  CLOSING.test(toSimplified(words.slice(0, 20)))

/** 五、类型 … 五、对象: a heading whose number was miscounted is short. */
const LONGEST_TWICE = 12

/** How far the numbers of a text have come, and in which style each level stands. */
export class Numbers {
  /** The first number of each level, as it stands. */
  readonly samples = new Map<number, string>()
  private readonly last = [0, 0, 0, 0, 0]

  /** The number that is due next at a level. */
  due(level: number): number {
    return (this.last[level] ?? 0) + 1
  }

  /** Whether a number goes on from the last one of its level, begins anew, or is the first of an excerpt. */
  isNext({ level, value }: TypedNumber, words: string): boolean {
    const due = this.due(level)
    const isTwice = level === 1 && value === due - 1 && words.length <= LONGEST_TWICE
    return value === 1 || value === due || value === due + 1 || isTwice || (due === 1 && words.length <= 30)
  }

  take({ level, value, text }: TypedNumber): void {
    this.last[level] = value
    this.last.fill(0, level + 1)
    if (!this.samples.has(level)) this.samples.set(level, text)
  }
}
