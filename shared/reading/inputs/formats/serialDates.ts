/** A date in a cell that lost its format shows as Excel's count of days, such as 46496. */
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import { isDateCell } from '../../reader/entries.ts'
import { columnRoleOf } from '../../reader/values.ts'
import type { ImportGrid, ImportGridCell } from './builder.ts'
import { cellText } from './cellText.ts'

/** From 2009 to 2050. */
const SERIAL = /^(?:4\d|5[0-4])\d{3}$/u
/** The serial number of 1 January 1970. */
const EPOCH = 25_569
const MAX_SPAN_DAYS = 400

const dateOf = (serial: string, isEnglish: boolean): string =>
  cellText({ getTime: () => (Number(serial) - EPOCH) * DAY_MS }, 'y m d', isEnglish)

/** Amounts and staff numbers look the same, so the header or the other cells must show that these are dates. */
function holdsDates(cells: readonly ImportGridCell[], hasOtherDates: boolean): boolean {
  const texts = cells.map(({ text }) => text)
  const first = texts.findIndex((text) => SERIAL.test(text) || isDateCell(text))
  const header = texts[first - 1] ?? ''
  if (columnRoleOf(header) === 'month') return true
  if (columnRoleOf(header) === 'amount' || /[元额額数數号號码碼]/u.test(header)) return false
  const body = texts.slice(first)
  const days = body
    .filter((text) => SERIAL.test(text))
    .map(Number)
    .toSorted((a, b) => a - b)
  const dates = body.filter(isDateCell).length
  if (days.length + dates < body.length) return false
  const span = (days.at(-1) ?? 0) - (days[0] ?? 0)
  // Staff numbers count on, and amounts are round.
  const isSpread = days.length > 1 && span > 2 * days.length && days.some((day) => day % 10 !== 0)
  return dates > 0 || (!hasOtherDates && isSpread && span <= MAX_SPAN_DAYS)
}

/** Writes the serial numbers in a sheet's time columns as dates. Changes the cells in place, which keeps merges. */
export function writeSerialDates(grid: ImportGrid, isEnglish: boolean): void {
  const columns = new Map<number, Set<ImportGridCell>>()
  for (const row of grid)
    for (const [at, cell] of (row ?? []).entries())
      if (cell?.text) columns.set(at, (columns.get(at) ?? new Set()).add(cell))
  const all = [...columns.values()].map((cells) => [...cells])
  const withSerials = all.filter((cells) => cells.some(({ text }) => SERIAL.test(text)))
  if (withSerials.length === 0) return
  const hasDates = all.some((cells) => cells.filter(({ text }) => isDateCell(text)).length > 1)
  for (const cells of withSerials)
    if (holdsDates(cells, hasDates))
      for (const cell of cells) if (SERIAL.test(cell.text)) cell.text = dateOf(cell.text, isEnglish)
}
