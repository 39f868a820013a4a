import type { ColumnRole } from '#shared/plan/blocks/block.ts'
import type { MonthRun } from '../items/monthRun.ts'
import {
  alignedCells,
  headerColumns,
  includesTimeCell,
  isTimeAfterTask,
  isTotalRow,
  monthCellOf,
  spacedColumns,
} from '../phrases/columnNames.ts'
import { type SourceLine, TABLE } from '../text/lines.ts'
import { whenOf } from '../phrases/when.ts'

/** A row that a repair joined from one cell per line. */
const isJoinedRow = (text: string): boolean => text.includes('\n') && /[|｜]$/u.test(text)

/** 序号 活动内容 完成时间 责任人: a header separated by single spaces, whose time column is not the first. */
function spacedHeader(text: string): readonly ColumnRole[] | null {
  const columns = spacedColumns(text)
  return columns !== null && columns.indexOf('month') > 0 ? columns : null
}

/** Reads the header and rows of a schedule table in plain text. */
export class TableLines {
  private readonly month: MonthRun
  /** Null outside a table. */
  private columns: readonly ColumnRole[] | null = null

  constructor(month: MonthRun) {
    this.month = month
  }

  end(): void {
    this.columns = null
  }

  /** Returns whether the line is a header or a row. Only the first row of a month needs to name it. */
  read(line: SourceLine): boolean {
    const { text } = line
    const header = headerColumns(text) ?? spacedHeader(text)
    if (header !== null || text === TABLE) {
      this.month.endWithParagraph(line)
      this.columns = header
      return true
    }
    if (this.columns === null) return false
    if (isTotalRow(text)) {
      this.month.endWithParagraph(line)
      return true
    }
    if (line.sharesMonth === true) {
      this.month.addRow(line, 0, null)
      return true
    }
    // The time stays in the item's text, so it is read from there.
    const time = alignedCells(text, this.columns)[this.columns.indexOf('month')] ?? ''
    if (includesTimeCell(text, this.columns) && whenOf(time) !== null) {
      this.month.addUndated(line, 0)
      return true
    }
    // A row without a time, such as the name of a group of rows.
    if (isTimeAfterTask(this.columns) && isJoinedRow(text)) {
      this.month.endWithParagraph(line)
      return true
    }
    // A numbered row whose time is missing or unreadable does not take that of the row above.
    if (isTimeAfterTask(this.columns) && /^\d{1,3}\s*\n/u.test(text)) {
      this.month.addUndated(line, 0)
      return true
    }
    const cell = monthCellOf(text, this.columns.indexOf('month'))
    if (cell === null || (cell.text === '' && !this.month.isOpen)) {
      this.month.end()
      this.columns = null
      return false
    }
    const when = whenOf(cell.text)
    if (when?.months.length === 0) this.month.addUndated(line, cell.start)
    else this.month.addRow(line, cell.end, when?.months ?? null)
    return true
  }
}
