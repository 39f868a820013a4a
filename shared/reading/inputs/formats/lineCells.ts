/** Splits a line of text into cells. A spreadsheet quotes a cell that has several lines. */
import { cut, joinMarkedText, type MarkedText, trimMarkedText } from '#shared/plan/blocks/marks.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { isDateCell } from '../../reader/entries.ts'
import { isColumnName } from '../../reader/values.ts'

export type TextRow = MarkedText[]

/** A cell has at most this many lines, which keeps reading linear. */
export const MAX_CELL_LINES = 30
/** Also matches a quoted cell, so that a tab inside it is passed over. */
export const TAB = /(?<=^|\t)"(?:[^"]|"")*"(?=\t|\s*$)|\t/gu
const QUOTED = /^"(?:[^"]|"")*"$/u
const OPEN_QUOTE = /(?:^|\t)"(?:[^"\t]|"")*$/u

export const filled = (row: TextRow): string[] => row.flatMap(({ words }) => words || [])

export const isHeader = (row: TextRow): boolean =>
  filled(row).filter(isColumnName).length > 1 && !filled(row).some(isDateCell)

/** One quoted cell that needs no quotes is a name, and keeps them. */
function unquoted(cell: MarkedText, quotesAll: boolean): MarkedText {
  if (!QUOTED.test(cell.words) || !(quotesAll || /[\n\t]|""/u.test(cell.words))) return cell
  const inner = trimMarkedText(cut(cell, 1, cell.words.length - 1))
  return inner.words.includes('""') ? { words: inner.words.replaceAll('""', '"'), marks: [] } : inner
}

/** The cells of the line at `from`, and of the lines that a quoted cell goes on to. */
export function rowAt(
  lines: readonly MarkedText[],
  from: number,
  gap: RegExp,
): { cells: TextRow; end: number } {
  let end = from + 1
  let isOpen = OPEN_QUOTE.test(lines[from]?.words ?? '')
  while (isOpen) {
    const below = lines.slice(end, end + MAX_CELL_LINES)
    const last = below.findIndex(({ words }) => /["\t\uFFFC]/u.test(words.replaceAll('""', '')))
    const words = below[last]?.words ?? ''
    if (!/^(?:[^"\t]|"")*"(?:\t|\s*$)/u.test(words)) break
    end += last + 1
    isOpen = words.includes('\t') && OPEN_QUOTE.test(words.slice(words.indexOf('\t')))
  }
  const line = joinMarkedText(lines.slice(from, end), '\n')
  const gaps = [
    ...[...line.words.matchAll(gap)].filter(([match]) => !match.startsWith('"')),
    { index: line.words.length, 0: '' },
  ]
  const cells = gaps.map(({ index }, at) => {
    const before = gaps[at - 1]
    return trimMarkedText(cut(line, before ? before.index + before[0].length : 0, index))
  })
  const quotesAll = cells.filter(({ words }) => QUOTED.test(words)).length > 1
  return { cells: cells.map((cell) => unquoted(cell, quotesAll)), end }
}

/** 一、⇥指导思想, •⇥办好食堂: a word processor copies a list with a tab after each marker. */
export function isTabbedListLine(row: TextRow): boolean {
  const [marker = '', ...others] = filled(row)
  const isNumber = typedNumber(`${marker}字`)?.text === marker && !/\d$/u.test(marker)
  return (
    others.length === 1 &&
    (isNumber || /^(?:[^\p{L}\d]|[a-z][.)]|\([a-z]\)|第.{1,3}[章节条])$/iu.test(marker))
  )
}
