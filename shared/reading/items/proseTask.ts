import { typedNumber } from '../../plan/numbering.ts'
import { clausesOf, type Span, trimSpan } from '../phrases/clauses.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { AFTER_QUARTER } from '../phrases/quarters.ts'
import { withoutLeadingMonth } from './items.ts'
import { withoutOldTime } from './rescheduled.ts'
import { BULLET } from './schedule.ts'

/** Which words of a sentence are the task that its date belongs to. */

/** A clause with fewer words says by when, and not what. */
export const MIN_OWN = 4

/** a. 每月学习: as word processors count the second level of a list. */
const LETTER = /^[a-z][.．、)）]\s?(?=\p{Script=Han})/iu

/** How many characters of a line its number or its bullet takes. */
export const markerLength = (line: string): number =>
  (typedNumber(line)?.text ?? (BULLET.exec(line) ?? LETTER.exec(line))?.[0] ?? '').length

/** 第三周（3月3日—3月7日）：, 第四、五周：: which week of a semester it is. */
export const WEEK =
  /^第[一二三四五六七八九十\d]{1,3}(?:[、,，至到—-]第?[一二三四五六七八九十\d]{1,3})?[周週](?:[（(][^（）()]{1,24}[)）])?(?:[:：]\s*|\s+)(?:[（(][^（）()]{1,16}[)）])?/u

/** 调查摸底：2026年3月—4月: a name without the time that a colon parts from it. */
function withoutTimeBehind(clause: string): string {
  const colon = clause.search(/[:：]/u)
  const [phrase] = colon < MIN_OWN ? [] : monthPhrases(clause.slice(colon + 1))
  return phrase?.start === 0 && colon + 1 + phrase.end === clause.length ? clause.slice(0, colon) : clause
}

/** 二是五月中旬举办运动会 */
const NTH = /^[一二三四五六七八九]是(?=[一二三四五六七八九十\d]{1,2}月)/u

const TIME_FIRST = new RegExp(
  `^(?:[到至在于])?(?:今年|本年)?(?:上半年|下半年|第?[一二三四1-4]季度|第[一二三四1-4]季${AFTER_QUARTER}|年底|年末|年初)(?:之?前)?[，,]?`,
  'u',
)

/** A clause without its number and the time that it begins or ends with. */
export const withoutTime = (clause: string): string =>
  withoutLeadingMonth(
    withoutTimeBehind(withoutOldTime(clause.slice(markerLength(clause)).replace(WEEK, '').replace(NTH, ''))),
  ).replace(TIME_FIRST, '')

/** A task in prose has no more clauses. */
export const MAX_CLAUSES = 4
/** So many times as long as the clause with the date the task becomes at most by the clauses behind it. */
const MAX_GROWTH = 2.3

/** Words that only lead up to what is done. */
const OCCASION = /^(?:结合|围绕|按照|根据|针对|借助|依托|利用|通过|以|(?:所以)?为了?|在|由于|因为?|鉴于)/u

/** 3月工会和安全科一起，把灭火器查一遍; 7月由办公室牵头，给门卫送西瓜. */
const WITH_WHOM = /(?:一起|一道|一同|共同)$|^由[^，,]{2,12}(?:牵头|负责|主办|承办|组织)$/u

/** 举办运动会，设拔河等项目: how it is done; 举办比武，前三名获得奖状: what comes of it. */
const HOW =
  /^(?:设(?!立)|其中|包括|前[一二三四五六1-6]名|优胜|获奖|努力|力求|各\p{Script=Han}{1,6}(?:组队|派))/u

/** 慰问劳模，按时发放津贴: another task. */
const ANOTHER =
  /^(?:按[时月期]|及时|同时|另外|此外|继续|平时|日常|每(?:[日天周月季年]|半[年月]|两[周月]|学期)|\p{Script=Han}{2,8}(?:全年|年内))/u

/** A clause that ends so, and is no shorter, says all of its task. */
const DONE_BY = /^(?:[以之]?前)?完成$/u
const WHOLE = 14

/** Behind which clause a task ends: the dated one, those that it needs to say what, and what little more stands behind. */
export function lastClause(
  words: string,
  clauses: readonly Span[],
  [begin, dated, until]: readonly [number, number, number],
  timeEnd: number,
): number {
  const start = clauses[begin]?.start ?? 0
  const lengthTo = (clause: number): number => (clauses[clause]?.end ?? start) - start
  let last = dated + 1
  // 女会员的体检预约在10月底前完成，当天…: what is done by then is said.
  if (lengthTo(dated) >= WHOLE && DONE_BY.test(words.slice(timeEnd, clauses[dated]?.end))) return last
  // “七一”前夕，召开支部大会; 4月结合法制宣传，组织讲座: the dated clause says only when, or on what occasion.
  const saysWhat = (clause: number): boolean => {
    const from = Math.max(clauses[clause]?.start ?? 0, timeEnd)
    const said = words.slice(from, clauses[clause]?.end).replace(/^[份，,、\s]+/u, '')
    return said.length >= MIN_OWN && !OCCASION.test(toSimplified(said)) && !WITH_WHOM.test(said)
  }
  if (begin === dated) while (last < until && !saysWhat(last - 1)) last += 1
  const own = lengthTo(last - 1)
  const isNext = (clause: number): boolean => {
    const said = toSimplified(words.slice(clauses[clause]?.start ?? 0, clauses[clause]?.end))
    return ANOTHER.test(said) || HOW.test(said)
  }
  while (last < until && lengthTo(last) <= MAX_GROWTH * own && !isNext(last)) last += 1
  return last
}

/** 5月拔河 10月登山: the clauses of a sentence, also those that only a space before their time parts. */
export const partedByTimes = (words: string, times: readonly Span[]): Span[] =>
  clausesOf(words, 'comma').flatMap((clause) => {
    const starts = times
      .map(({ start }) => start)
      .filter((start) => start > clause.start && start < clause.end && /\s/u.test(words[start - 1] ?? ''))
    return [clause.start, ...starts].map((start, index) =>
      trimSpan(words, { start, end: starts[index] ?? clause.end }),
    )
  })
