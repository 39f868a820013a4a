/** A paste that has titles: what it would change in the rows that they name, and the writing of that. */
import { ceilingOf } from '#shared/plan/plan.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import { openEntry } from '../../fieldEditor/openEntry.ts'
import type { DataColumn } from '../cursor.ts'
import { gridLinesOf } from '../lines.ts'
import type { ShownGroup, ShownRow } from '../rows.ts'
import { newRowIn } from '../useCellEditing.tsx'
import {
  type CellAssignment,
  type CopiedCells,
  exportedTitle,
  isAsCopied,
  matchesCopiedCell,
  shownCellWords,
} from './cellValues.ts'
import { type MatchedRow, matchSheet, type SheetMatch } from './matchSheet.ts'
import { commandWords } from './messages.ts'
import { type TableCommand, Refused, type RowOperation } from './runCommand.ts'
import { changedCells, changesOfCells, columnName, setOperations, valueCheck } from './setCells.ts'
import { LACKING, type PastedRow, type TitledSheet } from './sheetColumns.ts'

/** It holds the rows as they were when she pasted, so the preview stands still while colleagues edit. */
export type TitledPaste = SheetMatch &
  Omit<TitledSheet, 'rows' | 'withColumn'> & {
    /** The paste with one of its `others` sent elsewhere, and its rows matched again. */
    withColumn: (at: number, column: DataColumn | null) => TitledPaste
    typed: TypedPlanState
    /** All rows of the table. */
    table: readonly ShownRow[]
    /** The group at whose ＋ she pasted. */
    group: ShownGroup | null
    /** Given if the cells may have come back from a spreadsheet. */
    copied: CopiedCells | null
  }

export type PasteEffect = {
  changed: CellAssignment[]
  /** The number of cells that come back as they were copied, and have newer words in the table. */
  kept: number
  added: PastedRow[]
  leftOut: ShownRow[]
}

export function preparePaste(
  command: TableCommand,
  sheet: TitledSheet,
  group: ShownGroup | null,
  copied: CopiedCells | null,
  isOwn: boolean,
): TitledPaste {
  if (sheet.rows.length === 0) throw new Refused(messagesNow(commandWords).noCells)
  const { typed, table } = command
  const pasteOf = (own: TitledSheet): TitledPaste => ({
    ...own,
    ...matchSheet(command, own, group, copied),
    typed,
    table,
    group,
    copied: isOwn ? null : copied,
    withColumn: (at, column) => pasteOf(own.withColumn(at, column)),
  })
  const paste = pasteOf(sheet)
  // She can still send a column with another heading elsewhere, and writing checks its values.
  if (sheet.others.some(({ column }) => column)) return paste
  // No answer in the preview would mend a value in the wrong column.
  const check = valueCheck(command)
  const { changed, added } = effectOf(paste)
  for (const { row, column, value } of changed) check(row.cells.title, column, value)
  for (const { title, values } of added) for (const { column, value } of values) check(title, column, value)
  return paste
}

/**
 * An export has only the figure that counts: 200 for 约200元, and nothing for 300元/人. Its times may have a comma, and
 * its titles may be short.
 */
function isAsExported({ row, column, value }: CellAssignment, typed: TypedPlanState): boolean {
  const { cost, cells } = row
  if (column === 'title') return value === exportedTitle(row, typed)
  if (column === 'time')
    return matchesCopiedCell(value, { words: `${cells.time}, ${cells.frequency}` }, column, typed)
  return column === 'budget' && Number(value) === (cost ? ceilingOf(cost) : 0) && (value !== '') === !!cost
}

export function effectOf(paste: TitledPaste): PasteEffect {
  const { rows, expected, isExport, copied, typed } = paste
  const cells = rows.flatMap(({ to, values }) =>
    typeof to === 'string' ? [] : values.map((value) => ({ ...value, row: to })),
  )
  const differing = changedCells(paste, isExport ? cells.filter((cell) => !isAsExported(cell, typed)) : cells)
  const changed = differing.filter((cell) => !isAsCopied(cell, copied, typed))
  const reached = new Set(rows.map(({ to }) => to))
  return {
    changed,
    kept: differing.length - changed.length,
    added: rows.filter(({ to }) => to === 'new'),
    leftOut: expected.filter((row) => !reached.has(row)),
  }
}

/** A value that she did not copy from here may be a colleague's, and newer than her sheet. */
function replacesUnseen({ row, column }: CellAssignment, { copied }: TitledPaste): boolean {
  return shownCellWords(row, column) !== (copied?.get(row.id)?.get(column)?.words ?? '')
}

/**
 * Whether it would rename, add or leave out anything that she has not asked for by pasting at a ＋, or replace a value
 * that she may not have seen.
 */
export function needsPreview(paste: TitledPaste): boolean {
  const isAsked = ({ doubt }: MatchedRow): boolean => doubt !== null && !(paste.group && doubt === 'title')
  const { changed, leftOut } = effectOf(paste)
  return (
    paste.rows.some(isAsked) ||
    paste.others.length + leftOut.length > 0 ||
    changed.some((cell) => replacesUnseen(cell, paste))
  )
}

/**
 * The group whose kind a new row takes. Away from a ＋, a row with a target is a goal. One with only a sum is a cost
 * if the nearest row above it in the sheet is.
 */
export function groupOfNew({ group, rows }: TitledPaste, { number, values }: PastedRow): ShownGroup {
  if (group) return group
  const filled = values.filter(({ value }) => value !== '').map(({ column }) => column)
  const known = rows.flatMap(({ to, ...own }) => (typeof to === 'string' ? [] : { ...own, kind: to.kind }))
  const neighbour = known.findLast((one) => one.number < number) ?? known[0]
  const isCost =
    neighbour?.kind === 'cost' &&
    filled.includes('budget') &&
    !LACKING.cost.some((one) => filled.includes(one))
  const kind = filled.includes('target') ? 'goals' : isCost ? 'costs' : 'undated'
  return { kind, key: kind, rows: [], sums: [], shared: 0 }
}

/** A row takes its group's month or owner, unless it names its own. */
function addOperation(
  { typed }: TableCommand,
  { number, title, values }: PastedRow,
  group: ShownGroup,
): RowOperation {
  const words = messagesNow(commandWords)
  const cells = values.filter(({ value }) => value !== '')
  const newRow = newRowIn(group, typed.plan.lang)
  const opened = newRow.kind === 'cost' ? undefined : openEntry(typed, newRow)
  if (title === '' || opened === null) throw new Refused(words.noTitle(number))
  const lacking = cells.find(({ column }) => LACKING[newRow.kind].includes(column))
  if (lacking) throw new Refused(words.noSuchCell(title, columnName(lacking.column)))
  const given = changesOfCells(opened, cells)
  // A row that says how often has a time of its own.
  const { due: _due, ...untimed } = newRow.preset
  const changes = { ...(given.frequency ? untimed : newRow.preset), ...given }
  if (group.kind === 'recurring' && !changes.frequency && !changes.due)
    throw new Refused(words.needsFrequency(title))
  const place = opened?.adding && { months: opened.adding.months, near: opened.adding.after }
  return {
    title,
    operation: {
      type: 'add',
      id: newRow.block,
      kind: newRow.kind,
      changes,
      ...place,
      ...(newRow.kind === 'cost' && { addsUp: true }),
    },
  }
}

/** Writes the paste as one undo step. A cell that a colleague has edited since she pasted keeps that edit. */
export function writePaste(command: TableCommand, paste: TitledPaste): string {
  const words = messagesNow(commandWords)
  const { changed: wanted, kept: keptBefore, added } = effectOf(paste)
  const latest = command.latest(wanted.map(({ row }) => row))
  const changed = wanted.filter(
    ({ row, column }, at) => shownCellWords(row, column) === shownCellWords(latest[at] ?? row, column),
  )
  const check = valueCheck(command)
  for (const { title, values } of added) for (const { column, value } of values) check(title, column, value)
  const before = new Set(gridLinesOf(command.grid.groups).map(({ place }) => place.row))
  const { groups, columns, selection } = command.commit([
    ...setOperations(command, changed),
    ...added.map((row) => addOperation(command, row, groupOfNew(paste, row))),
  ])
  const reached = new Set(paste.rows.flatMap(({ to }) => (typeof to === 'string' ? [] : to.id)))
  const lines = gridLinesOf(groups).filter(({ row }) => row && (reached.has(row.id) || !before.has(row.id)))
  selection.selectCells(
    lines.map(({ place }) => place),
    columns,
  )
  const here = lines.filter(({ place }) => place.group === paste.group?.key && !before.has(place.row))
  const elsewhere = paste.group ? added.length - here.length : 0
  const kept = keptBefore + wanted.length - changed.length
  const said = [
    changed.length > 0 && words.changed(changed.length),
    added.length > 0 && words.added(added.length),
    elsewhere > 0 && words.addedElsewhere(elsewhere),
    kept > 0 && words.keptNewer(kept),
  ]
  return said.filter(Boolean).join(' ') || words.unchanged
}
