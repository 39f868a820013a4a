/** Plain-text tables with months as columns (一月 and 二月 side by side; 部门 | 1月 | 2月). */
import type { Line } from '../lines.ts'
import { monthHeadingOf } from '../phrases/dates.ts'
import type { MonthRun, NewBlock } from './monthRun.ts'

const GAP = /[|｜\t \u3000]+/gu
/** A gap separates cells unless it is a single space. */
const separatesCells = (gap: string): boolean => gap.length > 1 || /[|｜\t]/u.test(gap)
/** A cheap test that most lines fail. */
const MAY_HAVE_CELLS = /[|｜\t]|[ \u3000]{2}/u
/** |---|---| under a header. */
const HEADER_RULE = /^[|｜:\s—–-]+$/u
const MAX_HEADER_LENGTH = 200
const MIN_MONTH_COLUMNS = 2

type Cell = Pick<Line, 'lead' | 'text'>

/** The cells of a line. A bar at either end of the line does not add an empty cell. */
function cellsOf(line: Cell): Cell[] {
  const { text } = line
  const cells: Cell[] = []
  let { lead } = line
  let from = 0
  for (const { index, 0: gap } of text.matchAll(GAP)) {
    const end = index + gap.length
    if (!separatesCells(gap) || end === text.length) continue
    if (index > from) cells.push({ lead, text: text.slice(from, index) })
    lead = index > from ? gap : `${lead}${text.slice(from, end)}`
    from = end
  }
  return [...cells, { lead, text: text.slice(from) }]
}

/** The months of each column of a header; only the first column may have none. Empty for other lines. */
function headerMonths(line: string): (readonly number[])[] {
  if (line.length > MAX_HEADER_LENGTH || !MAY_HAVE_CELLS.test(line)) return []
  const columns = cellsOf({ lead: '', text: line }).map(({ text }) => {
    const name = text.replace(/[|｜]$/u, '').trimEnd()
    const heading = monthHeadingOf(name)
    return heading !== null && heading.length === name.length ? heading.months : []
  })
  const isHeader =
    columns.filter((months) => months.length > 0).length >= MIN_MONTH_COLUMNS &&
    columns.slice(1).every((months) => months.length > 0)
  return isHeader ? columns : []
}

export const isMonthHeaderRow = (text: string): boolean => headerMonths(text).length > 0

/** Reads such a table into blocks, one item per cell. */
export class MonthColumns {
  private readonly blocks: NewBlock[]
  private readonly month: MonthRun
  /** Empty outside a table. */
  private columns: (readonly number[])[] = []

  constructor(blocks: NewBlock[], month: MonthRun) {
    this.blocks = blocks
    this.month = month
  }

  /** Returns whether the line is a header, or a row with one cell per column. */
  read(line: Line): boolean {
    const header = headerMonths(line.text)
    if (header.length > 0) {
      this.month.endWithParagraph(line)
      this.columns = header
      return true
    }
    if (this.columns.length > 0 && HEADER_RULE.test(line.text)) {
      this.month.endWithParagraph(line)
      return true
    }
    const cells = this.columns.length === 0 ? [] : cellsOf(line)
    if (cells.length === 0 || cells.length !== this.columns.length) {
      this.columns = []
      return false
    }
    for (const [index, { lead, text }] of cells.entries()) {
      const months = this.columns[index] ?? []
      this.blocks.push(
        months.length === 0 || /^[/／|｜—–-]*$/u.test(text)
          ? { kind: 'paragraph', lead, text }
          : { kind: 'monthlyItem', lead, text, number: '', months, monthHeading: '' },
      )
    }
    return true
  }
}
