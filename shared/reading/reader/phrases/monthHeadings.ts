/** Recognises a month at the start of a line, as a heading or as the date of its tasks. */
import type { Part } from '#shared/plan/plan.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { type MonthPhrase, monthPhrases } from './dates.ts'
import { POSSESSIVE } from './english.ts'
import { DECORATIONS, namedPeriodAt } from './quarters.ts'
import { toSimplified } from '../text/toSimplified.ts'

const HEADING_PREFIX = pattern`^[${DECORATIONS}\s]*(?:[次翌来明]年)?$`
/** The optional words after the month of a heading: 三月份的主要工作安排如下（暂定）. */
const HEADING_WORDS = pattern`
  的?${words`主要 重点 具体 工会`}?${words`工作 活动 活動`}?${words`安排 重点 要点 计划 内容 任务 主题 主題`}?
  (?:如下)?(?:[（(][^（）()]{1,14}[)）])?`
const HEADING_SEPARATOR = oneOf(
  /(?:的\p{Script=Han}{0,6}(?:工作|活动|活動|安排|计划|任务))?\s*[：:]/u,
  /[、,，.．|｜]|[–—]{2}|[-–—](?=\s)|$|\s+/u,
  // 【三月】1、…
  /(?<=^】)(?=\d{1,2}[、.．])/u,
)
const HEADING_END = pattern`^[】\])）”"]?${HEADING_WORDS}\s*${HEADING_SEPARATOR}\s*`
/** What may follow the month of an English heading: July (school office closed), March, Board Meeting:. */
const ENGLISH_HEADING = /^(?:\s?\([^()]{1,60}\)|,\s[^.:;]{1,50}(?=:))?\s?[:–—-]?$/u

export type ParsedMonthHeading = { length: number; months: number[]; part: Part | null }

/**
 * The month phrase that starts a line of running text (一月份召开会议), or null. Outside a schedule it needs 份,
 * which tells it from a date; inside one 3月组织春游 is enough.
 */
export function leadingMonth(line: string, isInSchedule: boolean): ParsedMonthHeading | null {
  const [first] = monthPhrases(line.slice(0, 40))
  if (first === undefined || first.start !== 0 || first.time !== null || first.end === line.length)
    return null
  if (POSSESSIVE.test(line.slice(first.end))) return null
  const phrase = line.slice(0, first.end)
  const separator =
    /^(?:前后|左右|[期之]?[间間](?![接隔断歇])|之?前(?![往期后台沿]))?[：:，,、\s]*/u.exec(
      line.slice(first.end),
    )?.[0].length ?? 0
  return isInSchedule || phrase.endsWith('份')
    ? { length: first.end + separator, months: first.months, part: first.part }
    : null
}

/** A fast test for the first character of a month, a quarter or an English word. Most lines fail it. */
const HEADING_START = pattern`
  ^[${DECORATIONS}–—\s-]*[\dA-Za-z０-９次翌来明〇零一二三四五六七八九十元第暑寒上下×~～]`

/** A day (3月5日) cannot be a month heading; a range of thirds (4月下旬—5月上旬) can. */
const hasDay = ({ time }: MonthPhrase): boolean =>
  time !== null && (!time.includes('月') || /[日号號]/u.test(time))

/** A school week with its dates, alone on the line: 第3周（3月3日—3月7日）. */
const WEEK_HEADING = /^第?[一二三四五六七八九十\d]{1,3}[周週]\s?[（(][^（）()]{4,24}[)）]\s?[：:]?$/u

/** The month heading that starts a line (三月份：, 四月下旬, 9月, 第一季度：); null if the text runs on. */
export function monthHeadingOf(line: string): ParsedMonthHeading | null {
  if (!HEADING_START.test(line)) return null
  const head = line.slice(0, 60)
  const phrases = monthPhrases(head)
  if (phrases.length > 0 && WEEK_HEADING.test(line))
    return { length: line.length, months: [...new Set(phrases.flatMap(({ months }) => months))], part: null }
  const [first] = phrases
  if (
    first !== undefined &&
    ENGLISH_START.test(line.slice(0, first.start + 1)) &&
    isEnglishHeading(line, first)
  )
    return { length: line.length, months: first.months, part: first.part }
  if (first?.end === line.length && first.time === null && TASKS_FOR.test(line.slice(0, first.start)))
    return { length: line.length, months: first.months, part: first.part }
  const startsWithMonth =
    first !== undefined && !hasDay(first) && HEADING_PREFIX.test(head.slice(0, first.start))
  const heading = startsWithMonth ? first : namedPeriodAt(head)
  if (heading === null) return null
  const separator = HEADING_END.exec(toSimplified(line.slice(heading.end)))
  if (separator === null) return null
  return { length: heading.end + separator[0].length, months: heading.months, part: heading.part }
}

/** July, and — JULY. */
const ENGLISH_START = /^(?:[–—-]+\s)?[A-Z]$/u

const TASK_NOUNS = words`tasks? activities events things actions? what checklist`
/** Tasks for September, What to do in March. */
const TASKS_FOR = withFlags(
  'i',
  pattern`^(?:key |main |monthly )?${TASK_NOUNS}\b[\w -]{0,20} (?:for|in|during|of) $`,
)

/** A date with a day is a heading only before a colon. */
const isEnglishHeading = (line: string, { end, time }: MonthPhrase): boolean =>
  ENGLISH_HEADING.test(line.slice(end)) && (time === null || line.endsWith(':'))
