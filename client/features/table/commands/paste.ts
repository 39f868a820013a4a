/** Lays pasted cells over the table, or makes new rows of them at a group's ＋. */
import { parseField } from '#shared/reading/reader/fields/values.ts'
import { parseMoney } from '#shared/reading/reader/values/money.ts'
import { TABLE_WORDS } from '#shared/reading/table/words.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { openEntry } from '../../fieldEditor/openEntry.ts'
import { type DataColumn, isDataCell } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import { type Line, lineAt, linesOf } from '../lines.ts'
import type { ShownGroup, ShownRow } from '../rows.ts'
import { newRowIn } from '../useCellEditing.tsx'
import { isSameValue, typedForm } from './cellValues.ts'
import type { CopiedCell, Sheet } from './clipboardFormats.ts'
import { commandWords } from './messages.ts'
import { type Command, Refused, type RowOperation } from './runCommand.ts'
import { changedCells, changesOfCells, columnName, setOperations, valueCheck } from './setCells.ts'

export type RowLine = Line & { row: ShownRow }
/** What each cell said when it was last copied, by its row's id. */
export type Copied = ReadonlyMap<string, ReadonlyMap<DataColumn, CopiedCell>>

/** The columns that a kind of row does not have. */
const LACKING: Record<ShownRow['kind'], readonly DataColumn[]> = {
  goal: [],
  monthlyItem: ['target'],
  cost: ['target', 'time', 'owners'],
}

const hasRow = (line: Line | undefined): line is RowLine => line?.row !== undefined && !line.row.isDeleted

/** A range has a row as often as the screen does, so that a copy fits where it came from. A ticked row is there once. */
export function selectedLines({ groups, selection }: GridContext): RowLine[] {
  const { kind, rows, lines, cursor } = selection
  if (kind === 'rows') return rows.map(({ id }) => lineAt(groups, { group: '', row: id })).filter(hasRow)
  return (kind === 'range' ? lines : cursor ? [lineAt(groups, cursor)] : []).filter(hasRow)
}

const widthOf = (sheet: Sheet): number => Math.max(0, ...sheet.map(({ length }) => length))

function checkWidth(sheet: Sheet, columns: readonly DataColumn[]): void {
  const width = widthOf(sheet)
  if (width > columns.length) throw new Refused(messagesNow(commandWords).tooWide(width, columns.length))
}

/** A sheet may have only the columns that its kind of row has. A copy of the screen has blanks in the others. */
function columnsFor(
  sheet: Sheet,
  shown: readonly DataColumn[],
  own: readonly DataColumn[],
): readonly DataColumn[] {
  if (own.length === shown.length || widthOf(sheet) > own.length) return shown
  const under = (column: DataColumn): string[] => sheet.flatMap((row) => row[shown.indexOf(column)] || [])
  const times = under('time')
  const fitsScreen =
    shown.every((column) => own.includes(column) || under(column).length === 0) &&
    (times.length === 0 || times.some((text) => parseField('monthlyItem', 'due', text))) &&
    !under('owners').some((text) => parseMoney(text))
  return fitsScreen ? shown : own
}

const isHeading = (text: string | null, column: DataColumn | undefined): boolean =>
  column !== undefined &&
  Object.values(TABLE_WORDS).some(({ columns }) => text?.replace(/\s*[（(].*[）)]$/u, '') === columns[column])

function withoutHeadings(sheet: Sheet, columns: readonly DataColumn[]): Sheet {
  const [first = [], ...rest] = sheet
  const isHeader = first.every((text) => columns.some((column) => isHeading(text, column)))
  return isHeader && rest.length > 0 ? rest : sheet
}

/** A merged time or owner holds for each of its rows. A merged sum is spent once. */
function unmerged(sheet: Sheet, columns: readonly DataColumn[]): string[][] {
  const rows: string[][] = []
  const repeats = (at: number): boolean => columns[at] === 'time' || columns[at] === 'owners'
  for (const row of sheet)
    rows.push(row.map((text, at) => text ?? ((repeats(at) && rows.at(-1)?.[at]) || '')))
  return rows
}

/** A paste repeats to fill a selection that is a multiple of its size, as in Excel. */
const sizeIn = (selected: number, pasted: number): number => (selected % pasted === 0 ? selected : pasted)

/** `copied` is given if the cells may have come back from a spreadsheet. */
export function pasteOver(command: Command, pasted: Sheet, copied: Copied | null): string {
  const { grid, typed } = command
  const { selection, groups } = grid
  const words = messagesNow(commandWords)
  const selected = selectedLines(grid)
  const { cursor } = selection
  const isTicked = selection.kind === 'rows'
  // Ticked rows have every column, so a single one goes into the active cell's.
  const chosen =
    isTicked && widthOf(pasted) === 1 ? (isDataCell(cursor) ? [cursor.column] : []) : selection.columns
  const [left] = chosen
  const last = selected.at(-1)
  if (left === undefined || last === undefined) throw new Refused(words.noPlace)
  const below = isTicked ? [] : linesOf(groups).slice(last.index + 1)
  const room = [...selected, ...below.filter(hasRow)]
  const shown = grid.columns.slice(grid.columns.indexOf(left))
  const sheet = withoutHeadings(pasted, shown)
  if (sheet.length > room.length) throw new Refused(words.tooLong(sheet.length, room.length))
  const lines = room.slice(0, sizeIn(selected.length, sheet.length))
  const own = shown.filter((column) => lines.some(({ row }) => row.columns?.includes(column) ?? true))
  const free = left === 'title' ? columnsFor(sheet, shown, own) : shown
  checkWidth(sheet, free)
  const width = widthOf(sheet)
  const columns = free.slice(0, isTicked || free !== shown ? width : sizeIn(chosen.length, width))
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
  // A value that comes back as it was copied must not undo what a colleague has written since.
  const changed = differing.filter(({ row, column, value }) => {
    const before = copied?.get(row.id)?.get(column)
    return before === undefined || !isSameValue(value, before, column, typed)
  })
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

function addOperations(command: Command, pasted: Sheet, group: ShownGroup): RowOperation[] {
  const { grid, typed } = command
  const words = messagesNow(commandWords)
  const own = grid.columns.filter(
    (column) => !LACKING[newRowIn(group, typed.plan.lang).kind].includes(column),
  )
  const sheet = withoutHeadings(pasted, grid.columns)
  const columns = columnsFor(sheet, grid.columns, own)
  checkWidth(sheet, columns)
  const check = valueCheck(command)
  return unmerged(sheet, columns).flatMap((texts, at) => {
    const cells = columns
      .map((column, across) => ({ column, value: typedForm(texts[across] ?? '', column, typed) }))
      .filter(({ value }) => value !== '')
    const [first] = cells
    if (first === undefined) return []
    const newRow = newRowIn(group, typed.plan.lang)
    const opened = newRow.kind === 'cost' ? undefined : openEntry(typed, newRow)
    if (first.column !== 'title' || opened === null) throw new Refused(words.noTitle(at + 1))
    const title = first.value
    for (const { column, value } of cells) {
      if (!own.includes(column)) throw new Refused(words.noSuchCell(title, columnName(column)))
      check(title, column, value)
    }
    const given = changesOfCells(opened, cells)
    // A row that says how often has a time of its own.
    const { due: _due, ...untimed } = newRow.preset
    const changes = { ...(given.frequency ? untimed : newRow.preset), ...given }
    if (group.kind === 'recurring' && !changes.frequency && !changes.due)
      throw new Refused(words.needsFrequency(title))
    const place = opened?.adding && { months: opened.adding.months, near: opened.adding.after }
    return { title, operation: { type: 'add', id: newRow.block, kind: newRow.kind, changes, ...place } }
  })
}

/** A row takes its group's month or owner, unless it names its own. */
export function pasteRows(command: Command, sheet: Sheet, group: ShownGroup): string {
  const words = messagesNow(commandWords)
  const operations = addOperations(command, sheet, group)
  if (operations.length === 0) throw new Refused(words.noCells)
  const before = new Set(linesOf(command.grid.groups).map(({ place }) => place.row))
  const { groups, columns, selection } = command.commit(operations)
  const added = linesOf(groups).filter(({ row }) => row && !before.has(row.id))
  selection.selectCells(
    added.map(({ place }) => place),
    columns,
  )
  const elsewhere = operations.length - added.filter(({ place }) => place.group === group.key).length
  return [words.added(operations.length), ...(elsewhere > 0 ? [words.addedElsewhere(elsewhere)] : [])].join(
    ' ',
  )
}
