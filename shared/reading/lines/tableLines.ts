import type { ColumnRole } from '../../plan/block.ts'
import { type Line, TABLE } from '../lines.ts'
import { readsBehind } from './lineKinds.ts'
import type { MonthRun } from '../items/monthRun.ts'
import {
  monthCellOf,
  headerColumns,
  isSpacedRow,
  isTotalRow,
  isTimeAfterTask,
  spacedColumns,
} from '../items/tables.ts'
import { whenOf } from '../phrases/when.ts'

/** Lines of cells that were put together again. */
const isRow = (words: string): boolean => words.includes('\n') && /[|｜]$/u.test(words)

/** 序号 活动内容 完成时间 责任人: a header that single spaces part, its time behind the task; null for any other line. */
function columnsBehind(words: string): readonly ColumnRole[] | null {
  const columns = spacedColumns(words)
  return columns !== null && columns.indexOf('month') > 0 ? columns : null
}

/** Reads lines that are rows of a schedule's table. */
export class TableLines {
  private readonly month: MonthRun
  /** The columns of the table that the lines are rows of. */
  private columns: readonly ColumnRole[] | null = null

  constructor(month: MonthRun) {
    this.month = month
  }

  /** Behind a heading lines are rows no more. */
  end(): void {
    this.columns = null
  }

  /** Whether the line is a table's header or one of its rows: the month may stand in the first row of a month only. */
  read(line: Line): boolean {
    const { words } = line
    const header = headerColumns(words) ?? columnsBehind(words)
    if (header !== null || words === TABLE) {
      this.month.endWith(line)
      this.columns = header
      return true
    }
    if (this.columns === null) return false
    if (isTotalRow(words)) {
      this.month.endWith(line)
      return true
    }
    // Behind a tab alone the month's cell is empty: it is that of the row above.
    const isBelow = this.columns[0] === 'month' && this.month.isOpen && line.lead.endsWith('\t')
    if (line.isInRow === true || isBelow) {
      this.month.addRow(line, 0, null)
      return true
    }
    const isApart = isTimeAfterTask(this.columns) || isSpacedRow(words, this.columns)
    if (isApart && readsBehind(words, this.columns)) {
      this.month.addUndated(line, 0)
      return true
    }
    // A row that names no time, such as a group's name over the next ones.
    if (isTimeAfterTask(this.columns) && isRow(words)) {
      this.month.endWith(line)
      return true
    }
    const row = monthCellOf(words, this.columns.indexOf('month'), (cell) => whenOf(cell) !== null)
    if (row === null || (row.cell === '' && !this.month.isOpen)) {
      this.month.end()
      this.columns = null
      return false
    }
    // | Elect officers | Chair |: a row without its month's cell, and yet with the bar before it.
    const bar = row.length > 0 ? '' : (/^[|｜]\s*/u.exec(words)?.[0] ?? '')
    if (bar !== '') {
      this.month.addRow({ ...line, lead: line.lead + bar, words: words.slice(bar.length) }, 0, null)
      return true
    }
    const when = whenOf(row.cell)
    if (when?.months.length === 0) this.month.addUndated(line, row.start)
    else this.month.addRow(line, row.length, when?.months ?? null)
    return true
  }
}
