import type { Section } from '#shared/plan/plan.ts'
import { pattern, words } from '../text/patterns.ts'
import { asWritten, toSimplified } from '../text/toSimplified.ts'
import { FULL_YEAR, YEAR } from '../values/time/years.ts'
import { signedOnIn, cleanedTitle } from './front.ts'
import { ENGLISH_PLAN_NOUNS } from './sections.ts'

/** Finds the organisation that a plan belongs to. */

const BODY_SUFFIXES = words`
  工会委员会 女工委 女职委 业主委员会 总工会 工会 委员会 小学 中学 中心校 学校 大学 学院 幼儿园 幼稚园 公司 集团
  医院 街道 社区 学生会 业委会 联合会 妇联 协会 协进会 教师会 职工会 分会 中心 车间 团委 党委 [党团](?:总支|支部)
  研究[院室所] [一二三四五六七八九十附]中 厂 局 镇 乡 部 处 科 站 馆 所`
const PERIOD_WORDS = words`
  [一二三四五六七八九〇零○]{3}学年 1[01]\d(?:学年|年) 上半年 下半年 年度 全年 本年 第?[一二上下]个?学期 [一本]学期`
const SUBJECT_WORDS = words`关于 (?:\d{1,2}|[一二三四五六七八九十]{1,2})月 行事[历曆] (?:工会)?(?:工作|活动) 计划 方案`
/** The start of a title, up to its period or subject: 湖滨中学 in 湖滨中学2026年工作计划. */
const NAME_IN_TITLE = pattern`^([^，,。；;：:\s]{1,40}?)的?\s?(?=${[YEAR, PERIOD_WORDS, SUBJECT_WORDS]})`
/** 2025-2026学年第一学期. */
const LEADING_PERIOD = pattern`
  ^(?:${YEAR}(?:[-—–~～至/]{1,2}\d{2,4})?(?:学年度?|年度?)?)?(?:第?[一二上下]学期|[上下]半年)?`
const ENDS_IN_BODY = pattern`${BODY_SUFFIXES}$`
const GENERIC_EMPLOYERS = words`
  学校 小学 中学 大学 学院 高中 初中 幼儿园 单位 公司 集团 企业 局 厂 院 校 医院 机关 基层 教育 年度 部门 部 科
  个人 社区 街道 车间 班组 家长 学生 分`
const GENERIC_BODIES = words`工会 工会委员会 委员会 业委会 业主委员会 学生会 团委 党委 [党团](?:总支|支部) 协会`
/** A name that identifies no particular organisation: 学校工会, 基层工会组织. */
const GENERIC = pattern`^(?:各|本|我|全)?${GENERIC_EMPLOYERS}{0,2}${GENERIC_BODIES}?(?:组织)?$`

const asOrganisation = (name: string | undefined): string | null =>
  name !== undefined &&
  name.length >= 2 &&
  !/^(?:[“"「]|各|我们|我[校院厂园会局司系]|本[校院厂园会局司])|今年|明年|组建|开展|加强|做好/u.test(name) &&
  ENDS_IN_BODY.test(toSimplified(name)) &&
  !GENERIC.test(toSimplified(name))
    ? name
    : null

/** The organisation that starts a title, after any leading period. */
function ofTitle(line: string): string | null {
  const bare = cleanedTitle(toSimplified(line))
    .replace(LEADING_PERIOD, '')
    .replace(/^(?:附件?[:：]?|关于(?!.*通知))/u, '')
  const prefix = NAME_IN_TITLE.exec(bare)?.[1]
  // In 青杨路小学工会工作计划 the look-ahead takes 工会 as part of the subject, so try it in the name first.
  const withUnion =
    prefix !== undefined && bare.startsWith('工会', prefix.length)
      ? `${prefix}${bare.slice(prefix.length, prefix.length + 2)}`
      : prefix
  const name = asOrganisation(withUnion) ?? asOrganisation(prefix)
  return name === null ? null : asWritten(line, name)
}

const ENGLISH_BODIES = words`
  Union Branch Committee Association Council Federation School Hospital University College Society Club`
const ENGLISH_BODY = pattern`\b(?:${ENGLISH_BODIES}|Local \d+)$`
const ENGLISH_GENERIC_WORDS = words`
  Staff School Trade Labou?r Teachers[’']? Workers[’']? Employees[’']? Union Branch Committee Association
  Council Social Welfare Events Site Executive`
const ENGLISH_GENERIC = pattern`^(?:${ENGLISH_GENERIC_WORDS}\s?)+$`
/** Work Plan of the Lakeside Union. */
const NAME_AFTER_PLAN = pattern`\b${ENGLISH_PLAN_NOUNS} (?:of|for) (?:the )?([A-Z].*)$`
const PLAN_MODIFIERS = words`Annual Yearly Work Action Activity Activities`
/** 2026 Lakeside Union Work Plan. */
const NAME_BEFORE_PLAN = pattern`
  ^(?:.* [–—-] )?(?:${FULL_YEAR}(?:[-–/]\d{2,4})? )?(?:The )?
  ([A-Z].*?) (?:${PLAN_MODIFIERS} )*${ENGLISH_PLAN_NOUNS}\b`

function ofEnglishTitle(title: string): string | null {
  const after = NAME_AFTER_PLAN.exec(title)?.[1]
  const before = NAME_BEFORE_PLAN.exec(title)?.[1]
  const named = /^([A-Z][\w’' &-]+): /u.exec(title)?.[1]
  return (
    [after, before, named].find(
      (name) => name !== undefined && ENGLISH_BODY.test(name) && !ENGLISH_GENERIC.test(name),
    ) ?? null
  )
}

/** 某工字〔2026〕1号. */
const DOCUMENT_NUMBER = /[〔【[(（](?:19|20)\d\d[〕】\])）].{0,8}[号號]$/u

/** The organisation on the line above the title, or above the document number: 某厂工会文件 / 〔2026〕1号. */
function aboveTitle(title: string, lines: readonly string[]): string | null {
  const first = lines.slice(0, 6).map((line) => line.trim())
  const number = first.findIndex((line) => DOCUMENT_NUMBER.test(line))
  if (number > 0) return asOrganisation((first[number - 1] ?? '').replace(/文件$/u, ''))
  const above = first[first.findIndex((line) => cleanedTitle(line) === title) - 1] ?? ''
  if (above.length > 60) return null
  return ENGLISH_BODY.test(above) && above !== title ? above : (asOrganisation(above) ?? ofTitle(above))
}

/** The organisation alone on the line below the title: 2026年工作思路 / （湖滨医院工会）. */
const belowTitle = (title: string, lines: readonly string[]): string | null =>
  asOrganisation(
    /^[（(]?([^（）()，,。；;：:、\s]{4,40})[）)]?$/u.exec(
      lines[lines.findIndex((line) => cleanedTitle(line) === title) + 1]?.trim() ?? '',
    )?.[1],
  )

const PREDICATES = words`要 将 按照 着重 围绕 有\d 共建 工作在 在.{2,12}(?:领导|指导) 始终 紧紧 坚持 以“`
/** The subject of a clause: 2026年，湖滨中学工会将…. 按市总工会要求 has none. */
const NAME_IN_TEXT = pattern`
  (?:^|[。；;，,])(?:${YEAR}年[，,]?)?(?!按|[根依]据|遵照)
  ([^，,。；;：:“”"的和与及在以将把向对由]{1,18}?${BODY_SUFFIXES})(?=${PREDICATES})`
/** The date in 湖滨学校工会 2026年3月. */
const TRAILING_DATE = pattern`(?<!\s)\s+${YEAR}\s?年.{0,12}$`

/** Looks at the title, the signature, an annex heading and the first sentences, in that order. */
export function organisationIn(
  title: string | null,
  lines: readonly string[],
  sections: readonly Section[],
): string | null {
  const inTitle =
    title === null
      ? null
      : (ofTitle(title) ?? ofEnglishTitle(title) ?? aboveTitle(title, lines) ?? belowTitle(title, lines))
  if (inTitle !== null) return fullName(inTitle, title ?? '', lines)
  const signature = lines
    .slice(-4)
    .toReversed()
    .map((line) => line.trim().replace(TRAILING_DATE, ''))
    .find(
      (line) =>
        line.length <= 24 &&
        !/[，,。；;、]|^\d|\p{Script=Han}\s\p{Script=Han}{2}/u.test(line) &&
        asOrganisation(line) !== null,
    )
  if (signature !== undefined) return signature
  const annex = sections.find(({ heading }) => /^附件?[:：]/u.test(heading))
  const inAnnex = annex === undefined ? null : ofTitle(annex.heading)
  if (inAnnex !== null) return inAnnex
  const firstLine = (lines[0] ?? '').trim()
  if (firstLine.length <= 20 && asOrganisation(firstLine) !== null) return firstLine
  if (firstLine.length <= 60 && firstLine !== title && ENGLISH_BODY.test(firstLine)) return firstLine
  for (const line of lines.slice(0, 6)) {
    const found = asOrganisation(NAME_IN_TEXT.exec(toSimplified(line.slice(0, 400)))?.[1])
    if (found !== null) return asWritten(line, found)
  }
  return genericSignature(lines) ?? GENERIC_IN_TITLE.exec(title ?? '')?.[0] ?? null
}

/** A generic name is accepted as a last resort: 校工会2026年活动计划. */
const GENERIC_IN_TITLE = pattern`^[校院局厂园]工会(?=${YEAR})`

/** Completes a name from the signature: 湖滨中学 or 安全处 in the title, signed 湖滨中学安全处 above a date. */
function fullName(name: string, title: string, lines: readonly string[]): string {
  const trimmed = lines.map((line) => line.trim())
  // 柳园第二届业主委员会 signs as 柳园业主委员会.
  const withoutTerm = name.replace(/第[一二三四五六七八九十\d]{1,3}[届屆]/u, '')
  if (trimmed.includes(withoutTerm)) return withoutTerm
  const isSame = (line: string): boolean =>
    line.endsWith(name) || (line.startsWith(name) && title.includes(line.slice(name.length)))
  const found = trimmed.find(
    (line, index) =>
      line.length > name.length &&
      line.length <= MAX_NAME_LENGTH &&
      isSame(line) &&
      /^(?:20\d\d|二[〇零○0oOＯ])/u.test(trimmed[index + 1] ?? '') &&
      !/[\s\d，,。；;：:、]/u.test(line) &&
      asOrganisation(line) !== null,
  )
  return found ?? name
}
const MAX_NAME_LENGTH = 30

/** A generic name (校工会) is accepted if it is above the signing date. */
function genericSignature(lines: readonly string[]): string | null {
  const above = (lines.at(-2) ?? '').trim()
  const isSigned = above.length <= MAX_SIGNATURE_LENGTH && ENDS_IN_BODY.test(toSimplified(above))
  return isSigned && signedOnIn(lines.slice(-1)) !== null ? above : null
}
const MAX_SIGNATURE_LENGTH = 16
