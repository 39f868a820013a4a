/** One sheet of a workbook: a table under a title and a few lines of summary. */
export type SheetTable = {
  title: string
  summary: string[]
  columns: readonly string[]
  widths: readonly number[]
  rows: (string | number)[][]
}
