/** Gives a sheet's sums their formulas. The library's own cannot have both a number format and an empty text as their value. */
import type { Feature, FileContent } from 'write-excel-file/universal-single-thread'
import type { Formula, SheetTable } from './sheetTable.ts'

/** Excel reports a file with more as damaged, so such a sum stays a number. */
const MAX_ARGUMENTS = 255

/** Neighbouring rows are one range: F4:F7. */
function rangesOf(rows: readonly number[], address: (row: number) => string): string[] {
  const starts = rows.filter((row, index) => rows[index - 1] !== row - 1)
  const ends = rows.filter((row, index) => rows[index + 1] !== row + 1)
  return starts.map((start, index) => {
    const end = ends[index] ?? start
    return end === start ? address(start) : `${address(start)}:${address(end)}`
  })
}

/** An empty sum is the text "" until a figure is typed in. SUM skips a text, but a subtraction needs N() for it. */
function formulaText(
  { plus, minus, isEmpty }: Formula,
  address: (row: number) => string,
  emptyRows: ReadonlySet<number>,
): string | null {
  const term = (row: number): string => (emptyRows.has(row) ? `N(${address(row)})` : address(row))
  if (minus.length > 0) return [plus.map(term).join('+'), ...minus.map(term)].join('-')
  const ranges = rangesOf(plus, address)
  if (ranges.length > MAX_ARGUMENTS) return null
  const added = ranges.join(',')
  return isEmpty ? `IF(COUNT(${added})=0,"",SUM(${added}))` : `SUM(${added})`
}

/** `sheets` are in the workbook's order, each with the number of rows above its table's body. */
export function sumFormulas(
  sheets: readonly (Pick<SheetTable, 'sums'> & { stickyRowsCount?: number })[],
): Feature<string | FileContent> {
  const transform = (xml: string, _: unknown, { sheetIndex }: { sheetIndex: number }): string => {
    const { sums, stickyRowsCount = 0 } = sheets[sheetIndex] ?? {}
    if (sums === undefined) return xml
    const address = (row: number): string =>
      String.fromCodePoint(65 + sums.column) + (stickyRowsCount + row + 1)
    const formulas = new Map(sums.formulas.map((one) => [address(one.row), one]))
    const emptyRows = new Set(sums.formulas.flatMap(({ row, isEmpty }) => (isEmpty ? row : [])))
    return xml.replace(
      /(<c r="(\w+)"[^>]*)>(<v>[^<]*<\/v>)/gu,
      (whole, start: string, cell: string, value: string) => {
        const formula = formulas.get(cell)
        if (formula === undefined) return whole
        const text = formulaText(formula, address, emptyRows)
        if (text === null) return formula.isEmpty ? `${start}>` : `${start}>${value}`
        return formula.isEmpty ? `${start} t="str"><f>${text}</f><v></v>` : `${start}><f>${text}</f>${value}`
      },
    )
  }
  return { files: { transform: { 'xl/worksheets/sheet{id}.xml': { transform } } } }
}
