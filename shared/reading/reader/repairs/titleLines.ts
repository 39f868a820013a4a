import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isNoticeTitle } from '../front/notice.ts'
import { isTitle } from '../front/sections.ts'
import { joinRanges, type SourceLine, type MarkedHeadings } from '../text/lines.ts'

const SEARCH_LINES = 8
const MAX_TITLE_LINES = 3
const MAX_LINE = 40

/** A line that cannot stand alone: it leaves a bracket open, starts 关于…的通知, or ends in a year or term. */
const UNFINISHED = /《[^》]*$|“[^”]*$|关于|(?:\d年度?|学[年期]度?|[和及与暨的、])$/u

const isPart = (line: SourceLine): boolean =>
  line.text.length <= MAX_LINE && !/[，,。；;：:|\t\n]/u.test(line.text) && typedNumber(line.text) === null

const isWhole = (text: string): boolean =>
  isNoticeTitle(text) || (isTitle(text) && !/《[^》]*$|关于/u.test(text))

/** Joins the lines of a title that was set on two or three. The line breaks stay in its text. */
export function joinTitleLines(lines: readonly SourceLine[], marked: MarkedHeadings): readonly SourceLine[] {
  const isStyled = ({ sourceLine }: SourceLine): boolean => marked.get(sourceLine) === 0
  for (const [from, first] of lines.slice(0, SEARCH_LINES).entries()) {
    if (isWhole(first.text)) break
    for (let to = from + 2; to <= Math.min(from + MAX_TITLE_LINES, lines.length); to++) {
      const parts = lines.slice(from, to)
      if (!parts.every(isPart) || !(UNFINISHED.test(first.text) || parts.every(isStyled))) break
      const text = parts.map((line) => line.text).join('')
      // 某某工会文件 is a red head, however it is styled.
      if (isWhole(text) && !first.text.endsWith('文件')) return joinRanges(lines, [{ from, to }])
    }
  }
  return lines
}
