/** Lays pasted cells that have no titles over the table, by position. */
import { messagesNow } from '../../../i18n/messages.ts'
import { type DataColumn, isDataCell } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import { type GridLine, lineAt, gridLinesOf } from '../lines.ts'
import type { ShownRow } from '../rows.ts'
import { type CopiedCells, isAsCopied } from './cellValues.ts'
import type { ClipboardSheet } from './clipboardFormats.ts'
import { commandWords } from './messages.ts'
import { type TableCommand, Refused } from './runCommand.ts'
import { changedCells, setOperations } from './setCells.ts'
import { checkWidth, unmerged, sheetWidth } from './sheetColumns.ts'
import { columnNamed } from './sheetHeadings.ts'

export type GridRowLine = GridLine & { row: ShownRow }

const hasRow = (line: GridLine | undefined): line is GridRowLine =>
  line?.row !== undefined && !line.row.isDeleted

/** A range has a row as often as the screen does, so that a copy fits where it came from. A ticked row is there once. */
export function selectedLines({ groups, selection }: GridContext): GridRowLine[] {
  const { kind, rows, lines, cursor } = selection
  if (kind === 'rows') return rows.map(({ id }) => lineAt(groups, { group: '', row: id })).filter(hasRow)
  return (kind === 'range' ? lines : cursor ? [lineAt(groups, cursor)] : []).filter(hasRow)
}

function withoutHeadings(sheet: ClipboardSheet, columns: readonly DataColumn[]): ClipboardSheet {
  const [first = [], ...rest] = sheet
  const isHeader = first.every((text) => columns.some((column) => columnNamed(text) === column))
  return isHeader && rest.length > 0 ? rest : sheet
}

/** A paste repeats to fill a selection that is a multiple of its size, as in Excel. */
const sizeIn = (selected: number, pasted: number): number => (selected % pasted === 0 ? selected : pasted)

/** `copied` is given if the cells may have come back from a spreadsheet. */
export function pasteOver(command: TableCommand, pasted: ClipboardSheet, copied: CopiedCells | null): string {
  const { grid, typed } = command
  const { selection, groups } = grid
  const words = messagesNow(commandWords)
  const selected = selectedLines(grid)
  const { cursor } = selection
  const isTicked = selection.kind === 'rows'
  // Ticked rows have every column, so a single one goes into the active cell's.
  const chosen =
    isTicked && sheetWidth(pasted) === 1 ? (isDataCell(cursor) ? [cursor.column] : []) : selection.columns
  const [left] = chosen
  const last = selected.at(-1)
  if (left === undefined || last === undefined) throw new Refused(words.noPlace)
  const below = isTicked ? [] : gridLinesOf(groups).slice(last.index + 1)
  const room = [...selected, ...below.filter(hasRow)]
  const shown = grid.columns.slice(grid.columns.indexOf(left))
  const sheet = withoutHeadings(pasted, shown)
  if (sheet.length > room.length) throw new Refused(words.tooLong(sheet.length, room.length))
  const lines = room.slice(0, sizeIn(selected.length, sheet.length))
  checkWidth(sheet, shown)
  const width = sheetWidth(sheet)
  const columns = shown.slice(0, isTicked ? width : sizeIn(chosen.length, width))
  const values = unmerged(sheet, columns)
  const differing = changedCells(
    command,
    lines.flatMap(({ row }, down) =>
      columns.flatMap((column, across) => {
        const value = values[down % values.length]?.[across % width]
        return value === undefined ? [] : { row, column, value }
      }),
    ),
  )
  const changed = differing.filter((cell) => !isAsCopied(cell, copied, typed))
  const after = command.commit(setOperations(command, changed))
  if (!isTicked)
    after.selection.selectCells(
      lines.map(({ place }) => place),
      columns,
    )
  const kept = differing.length - changed.length
  if (differing.length === 0) return words.unchanged
  return [words.changed(changed.length), ...(kept > 0 ? [words.keptNewer(kept)] : [])].join(' ')
}
