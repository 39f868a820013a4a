/** The values and layout of one sheet of an .xls. Records are named as in [MS-XLS]. */
import { UnreadableFile } from '../decode.ts'
import type { Omissions } from '../omissions.ts'
import type { BiffRecord } from './biff.ts'
import { type WorkbookValue, isDateFormat } from './cellText.ts'
import { type CellStyle, MAX_POSITIONS, type SheetLayout } from './sheetLayout.ts'
import { reportMargin, type WorkbookSheet } from './workbook.ts'

/** What the sheets of a workbook share. */
export type Globals = { epoch: number; strings: readonly string[]; styles: readonly CellStyle[] }
type Cell = { row: number; column: number; style: number; value: WorkbookValue }

const RECORD = {
  formula: 0x06,
  header: 0x14,
  footer: 0x15,
  obj: 0x5d,
  colInfo: 0x7d,
  mulRk: 0xbd,
  rString: 0xd6,
  mergeCells: 0xe5,
  labelSst: 0xfd,
  txo: 0x1_b6,
  hLink: 0x1_b8,
  number: 0x2_03,
  label: 0x2_04,
  boolErr: 0x2_05,
  string: 0x2_07,
  row: 0x2_08,
  rk: 0x2_7e,
}
/** Kinds of drawing object: the arrow of a filter or list, and a comment. */
const [DROP_DOWN, NOTE] = [0x14, 0x19]
const COLUMNS = 256
const DAY_SECONDS = 86_400

/** RkNumber: an integer or the high bits of a double, perhaps in hundredths. */
function rkNumber(bits: number): number {
  const double = new DataView(new ArrayBuffer(8))
  double.setInt32(0, bits & ~3)
  return (bits & 2 ? bits >> 2 : double.getFloat64(0)) / (bits & 1 ? 100 : 1)
}

/** BErr, by its code. */
const ERRORS: Partial<Record<number, string>> = {
  0x00: '#NULL!',
  0x07: '#DIV/0!',
  0x0f: '#VALUE!',
  0x17: '#REF!',
  0x1d: '#NAME?',
  0x24: '#NUM!',
}
const boolOrError = (value: number, isError: boolean): WorkbookValue =>
  isError ? (ERRORS[value] ?? '#N/A') : value === 1

/** A formula's saved result. A text is in the String record that follows. */
function formulaValue(result: DataView): WorkbookValue {
  if (result.getUint16(6) !== 0xff_ff) return result.getFloat64(0, true)
  const type = result.getUint8(0)
  return type === 1 || type === 2 ? boolOrError(result.getUint8(2), type === 2) : null
}

const VALUES = new Map<number, (record: BiffRecord, strings: readonly string[]) => WorkbookValue>([
  [RECORD.labelSst, (record, strings) => strings[record.u32()] ?? null],
  [RECORD.label, (record) => record.string().text],
  [RECORD.rString, (record) => record.string().text],
  [RECORD.number, (record) => record.take(8).getFloat64(0, true)],
  [RECORD.rk, (record) => rkNumber(record.u32())],
  [RECORD.mulRk, (record) => rkNumber(record.u32())],
  [RECORD.formula, (record) => formulaValue(record.take(8))],
  [RECORD.boolErr, (record) => boolOrError(record.u8(), record.u8() === 1)],
])

function cellsOf(
  records: readonly BiffRecord[],
  strings: readonly string[],
  count: (cell: Cell) => void,
): Cell[] {
  const cells: Cell[] = []
  for (const record of records) {
    const last = cells.at(-1)
    if (record.type === RECORD.string && last) last.value = record.string().text
    const read = VALUES.get(record.type)
    if (read === undefined) continue
    const row = record.u16()
    let column = record.u16()
    do {
      const cell = { row, column: column++, style: record.u16(), value: read(record, strings) }
      if (cell.value !== null) count(cell)
      cells.push(cell)
    } while (record.type === RECORD.mulRk && record.left > 2)
  }
  return cells.filter(({ value }) => value !== null && value !== '')
}

function hiddenAndMerged(records: readonly BiffRecord[]): Omit<SheetLayout, 'styleAt'> {
  const hiddenRows = new Set<number>()
  const hiddenColumns = Array.from({ length: COLUMNS }, () => false)
  const merges: SheetLayout['merges'] = []
  let area = 0
  for (const record of records) {
    if (record.type === RECORD.row) {
      const row = record.u16()
      if (record.skip(10).u8() & 0x20) hiddenRows.add(row)
    } else if (record.type === RECORD.colInfo) {
      const [first, last] = [record.u16(), record.u16()]
      if (record.skip(4).u8() & 1) hiddenColumns.fill(true, first, last + 1)
    } else if (record.type === RECORD.mergeCells)
      for (let count = record.u16(); count > 0; count--) {
        const [top, bottom, left, right] = [record.u16(), record.u16(), record.u16(), record.u16()]
        // Merges do not overlap in a sound file, and each costs a pass over its rows.
        area += Math.abs(bottom - top) + 1
        if (area > MAX_POSITIONS) throw new UnreadableFile('too-many-cells')
        merges.push({ first: { row: top, column: left }, last: { row: bottom, column: right } })
      }
  }
  return { isHidden: (row, column) => hiddenRows.has(row) || hiddenColumns[column] === true, merges }
}

function reportOmitted(records: readonly BiffRecord[], omissions: Omissions): void {
  let isNote = false
  for (const record of records) {
    const { type } = record
    if (type === RECORD.hLink) omissions.add('link')
    else if ((type === RECORD.header || type === RECORD.footer) && record.left > 0)
      reportMargin(type === RECORD.header ? 'header' : 'footer', record.string().text, omissions)
    else if (type === RECORD.obj) {
      const kind = record.skip(4).u16()
      isNote = kind === NOTE
      if (!isNote && kind !== DROP_DOWN) omissions.add('image')
    } else if (type === RECORD.txo) {
      const count = record.skip(10).u16()
      omissions.add(isNote ? 'comments' : 'image', `${record.skip(record.left).characters(count, 0)} `)
    }
  }
}

/** Throws UnreadableFile, or RangeError for a damaged record. */
export function readSheet(
  records: readonly BiffRecord[],
  { epoch, strings, styles }: Globals,
  omissions: Omissions,
  count: (isShown: boolean) => void,
): Omit<WorkbookSheet, 'sheet'> {
  const layout = hiddenAndMerged(records)
  const cells = cellsOf(records, strings, ({ row, column }) => count(!layout.isHidden(row, column)))
  const size = (side: 'row' | 'column'): number =>
    cells.reduce((most, cell) => Math.max(most, cell[side] + 1), 0)
  const [height, width] = [size('row'), size('column')]
  if (height * width > MAX_POSITIONS) throw new UnreadableFile('too-many-cells')
  const data = Array.from({ length: height }, () => Array.from({ length: width }, (): WorkbookValue => null))
  const cellStyles = new Map<number, CellStyle | undefined>()
  for (const { row, column, style, value } of cells) {
    const isDate = typeof value === 'number' && isDateFormat(styles[style]?.format ?? '')
    const shown = isDate ? { getTime: () => Math.round((value - epoch) * DAY_SECONDS) * 1_000 } : value
    data[row]?.splice(column, 1, shown)
    cellStyles.set(row * width + column, styles[style])
  }
  reportOmitted(records, omissions)
  return {
    data,
    layout: { ...layout, styleAt: (row, column) => cellStyles.get(row * width + column) },
  }
}
