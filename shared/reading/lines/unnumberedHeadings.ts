import { typedNumber } from '../../plan/numbering.ts'
import type { Line } from '../lines.ts'
import { sectionKind } from '../front/sections.ts'
import { monthHeadingOf } from '../phrases/dates.ts'

/**
 * Headings of a text that numbers none: short lines of their own, each with an empty line above and its text right
 * below (经费来源：, Regular business).
 */

const IN_HAN =
  /^(?:[^，,。；;：:！!？?、\d]{2,16}[：:]|(?:\p{Extended_Pictographic}\uFE0F?\s?)?[\p{Script=Han}“”]{2,10})$/u
/** 【看得见的改造】: the brackets say it, whatever stands around them. */
const IN_BRACKETS = /^【[^【】]{2,16}】$/u
const IN_ENGLISH = /^[A-Z][A-Za-z’'&-]*(?: [A-Za-z’'&-]+){0,4}:?$/u
/** 各位老师：, 时间：: whom a text speaks to, and the label of what stands below. */
const NO_HEADING =
  /^(?:各位|尊敬|亲爱|全体)|(?:们|同志|老师|朋友|会员|同仁|家长|同学)[：:]?$|^(?:时间|地点|主题|内容|对象|形式|附件?|备?注|负责人|责任人|联系人|主持人?)[：:]?$|^(?:dear|signed|regards|sincerely|prepared|approved|thanks?)\b/iu

/** 2026年1月5日, 2026.1.5 */
const SIGNED = /^(?:\d{1,2}月\d|(?:\d{2,4}|[二〇零○xX×~～]{1,4})\s?[年./-])/u

/** 某某公司工会 / 工会主席张某 / 2026年1月: whose plan it is, among the last lines. */
const BODY = /(?:工会|委员会|公司|学校|[小中大]学|学院|医院|协会)$/u
const LAST_LINES = 3

const newlines = (line: Line | undefined): number => line?.lead.split('\n').length ?? 0
/** A single one may be anything, unless it says what it heads (几点小目标). */
const FEWEST = 2

/** The lines below the title that are such headings. */
export function unnumberedHeadings(lines: readonly Line[], title: number): ReadonlySet<number> {
  if (lines.some(({ words }) => (typedNumber(words)?.level ?? 3) < 3)) return new Set()
  // Among months they are tasks: 3月 / 踏青 / 植树, each below an empty line.
  const months = lines.flatMap(({ words }, index) => (monthHeadingOf(words) === null ? [] : [index]))
  const [first = Infinity] = months
  const last = months.at(-1) ?? -1
  const lastWords = lines[last]?.words ?? ''
  const isBare = monthHeadingOf(lastWords)?.length === lastWords.length
  const isInMonths = (index: number, words: string): boolean =>
    index > first &&
    (index < last ||
      (isBare &&
        (IN_BRACKETS.test(words) || (/^[\p{L} ’'&-]+$/u.test(words) && sectionKind(words) === 'measures'))))
  const found = lines.flatMap(({ words }, index) =>
    index > title &&
    (IN_BRACKETS.test(words) ||
      (newlines(lines[index]) > 2 &&
        newlines(lines[index + 1]) === 2 &&
        (IN_HAN.test(words) || IN_ENGLISH.test(words)))) &&
    !NO_HEADING.test(words) &&
    !(index >= lines.length - LAST_LINES && BODY.test(words)) &&
    !isInMonths(index, words) &&
    monthHeadingOf(words) === null &&
    // Above its date a name is the signature.
    !SIGNED.test(lines[index + 1]?.words ?? '')
      ? [index]
      : [],
  )
  const isSure = found.length >= FEWEST || found.some((at) => sectionKind(lines[at]?.words ?? '') === 'goals')
  return new Set(isSure ? found : [])
}
