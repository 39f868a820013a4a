/** Recognises the lines that end a schedule: dates, signatures and closing remarks. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { narrow } from '#shared/plan/numbering/numerals.ts'
import { eventOfRules, RULES_NOUNS } from '../items/eventRules.ts'
import { routineHeadingOf } from '../items/routine.ts'
import type { SourceLine } from '../text/lines.ts'
import { matchesAny, patternRule, type NamedRule } from '../text/namedRule.ts'
import { pattern, withFlags, words } from '../text/patterns.ts'
import { isAuthorLine, isSigningDate } from '../phrases/details.ts'
import { APPROVAL, DOCUMENT_LABEL, englishDate } from '../phrases/english.ts'
import { toSimplified } from '../text/toSimplified.ts'

const YEAR = /(?:(?:中华|中華)?(?:民国|民國))?[二〇零○oOＯ一三四五六七八九xX×~～\d]{1,6}\s*年/u
const MONTH = /[\d元一二三四五六七八九十xX×]{1,3}\s*月/u
const DAY = /[\d一二三四五六七八九十xX×]{1,3}\s*[日号號]/u
const ISSUED = words`印发 印發 制定 制订 修订 通过 公布`
/** 二〇二六年一月五日印发, 2026.1.5: a line that is only a date. */
const DATE_LINE = pattern`^(?:${YEAR}\s*${MONTH}(?:\s*${DAY})?${ISSUED}?|20\d{2,4}(?:\s?[.．/-]\s?\d\d?){2})$`
const ORGANISATION_SUFFIXES = words`
  委员会 工会 总工会 女[工职]委 退(?:教)?协 联合会 协会 教师会 理事会 家长会 学生会 业委会 管委会 居委会 团委 秘书处
  学校 小学 中学 学院 幼儿园 医院 公司 集团 社区`
const ENDS_WITH_ORGANISATION = pattern`${ORGANISATION_SUFFIXES}$`
const DEPARTMENT = /^\p{Script=Han}{2,22}(?:[组部处室科办站队]|中心|车间)$/u
const TASK_VERBS = words`
  召开 召集 参加 参观 走访 慰问 看望 成立 组建 筹建 筹备 组织(?!部|委|处|科|办) 健全 完善 加强 协助 配合 支持 支援
  联系 走进 深入 举行 举办 开展 选举 改选 改组 推选 推荐 迎接 创建 建立 建好 上报 表彰 评选 宣传 依托 对接 考察
  调研 指导 发动`
/** 召开工会委员会, 走访市人民医院: a task, although it ends like a signature. */
const STARTS_WITH_VERB = pattern`^${TASK_VERBS}`
const TRAILING_DATE = /\s+20\d\d\s?年[\d\s]{1,4}月(?:[\d\s]{1,4}日)?$/u

/** 井口送水 女工委 is a task and its owner, unlike the joint signature 校工会 女工委. */
function hasTaskBefore(text: string): boolean {
  const [, first] = /^(\p{Script=Han}{4,})\s+\p{Script=Han}{2,3}$/u.exec(toSimplified(text)) ?? []
  return first !== undefined && !ENDS_WITH_ORGANISATION.test(first) && !/\s工[会會]$/u.test(text)
}

const isSignature = (text: string): boolean =>
  text.length <= 24 &&
  ENDS_WITH_ORGANISATION.test(toSimplified(text).replace(/\s?[谨敬][启上]$/u, '')) &&
  typedNumber(text) === null &&
  !hasTaskBefore(text) &&
  !/^[•·●■◆▪○※☆★*]|[，,；;]/u.test(text) &&
  !STARTS_WITH_VERB.test(text)

const ONGOING = words`常年 全年 平时 日常 长期`
const ROUTINE = words`常规 例行 每月 每周 每季度 其[他它]`
const GOAL_LABELS = words`目标 指标 targets? goals? objectives?`
const ENGLISH_INTERVAL =
  /(?:every|each) (?:week|month|quarter|term|semester)|(?:week|fortnight|month|quarter|term)ly/u
const CLOSING_OPENERS = [
  /(?:确保|力争|争取|实现)(?:全年|今年|本年)/u, // 确保全年新建工会12家
  pattern`${[ONGOING, ROUTINE]}(?:性?工作)?[：:]`, // 常规工作：
  pattern`${[ONGOING, '经常']}性?(?:工作|活动|事项)$`, // 日常工作
  pattern`${[GOAL_LABELS, ENGLISH_INTERVAL]}\s?[:：]`, // 目标：, Every month:
  /(?:财政|财务|经费)?预算[：:]/u,
  /(?:报名|咨询|联系)(?:电话|方式|人|地[址点])[：:]/u,
  /总之|让我们|以上|综上|(?:备?[注註]|说明|注意事项)[:：]|在新的/u,
]
const WEB_PAGE_OPENERS = [
  /上一篇|下一篇/u,
  /(?:相关|推荐|更多|热门|精彩){1,2}(?:阅读|文章|范文|内容|链接|资料|[:：>]|$)/u,
  /本文|责任编辑|【/u,
]
const CLOSING_TEXT = withFlags('i', pattern`^${[CLOSING_OPENERS, WEB_PAGE_OPENERS]}`, '正在阅读')

/** Lines that end a schedule, instead of being a task of its last month. */
export const SCHEDULE_ENDS: readonly NamedRule<string>[] = [
  { name: 'date', example: '2026年1月5日', matches: (text) => DATE_LINE.test(narrow(text)) },
  { name: 'English date', example: 'January 5, 2026', matches: (text) => englishDate(text) !== null },
  patternRule('approval', 'Approved by the board', APPROVAL),
  patternRule('note on the plan', 'Next review: January 2028', DOCUMENT_LABEL),
  patternRule('total', 'Total cost: £900', /^(?:grand )?total\b[a-z\s]{0,24}[:=–-]?\s*\p{Sc}/iu),
  {
    name: 'signature',
    example: '某校工会 2026年1月5日',
    matches: (text) => isSignature(text.replace(TRAILING_DATE, '')),
  },
  patternRule('introduction to other text', '乒乓球赛规程：', pattern`(?:如下|${RULES_NOUNS})\s?[:：]$`),
  {
    name: 'English rules of an event',
    example: 'Quiz rules:',
    matches: (text) => /^rules |rules:$/iu.test(text) && eventOfRules(text) !== null,
  },
  patternRule(
    'subject to change',
    '上述安排可能调整',
    /(?:以上|上述)(?:活动|安排|计划|工作).{0,12}(?:调整|变动|变更)/u,
  ),
  { name: 'recurring work', example: '每周工作：', matches: (text) => routineHeadingOf(text) !== null },
  patternRule('attachment', '工作安排（表）.doc', /\.(?:docx?|xlsx?|pdf|rar|zip)$/iu),
  {
    name: 'closing remark or web page text',
    example: '注：时间另定。',
    matches: (text) => CLOSING_TEXT.test(toSimplified(text.slice(0, 20))),
  },
]

export const endsSchedule = (text: string, next?: SourceLine): boolean =>
  matchesAny(SCHEDULE_ENDS, text) ||
  // 制定人：王芳 / 日期：2026年2月10日
  (isAuthorLine(text) && isSigningDate(next?.text ?? '')) ||
  // 语文教研组 / 2026年2月10日: above a date, any department is a signature.
  (DATE_LINE.test(next?.text ?? '') && DEPARTMENT.test(text) && !STARTS_WITH_VERB.test(text))
