import { pattern, words } from '../text/patterns.ts'
import type { Figure } from '../values/figures.ts'
import { OBJECT_UNIT } from './goalWords.ts'

/** 一 is usually the indefinite article (营造一个好环境). These rules find where it is a count. */

const ACQUIRES =
  /^(?!.*(?:[每各满]|一\p{Script=Han}教)).*(?:健身|[装建修配添买置购设种开印]|建立|出版|新增)[\p{Script=Han}＊“”]{2,}$/u
/** 购进机组一套, but not 老一套 or 帮一把. */
const followsItsNoun = (unit: string, before: string, after: string): boolean =>
  /^(?:、|$)/u.test(after) && OBJECT_UNIT.test(unit) && ACQUIRES.test(before)

/** 再组建一个小组, but not 再上一个新台阶. */
const isOneMore = (unit: string, before: string, after: string): boolean =>
  /^[个家支间所台辆套张盏棵部架名]$/u.test(unit) &&
  !/^新?(?:台阶|高潮|高峰|梦)/u.test(after) &&
  /再(?!次)\p{Script=Han}{1,2}$|[添增]$|(?:新[建设开辟]|增[设开])$/u.test(before)

/** 购置一台投影仪. */
const isNewFacility = (unit: string, before: string): boolean =>
  /^[间台辆]$/u.test(unit) && /(?:添置|购置|开辟|(?<!组|创|共)建)$/u.test(before)

const HOLDING_VERBS = words`
  举办 举行 召开 组织 开展 进行 安排 参加 各办 照旧办 打 搞好 办好 开好 讲课 授课 上课 送 参观 演练 义诊 体检
  座谈 培训 报告 出版 编印 出刊 (?:职工|(?<!工))作 做`
const HOLDS = pattern`${HOLDING_VERBS}[^，]{0,24}$`
/** 举办一次讲座, 组织一项技能竞赛. */
const isEventHeldOnce = (unit: string, before: string, after: string): boolean =>
  ((/^[次场期届]$/u.test(unit) && !after.startsWith('性')) ||
    (unit === '项' && /^\p{Script=Han}{0,8}[比竞]赛/u.test(after))) &&
  (/[开办打搞]$/u.test(before) || HOLDS.test(before))

/** 至少一次, 每人一本. */
const QUOTA = /(?:至少|不少于|力争|争取|确保|年|学期|每人|人均)[^，]{0,4}$/u

export function isArticle(figure: Figure, before: string, after: string): boolean {
  const { written, valueMax, comparator } = figure
  if (!/^[一两]$/u.test(written) || valueMax !== null || comparator !== '=') return false
  const unit = figure.unit ?? ''
  // 新员工全部接受一次安全教育: the goal is "all", not "one".
  if (/全部\p{Script=Han}{2}$/u.test(before)) return true
  // 一次到位 means "at once".
  if (unit === '次' && /^(?:到位|成功|通过|合格)/u.test(after)) return true
  // 组建一家甲工会和一家乙工会: the second is read like the first.
  const first = /[和与及、]$/u.test(before) ? before.lastIndexOf(`${written}${figure.unit}`) : -1
  if (first >= 0) return isArticle(figure, before.slice(0, first), before.slice(first + 2))
  if (
    written === '两' ||
    followsItsNoun(unit, before, after) ||
    isOneMore(unit, before, after) ||
    isNewFacility(unit, before)
  )
    return false
  // 一批 means "some".
  if (unit === '批') return true
  if (QUOTA.test(before)) return unit === '个' && !/力争|争取|确保/u.test(before)
  return !isEventHeldOnce(unit, before, after)
}
