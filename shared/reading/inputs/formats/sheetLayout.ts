/** What read-excel-file does not report about a sheet: number formats, merges, and hidden or struck cells. */
import { UnreadableFile } from '../decode.ts'
import type { OfficePackage } from '../docx/parts.ts'
import { MAX_IMPORTED_CELLS } from './builder.ts'
import { BUILT_IN_FORMATS } from './cellText.ts'

export type CellStyle = { format: string; isStruck: boolean }
type Position = { row: number; column: number }
export type SheetLayout = {
  styleAt: (row: number, column: number) => CellStyle | undefined
  isHidden: (row: number, column: number) => boolean
  merges: { first: Position; last: Position }[]
}

/** Every position up to the last cell with a value is allocated. */
export const MAX_POSITIONS = 2_000_000

/** Lines above and below the tables take a few cells more. */
const MAX_SHOWN_CELLS = MAX_IMPORTED_CELLS * 1.1
const MAX_STORED_CELLS = MAX_IMPORTED_CELLS * 5

/** Counts a workbook's values as they are met, so that one with too many is refused before it is read whole. */
export function cellCounter(): (isShown: boolean) => void {
  let [shown, stored] = [0, 0]
  return (isShown) => {
    shown += Number(isShown)
    if (++stored > MAX_STORED_CELLS || shown > MAX_SHOWN_CELLS) throw new UnreadableFile('too-many-cells')
  }
}

const isTrue = (value: string | undefined): boolean => value === '1' || value === 'true'

function positionOf(reference = ''): Position {
  const [, letters = '', row = '0'] = /^([A-Z]+)(\d+)$/u.exec(reference) ?? []
  const column = letters.split('').reduce((sum, letter) => sum * 26 + letter.charCodeAt(0) - 64, 0)
  return { row: Number(row) - 1, column: column - 1 }
}

export function cellStyles(parts: OfficePackage): CellStyle[] {
  const formats = new Map(BUILT_IN_FORMATS)
  const struckFonts: boolean[] = []
  const styles: CellStyle[] = []
  let inCellFormats = false
  parts.forEachElement(
    'xl/styles.xml',
    ({ name, attributes: { numFmtId = '', formatCode = '', fontId, val = '1' } }) => {
      if (name === 'numFmt') formats.set(numFmtId, formatCode)
      else if (name === 'font') struckFonts.push(false)
      else if (name === 'strike') struckFonts[struckFonts.length - 1] = isTrue(val)
      else if (name === 'cellXfs') inCellFormats = true
      else if (name === 'xf' && inCellFormats)
        styles.push({ format: formats.get(numFmtId) ?? '', isStruck: struckFonts[Number(fontId)] === true })
    },
  )
  return styles
}

export function sheetLayout(
  parts: OfficePackage,
  path: string,
  styles: readonly CellStyle[],
  count: (isShown: boolean) => void,
): SheetLayout {
  const styleIds = new Map<string, number>()
  const hiddenRows = new Set<number>()
  const hiddenColumns: [number, number][] = []
  const merges: SheetLayout['merges'] = []
  let cell = { row: 0, column: 0 }
  let width = 0
  let mayBeEmpty = false
  const isHidden = (row: number, column: number): boolean =>
    hiddenRows.has(row) || hiddenColumns.some(([min, max]) => column >= min && column <= max)
  parts.forEachElement(path, ({ name, attributes: { r, t, s = '0', hidden, min, max, ref = '' } }) => {
    if (name === 'row' && Number(r) > MAX_POSITIONS) throw new UnreadableFile('too-many-cells')
    if (name === 'row' && isTrue(hidden)) hiddenRows.add(Number(r) - 1)
    else if (name === 'col' && isTrue(hidden)) hiddenColumns.push([Number(min) - 1, Number(max) - 1])
    else if (name === 'mergeCell')
      merges.push({ first: positionOf(ref.split(':')[0]), last: positionOf(ref.split(':')[1]) })
    else if (name === 'c') {
      cell = positionOf(r)
      // A formula's text is often empty.
      mayBeEmpty = t === 'str'
      styleIds.set(`${cell.row} ${cell.column}`, Number(s))
    } else if (name === 'v' || name === 'is') {
      count(!mayBeEmpty && !isHidden(cell.row, cell.column))
      width = Math.max(width, cell.column + 1)
      if (width * (cell.row + 1) > MAX_POSITIONS) throw new UnreadableFile('too-many-cells')
    }
  })
  return {
    styleAt: (row, column) => styles[styleIds.get(`${row} ${column}`) ?? 0],
    isHidden,
    merges,
  }
}
