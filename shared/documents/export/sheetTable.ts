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
  sums?: { rows: readonly number[]; column: number }
  /** Lines below the table. */
  notes?: readonly string[]
}
