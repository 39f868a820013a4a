/** The keys of the ARIA grid pattern and of a spreadsheet. An open cell keeps its keys to itself. */
import type { KeyboardEvent } from 'react'
import { isImeKey } from '../../lib/ime.ts'
import { isShortcut } from '../../lib/shortcuts.ts'
import { controlsIn, type Cursor, cursorAt, elementAt, focusCell, isDataCell } from './cursor.ts'
import type { GridContext, GridHandlers } from './gridContext.ts'
import { destination, lineAt, linesBetween, gridLinesOf, actionableRows } from './lines.ts'
import type { Activate } from './useRowActions.tsx'

/** ←, → and Tab go through the buttons inside a cell, and Escape returns to the cell. */
function moveInCell(cell: HTMLElement, control: HTMLElement, { key, shiftKey }: KeyboardEvent): boolean {
  const controls = controlsIn(cell)
  const step = { ArrowLeft: -1, ArrowRight: 1, Tab: shiftKey ? -1 : 1 }[key]
  const next = step === undefined ? undefined : controls[controls.indexOf(control) + step]
  if (next) next.focus()
  else if (key === 'Escape' || step === -1) focusCell(cell, false)
  else return false
  return true
}

/** Moves the active cell. With Shift it moves the range's corner, or ticks rows from a column that has no range. */
function move(
  { groups, columns, selection, editor }: GridContext,
  at: Cursor,
  event: KeyboardEvent,
): boolean {
  const { key, shiftKey, ctrlKey, metaKey } = event
  const extendsRange = shiftKey && isDataCell(at)
  const { corner } = selection
  const from = extendsRange && corner && lineAt(groups, corner) ? corner : at
  const to = destination(groups, selection.grid.current, from, key, {
    isToEdge: ctrlKey || metaKey,
    skipsHeadings: shiftKey,
    ...(extendsRange && { columns }),
  })
  if (to === undefined) return false
  if (extendsRange) selection.extendTo(to)
  else {
    selection.moveTo(to)
    if (shiftKey && editor && to.row !== at.row)
      selection.tick(actionableRows(linesBetween(groups, at, to)), true)
  }
  return true
}

/** False if the key is not one of the grid's. */
function handle(grid: GridContext, activate: Activate, event: KeyboardEvent): boolean {
  const { groups, columns, selection, cells, editor } = grid
  const { key, target, shiftKey, altKey } = event
  const at = cursorAt(target)
  const cell = at && elementAt(selection.grid.current, at)
  if (!at || !cell || !(target instanceof HTMLElement) || altKey || isImeKey(event.nativeEvent)) return false
  const controls = controlsIn(cell)
  if ((controls.includes(target) && moveInCell(cell, target, event)) || move(grid, at, event)) return true
  const isControl = target.matches('button, a, select, [type=checkbox]')
  if (key === 'F2') {
    if (!cells.edit(at)) controls[0]?.focus()
  } else if (key === 'Enter' && !isControl) {
    if (controls[0]) controls[0].focus()
    else activate(at, target)
  } else if (key === ' ' && shiftKey && editor && !isControl) {
    if (selection.kind === 'range') selection.tick(selection.rows, true)
    else selection.toggle(at, false)
  } else if (isShortcut(event.nativeEvent, 'selectAll')) {
    const places = gridLinesOf(groups).flatMap(({ row, place }) => (row ? place : []))
    selection.selectCells(places, columns)
  } else if (key === 'Escape' && selection.kind !== 'cell') selection.clear()
  else return false
  return true
}

export const gridKeys = (grid: GridContext, activate: Activate): GridHandlers => ({
  onKeyDown: (event) => {
    if (handle(grid, activate, event)) event.preventDefault()
  },
})
