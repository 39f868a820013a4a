/** Tells past events and document dates from planned work. Patterns expect Simplified characters. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { soundsLikeWork } from './workWords.ts'
import { type PatternRule, patternRule } from '../text/namedRule.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { datesIn } from '../phrases/dates.ts'
import { APPROVAL, DOCUMENT_LABEL } from '../phrases/english.ts'
import { toSimplified } from '../text/toSimplified.ts'

/** 重要节日：3月12日植树节；…: a month's holidays, which are not tasks. */
export const HOLIDAY_LIST = /^(?:重要|主要|本月|相关|传统)?(?:节日|纪念日|节庆日?)\s?[:：]/u

/** 比去年, 总结去年, 去年第三名: last year as the yardstick or object of future work. */
const BEFORE_YARDSTICK = words`[较比] 公布 公开 通报 总结 审[计议查核] 清[理算]`
const AFTER_YARDSTICK = words`第 的?(?:成绩|水平|基础|名次)`
const VERBS_AFTER_ALREADY = words`新建 协调 处理 完成 组织 开展 举办 培训 发展 建立 提出`
const AFTER_THE_FOLLOWING = words`是 几 各 工作 方面 计划 措施 任务 安排 内容 [一二三四五六七八九十]`
const ENGLISH_SELF_REFERENCE = /this (?:will|is|list|plan|calendar|checklist|document)\b/u
const ENGLISH_REVISED = words`revised updated posted published effective modified`

/** Signs that a sentence is about the past, or about the document itself. */
export const NOT_PLANNED: readonly PatternRule[] = [
  patternRule(
    'last year',
    '去年3月组织植树',
    pattern`(?<!${BEFORE_YARDSTICK})(?:去年|(?<![线以加晚])上年(?![会级纪龄轻])|往年)(?!${AFTER_YARDSTICK})`,
  ),
  patternRule('done before', '5月办过讲座', /[做办开搞]过(?![程渡节年生冬硬关])/u),
  patternRule('result', '调查显示多数职工赞成', /(?:只|仅|才)完成|(?:问卷|调查|统计|数据)显示/u),
  patternRule(
    'earlier occasion',
    '上一次在3月',
    /(?<![由请：:、])曾(?!老师|主[任席]|校长|某|\p{Script=Han}{1,2}(?:负责|牵头))|(?<![少线])上一次(?!性|\p{Script=Han}{0,4}课)/u,
  ),
  patternRule('decision taken', '经委员会研究', /^经[^，,]{2,20}(?:讨论|研究|审议|同意|批准)/u),
  patternRule('already', '6月已新建2家工会', pattern`已于|已经|已(?=${VERBS_AFTER_ALREADY})`),
  patternRule('since', '3月以来', /(?<![青老少])年来(?![访信电校稿临])|(?<!可)以来(?![访信电稿宾])|成立于/u),
  patternRule('resolution', '12月会员大会通过', /(?:会议|大会|理事会|董事会)(?:决议|通过)$/u),
  patternRule(
    'byline',
    '发布时间：2025-03-04',
    oneOf(
      /(?:来源|作者|发布)(?:时间|日期|者|人)?[:：]\s?\d/u,
      /(?:日期|时间)[:：]\s?\d{4}[-./年]/u,
      /(?:来源|作者|编辑)[:：]/u,
    ),
  ),
  patternRule('issued document', '2024年12月市总工会下发意见', /\d{4}年\d{1,2}月.{0,24}(?:下发|印发|出台)/u),
  patternRule(
    'page views or birth date',
    '6月1日之后出生',
    /浏览(?:次数|量|数|[:：\s\d])|次浏览|[年月日][^，,]{0,8}出生|出生(?:于|在|日期|年月|时间)|19\d\d年\d/u,
  ),
  patternRule('completed with a count', '我们谈了两次', /[^，]{2}了(?:一|两|三|\d)/u),
  patternRule('advertisement', '每月仅需9元', /仅需\D{0,2}\d|(?:会员|VIP|模板|文档)[^，,]{0,8}免费使用/u),
  patternRule('news report', '5月运动会圆满结束', /如期举行|(?:顺利|成功|圆满)(?:举行|召开|结束|闭幕|落幕)/u),
  patternRule(
    'introduction',
    '下半年安排如下',
    pattern`如下|这些(?:活动|工作|事)|以下${AFTER_THE_FOLLOWING}`,
  ),
  patternRule(
    'English past',
    'founded in May',
    /\b(?:(?<!\b(?:be|is|are|newly|the|get) )(?:agreed|adopted|elected|held)|incorporated|founded|was|were|last year(?!['’]s)|since)\b/u,
  ),
  patternRule(
    'English note on the document',
    'last revised in May',
    oneOf(pattern`^(?:last )?${[ENGLISH_SELF_REFERENCE, ENGLISH_REVISED]}\b`, APPROVAL, DOCUMENT_LABEL),
  ),
]
const ANY_NOT_PLANNED = withFlags(
  'i',
  NOT_PLANNED.map((rule) => rule.pattern),
)
/** No match of NOT_PLANNED is longer. */
const MAX_MATCH_LENGTH = 40

/** A last clause or bracket that points at the list below. */
const TRAILING_INTRODUCTION = withFlags(
  'i',
  /(?<!^)[，,（(][^，,（(]{0,20}(?:如下|以下(?=\p{Script=Han})|下列)[^，,]{0,10}$/u,
  /(?<=[^工]会|[赛节展])的?\p{Script=Han}{2}(?<!工作)如下[:：]\s*$/u,
  /(?:,[^,]{0,30}| with| including)? (?:as follows|(?<=,.{0,31}|with |including )the following[a-z ]{0,20}):$/u,
)
/** 为办好棋赛，特制定方案如下, 下半年，…，做好以下工作: introduces the plan itself. */
const PREAMBLE =
  /^(?:为了?|根据|按照|围绕|结合)[^，,]*[，,][^，,]*$|[，,](?:特|[^，,]{0,6}[制拟][定订])[^，,]{0,30}$|半年[，,]/u

const isWork = (head: string): boolean =>
  typedNumber(head) !== null ||
  soundsLikeWork(head) ||
  !/\p{Script=Han}/u.test(head) ||
  datesIn(head)[0]?.start === 0

/** 5月举办棋赛，项目如下：: the length of a sentence without the words that introduce a list. */
export function lengthBeforeIntroduction(sentence: string): number {
  const text = toSimplified(sentence)
  const at = text.search(TRAILING_INTRODUCTION)
  const isIntroduction = at > 0 && isWork(text.slice(0, at)) && /(?:[:：]\s*|如下)$/u.test(text)
  return isIntroduction && !PREAMBLE.test(text) && datesIn(text.slice(at)).length === 0 ? at : text.length
}

const FUTURE_OPENERS = words`今年 明年 将 拟 力争 争取 确保 计划 要求 预计 准备 \d{1,2}月[上中下旬底末初]{0,2}之?前`
/** ，争取3月底前完成: the start of a clause about the future. */
const FUTURE_CLAUSE = withFlags('g', pattern`(?<=[，,])(?=(?:现|并|但|还)?${FUTURE_OPENERS})`)

/** The offset where a sentence's planned work starts (此事已经启动，争取3月底前完成); null if it has none. */
export function futureStart(sentence: string): number | null {
  if (!ANY_NOT_PLANNED.test(sentence)) return 0
  let start: number | null = null
  // Going backwards tests each clause once (RULES R7).
  for (const { index } of [...sentence.matchAll(FUTURE_CLAUSE)].toReversed()) {
    if (ANY_NOT_PLANNED.test(sentence.slice(index, (start ?? sentence.length) + MAX_MATCH_LENGTH))) break
    start = index
  }
  return start
}

const YEAR = /\d{4}|1[01]\d|[二〇零○0oO一三四五六七八九]{2,4}/u
const ISSUED = words`印发 制定 制订 修订 通过 公布 讨论通过`
const ISSUERS = words`工会 委员会 学校 小学 中学 幼儿园 医院 公司`

/** Sentences whose date belongs to a document, not to a task. */
export const DOCUMENT_DATES: readonly PatternRule[] = [
  patternRule('letter closing', '会长谨启 2018年11月', /[谨敬][启上]\s?\d{2,4}\s?年/u),
  patternRule('document number', '校工字〔2026〕3号', /(?:发|文|字|令|届|号)[〔[(（](?=[\dxX×*＊_〇二])/u),
  patternRule(
    'date of issue',
    '2026年1月5日印发',
    pattern`^[^:：—–~～至-]{0,16}?${YEAR}\s?年.{1,3}月(?:.{1,3}[日号])?${ISSUED}?$`,
  ),
  patternRule('mistyped date', '202年3月1日', /^[\d０-９]{3,6}\s?年.{1,3}月(?:.{1,3}[日号])?$/u),
  patternRule(
    'title of a notice',
    '关于“三八”节活动的通知',
    /^[^，,。；;《]{0,24}关于[^，,。；;》]{4,60}的(?:通知|公告)/u,
  ),
  patternRule(
    'date and signature',
    '2026年3月9日 校工会',
    pattern`^\d{4}年\d{1,2}月(?:\d{1,2}日)?\s+\p{Script=Han}{0,20}${ISSUERS}$`,
  ),
  patternRule(
    'signature and date',
    '某校工会 20xx年3月',
    pattern`^[^，,。；;：:]{2,30}${ISSUERS}\s+(?:20[\dxX×]{2}|[xX×]{2,4})年{1,2}\s?[\dxX×]{1,2}月`,
  ),
]
export const DOCUMENT_DATE = oneOf(DOCUMENT_DATES.map((rule) => rule.pattern))

const REPORT_VERBS = words`
  进行 举行 召开 举办 开展 组织 参加 发放 给予 获得 取得 完成 建立 成立 评选 表彰 慰问 走访 制定 修订 献上 实现 启动
  推出 开通 下发 出台 形成 获评 利用[^，。；]{1,12}进行`
const COMPLETED_ACTION = withFlags('g', pattern`${REPORT_VERBS}了`)
export const INTENTION = /将|(?<!模)拟|力争|争取|确保|计划|(?<![主重需必首纲摘概])要(?!求|点|素)/u

/** 举行了歌咏会，发放了慰问品: whether a text reports `minActions` completed actions and states no intention. */
export function isPastReport(text: string, minActions = 2): boolean {
  if (!text.includes('了')) return false
  const simplified = toSimplified(text)
  return (simplified.match(COMPLETED_ACTION)?.length ?? 0) >= minActions && !INTENTION.test(simplified)
}
