/** What only the whole text can tell about a line, such as whether it is a heading. It is found before the lines are read in order. */
import type { HeadingLevel } from '#shared/plan/blocks/block.ts'
import { reviewRange } from '../front/review.ts'
import { signingMonthLine } from '../front/signingMonth.ts'
import { isMonthNumber, monthNumbers, type MonthNumbers } from '../items/monthNumbers.ts'
import { type MonthList, monthListLines } from '../items/schedule.ts'
import { conventionsOf } from '../phrases/conventions.ts'
import type { SourceLine, LineRange, MarkedHeadings } from '../text/lines.ts'
import { closingLines } from './closingLines.ts'
import { labelHeadings } from './labelHeadings.ts'
import { hasOwnerColumn, outlineSections, pageMarks } from './lineKinds.ts'
import { type NumberParser, numberParserFor } from './lineNumbers.ts'
import { isWholeLineHeading, standardHeadingLength, titleIndex } from './outline.ts'
import { timeHeadings } from './timeHeadings.ts'
import { bareNumeralHeadings, unnumberedHeadings } from './unnumberedHeadings.ts'

export type Survey = {
  titleIndex: number
  unnumberedHeadings: ReadonlySet<number>
  labelHeadings: ReadonlyMap<number, HeadingLevel>
  closingLines: ReadonlySet<number>
  timeHeadings: ReadonlyMap<number, readonly number[]>
  /** The first month of Q1. */
  firstMonth: number
  pageMarks: ReadonlySet<number>
  numberOf: NumberParser
  monthNumbers: MonthNumbers
  monthList: MonthList
  hasOwnerColumn: boolean
  outlineSections: ReadonlySet<string>
  signingMonthIndex: number
  hasSecondHeading: boolean
  bareNumerals: ReadonlySet<number>
  review: LineRange | null
}

export function surveyOf(lines: readonly SourceLine[], marked: MarkedHeadings): Survey {
  const markedTitle = lines.findIndex(({ sourceLine }) => marked.get(sourceLine) === 0)
  const title = markedTitle < 0 ? titleIndex(lines) : markedTitle
  const unnumbered = unnumberedHeadings(lines, title)
  const numberOf = numberParserFor(lines)
  const months = monthNumbers(lines, numberOf)
  const isOutlined = ({ text, sourceLine, kind }: SourceLine, index: number): boolean =>
    index !== title &&
    ((marked.has(sourceLine) && !kind) || ((numberOf(text)?.level ?? 3) < 3 && !isMonthNumber(months, index)))
  const headings = lines.map(
    (line, index) =>
      isOutlined(line, index) ||
      marked.has(line.sourceLine) ||
      unnumbered.has(index) ||
      standardHeadingLength(line.text) > 0 ||
      isWholeLineHeading(line.text, lines[index + 1], lines[title]?.text),
  )
  const labels = labelHeadings(lines, {
    titleIndex: title,
    isHeading: (index) => headings[index] === true,
    hasOutline: lines.some(isOutlined),
  })
  const isHeading = (index: number): boolean => headings[index] === true || labels.has(index)
  const hasOwners = hasOwnerColumn(lines)
  const outline = lines.map(({ text, sourceLine }, index) => {
    const number = numberOf(text)
    const isTop = (marked.get(sourceLine) ?? number?.level) === 1 || unnumbered.has(index)
    return { text: text.slice(number?.text.length), level: index === title ? 0 : isTop ? 1 : 2 }
  })
  return {
    titleIndex: title,
    unnumberedHeadings: unnumbered,
    labelHeadings: labels,
    closingLines: closingLines(lines, isHeading),
    timeHeadings: timeHeadings(hasOwners ? [] : lines, (index) => index === title || isHeading(index)),
    firstMonth: conventionsOf(lines).firstMonth,
    pageMarks: pageMarks(lines),
    numberOf,
    monthNumbers: months,
    monthList: monthListLines(lines, months),
    hasOwnerColumn: hasOwners,
    outlineSections: outlineSections(lines),
    signingMonthIndex: signingMonthLine(lines.map(({ text }) => text)),
    hasSecondHeading: lines.some(({ text }) => text.startsWith('二、')),
    bareNumerals: bareNumeralHeadings(lines),
    review: reviewRange(outline),
  }
}
