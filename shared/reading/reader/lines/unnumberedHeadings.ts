/** Headings in a text that numbers none: short lines with a blank line above and their text right below. */
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import { sectionKind } from '../front/sections.ts'
import type { SourceLine } from '../text/lines.ts'
import { oneOf, pattern, withFlags, words } from '../text/patterns.ts'
import { monthHeadingOf } from '../phrases/monthHeadings.ts'

const SHORT_LABEL = oneOf(
  /^[^，,。；;：:！!？?、\d]{2,16}[：:]$/u, // 经费来源：
  /^(?:\p{Extended_Pictographic}\uFE0F?\s?)?[\p{Script=Han}“”]{2,10}$/u, // 🎯奖励办法
  /^[A-Z][A-Za-z’'&-]*(?: [A-Za-z’'&-]+){0,4}:?$/u, // Regular business
)
/** 【看得见的改造】: a heading whatever the spacing around it. */
const BRACKETED = /^【[^【】]{2,16}】$/u

const ADDRESSEES = words`们 同志 老师 朋友 会员 同仁 家长 同学`
const FIELD_LABELS = words`时间 地点 主题 内容 对象 形式 附件? 备?注 负责人 责任人 联系人 主持人?`
/** 各位老师：, 时间：, Dear all. */
export const SALUTATION_OR_FIELD = withFlags(
  'i',
  /^(?:各位|尊敬|亲爱|全体)/u,
  pattern`${ADDRESSEES}[：:]?$`,
  pattern`^${FIELD_LABELS}[：:]?$`,
  /^(?:dear|signed|regards|sincerely|prepared|approved|thanks?)\b/u,
)

/** 2026年1月5日, 2026.1.5 */
const STARTS_WITH_DATE = /^(?:\d{1,2}月\d|(?:\d{2,4}|[二〇零○xX×~～]{1,4})\s?[年./-])/u
const ORGANISATION = /(?:工会|委员会|公司|学校|[小中大]学|学院|医院|协会)$/u
const SIGNATURE_LINES = 3
/** A single candidate is too weak, unless it names goals (几点小目标). */
const MIN_HEADINGS = 2

const breaksBefore = (line: SourceLine | undefined): number => (line?.lead.split('\n').length ?? 1) - 1

/** The indexes of such headings after the title. */
export function unnumberedHeadings(lines: readonly SourceLine[], titleIndex: number): ReadonlySet<number> {
  if (lines.some(({ text }) => (typedNumber(text)?.level ?? 3) < 3)) return new Set()
  const months = lines.flatMap(({ text }, index) => (monthHeadingOf(text) === null ? [] : [index]))
  const [firstMonth = Infinity] = months
  const lastMonth = months.at(-1) ?? -1
  const lastMonthText = lines[lastMonth]?.text ?? ''
  const lastMonthHasTasksBelow = monthHeadingOf(lastMonthText)?.length === lastMonthText.length
  // 3月 / 踏青 / 植树: under a month, such lines are tasks.
  const isTask = (text: string, index: number): boolean =>
    index > firstMonth &&
    (index < lastMonth ||
      (lastMonthHasTasksBelow &&
        (BRACKETED.test(text) || (/^[\p{L} ’'&-]+$/u.test(text) && sectionKind(text) === 'measures'))))
  const looksLikeHeading = (text: string, index: number): boolean =>
    BRACKETED.test(text) ||
    (breaksBefore(lines[index]) > 1 && breaksBefore(lines[index + 1]) === 1 && SHORT_LABEL.test(text))
  // 某某公司工会 among the last lines, or any name above a date.
  const isSignature = (text: string, index: number): boolean =>
    (index >= lines.length - SIGNATURE_LINES && ORGANISATION.test(text)) ||
    STARTS_WITH_DATE.test(lines[index + 1]?.text ?? '')
  const found = lines.flatMap(({ text }, index) =>
    index > titleIndex &&
    looksLikeHeading(text, index) &&
    !SALUTATION_OR_FIELD.test(text) &&
    !isSignature(text, index) &&
    !isTask(text, index) &&
    monthHeadingOf(text) === null
      ? [index]
      : [],
  )
  const isCertain =
    found.length >= MIN_HEADINGS || found.some((index) => sectionKind(lines[index]?.text ?? '') === 'goals')
  return new Set(isCertain ? found : [])
}

/** Not a count (一个, 二次), an enumerator (一是) or a grade (一年级). */
const BARE_NUMERAL =
  /^([一二三四五六七八九])\s?(?![是要个次年月季项、.．十])\p{Script=Han}[^，,。；;：:]{3,24}$/u

/** 一做好慰问 / 1、… / 二办好活动 / 1、…: headings whose numerals lost their brackets, each above its own list. */
export function bareNumeralHeadings(lines: readonly SourceLine[]): ReadonlySet<number> {
  const found = lines.flatMap(({ text }, index) => {
    const value = numeralValue(BARE_NUMERAL.exec(text)?.[1] ?? '')
    const next = value ? typedNumber(lines[index + 1]?.text ?? '') : null
    return value && next?.value === 1 && next.level > 2 ? [{ index, value }] : []
  })
  const inSeries = found.filter(
    ({ value }, at) => found[at + 1]?.value === value + 1 || found[at - 1]?.value === value - 1,
  )
  return new Set(inSeries.map(({ index }) => index))
}
