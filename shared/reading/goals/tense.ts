import type { Goal, Plan } from '../../plan/plan.ts'
import type { Span } from '../phrases/clauses.ts'
import type { Figure } from '../phrases/figures.ts'
import { OVER, PAST, STATE, UNDERTAKING } from './goalWords.ts'
import { RISES } from './exclusions.ts'

/** What a clause tells instead of setting a goal: what was, in a stretch that looks back or by itself, or how things are. */
export type Told = 'review' | 'past' | 'state' | null

/** A part of what was counted before (其中…), or how much each time (每批30人). */
export const OF_IT =
  /^(?:其中|包括|含|男|女|每(?:个|一)?(?:批|期|次|场|场次|班|组|处|间|篇|梯次|户|人)(?!都|有))/u
/** Words that turn to what is to come. */
const NOW =
  /今年|明年|新的一年|本(?:年|学期|学年|季|月|届)|将|力争|争取|确保|计划|下一步|新学期|(?<![重主需必首纲摘概])要(?![求点素])|拟|再|新[建增配购装换]|[月年][底末]?之?前/u
/** Of what was done one says 争取到, too; these speak of another time. */
const AHEAD =
  /今年(?!上半年|以来)|明年|(?<![去上]年)下半年|新的一年|本(?:年|学期|学年|季|月|届)|将|下一步|新学期|拟/u
const BY_WHEN = /[月年][底末]?之?前/u
/** Only what is to come has bounds: 其中培训经费不低于60%. */
const BOUND = /至少|不[少低]于|不超过/u
/** 上次大会的提案抓紧办理: what is left of it is to be done. */
const STILL = /抓紧|尽快|加快|继续|及时/u
/** 球台已经用了十二年，更新两张: how long something has been so, and then what is done about it. */
const HOW_LONG = /了(?:将近|快)?[\d一二两三四五六七八九十几半]+多?(?:个月|年|天)/u
/** 较上年度增加37人, behind how many there are. */
const COMPARED = /^[较較比](?:上|去|前)/u

const MANY = '(?:总?人?数)?(?:共有?|有|约|近)*[\\d一二两三四五六七八九十百千]+多?'
/** 在册职工300人, 用工高峰时约500人, 参建单位6家. */
const THERE = new RegExp(
  `^(?:[本我全]\\p{Script=Han}{1,4})?(?:在[册编岗校园建]|参建|用工|高峰期?|常住|户籍|下[属辖]|直属|入驻)(\\p{Script=Han}{0,8}?)${MANY}[人名位家个户]$`,
  'u',
)
/** 管理人员40人，施工队5支，…: a sentence that begins with how many there are. */
const DESCRIBES = new RegExp(
  `^(\\p{Script=Han}{0,10}(?:人员|队伍|职工|员工|会员|教师|工人|学生|居民))${MANY}[人名支位][，,]`,
  'u',
)
/** Whether words only say who or what is there: 入驻企业建会6家 says what is done. */
function onlyCounts(words: string, pattern: RegExp): boolean {
  const what = pattern.exec(words)?.[1]
  return (
    what !== undefined && !UNDERTAKING.test(what) && !/新|[招吸评奖送]|关[爱心]|看望|休养|救|表彰/u.test(what)
  )
}
export const describes = (sentence: string): boolean => onlyCounts(sentence.slice(0, 40), DESCRIBES)

/** 发放补助6万元，完成全年任务的45%: how far it has come, where no time is set for it (6月底前完成全年任务的45%). */
export const isSoFar = ({ start, value, unit, comparator }: Figure, clause: string): boolean =>
  unit === '%' &&
  value < 100 &&
  /^(?:=|about)$/u.test(comparator) &&
  /^[已共约]{0,2}(?:完成|占|达到?)[^，]{0,8}(?:任务|目标|计划)[数量]?的$/u.test(clause.slice(0, start))

/** What a clause tells; `before` is what the clause before it told, which goes on until the words turn to what is to come. */
export function toldIn(clause: string, before: Told, isOfIt: boolean): Told {
  if (before === 'review' && !AHEAD.test(clause)) return before
  if (PAST.test(clause)) return HOW_LONG.test(clause) ? 'state' : 'past'
  if (
    ((OVER.test(clause) && !STILL.test(clause)) ||
      ((STATE.test(clause) || onlyCounts(clause, THERE)) && !BY_WHEN.test(clause) && !BOUND.test(clause))) &&
    !isOfIt &&
    !RISES.test(clause)
  )
    return OVER.test(clause) || before === 'past' ? 'past' : 'state'
  if (BOUND.test(clause)) return null
  if (before === null || OF_IT.test(clause) || /占/u.test(clause)) return before
  if (NOW.test(clause)) return null
  return before === 'past' || COMPARED.test(clause) || !UNDERTAKING.test(clause) ? before : null
}

/** 过去的一学期…, 回顾2025年…, 上半年，圆满完成了…, 第一季度，共举办…: a paragraph that begins so looks back. */
const LOOKS_BACK =
  /^(?:在)?(?:刚刚)?(?:过去的?[一两几半]|(?:回顾|总结)(?:过去|上|\d{4}|一年))|^(?:今年|\d{4}年)?(?:上半年|前[两三]个?季度|第?[一二三]季度|[一1]至[六6]月份?)[^。]{0,40}(?:圆满|较好|顺利完成|[完取][成得]了|共(?:走访|慰问|举办|组织|开展|召开|培训|发展|收到|处理))/u
/** 2025年我们共…: so it does where a later year, this one, or what was wanting follows. */
const YEAR = /^(?:在)?((?:19|20)\d\d)年(?!\d)/u
const THIS_YEAR = /今年|本年度?|新的一年|成绩的同时|看到|存在[^。]{0,12}(?:问题|不足)|差距/gu
/** 去年，…: its sentence alone. */
const LAST_YEAR = /^(?:去年|上年|上一?(?:年度?|学期|学年))[，,]|(?<!不)(?:只|仅|才)完成/u

/** 为此，现制定工作计划如下：, 现就下半年工作安排如下：, 结合实际，制定下半年工作要点。: the end of a text that leads up to its plan. */
const LEADS_UP =
  /(?:(?:^|[，,。；;])(?:现|特|特此|兹|为此|并)[，,]?(?:制|拟)[定订]|(?:制|拟)[定订]了?(?:本|如下|以下)|(?:根据|按照|依据|结合|围绕)[^。]{0,40}[，,](?:制|拟)[定订][^，,。]{0,12}(?:年|学期|季度)度?工作)[^，,。；;]{0,20}(?:计划|要点|方案|安排|打算)(?:如下)?[。：:]?$|(?:^|[，,。；;])现[就将][^，,。；;]{0,24}(?:计划|要点|安排|打算|部署)[^，,。；;]{0,4}如下[。：:]?$/u
const LONGEST_END = 80
/** The plan itself is numbered. */
const NUMBERED = /^\s*(?:[\d一二三四五六七八九十]+[、.．]|[（(])/u
/** 今年确保新建小家5个，…, 工会要发展会员90人，…, 我们计划举办讲座4场，现制定计划如下: but for what it undertakes there. */
const AIMS =
  /力争|争取|确保|目标|全年|年内|[月年][底末]?之?前|(?<![重主需必首纲摘概])要(?![求点素])|将|拟(?!定)|打算(?!如下)|新的一年|(?<![定的作动本下年])计划(?=\p{Script=Han}{2})(?!如下)/u

/** Where a text speaks last of this year, and of each year that it names. */
function lastYears(text: string): { now: number; named: ReadonlyMap<string, number> } {
  const named = new Map(
    [...text.matchAll(/(?:19|20)\d\d(?=年)/gu)].map(({ 0: year, index }) => [year, index]),
  )
  return { now: [...text.matchAll(THIS_YEAR)].at(-1)?.index ?? -1, named }
}

/** The sentences of a text that look back from their first word on. */
export function lookingBack(text: string, sentences: readonly Span[]): Set<Span> {
  const back = new Set<Span>()
  let isBack = false
  const isOpening = !NUMBERED.test(text) && LEADS_UP.test(text.slice(-LONGEST_END).trimEnd())
  let last: ReturnType<typeof lastYears> | null = null
  for (const sentence of sentences) {
    const words = text.slice(sentence.start, sentence.end)
    const year = YEAR.exec(words)
    if (LOOKS_BACK.test(words)) isBack = true
    else if (year !== null) {
      const { now, named } = (last ??= lastYears(text))
      const [begin, own = ''] = year
      const from = sentence.start + begin.length
      isBack = now >= from || [...named].some(([other, at]) => other > own && at >= from)
    } else isBack &&= !AHEAD.test(words)
    if (isBack || LAST_YEAR.test(words) || (isOpening && !AIMS.test(words))) back.add(sentence)
  }
  return back
}

/** The goals but for what a plan of the second half-year counts of the first (今年上半年，举办讲座4场): that is done. */
export function dropPastGoals(goals: Goal[], { from, to }: Plan['period']): Goal[] {
  const isSecondHalf =
    from !== null && to !== null && from.slice(5) >= '07' && from.slice(0, 4) === to.slice(0, 4)
  return isSecondHalf
    ? goals.filter(({ source, deadline }) => source === 'block' || deadline?.part !== 'first-half')
    : goals
}
