/** Keeps a table's column of row numbers (序号) right after rows were added, moved or removed. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { rewriteCell } from '../entries/editEntry.ts'
import { cellBlocksOfTable } from '../change/tableCells.ts'
import type { WorkingCopy } from '../change/workingCopy.ts'

const HEADER = /^(?:序\s*[号號]?|[编編][号號]|[项項]次|no\.?|#|s\/n)$/iu
const SERIAL = /^(\d+)[.、]?$/u

const valueOf = ({ text }: Block): number => Number(SERIAL.exec(text.trim())?.[1])

/** The index of the column that numbers a table's rows; undefined if it has none. */
export const serialColumn = (cells: readonly Block[]): number | undefined =>
  cells.find(({ text }) => HEADER.test(text.trim()))?.cell?.column

/** For each number, which run it is in. A run counts from 1. Null if a number is skipped or repeated. */
export function sequencesOf(numbered: readonly Block[]): Map<BlockId, number> | null {
  const runs = new Map<BlockId, number>()
  let [run, last] = [0, 0]
  for (const cell of numbered) {
    if (valueOf(cell) === 1) [run, last] = [run + 1, 0]
    if (valueOf(cell) !== ++last) return null
    runs.set(cell.id, run)
  }
  return runs
}

/** A number in the style of another: 07. beside 01. */
export const withSerial = (sample: string, value: number): string =>
  sample.replace(/\d+/u, (digits) => String(value).padStart(digits.startsWith('0') ? digits.length : 1, '0'))

function renumber(copy: WorkingCopy, table: number): void {
  const before = cellBlocksOfTable(copy.first.blocks, table)
  const column = serialColumn(before)
  const numbered = before.filter((one) => one.cell.column === column && valueOf(one) >= 0)
  if (column === undefined) return
  const [sample = { text: '1' }] = numbered
  // A table may number its rows in other ways, or leave them unnumbered.
  const isEmpty = before.every(
    ({ cell, text }) => cell.row === 0 || text === '' || cell.row === before.at(-1)?.cell.row,
  )
  if (numbered.length === 0 && !isEmpty) return
  const [known, runs] = [new Set(before.map(({ id }) => id)), sequencesOf(numbered)]
  const cells = cellBlocksOfTable(copy.blocks, table)
  // A row that was moved after another counts on from that one.
  const ids = new Set(
    copy.steps.flatMap((step) => (step.type === 'moveBeside' && step.place === 'after' ? step.block : [])),
  )
  const moved = new Set(cells.flatMap(({ id, cell }) => (ids.has(id) ? cell.row : [])))
  let [run, last] = [1, runs ? 0 : Math.max(...numbered.map(valueOf))]
  for (const cell of cells) {
    const isNew = cell.cell.column === column && !known.has(cell.id) && cell.text === ''
    if (!isNew && !runs?.has(cell.id)) continue
    const own = moved.has(cell.cell.row) ? run : (runs?.get(cell.id) ?? run)
    if (own !== run) [run, last] = [own, 0]
    const words = withSerial(sample.text, ++last)
    if (valueOf(cell) !== last) rewriteCell(copy, cell.id, words)
  }
}

/** Numbers that were in sequence stay so. Otherwise a new row gets the next free number, and the others keep theirs. */
export function renumberRows(copy: WorkingCopy): void {
  const ids = new Set(
    copy.steps.flatMap((step) =>
      step.type === 'insertRow' || step.type === 'removeRow' || step.type === 'moveBeside' ? step.block : [],
    ),
  )
  const tables = copy.first.blocks.flatMap(({ id, cell }) => (cell && ids.has(id) ? cell.table : []))
  for (const table of new Set(tables)) renumber(copy, table)
}
