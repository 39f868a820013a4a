/** Finds the title and the headings. A false heading is worse than a missed one. */
import { tailsIn } from '#shared/plan/fields/fields.ts'
import { typedNumber, type TypedNumber } from '#shared/plan/numbering/numbering.ts'
import type { SectionKind } from '#shared/plan/plan.ts'
import { isCollectionTitle, cleanedTitle } from '../front/front.ts'
import { isAddressee, isNoticeTitle } from '../front/notice.ts'
import { isGoalsTitle, isStage, isTitle, sectionKind } from '../front/sections.ts'
import { headerColumns, spacedColumns } from '../phrases/columnNames.ts'
import { type SourceLine, TABLE } from '../text/lines.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { datesIn } from '../phrases/dates.ts'
import { leadingMonth, monthHeadingOf } from '../phrases/monthHeadings.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { endsMidSentence } from '../repairs/wrappedLines.ts'
import { statesWork } from './lineKinds.ts'

/** The title is within this many lines, and before the first month heading. */
const TITLE_SEARCH_LINES = 14
const HALF_YEAR = 6
/** Punctuation, or a web page's metadata (作者, 首页). */
const NOT_IN_TITLE = /[，,。；;：:|]|\d{4}-\d|作者|来源|发布|时间|您的位置|首页/u

const couldBeTitle = ({ text }: SourceLine): boolean =>
  text.length >= 6 &&
  text.length <= 30 &&
  !/^[•·●○–—-]\s/u.test(text) &&
  !NOT_IN_TITLE.test(toSimplified(text)) &&
  typedNumber(text) === null &&
  monthHeadingOf(text) === null &&
  !isScheduleHeading(text)

const isTooShortForTitle = (text: string): boolean =>
  /\p{Script=Han}/u.test(text) ? text.length <= 6 : text.split(' ').length <= 2

/** Chess club 2027, 城南小学工会全年活动: as a text's first line, that is its title. */
const namesYearOrBody = (text: string): boolean =>
  text.length <= (/\p{Script=Han}/u.test(text) ? 30 : 80) &&
  /\p{L}.*\b20\d\d\b|^20\d\d\b.{4}|..工[会會].*[年期]|^[明今新].{0,4}工[会會]|\b(?:y(?:ea)?r|plans?|2\d[/-]\d\d$)\b/iu.test(
    text,
  ) &&
  !/[，。；;|\t]|[.:：]$|^\P{L} |\d{4}[-/.]\d\d?[-/.]|^.{1,8}[:：]/u.test(text) &&
  typedNumber(text) === null &&
  datesIn(text).length === 0 &&
  standardHeadingLength(text) === 0 &&
  !statesWork(text, false)

/** The index of the title, or -1: a line like …计划, else a notice's, else the last short line before the body. */
export function titleIndex(lines: readonly SourceLine[]): number {
  const month = lines.findIndex(({ text }, index) => {
    const heading = monthHeadingOf(text)
    // 下半年工会工作计划 is the title, not a month heading.
    return (
      heading?.length === text.length &&
      !(index === 0 && heading.months.length === HALF_YEAR && isTitle(text))
    )
  })
  const first = lines.slice(0, month < 0 ? TITLE_SEARCH_LINES : Math.min(month, TITLE_SEARCH_LINES))
  // Once the body has started, a name above a table is its caption.
  const opening = first.findIndex(({ text }) => /^一、|。$/u.test(text))
  const caption = first.findIndex(({ text }, at) => lines[at + 1]?.text === TABLE || /^表\s?\d/u.test(text))
  if (opening >= 0 && caption > opening) first.splice(caption)
  const titles = first.flatMap(({ text }, index) =>
    typedNumber(cleanedTitle(text)) === null && isTitle(text) && !isScheduleHeading(text) ? [index] : [],
  )
  // 老年协会计划【汇编3篇】 / … / 老年协会活动计划【第一篇】: prefer the plan's title to the collection's.
  const title = titles.find((index) => !isCollectionTitle(first[index]?.text ?? '')) ?? titles[0]
  // Chess club 2027 / … / Monthly plan: the later line is a section.
  const hasOwnTitle = namesYearOrBody(first[0]?.text ?? '')
  if (title !== undefined)
    return hasOwnTitle && title > 1 && isTooShortForTitle(first[title]?.text ?? '') ? 0 : title
  const goals = first.slice(0, 2).findIndex(({ text }) => isGoalsTitle(text))
  if (goals >= 0) return goals
  const notice = first.findIndex(
    (line, index) =>
      isNoticeTitle(cleanedTitle(line.text)) ||
      (couldBeTitle(line) && isAddressee(first[index + 1]?.text ?? '')),
  )
  if (notice >= 0) return notice
  const body = first.findIndex(({ text }) => text.length > 40)
  const beforeBody = first.slice(0, Math.max(0, Math.min(body, 3)))
  if (beforeBody.length > 0 && beforeBody.every(couldBeTitle))
    return hasOwnTitle && /^\w/u.test(first[0]?.text ?? '') ? 0 : beforeBody.length - 1
  return hasOwnTitle ? 0 : -1
}

/** Whether a plan's first line is its title, and not the heading of a section, such as 活动安排 or Monthly plan. */
export const isOwnTitle = (text: string): boolean =>
  titleIndex([{ lead: '', text, sourceLine: 0 }]) === 0 && !isTooShortForTitle(text)

const SENTENCE_END = /[。；;！!？?：:.)）”"』」】]$/u

/**
 * 利用五 / 一、五四等节日…: whether a line that looks numbered is the rest of a wrapped sentence. A missing
 * full stop above it is not enough if the number is the expected one, or is in brackets.
 */
export function continuesSentence(
  above: string,
  { level, value }: TypedNumber,
  expected: number,
  text: string,
): boolean {
  if (above === '' || level === 3 || isTitle(above) || cleanedTitle(above) === '') return false
  if (endsMidSentence(above)) return true
  // 7. 出版专刊 / 二、活动安排：, in an excerpt.
  if (typedNumber(above) !== null && /^.{4,20}[:：]$/u.test(text)) return false
  return level === 1 && value !== expected && above.length > 14 && !SENTENCE_END.test(above)
}

/** The longest heading that is a whole line without punctuation. */
const MAX_UNPUNCTUATED = 80
/** The longest first sentence that counts as a run-in heading, and the same if its number is part of a series. */
const MAX_RUN_IN = 70
const MAX_EXPECTED_RUN_IN = 150

const SECTION_NOUNS = words`思想 思路 目标 原则 要求 任务 重点 措施`
/** 二、推进门禁改造 根据业主大会的决议，…; 一、指导思想 坚持…: a run-in heading that ends at a space. */
const HEADING_BEFORE_SPACE = pattern`
  ^\s?(?:\p{Script=Han}{6,24}|\p{Script=Han}{2}${SECTION_NOUNS})(?=\s+\p{Script=Han})`
/** A label and a colon, followed by enough text to be a body. The colon of 8:00 does not count. */
const HEADING_BEFORE_COLON = /^(?:[^：:]|[：:](?=\d\d)){1,24}[：:](?!\d\d).{13,}$/u
const RUN_IN_END = /[。；;]|[：:](?!\d\d)|(?<=\p{Script=Han})\.(?=\p{Script=Han}|\s*$)/u

/** The length of a numbered line's heading: the whole line, or up to its first sentence or colon; 0 for none. */
export function headingLength(text: string, number: TypedNumber, isExpected = false): number {
  const skip = number.text.length
  if (text.length <= skip) return 0
  // 接待日（时间：3月；负责人：林雪）: a label's colon ends no heading.
  const [tail] = tailsIn(text)
  if (tail?.isBracketed && fitsDeepHeading(text.slice(skip, tail.start)))
    return tail.end + Number(/[。：:]/u.test(text.charAt(tail.end)))
  const hasBody = text.length > 24 && /[，。]/u.test(text)
  const beforeSpace = hasBody ? HEADING_BEFORE_SPACE.exec(text.slice(skip)) : null
  if (beforeSpace !== null) return skip + beforeSpace[0].length
  if (text.length <= 40 && !/。./u.test(text))
    return HEADING_BEFORE_COLON.test(text) ? text.search(/[：:](?!\d\d)/u) + 1 : text.length
  // Searching after the number skips the dot of 一.加强学习.
  const found = text.slice(skip).search(RUN_IN_END)
  const end = found < 0 ? found : skip + found
  if (end < 0 && number.level < 3 && text.length <= MAX_UNPUNCTUATED) return text.length
  const max = isExpected ? MAX_EXPECTED_RUN_IN : MAX_RUN_IN
  return end > 0 && end <= max && text[end] !== '；' && text[end] !== ';' ? end + 1 : 0
}

/** A longer line is a paragraph, even if the document styles it as a heading. */
export const MAX_HEADING_LENGTH = 60
/** The longest heading with a list-style number (1、). */
const MAX_DEEP_HEADING = 24
const NAMED_KINDS = new Set<SectionKind>(['guiding', 'principles', 'goals', 'schedule', 'budget'])

export const fitsDeepHeading = (text: string): boolean =>
  text.length <= MAX_DEEP_HEADING && !/[。；;，,：:]/u.test(text)

/** 2、工作目标; 1.宣传阶段（3月）: whether the text after a list-style number names a section or a stage. */
export const isDeepHeading = (text: string): boolean =>
  (isStage(text) ||
    (text.length <= MAX_DEEP_HEADING && NAMED_KINDS.has(sectionKind(text)) && datesIn(text).length === 0)) &&
  // 1、九月份 委员竞选 is a task.
  leadingMonth(text, true) === null &&
  !/[。；;，,]/u.test(text)

/** 第一阶段：动员（4月）。召开启动会…: the length of an unnumbered stage heading; 0 for none. */
export function stageHeadingLength(text: string): number {
  // 第三阶段（11月）：检查验收。: a colon after the date ends the heading.
  const colon = /[)）]\s?[：:]/u.exec(text.slice(0, MAX_HEADING_LENGTH))
  const end =
    colon === null
      ? (text.slice(0, MAX_HEADING_LENGTH).search(/。/u) + 1 || text.length + 1) - 1
      : colon.index + colon[0].length - 1
  const heading = text.slice(0, end)
  return isStage(heading) && !/[；;，,]/u.test(heading) ? Math.min(end + 1, text.length) : 0
}

const SCHEDULE_NOUNS = words`安排 附件? 附表 计划表 时间表 进度表 要点 节点 日程 行事[历曆] 活动表 一览表`
const SCHEDULE_SCOPES = words`全年 各月 每月 具体 月度 本学期 时间 主要 工作 活动 日程 月份?`
const SCHEDULE_HEADING = oneOf(
  /^附(?:件|表)?\s?\d?[:：]/u, // 附件1：…
  /^附\p{Script=Han}{3,14}[:：]$/u, // 附每月教育主题：
  pattern`${SCHEDULE_NOUNS}(?:如下)?\s?[:：]$`, // 活动安排如下：
  pattern`^${SCHEDULE_SCOPES}[^，。；]{0,12}(?:安排|日程|要点|节点)(?:表|如下)?\s?[:：]?$`, // 全年主要工作安排
)
/** 为做好工作，现将活动安排如下： is a sentence, and a line with a bullet is a list entry. */
const SENTENCE_OR_BULLET = /[，,].*(?:如下|以下)|^现将|^[-–—•·●]/u
const ENGLISH_SCHEDULE_NOUNS = words`arrangements? schedule calendar timetable timeline activities`
/** Main work arrangements for the year: */
const ENGLISH_SCHEDULE_HEADING = withFlags(
  'i',
  pattern`^(?:[A-Za-z’'-]+ ){0,4}${ENGLISH_SCHEDULE_NOUNS}(?: (?:for|of|in|by) [a-z\d ]{3,24})?:$`,
)

/** An unnumbered line whose wording introduces a schedule. */
const isScheduleHeading = (text: string): boolean =>
  text.length <= MAX_HEADING_LENGTH &&
  (ENGLISH_SCHEDULE_HEADING.test(text) ||
    (text.length <= 40 &&
      SCHEDULE_HEADING.test(toSimplified(text)) &&
      !SENTENCE_OR_BULLET.test(toSimplified(text)) &&
      sectionKind(text) === 'schedule'))

/** 2026年安全工作行事历, right above a first month or a table header: a schedule's own title. */
const isScheduleTitle = (text: string, next: SourceLine = { lead: '', text: '', sourceLine: -1 }): boolean =>
  /\p{Script=Han}/u.test(text) &&
  isTitle(text) &&
  sectionKind(text) === 'schedule' &&
  (next.isSideCell === true ||
    monthHeadingOf(next.text) !== null ||
    (headerColumns(next.text) ?? spacedColumns(next.text)) !== null)

const GOAL_NOUNS = words`goals objectives targets aims`
const AFTER_GOAL_NOUN = words`for of this may might will include are set \d`
/** Goals for 2026:, Association goals might include: */
const ENGLISH_GOALS_HEADING = withFlags(
  'i',
  pattern`^(?!\w+ing )(?:[A-Za-z]+ ){0,3}${GOAL_NOUNS}(?: ${AFTER_GOAL_NOUN}[a-z0-9 ]{0,24})?\s?:?$`,
)
/** Targets for the year is a heading even under a month, where Set goals for the year is a task. */
const STARTS_WITH_GOALS = withFlags('i', pattern`^(?:(?:our|main|key|annual) )?${GOAL_NOUNS}\b`)

/** 有关要求： after the months. */
const CLOSING_HEADING =
  /^(?:(?:有关|相关|几点|工作|活动|具体)要求|(?:有关|相关|注意)事项|(?:有关|几点)说明)\s?[:：]?$/u
/** 附：2025年基础数据 */
const APPENDIX_HEADING = /^附(?:件|表|录)?\s?\d?\s?[:：]\s?[^，,。；;：:]{2,20}$/u
const startsListOrParagraph = (text: string): boolean =>
  typedNumber(text)?.value === 1 || /^.{16,}。/u.test(text)

/** Whether a whole unnumbered line is a heading, even under an open month. A repeated title is not. */
export const isWholeLineHeading = (
  text: string,
  next: SourceLine | undefined,
  title: string | undefined,
): boolean =>
  isScheduleHeading(text) ||
  (ENGLISH_GOALS_HEADING.test(text) && STARTS_WITH_GOALS.test(text)) ||
  APPENDIX_HEADING.test(text) ||
  (CLOSING_HEADING.test(text) && startsListOrParagraph(next?.text ?? '')) ||
  (text !== title && isScheduleTitle(text, next))

const SECTION_QUALIFIERS = words`总体 工作 主要 基本 年度 具体 重点 保障 奋斗 活动 本学期`
const SECTION_NAMES = words`指导思想 目标任务 目标 任务 原则 思路 要求 措施 举措 重点工作 工作重点 工作安排 活动安排`
const STANDARD_NAMES = [
  pattern`${SECTION_QUALIFIERS}?${SECTION_NAMES}`,
  // 主要工作, only alone on its line.
  /(?:主要|具体|重点)(?:工作|活动)(?=\s*[:：]?\s*$)/u,
  // 活动预算：, only alone on its line and with a colon.
  /(?:活动|工作|项目|经费|培训|比赛)(?:内容|预算|流程|保障|(?:效果)?评估)(?=\s*[:：]\s*$)/u,
]
/** Target: 40 members, in the singular, is one goal, and the lines below it may be anything. */
const STANDARD_HEADING = oneOf(
  pattern`^[【[]?${STANDARD_NAMES}[】\]]?\s*(?:[:：]\s*|$)`,
  /^(?:[Tt]arget|[Gg]oal|[Oo]bjective)s\s*:\s*/u,
)
const ENGLISH_STANDARD_NAMES = [
  /guiding (?:idea|thought|principle)s?|principles/u,
  /(?:(?:main|key|our) )?(?:measures|priorities)/u,
  /(?:(?:monthly|annual|activity|work) )?(?:schedule|calendar|timeline|timetable)/u,
  /budget|finances/u,
]
const ENGLISH_STANDARD_HEADING = withFlags('i', pattern`^${ENGLISH_STANDARD_NAMES}\s?:?$`)

/** 指导思想：以…: the length of a standard section name that starts an unnumbered line; 0 for none. */
export function standardHeadingLength(text: string): number {
  if (ENGLISH_GOALS_HEADING.test(text) || ENGLISH_STANDARD_HEADING.test(text)) return text.length
  return STANDARD_HEADING.exec(toSimplified(text))?.[0].length ?? 0
}

/** 五、类型 … 五、对象: the longest heading that may repeat the previous number. */
const MAX_REPEATED_HEADING = 12

/** Tracks the current number and the numbering style of each level. */
export class NumberTracker {
  /** The first number of each level, as written. */
  readonly samples = new Map<number, string>()
  private readonly last = [0, 0, 0, 0, 0]

  expected(level: number): number {
    return (this.last[level] ?? 0) + 1
  }

  /** Whether a heading's number restarts, continues, skips one, repeats one, or is the first of an excerpt. A standard section may have any. */
  isPlausible({ level, value }: TypedNumber, heading: string): boolean {
    const expected = this.expected(level)
    const isRepeat = level === 1 && value === expected - 1 && heading.length <= MAX_REPEATED_HEADING
    const startsExcerpt = expected === 1 && heading.length <= 30
    const isStandard =
      level === 1 && heading.length <= MAX_REPEATED_HEADING && NAMED_KINDS.has(sectionKind(heading))
    return (
      isStandard || value === 1 || value === expected || value === expected + 1 || isRepeat || startsExcerpt
    )
  }

  record({ level, value, text }: TypedNumber): void {
    this.last[level] = value
    this.last.fill(0, level + 1)
    if (!this.samples.has(level)) this.samples.set(level, text)
  }
}
