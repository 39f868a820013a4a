/** Finds which part of a dated sentence is the task. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { oneOf, pattern } from '../text/patterns.ts'
import { clausesOf, type Span, trimSpan } from '../text/clauses.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { YEAR_PARTS } from '../values/time/yearParts.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { timesIn } from '../phrases/times.ts'
import { withoutLeadingMonth } from './items.ts'
import { withoutOldDate } from './rescheduled.ts'
import { LEADING_BULLET } from './schedule.ts'

/** A clause with fewer characters besides its date names no task. */
export const MIN_TASK_LENGTH = 4
export const MAX_TASK_CLAUSES = 4
/** Later clauses can extend a task to this multiple of its length. */
const MAX_GROWTH = 2.3

/** a. 每月学习: a word processor's second list level. */
const LETTER_MARKER = /^[a-z][.．、)）]\s?(?=\p{Script=Han})/iu

/** The length of a line's number or bullet. */
export const markerLength = (line: string): number =>
  (typedNumber(line)?.text ?? (LEADING_BULLET.exec(line) ?? LETTER_MARKER.exec(line))?.[0] ?? '').length

const WEEK_NUMBER = /[一二三四五六七八九十\d]{1,3}/u
/** 第三周（3月3日—3月7日）：, 第四、五周：, 第八周：（4月中旬） */
export const SCHOOL_WEEK = pattern`
  ^第${WEEK_NUMBER}(?:[、,，至到—-]第?${WEEK_NUMBER})?[周週]
  (?:[（(][^（）()]{1,24}[)）])?(?:[:：]\s*|\s+)(?:[（(][^（）()]{1,16}[)）])?`
/** The 二是 of 二是五月中旬举办运动会. */
const ENUMERATOR = /^[一二三四五六七八九]是(?=[一二三四五六七八九十\d]{1,2}月)/u
/** 今年上半年，, 到年底前. Not 年终总结. Group 1 precedes the time. */
const LEADING_YEAR_PART = pattern`^([到至在于]?)(?:今年|本年)?(?![A-Za-z]|年终|岁末)${YEAR_PARTS.map(({ name }) => name)}`

function withoutYearPart(text: string): string {
  const [name, before] = LEADING_YEAR_PART.exec(text) ?? []
  if (name === undefined) return text
  const [time] = timesIn(text.slice(0, 60))
  return text.slice(time && time.start === before?.length ? time.end : name.length).replace(/^[，,]/u, '')
}

/** 调查摸底：2026年3月—4月 → 调查摸底 */
function withoutDateAfterColon(clause: string): string {
  const colon = clause.search(/[:：]/u)
  const [phrase] = colon < MIN_TASK_LENGTH ? [] : monthPhrases(clause.slice(colon + 1))
  return phrase?.start === 0 && colon + 1 + phrase.end === clause.length ? clause.slice(0, colon) : clause
}

/** A clause without its list marker and its leading or trailing time. */
export function withoutTime(clause: string): string {
  const text = clause.slice(markerLength(clause)).replace(SCHOOL_WEEK, '').replace(ENUMERATOR, '')
  return withoutYearPart(withoutLeadingMonth(withoutDateAfterColon(withoutOldDate(text))))
}

/** 结合法制宣传, 为了让大家相识: the occasion or reason; the task follows. */
const OCCASION =
  /^(?:我们|我会|工会)?将?(?:结合|围绕|按照|根据|针对|借助|依托|利用|通过|以|(?:所以)?为了?|在|由于|因为?|鉴于)/u
/** 工会和安全科一起, 由办公室牵头: who takes part; the task follows. */
const PARTICIPANTS = /(?:一起|一道|一同|共同)$|^由[^，,]{2,12}(?:牵头|负责|主办|承办|组织)$/u
/** A clause that is not part of the task before it. */
const AFTER_TASK = oneOf(
  // 慰问劳模，按时发放津贴: another task.
  /^(?:按[时月期]|及时|同时|另外|此外|继续|平时|日常)/u,
  /^每(?:[日天周月季年]|半[年月]|两[周月]|学期)|^\p{Script=Han}{2,8}(?:全年|年内)/u,
  // 举办运动会，设拔河等项目; 举办比武，前三名获得奖状: details or results.
  /^(?:设(?!立)|其中|包括|前[一二三四五六1-6]名|优胜|获奖|努力|力求|各\p{Script=Han}{1,6}(?:组队|派))/u,
)
/** 女会员的体检预约在10月底前完成: a clause this long that ends in 完成 is the whole task. */
const FINISH_BY = /^(?:[以之]?前)?完成$/u
const MIN_COMPLETE_TASK = 14

/**
 * The index after a task's last clause. The task starts at clause `first`, has its date in `dated`, and ends
 * before `limit`. It takes the clauses needed to name the work, then short ones that follow.
 */
export function taskEndClause(
  sentence: string,
  clauses: readonly Span[],
  [first, dated, limit]: readonly [number, number, number],
  timeEnd: number,
): number {
  const start = clauses[first]?.start ?? 0
  const lengthTo = (clause: number): number => (clauses[clause]?.end ?? start) - start
  let end = dated + 1
  if (lengthTo(dated) >= MIN_COMPLETE_TASK && FINISH_BY.test(sentence.slice(timeEnd, clauses[dated]?.end)))
    return end
  // “七一”前夕，召开支部大会; 4月结合法制宣传，组织讲座: the dated clause does not name the work.
  const namesWork = (clause: number): boolean => {
    const from = Math.max(clauses[clause]?.start ?? 0, timeEnd)
    const text = sentence.slice(from, clauses[clause]?.end).replace(/^[份，,、\s]+/u, '')
    return text.length >= MIN_TASK_LENGTH && !OCCASION.test(toSimplified(text)) && !PARTICIPANTS.test(text)
  }
  if (first === dated) while (end < limit && !namesWork(end - 1)) end += 1
  const maxLength = MAX_GROWTH * lengthTo(end - 1)
  const isAfterTask = (clause: number): boolean =>
    AFTER_TASK.test(toSimplified(sentence.slice(clauses[clause]?.start ?? 0, clauses[clause]?.end)))
  while (end < limit && lengthTo(end) <= maxLength && !isAfterTask(end)) end += 1
  return end
}

/** 5月拔河 10月登山: a sentence's clauses, also split where a space precedes a time. */
export const clausesAtTimes = (sentence: string, times: readonly Span[]): Span[] =>
  clausesOf(sentence, 'comma').flatMap((clause) => {
    const starts = times
      .map(({ start }) => start)
      .filter((start) => start > clause.start && start < clause.end && /\s/u.test(sentence[start - 1] ?? ''))
    return [clause.start, ...starts].map((start, index) =>
      trimSpan(sentence, { start, end: starts[index] ?? clause.end }),
    )
  })
