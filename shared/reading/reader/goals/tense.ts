import type { Goal, Plan } from '#shared/plan/plan.ts'
import { isMarked } from '#shared/plan/blocks/readAs.ts'
import { oneOf, pattern, words } from '../text/patterns.ts'
import type { Span } from '../text/clauses.ts'
import type { Figure } from '../values/figures.ts'
import { isUnbounded } from './figureRule.ts'
import { COMMITMENT, DIGIT, FROM_TO } from './goalWords.ts'
import { LEADS_WITH_HEADCOUNT, isHeadcount, STATE } from './stateWords.ts'

/**
 * What a clause reports instead of setting a goal: `review` in a passage that looks back, `past` for an
 * earlier event, `state` for the present situation. Null for a clause that may set a goal.
 */
export type Tense = 'review' | 'past' | 'state' | null

const COMPLETED = [
  // 来了一百多人
  /[\p{Script=Han}](?<![为除到得])了(?:将近|近|约)?(?:[\d一二两三四五六七八九十百千]|不少|许多|很多|大量)/u,
  pattern`${words`完成 建成 举办 开展 组织 实现 取得`}了`,
  // 已经由3000元提高到5000元
  /已经|已由|到(?:现在|目前)的?\d/u,
  // 已建12家, but 已建会企业 and 已建小家达标率 select what a goal applies to
  /(?<![在对从])已建(?!会|成?[^，]{0,20}(?:率|面|达))/u,
  pattern`已\p{Script=Han}{2}${DIGIT}`,
  // 现已41人报名, 已有12支队伍, 41人已报名. In 对30名已婚女工 the word only selects.
  pattern`已[有达]?[约近]?${DIGIT}|^${DIGIT}{1,6}[人名位家个支队]已`,
]
const OCCURRENCE_VERBS = words`
  受理 (?<!争取|力争|[能会将可])收到 接到 接报 流失 (?<!走访|慰问|回访)离职 辞职
  (?<!不|无|未|防止|杜绝|避免|预防|减少|严防)发生(?!率|[^，]*(?:不超过|控制|以[内下]|率)) 掉到 跌到 跌至`
/** Things that happen or are measured, which nobody commits to. */
const OBSERVED = [
  // 受理来访31件, 流失41人
  pattern`${OCCURRENCE_VERBS}(?![率的])[^，]{0,14}[\d一二两三四五六七八九十百千]`,
  // 日均客流8.6万人次
  /(?<!力争|争取|确保|实现|达到)(?:日均|平均每[天日月])/u,
  pattern`高达|(?:不到|不足)${DIGIT}`,
  // 面积约260平方米, 距市区20公里
  /面积约?[为有]?(?!\d+[^，]{1,3}以上)\d|(?<!隔)[离距][^，]{1,10}(?:公里|千米)/u,
  // 职工由200人增至260人
  /(?:教职工|员工|职工|学生|居民|人口)[总人数]*由\d+[人名户](?:增|减)/u,
]
const PAST_EVENT = oneOf(COMPLETED, OBSERVED)
/** 过去一年, 上一次, last year. A comparison (比去年, than last year) does not count. */
const PAST_TIME = oneOf(
  pattern`
    (?<!${words`than over on from with to`} )
    \b[Ll]ast ${words`year season term spring summer autumn winter month`}\b`,
  /(?<![较比])(?:去年|上年)/u,
  /(?:过去的?|[这近])[一两几三五]年(?!之?内|[^，]*(?:将|[计规]划|力争|争取))/u,
  /[一两几三]年多?来/u,
  /(?<![较比少])上一?(?:年度|学期|学年|季度|次(?!性))/u,
  words`往年 最近几年 前几年 历年 原计划 原定`,
)

/** Breaks down the previous figure (其中…, 每批30人), and so shares its tense. */
export const BREAKDOWN =
  /^(?:其中|包括|含|男|女|每(?:个|一)?(?:批|期|次|场|场次|班|组|处|间|篇|梯次|户|人)(?!都|有))/u
const DEADLINE = /[月年][底末]?之?前/u
/** 要 as "must", not in 重要 or 要求. */
const MUST = /(?<![重主需必首纲摘概])要(?![求点素])/u
const THIS_PERIOD = /本(?:年|学期|学年|季|月|届)/u
/** Ends a `past` or `state` run of clauses. */
const FUTURE_WORD = oneOf(
  words`今年 明年 新的一年`,
  THIS_PERIOD,
  words`将 力争 争取 确保 计划 下一步 新学期`,
  MUST,
  words`拟 再 新[建增配购装换]`,
  DEADLINE,
)
/** Ends a `review`. Stricter than FUTURE_WORD, because reports also say 争取到. */
const FUTURE_TIME = oneOf(
  words`今年(?!上半年|以来) 明年 (?<![去上]年)下半年 新的一年`,
  THIS_PERIOD,
  words`将 下一步 新学期 拟`,
)
/** Only a target has a bound: 其中培训经费不低于60%. */
const BOUND = /至少|不[少低]于|不超过/u
/** Work left over from the past is still to be done: 上次大会的提案抓紧办理. */
const FOLLOW_UP = /抓紧|尽快|加快|继续|及时/u
/** A duration describes the present, and a goal often follows: 球台已经用了十二年，更新两张. */
const DURATION = /了(?:将近|快)?[\d一二两三四五六七八九十几半]+多?(?:个月|年|天)/u
/** Continues a description: 较上年度增加37人. */
const COMPARISON = /^[较較比](?:上|去|前)/u

/** Whether a sentence starts by describing the organisation: 管理人员40人，施工队5支，…. */
export const isDescription = (sentence: string): boolean =>
  isHeadcount(sentence.slice(0, 40), LEADS_WITH_HEADCOUNT)

/** Progress so far, unless the clause has a deadline: 发放补助6万元，完成全年任务的45%. */
export const isProgressReport = (figure: Figure, clause: string): boolean =>
  figure.unit === '%' &&
  figure.value < 100 &&
  isUnbounded(figure) &&
  /^[已共约]{0,2}(?:完成|占|达到?)[^，]{0,8}(?:任务|目标|计划)[数量]?的$/u.test(clause.slice(0, figure.start))

const refersToPast = (clause: string): boolean => PAST_TIME.test(clause) && !FOLLOW_UP.test(clause)
const describesState = (clause: string): boolean =>
  (STATE.test(clause) || isHeadcount(clause)) && !DEADLINE.test(clause) && !BOUND.test(clause)

/** The tense of a clause. That of the `previous` clause carries over until the wording turns to the future. */
export function tenseOf(clause: string, previous: Tense, isBreakdown: boolean): Tense {
  if (previous === 'review' && !FUTURE_TIME.test(clause)) return previous
  if (PAST_EVENT.test(clause)) return DURATION.test(clause) ? 'state' : 'past'
  if ((refersToPast(clause) || describesState(clause)) && !isBreakdown && !FROM_TO.test(clause))
    return PAST_TIME.test(clause) || previous === 'past' ? 'past' : 'state'
  if (BOUND.test(clause)) return null
  if (previous === null || BREAKDOWN.test(clause) || /占/u.test(clause)) return previous
  if (FUTURE_WORD.test(clause)) return null
  return previous === 'past' || COMPARISON.test(clause) || !COMMITMENT.test(clause) ? previous : null
}

const EARLIER_MONTHS = words`上半年 前[两三]个?季度 第?[一二三]季度 [一1]至[六6]月份?`
const RESULT_WORDS = words`圆满 较好 顺利完成 [完取][成得]了 共(?:走访|慰问|举办|组织|开展|召开|培训|发展|收到|处理)`
const REVIEW_START = oneOf(
  // 过去的一学期…, 回顾2025年…
  /^在?(?:刚刚)?(?:过去的?[一两几半]|(?:回顾|总结)(?:过去|上|\d{4}|一年))/u,
  // 上半年，圆满完成了…, 第一季度，共举办…
  pattern`^(?:今年|\d{4}年)?${EARLIER_MONTHS}[^。]{0,40}${RESULT_WORDS}`,
)
/** 2025年我们共… starts a review if a later year or END_OF_REVIEW follows. */
const LEADING_YEAR = /^在?((?:19|20)\d\d)年(?!\d)/u
const END_OF_REVIEW = /今年|本年度?|新的一年|成绩的同时|看到|存在[^。]{0,12}(?:问题|不足)|差距/gu
/** A review of one sentence: 去年，…. */
const LAST_YEAR = /^(?:去年|上年|上一?(?:年度?|学期|学年))[，,]|(?<!不)(?:只|仅|才)完成/u

const DRAW_UP = '(?:制|拟)[定订]'
const DRAWS_UP = [
  pattern`(?:^|[，,。；;])${words`现 特 特此 兹 为此 并`}[，,]?${DRAW_UP}`,
  pattern`${DRAW_UP}了?(?:本|如下|以下)`,
  pattern`${words`根据 按照 依据 结合 围绕`}[^。]{0,40}[，,]${DRAW_UP}[^，,。]{0,12}(?:年|学期|季度)度?工作`,
]
/** The end of a preamble, whose figures are background. */
const PREAMBLE_END = oneOf(
  // 为此，现制定工作计划如下：
  pattern`${DRAWS_UP}[^，,。；;]{0,20}${words`计划 要点 方案 安排 打算`}(?:如下)?[。：:]?$`,
  // 现就下半年工作安排如下：
  /(?:^|[，,。；;])现[就将][^，,。；;]{0,24}(?:计划|要点|安排|打算|部署)[^，,。；;]{0,4}如下[。：:]?$/u,
)
const MAX_PREAMBLE_END = 80
/** A numbered paragraph belongs to the plan, not to its preamble. */
const NUMBERED = /^\s*(?:[\d一二三四五六七八九十]+[、.．]|[（(])/u
/** Marks a goal inside a preamble: 今年确保新建小家5个, 我们计划举办讲座4场. */
const INTENT = oneOf(
  words`力争 争取 确保 目标 全年 年内`,
  DEADLINE,
  MUST,
  words`将 拟(?!定) 打算(?!如下) 新的一年 (?<![定的作动本下年])计划(?=\p{Script=Han}{2})(?!如下)`,
)

/** The offset of a text's last END_OF_REVIEW, and of its last mention of each year. */
function lastMentions(text: string): { reviewEnd: number; years: ReadonlyMap<string, number> } {
  const years = new Map(
    [...text.matchAll(/(?:19|20)\d\d(?=年)/gu)].map(({ 0: year, index }) => [year, index]),
  )
  return { reviewEnd: [...text.matchAll(END_OF_REVIEW)].at(-1)?.index ?? -1, years }
}

/** The sentences of a text that start in the `review` tense. */
export function reviewSentences(text: string, sentences: readonly Span[]): Set<Span> {
  const found = new Set<Span>()
  let inReview = false
  const isPreamble = !NUMBERED.test(text) && PREAMBLE_END.test(text.slice(-MAX_PREAMBLE_END).trimEnd())
  let mentions: ReturnType<typeof lastMentions> | null = null
  for (const span of sentences) {
    const sentence = text.slice(span.start, span.end)
    const leadingYear = LEADING_YEAR.exec(sentence)
    if (REVIEW_START.test(sentence)) inReview = true
    else if (leadingYear !== null) {
      const { reviewEnd, years } = (mentions ??= lastMentions(text))
      const [prefix, year = ''] = leadingYear
      const from = span.start + prefix.length
      inReview = reviewEnd >= from || [...years].some(([other, at]) => other > year && at >= from)
    } else inReview &&= !FUTURE_TIME.test(sentence)
    if (inReview || LAST_YEAR.test(sentence) || (isPreamble && !INTENT.test(sentence))) found.add(span)
  }
  return found
}

/** In a plan for the second half of a year, prose about the first half (今年上半年，举办讲座4场) reports results. */
export function dropPastGoals(
  goals: Goal[],
  { from, to }: Plan['period'],
  hasOwnField: (goal: Goal) => boolean,
): Goal[] {
  const isSecondHalf =
    from !== null && to !== null && from.slice(5) >= '07' && from.slice(0, 4) === to.slice(0, 4)
  return isSecondHalf
    ? goals.filter(
        (goal) =>
          goal.source === 'block' ||
          isMarked(goal) ||
          goal.deadline?.part !== 'first-half' ||
          hasOwnField(goal),
      )
    : goals
}
