import { memoize } from '#shared/plan/lib/memoize.ts'
import type { SectionKind } from '#shared/plan/plan.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { trimTrailing } from '../text/clauses.ts'
import { datesIn } from '../phrases/dates.ts'
import { toSimplified } from '../text/toSimplified.ts'
import { FULL_YEAR } from '../values/time/years.ts'
import { cleanedTitle } from './front.ts'

/** Classifies headings and titles. */

const SCHEDULE_WORDS = words`
  月程 月份 (?:工作|活动|时间|日程|周次|具体|进度|进展|实施|推进|分月|月度|季度|主要工作)安排 内容[及与和]安排 安排表
  (?:行事|[周月]|工作)[历曆] 日程 推进表 进度表 时间表 ^附件?[:：].*(?:要点|安排|计划|节点|时间表|一览)
  (?:实施|工作|活动|推进|进度|方法)[和与及、]?步骤 阶段安排 (?:逐月|分月|每月|各月).{0,6}(?:工作|活动|安排|要点|主题)
  时间节点 ^[上下]半年$ ^第?[一二三四]季度$ 大事记?表`
const GUIDING_WORDS = words`
  指导思想 (?:总体|总的|基本|工作)(?:思路|想法|方针) 工作方向 总体要求 目的 意义 ^(?:活动|工作)?主题(?:$|[:：])`
const GOAL_WORDS = words`(?<!(?:举措|措施)[及和与])目标 指标 硬任务 几件(?:大|实)?事$ 几个数字`
const BUDGET_WORDS = words`经费 预算 费用$ 资金(?:筹措|筹集|来源|保障|安排) 财政 财务(?!公开) 钱从哪 钱怎么 开支`
/** Strengthening the union itself: 加强自身建设. */
const SELF_BUILDING_WORDS = words`
  组织(?:领导|机构|保[障证]) 健全组织 ^(?:加强|抓好)?队伍建设(?:$|[，,][^，,]*干部) 强自身 工会自[身己]
  自身(?:组织)?建设 ^(?:抓|强|练)?(?:好|强|硬)?(?:工会)?(?:自身|内功) 工会(?:干部)?队伍
  ^(?:加强|抓好|推进)?组织建设(?:$|[，,]) 换届`
/** Who runs an event: 主办单位. */
const STAFFING_WORDS = words`
  ^(?:活动)?(?:主办|承办|协办|组织)(?:单位|人员|机构) ^(?:活动)?负责人 领导小组 ^组织安排$ 人员分工 ^分组安排
  (?:人员|机构|委员)(?:组成|设置|名单)`
const REMARK_WORDS = words`
  ^其他 ^其它 ^其餘 ^(?:活动|相关|有关|几点|[现情][况状])?说明 说明的(?:几个|有关)?(?:问题|事项)$ ^备注 规则$
  ^分组(?:情况|名单) ^(?:几点|工作|有关|相关)要求 提醒$`
const BACKGROUND_WORDS = words`
  ^存在的?(?:问题|不足) ^(?:工作)?回顾 ^(?:当前|活动|竞赛|项目)?背景
  ^(?:活动|培训|会议|竞赛|比赛|慰问|服务|帮扶|疗休养)?(?:参加|参与|参赛)?(?:对象|人员|地点|场所)(?:$|[:：])
  注意事项$ 依据 (?:情况|形势|现状)分析`
const OUTLOOK_WORDS = words`预期 效益(?:分析|预测|评估)?$`

/** The first match wins. */
const KINDS: readonly [SectionKind, RegExp][] = [
  ['schedule', withFlags('i', SCHEDULE_WORDS, words`schedule calendar timeline`)],
  ['guiding', withFlags('i', GUIDING_WORDS, 'guiding')],
  ['principles', /原则|principle/iu],
  ['goals', withFlags('i', GOAL_WORDS, 'what we want', words`goals? objectives? targets? \baims?\b`)],
  ['budget', withFlags('i', BUDGET_WORDS, 'budget', 'financ')],
  ['organisation', withFlags('i', SELF_BUILDING_WORDS, STAFFING_WORDS, 'committee members', 'who does what')],
  ['closing', /结语|结束语|^本(?:计划|方案)[^，]{0,16}通过后?[实施]|closing/iu],
  ['other', withFlags('i', REMARK_WORDS, BACKGROUND_WORDS, 'where we stand', OUTLOOK_WORDS, '^other')],
]

/** A heading that only announces a time: 活动时间, 三、会议时间及地点：. */
export const isTimeHeading = (heading: string): boolean =>
  /^(?:[一二三四五六七八九十]{1,2}、)?\p{Script=Han}{0,4}时间(?:[和与及、]?地点)?[：:。]?$/u.test(
    toSimplified(heading),
  )

/** A heading whose months apply to the text under it: 宣传发动阶段（3月—4月）. */
export const isStage = (heading: string): boolean =>
  heading.length <= 40 &&
  !/[时時][间間]\s?[:：]/u.test(heading) &&
  /阶段|階段|步骤|步驟|时期|環節|环节/u.test(heading) &&
  datesIn(heading).length > 0

const GENERIC_HEADING = pattern`^${words`主要 重点 具体 基本 工作 活动 任务 内容 措施 概况 信息 形式 方式 详情 地点 [及和与]`}+[：:]?$`
/** A heading that names its own work, not a standard section: 开展义诊活动, 亲子烘焙课堂. */
export const headingNamesWork = memoize(
  (heading): boolean => sectionKind(heading) === 'measures' && !GENERIC_HEADING.test(toSimplified(heading)),
)

/** The kind of a section, from its heading. The default is `measures`, the work to be done. */
export const sectionKind = memoize((heading): SectionKind => {
  const text = trimTrailing(
    toSimplified(heading).replace(
      /^[（(]?[一二三四五六七八九十\d壹贰貳叁参肆伍陆陸柒捌玖拾]{1,3}[)）、.．]\s*/u,
      '',
    ),
    '：:。',
  )
  if (isStage(text) || isTimeHeading(text)) return 'schedule'
  const found = KINDS.find(([, wording]) => wording.test(text))?.[0] ?? 'measures'
  // A long heading describes work, whatever keyword it contains: 以组建率95%为目标，推进….
  const isLong = text.length > (/\p{Script=Han}/u.test(text) ? 20 : 50)
  return isLong && (SHORT_HEADING_KINDS.has(found) || /[，,]/u.test(text)) && found !== 'organisation'
    ? 'measures'
    : found
})
const SHORT_HEADING_KINDS = new Set<SectionKind>([
  'guiding',
  'principles',
  'goals',
  'budget',
  'closing',
  'other',
])

const REPORT_WORD = oneOf(words`
  (?:总结|汇报|报告|材料|回顾|述职)$ 取得的?成[绩效] 基本情况 ^(?:主要)?成效 有了新 存在的?(?:问题|不足)
  (?:情况|形势|现状)分析 数据$ ^(?:上|去)一?年度?工作`)
const FUTURE_WORD = /计划|打算|思路|下一步|明年|今后|来年|设想|安排|下半年|下学期|下阶段/u

/** Whether a title or heading announces a report (工作总结), whose figures and dates are not commitments. */
export const isReportHeading = memoize(
  (heading): boolean =>
    REPORT_WORD.test(trimTrailing(cleanedTitle(toSimplified(heading)), '：:。')) &&
    !FUTURE_WORD.test(toSimplified(heading)),
)
const ENDS_IN_REPORT = /(?:总结|汇报|报告|材料|述职|数据)[：:。]?$/u
const PAST_TIME = /[\dxX×]{4}|[上去前]一?(?:半?年|学[期年]|届|阶段)|过去|前期|.{1,8}来的?工作/u
/** Nothing that could be a verb comes before the time: 去年工作总结, unlike 审议去年工作总结. */
const STARTS_IN_PAST = pattern`^(?:.{1,3}、)?(?:关于|对|.?工会)?${PAST_TIME}`
const BARE_REPORT = /^(?:.{1,3}、)?(?:工会|.?年度?|主要)*(?:工作)?(?:总结|汇报|报告|述职|数据)+[：:。]?$/u

/** Whether a heading's own words place it in the past. */
export const startsInPast = (heading: string): boolean => STARTS_IN_PAST.test(toSimplified(heading))

/** Whether a section tells of past work. A report is work to do, unless it starts with its time or is a bare first heading. */
export function isPastSection(heading: string, isFirst: boolean): boolean {
  if (!isReportHeading(heading)) return false
  const text = toSimplified(heading)
  return !ENDS_IN_REPORT.test(text) || startsInPast(text) || (isFirst && BARE_REPORT.test(text))
}
/** Whether a paragraph ends by introducing a report: 现总结如下. */
export const announcesReport = memoize(
  (text): boolean =>
    text.length < 600 &&
    /(?:做了|开展了|完成了|抓了)(?:以下|如下|大量)|(?<!方案|计划|打算|安排|思路)(?:总结|汇报|报告)如下/u.test(
      toSimplified(text.slice(-60)),
    ),
)
/** A title that announces a report followed by a plan: 上半年工作总结及下半年工作计划. The groups are its two parts. */
export const REPORT_AND_PLAN =
  /^(.*(?:总结|回顾|汇报|小结))(?:报告)?\s?(?:以?及|[和暨与、]|(?=[\d上下今明工]))(.*(?:计划|打算|思路|安排|要点|设想).*)$/u
/** Whether a heading in a report starts the plan: 下一步打算. */
export const isFutureHeading = memoize((heading): boolean => FUTURE_WORD.test(toSimplified(heading)))

const PLAN_NOUNS = words`
  计划 方案 策划 工作要点 (?<=年度?(?:工会)?)(?:工作)?重点 安排 活动一览 总结 汇报 工作报告
  (?:工作)?思路(?:[和与及].{0,6})? 工作(?:目标|规划|打算|设想|意见) (?<=总结.{1,14})(?:打算|设想|要点) (?:任务|工作|责任)清单 (?:工作|活动)项目表
  (?:考核|考评|评比|验收|评分)(?:办法|细则|标准) 任务分解 规划 (?:行事|[周月]|工作)[历曆] plan(?:ner)? program(?:me)? schedule calendar agenda`
/** What sites that collect sample plans append to a title. */
const SAMPLE_WORDS = words`范文 範文 范本 範本 样本 模板 完整版 通用版? 精选 大全`
const DOCUMENT_FORM = pattern`
  书|案|表|${SAMPLE_WORDS}{1,2}[一二三四五六七八九十]?|${words`一览表? 及?任务分解表? 及?分工表? 进度表 时间表`}`
const TRAILING_YEAR = /(?:,? (?:for )?(?:FY ?)?)?\d{4}(?:[-–/]\d{2,4})?/u
const TEMPLATE_NOTE = / [–-] (?:[a-z]+ )?(?:template|sample|draft)/u
const BRACKETED_NOTE = /[（(【][^）)】]{0,30}[）)】]/u
/** 工作计划要点及日程表（草案）, Work Plan for 2026 – draft. */
const TITLE_END = withFlags(
  'i',
  pattern`
    ${[PLAN_NOUNS, 'time ?line']}(?:要点)?(?:[和与及](?:工作)?(?:目标|日程))?
    ${DOCUMENT_FORM}?${TRAILING_YEAR}?${TEMPLATE_NOTE}?\s?${BRACKETED_NOTE}?$`,
)
const TRAILING_NOTE = pattern`${BRACKETED_NOTE}$`
const LEADING_PLAN_NOUNS = words`plan calendar timetable schedule checklist program(?:me)?`
/** Calendar for Committee Chairs, Timetable of Council Activities. */
const ENGLISH_TITLE = withFlags(
  'i',
  pattern`^(?:annual |yearly |work )*${LEADING_PLAN_NOUNS} (?:of|for) [\w &'’/-]{3,60}$`,
)
export const ENGLISH_PLAN_NOUNS = words`Plan Calendar Timetable Schedule Program(?:me)? Agenda`
/** A title in title case may have more words before its noun: 2025 Annual Work Plan of the Lakeside Union. */
const CAPITALISED_TITLE = pattern`
  ^(?:${FULL_YEAR}(?:[-–/]\d{2,4})? )?(?:[A-Z][\w’'/-]* ){0,4}
  ${ENGLISH_PLAN_NOUNS} (?:of|for) (?:the )?[A-Z][\w &'’/.-]{3,60}$`
/** A section heading: III. Monthly schedule. */
const ROMAN_NUMBER = /^[IVX]{1,5}[.)]\s/u
const SENTENCE_OR_NAVIGATION = /[。；;，,：:|›>]|来源|作者|浏览|上一篇|下一篇|首页|>>/u
/** A title contains at least one of these. */
const TITLE_WORD = withFlags(
  'i',
  words`(?:行事|[周月]|工作)[历曆] 工会 工作 计划 方案 活动 学期 年 [之小]家`,
  /plan|program|calendar|committee|schedule|time ?table|time ?line|annual/u,
)
const YEAR_KINDS = words`school academic union financial calendar`
const FOR_THE_YEAR = withFlags(
  'i',
  pattern` for (?:the )?[\w/–-]{0,12} ?${YEAR_KINDS}? ?(?:year|term|semester|session)$`,
)

/** An English title without its trailing period: Annual Plan, April 2025 – March 2026. */
const withoutPeriod = (line: string): string => {
  const title = line.replace(FOR_THE_YEAR, '')
  const [first] = title.length <= 90 ? datesIn(title) : []
  return first === undefined || !/[a-z]/iu.test(title)
    ? title
    : title.slice(0, first.start).replace(/[,:(]?\s*(?:for\s+)?$/u, '')
}

/** Whether a line can be a plan's title: short, ending in 计划 or similar, and not a sentence or site navigation. */
export function isTitle(line: string): boolean {
  // Lakeside Club: events calendar 2026.
  const bare = withoutPeriod(cleanedTitle(toSimplified(line))).replace(
    /^[A-Z][A-Za-z’' &-]{3,60}: (?=[a-zA-Z])/u,
    '',
  )
  return (
    bare.length <= (/\p{Script=Han}/u.test(bare) ? 45 : 90) &&
    bare.length >= 4 &&
    (TITLE_END.test(bare) || ENGLISH_TITLE.test(bare) || CAPITALISED_TITLE.test(bare)) &&
    !ROMAN_NUMBER.test(bare) &&
    TITLE_WORD.test(bare) &&
    !SENTENCE_OR_NAVIGATION.test(bare.replace(TRAILING_NOTE, ''))
  )
}

const YEARS = /20\d\d(?:[-–/]\d{2,4})?/u
const AIMS = /(?:[\w’'&-]+ ){0,6}(?:goals|objectives|priorities|targets|aims)/u
const GOALS_TITLE = withFlags('i', pattern`^(?:${AIMS},? (?:for )?${YEARS}|${YEARS} ${AIMS})$`)

/** Goals for 2027: the title of a text that starts with it and has no other. */
export const isGoalsTitle = (line: string): boolean => GOALS_TITLE.test(line)
