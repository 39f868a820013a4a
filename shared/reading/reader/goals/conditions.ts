/** Figures that say who or what a goal applies to, and are no goals themselves. */
import { pattern, withFlags, words } from '../text/patterns.ts'
import { type FigureContext, isBounded } from './figureRule.ts'
import { COMMITMENT } from './goalWords.ts'

const BOUND = /(?:不?[低少高多大小]于|不?超过?|未?达到?|[不未]?满|不足|至少|在|有|[≥≤<>＜＞])$/u
/** Follows a figure that qualifies a noun: the 子女的 of 有2个以上子女的家庭. */
const ATTRIBUTE = /^(?:[（(]含[^（）()]{0,6}[)）])?[^的\d、]{0,8}?(?:的|(?=者))/u
/** Nouns for people and bodies end in one of these. */
const WHO_ENDS = words`[者员师户] [职员教女民]工 家庭 单位 企业 公司 部门 班组 学校 社区 [工分]会`
const STARTS_WITH_WHO = pattern`^\D{0,6}?${WHO_ENDS}`
const WHO = pattern`${STARTS_WITH_WHO}(?:$|[、和及\d])`
const COUNTS_WHO = /^[名位个家户所]$/u
const PREPOSITIONS = words`[为对给向在凡] 对于 针对`
const TOPIC = pattern`^${PREPOSITIONS}`
const AFTER_VERB = pattern`${[COMMITMENT, '[使让]', '[一1]\\p{Script=Han}(?<![年月周])']}$`
/** 建设面积…, 为职工购买保额…: the clause has had its verb. */
const HAS_VERB = pattern`^(?:${PREPOSITIONS}.{0,8}${WHO_ENDS})?${COMMITMENT}`
const STARTS_PHRASE = pattern`(?:^|[、：:]|${PREPOSITIONS})$`

/** 请假3次以上的职工, 25人以上企业, unlike the share 90%以上的职工 and the object 开展3次以上的培训. */
export function isCondition({ figure, unit, before, after }: FigureContext): boolean {
  const lead = before.replace(BOUND, '')
  const link = ATTRIBUTE.exec(after)?.[0]
  const hasThreshold = isBounded(figure) || figure.valueMax !== null || lead !== before
  const noun = after.slice(link?.length)
  if (unit === '%')
    return (
      link === '的' && /(?:比例|[率比度])[^，,]{0,6}$/u.test(before) && !/^(?:目标|水平|要求)/u.test(noun)
    )
  const isObject = AFTER_VERB.test(lead)
  // 人 gives a size, where 名 would count the noun.
  if (link === undefined)
    return (
      /^[人岁]$/u.test(unit) &&
      isBounded(figure) &&
      noun.length > 1 &&
      (WHO.test(noun) ||
        /^[^\d]{0,8}(?:企业|单位)/u.test(noun) ||
        (STARTS_PHRASE.test(lead) && noun.search(COMMITMENT) > 1))
    )
  if (COUNTS_WHO.test(unit) && (isObject || STARTS_PHRASE.test(lead)) && !before.endsWith('有')) return false
  if (!hasThreshold && link.length > 1) return false
  if (WHO.test(noun) || noun.startsWith('者')) return true
  if (HAS_VERB.test(lead)) return false
  // The clause's own verb is still to come.
  if (TOPIC.test(before)) return (hasThreshold && !isObject) || COMMITMENT.test(noun.slice(2, -2))
  return hasThreshold && !isObject && (lead === '' || STARTS_WITH_WHO.test(noun) || /\d/u.test(noun))
}

const NOUN =
  /(?:\b[a-z]{2,}[^s\W]s|\b(?:staff|people|those|anyone|everyone)|\b(?:every|each|any)(?: [a-z-]+){1,2})/u
/** Members who have missed …, staff earning …. */
const RELATIVE = withFlags(
  'i',
  /\b(?:who|whose|aged)\b|\b(?:where|if|when|unless) (?!possible)/u,
  pattern`${NOUN} (?:that|which)\b`,
)
const QUALIFIES_NOUN = withFlags(
  'i',
  pattern`${NOUN} (?:with|of|[a-z]{3,}ing(?: for)?|(?:absent|off(?: [a-z]+)?|[a-z]{3,}ed) for) $`,
)
const AFTER_NOUN = withFlags('i', pattern`${NOUN} $`)

/** `before` is the text since the previous figure, and `followsGoal` says that that one is a goal. */
export function isEnglishCondition(
  before: string,
  figure: string,
  after: string,
  isBound: boolean,
  followsGoal: boolean,
): boolean {
  // Raise the share of members who vote to 60%.
  if (/\b(?:to|by|from) $/iu.test(before)) return false
  // Run events that draw at least 90 people, singers attending >60%: the minimum of the work itself.
  if (
    /^(?:at least|[<>≤≥].*%)/u.test(figure) &&
    /^\S+ (?:[a-z]+s (?:that \S+|with)|[a-z]+ing) $/u.test(before)
  )
    return false
  if (RELATIVE.test(before)) return true
  // Members over 60.
  if (AFTER_NOUN.test(before) && !QUALIFIES_NOUN.test(before))
    return (
      /^(?:over|under) \d\d$/u.test(figure) &&
      !/^ [a-z]+s\b/u.test(after) &&
      !/^(?:keep|hold|reduce|bring|get)\b/iu.test(before)
    )
  // Two evenings with at least 50 guests, reserves of at least £900: the size of the goal itself.
  const isOwnSize =
    (followsGoal && /^(?: [a-z-]+){1,2} (?:with|of) $/u.test(before)) ||
    (before.endsWith(' of ') && /[%\p{Sc}]/u.test(figure))
  return QUALIFIES_NOUN.test(before) && (isBound || after.startsWith(' years')) && !isOwnSize
}
