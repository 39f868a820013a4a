import { memoize } from '../../plan/memoize.ts'
import type { SectionKind } from '../../plan/plan.ts'
import { trimTrailing } from '../phrases/clauses.ts'
import { monthPhrases } from '../phrases/dates.ts'
import { toSimplified } from '../phrases/toSimplified.ts'
import { titleOf } from './front.ts'

const KINDS: readonly [SectionKind, RegExp][] = [
  [
    'schedule',
    /月程|月份|(?:工作|活动|时间|日程|周次|具体|进度|进展|实施|推进|分月|月度|季度|主要工作)安排|内容[及与和]安排|安排表|(?:行事|[周月]|工作)[历曆]|日程|推进表|进度表|时间表|^附件?[:：].*(?:要点|安排|计划|节点|时间表|一览)|(?:实施|工作|活动|推进|进度|方法)[和与及、]?步骤|阶段安排|(?:逐月|分月|每月|各月).{0,6}(?:工作|活动|安排|要点|主题)|时间节点|^[上下]半年$|^第?[一二三四]季度$|大事记?表|schedule|calendar|timeline/iu,
  ],
  [
    'guiding',
    /指导思想|(?:总体|总的|基本|工作)(?:思路|想法|方针)|工作方向|总体要求|目的|意义|^(?:活动|工作)?主题(?:$|[:：])|guiding/iu,
  ],
  ['principles', /原则|principle/iu],
  [
    'goals',
    /(?<!(?:举措|措施)[及和与])目标|指标|硬任务|几件(?:大|实)?事$|几个数字|what we want|goals?|objectives?|targets?|\baims?\b/iu,
  ],
  [
    'budget',
    /经费|预算|费用$|资金(?:筹措|筹集|来源|保障|安排)|财政|财务(?!公开)|钱从哪|钱怎么|开支|budget|financ/iu,
  ],
  [
    'organisation',
    /组织(?:领导|机构|保[障证])|健全组织|^(?:加强|抓好)?队伍建设(?:$|[，,][^，,]*干部)|强自身|工会自[身己]|自身(?:组织)?建设|^(?:抓|强|练)?(?:好|强|硬)?(?:工会)?(?:自身|内功)|工会(?:干部)?队伍|^(?:加强|抓好|推进)?组织建设(?:$|[，,])|换届|^(?:活动)?(?:主办|承办|协办|组织)(?:单位|人员|机构)|^(?:活动)?负责人|领导小组|^组织安排$|人员分工|^分组安排|(?:人员|机构|委员)(?:组成|设置|名单)|committee members|who does what/iu,
  ],
  ['closing', /结语|结束语|^本(?:计划|方案)[^，]{0,16}通过后?[实施]|closing/iu],
  [
    'other',
    /^其他|^其它|^其餘|^(?:活动|相关|有关|几点|[现情][况状])?说明|说明的(?:几个|有关)?(?:问题|事项)$|^备注|规则$|^分组(?:情况|名单)|^(?:几点|工作|有关|相关)要求|提醒$|^存在(?:的)?(?:问题|不足)|^(?:工作)?回顾|^(?:当前|活动|竞赛|项目)?背景|^(?:活动|培训|会议|竞赛|比赛|慰问|服务|帮扶|疗休养)?(?:参加|参与|参赛)?(?:对象|人员|地点|场所)(?:$|[:：])|注意事项$|依据|(?:情况|形势|现状)分析|where we stand|预期|效益(?:分析|预测|评估)?$|^other/iu,
  ],
]

/** 活动时间, 三、会议时间及地点：: a heading that only says when. */
export const isTimeHeading = (heading: string): boolean =>
  /^(?:[一二三四五六七八九十]{1,2}、)?\p{Script=Han}{0,4}时间(?:[和与及、]?地点)?[：:。]?$/u.test(
    toSimplified(heading),
  )

/** 宣传发动阶段（3月—4月）: a heading whose time holds for what stands under it. */
export const isStage = (heading: string): boolean =>
  heading.length <= 40 &&
  !/[时時][间間]\s?[:：]/u.test(heading) &&
  /阶段|階段|步骤|步驟|时期|環節|环节/u.test(heading) &&
  monthPhrases(heading).length > 0

/** 开展义诊活动, 第三届读书节: a heading that names what will take place, and no part that every plan has. */
export const isEventHeading = memoize(
  (heading): boolean =>
    heading.length >= 6 &&
    sectionKind(heading) === 'measures' &&
    /赛|节|活动(?![内概信说形方详时地])|开展|举办|举行|组织|培训|讲座|慰问|参观|演出|晚会|评选|征文/u.test(
      toSimplified(heading),
    ),
)

/** What a section is for, from its heading; what we will do is `measures`. */
export const sectionKind = memoize((heading): SectionKind => {
  const words = trimTrailing(
    toSimplified(heading).replace(
      /^[（(]?[一二三四五六七八九十\d壹贰貳叁参肆伍陆陸柒捌玖拾]{1,3}[)）、.．]\s*/u,
      '',
    ),
    '：:。',
  )
  if (isStage(words) || isTimeHeading(words)) return 'schedule'
  const found = KINDS.find(([, pattern]) => pattern.test(words))?.[0] ?? 'measures'
  // A long heading says what is done (以组建率95%为目标，推进…), whatever noun it names.
  const isLong = words.length > (/\p{Script=Han}/u.test(words) ? 20 : 50)
  return isLong && (SHORT.has(found) || /[，,]/u.test(words)) && found !== 'organisation' ? 'measures' : found
})
/** Kinds that a short heading names. */
const SHORT = new Set<SectionKind>(['guiding', 'principles', 'goals', 'budget', 'closing', 'other'])

const PAST =
  /(?:总结|汇报|报告|材料|回顾|述职)$|取得的?成[绩效]|基本情况|^(?:主要)?成效|有了新|存在的?(?:问题|不足)|(?:情况|形势|现状)分析|数据$|^(?:上|去)(?:一)?年度?工作/u
const AHEAD = /计划|打算|思路|下一步|明年|今后|来年|设想|安排|下半年|下学期|下阶段/u

/** Whether a title or heading announces what was done: figures and dates there are no undertakings. */
export const isReportHeading = memoize(
  (heading): boolean =>
    PAST.test(trimTrailing(titleOf(toSimplified(heading)), '：:。')) && !AHEAD.test(toSimplified(heading)),
)
/** Whether a paragraph says that a report of what was done follows it. */
export const announcesReport = memoize(
  (words): boolean =>
    words.length < 600 &&
    /(?:做了|开展了|完成了|抓了)(?:以下|如下|大量)|(?<!方案|计划|打算|安排|思路)(?:总结|汇报|报告)如下/u.test(
      toSimplified(words.slice(-60)),
    ),
)
/** Whether a title announces first what was done and then what is to come (上半年工作总结及下半年工作计划). */
export const isReportAndPlan = memoize((title): boolean =>
  /(?:总结|回顾|汇报|小结).{0,16}(?:计划|打算|思路|安排|要点|设想)/u.test(toSimplified(title)),
)
/** Whether a heading of such a text is that of what was done. */
export const isPastHeading = memoize((heading): boolean =>
  /[上前](?:半年|学期|学年|一?年|季度|阶段)|总结|回顾|完成|开展|情况|成[效绩果]|做法|工作$/u.test(
    toSimplified(heading),
  ),
)
/** Whether a heading in a report announces what is to come. */
export const isFutureHeading = memoize((heading): boolean => AHEAD.test(toSimplified(heading)))

/** What collectors of samples put behind a title's own words. */
const SAMPLE = '(?:范文|範文|范本|範本|样本|模板|完整版|通用版?|精选|大全)'
const TITLE = new RegExp(
  '(?:计划|方案|策划|工作要点|(?<=年度?(?:工会)?)(?:工作)?重点|安排|活动一览|总结|汇报|工作报告|(?:工作)?思路(?:[和与及].{0,6})?|工作(?:目标|规划|打算|设想|意见)|(?:任务|工作|责任)清单|(?:工作|活动)项目表|任务分解|规划|(?:行事|[周月]|工作)[历曆]|plan(?:ner)?|program(?:me)?|schedule|calendar|agenda|time ?line)' +
    `(?:要点)?(?:[和与及](?:工作)?(?:目标|日程))?(?:书|案|表|${SAMPLE}{1,2}[一二三四五六七八九十]?|一览表?|及?任务分解表?|及?分工表?|进度表|时间表)?` +
    '(?:(?:,? (?:for )?(?:FY ?)?)?\\d{4}(?:[-–/]\\d{2,4})?)?(?: [–-] (?:[a-z]+ )?(?:template|sample|draft))?\\s?(?:[（(【][^）)】]{0,30}[）)】])?$',
  'iu',
)
/** Calendar for Committee Chairs, Timetable of Council Activities. */
const ENGLISH_TITLE =
  /^(?:annual |yearly |work )*(?:plan|calendar|timetable|schedule|checklist|programme?) (?:of|for) [\w &'’/-]{3,60}$/iu
/** 2025 Annual Work Plan of the Lakeside School Union: in capitals, as names are. */
const PLAN_OF_WHOM =
  /^(?:(?:19|20)\d\d(?:[-–/]\d{2,4})? )?(?:[A-Z][\w’'/-]* ){0,4}(?:Plan|Calendar|Timetable|Schedule|Programme?|Agenda) (?:of|for) (?:the )?[A-Z][\w &'’/.-]{3,60}$/u
/** III. Monthly schedule: a part. */
const ROMAN = /^[IVX]{1,5}[.)]\s/u
const NO_TITLE = /[。；;，,：:|›>]|来源|作者|浏览|上一篇|下一篇|首页|>>/u
const INSIDE_TITLE =
  /(?:行事|[周月]|工作)[历曆]|工会|工作|计划|方案|活动|学期|年|plan|calendar|committee|schedule|time ?table|time ?line|annual/iu

/** Annual Plan, April 2025 – March 2026: a title without the stretch of time at its end. */
const withoutSpan = (line: string): string => {
  const title = line.replace(
    / for (?:the )?[\w/–-]{0,12} ?(?:school|academic|union|financial|calendar)? ?(?:year|term|semester|session)$/iu,
    '',
  )
  const [first] = title.length <= 90 ? monthPhrases(title) : []
  return first === undefined || !/[a-z]/iu.test(title)
    ? title
    : title.slice(0, first.start).replace(/[,:(]?\s*(?:for\s+)?$/u, '')
}

/** Whether a line can be a plan's title: short, ending in 计划 or the like, no sentence, no web page's bar. */
export function isTitle(line: string): boolean {
  // Lakeside Club: events calendar 2026.
  const bare = withoutSpan(titleOf(toSimplified(line))).replace(
    /^[A-Z][A-Za-z’' &-]{3,60}: (?=[a-zA-Z])/u,
    '',
  )
  return (
    bare.length <= (/\p{Script=Han}/u.test(bare) ? 45 : 90) &&
    bare.length >= 4 &&
    (TITLE.test(bare) || ENGLISH_TITLE.test(bare) || PLAN_OF_WHOM.test(bare)) &&
    !ROMAN.test(bare) &&
    INSIDE_TITLE.test(bare) &&
    !NO_TITLE.test(bare.replace(/[（(【][^）)】]{0,30}[）)】]$/u, ''))
  )
}
