/** A cell of money that adds and subtracts others of its column, by the indexes of their rows. */
export type Formula = {
  row: number
  plus: readonly number[]
  minus: readonly number[]
  /** None of its rows has a figure yet. */
  isEmpty: boolean
}

/** One sheet of a workbook: a table under a title and a few lines of summary. */
export type SheetTable = {
  title: string
  /** The sheet's tab, if that is not the title. */
  name?: string
  summary: string[]
  columns: readonly string[]
  widths: readonly number[]
  rows: (string | number)[][]
  /** The rows that add up a column of money. Their first cell reaches to that column. */
  sums?: { rows: readonly number[]; column: number; formulas: readonly Formula[] }
  /** Lines below the table. */
  notes?: readonly string[]
}
