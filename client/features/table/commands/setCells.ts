/** Turns values for cells into the writer's operations. Pasting, filling and clearing all end here. */
import { timeWords } from '#shared/reading/table/rowWords.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { currentLanguage } from '../../../i18n/language.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { type FormChanges, writtenWords } from '../../fieldEditor/draft.ts'
import { peopleOf } from '../../fieldEditor/offers.ts'
import { type OpenedEntry, openEntry } from '../../fieldEditor/openEntry.ts'
import { changesOfCell, isEditable } from '../cellFields.ts'
import type { DataColumn } from '../cursor.ts'
import { gridLinesOf } from '../lines.ts'
import type { ShownRow } from '../rows.ts'
import {
  type CellAssignment,
  copyOf,
  isMisplaced,
  matchesCopiedCell,
  typedForm,
  shownCellWords,
} from './cellValues.ts'
import { commandWords } from './messages.ts'
import { type TableCommand, Refused, rowRefOf, type RowOperation } from './runCommand.ts'

export const columnName = (column: DataColumn): string => TABLE_WORDS[currentLanguage()].columns[column]

type ValueCheck = (title: string, column: DataColumn, value: string) => void

/** Makes a check that refuses another column's value. Words that the column already has somewhere are its own. */
export function valueCheck({ grid, table }: TableCommand): ValueCheck {
  const people = new Set(peopleOf(grid.members, grid.typed.plan))
  const known = new Map(
    grid.columns.map((one) => [one, new Set(table.map((row) => shownCellWords(row, one)))]),
  )
  return (title, column, value) => {
    if (!known.get(column)?.has(value) && isMisplaced(value, column, people))
      throw new Refused(messagesNow(commandWords).wrongValue(title, columnName(column), value))
  }
}

/** A value replaces all that its cell shows. `row` is absent for a new one. */
function changesFor(opened: OpenedEntry, column: DataColumn, value: string, row?: ShownRow): FormChanges {
  const { title = '', time = '', frequency = '' } = row?.cells ?? {}
  // A title may be cut from a longer sentence, whose other words the author has not seen here.
  if (column === 'title' && title !== '' && opened.sentence.includes(title))
    return { what: opened.sentence.replace(title, () => value) }
  if (column !== 'time' || opened.kind === 'goal') return changesOfCell(opened, column, value)
  const both = timeWords(value)
  if (both.due && both.frequency) return both
  return { ...(time && frequency && { due: '', frequency: '' }), ...changesOfCell(opened, column, value) }
}

/** The words of a row's fields for these values. A cost is not `opened`, and the writer gives its figure a unit. */
export function changesOfCells(
  opened: OpenedEntry | undefined,
  cells: readonly Omit<CellAssignment, 'row'>[],
  row?: ShownRow,
): FormChanges {
  const changes: FormChanges = {}
  for (const { column, value } of cells)
    Object.assign(
      changes,
      opened ? changesFor(opened, column, value, row) : { [column === 'title' ? 'what' : column]: value },
    )
  return opened ? writtenWords(opened, changes).words : changes
}

/** The cells whose value is new, each once and in its `typedForm`. */
export function changedCells(
  { typed }: Pick<TableCommand, 'typed'>,
  cells: readonly CellAssignment[],
): CellAssignment[] {
  const seen = new Map<string, string | null>()
  return cells.flatMap(({ row, column, value: given }) => {
    const words = typedForm(given, column, typed)
    const value = matchesCopiedCell(words, copyOf(row, column, typed), column, typed) ? null : words
    const key = `${row.id} ${column}`
    const earlier = seen.get(key)
    if (earlier !== undefined && earlier !== value)
      throw new Refused(messagesNow(commandWords).twice(row.cells.title, columnName(column)))
    seen.set(key, value)
    return value === null || earlier !== undefined ? [] : { row, column, value }
  })
}

/** One operation for each row of these changed cells. */
export function setOperations(command: TableCommand, cells: readonly CellAssignment[]): RowOperation[] {
  const words = messagesNow(commandWords)
  const check = valueCheck(command)
  for (const { row, column, value } of cells) {
    const { title } = row.cells
    if (column === 'title' && value === '') throw new Refused(words.emptyTitle(title))
    const name = columnName(column)
    if (!isEditable(row, column)) throw new Refused(words.noSuchCell(title, name))
    check(title, column, value)
  }
  const byRow = Map.groupBy(cells, ({ row }) => row.id)
  const shown = new Map(cells.map(({ row }) => [row.id, row]))
  return command.latest([...shown.values()]).map((row) => {
    const { title } = row.cells
    const opened = row.kind === 'cost' ? undefined : openEntry(command.typed, row)
    if (opened === null) throw new Refused(words.refusals.gone(title))
    const changes = changesOfCells(opened, byRow.get(row.id) ?? [], row)
    return { title, operation: { type: 'set', entry: rowRefOf(row), changes } }
  })
}

/** Writes the values that are new. The selection follows its rows, so it stays on them. */
export function setCells(command: TableCommand, cells: readonly CellAssignment[]): string {
  const words = messagesNow(commandWords)
  const changed = changedCells(command, cells)
  command.commit(setOperations(command, changed))
  return changed.length > 0 ? words.changed(changed.length) : words.unchanged
}

export function clearCells(command: TableCommand): string {
  const { rows, columns } = command.grid.selection
  return setCells(
    command,
    rows.flatMap((row) => columns.map((column) => ({ row, column, value: '' }))),
  )
}

/** Repeats the selection's first row in its others. A single row takes the one above it, as in Excel. */
export function fillDown(command: TableCommand): string {
  const { groups, selection } = command.grid
  const { kind, rows, cursor } = selection
  const words = messagesNow(commandWords)
  // Ticked rows have every column, and nobody means to repeat a whole row.
  const columns = selection.columns.filter((column) => kind !== 'rows' || column === cursor?.column)
  if (columns.length === 0 || rows.length === 0) throw new Refused(words.noPlace)
  const lines = gridLinesOf(groups)
  const own = lines.filter(({ row }) => row === rows[0])
  const top = own.find(({ group }) => group === selection.group) ?? own[0]
  const source = rows.length > 1 ? rows[0] : lines.slice(0, top?.index).findLast(({ row }) => row)?.row
  if (source === undefined) throw new Refused(words.nothingAbove)
  return setCells(
    command,
    rows.flatMap((row) => columns.map((column) => ({ row, column, value: shownCellWords(source, column) }))),
  )
}
