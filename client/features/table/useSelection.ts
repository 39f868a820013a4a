import { type FocusEvent, type RefObject, useLayoutEffect, useMemo, useRef, useState } from 'react'
import {
  type Cursor,
  cursorAt,
  type DataColumn,
  elementAt,
  focusCell,
  isDataCell,
  isSameCell,
  type GridPlace,
  stopsAt,
} from './cursor.ts'
import { type GridLine, lineAt, linesBetween, gridLinesOf, actionableRows } from './lines.ts'
import type { ShownGroup, ShownRow } from './rows.ts'

/** What commands read and set. It is the active cell alone, a range of cells, or the ticked rows. */
export type GridSelection = {
  kind: 'cell' | 'range' | 'rows'
  /** In screen order, each once. Empty on a heading. */
  rows: readonly ShownRow[]
  /** From left to right. Ticked rows have all of them, and a button at the end of a row has none. */
  columns: readonly DataColumn[]
  /** The active cell. Null in a table without groups. */
  cursor: Cursor | null
  /** The active cell's group. */
  group: ShownGroup | undefined
  /** The active cell is the group's ＋, or the new row that it opened. */
  isOnAdd: boolean
  /** Makes a cell active and focuses it once it is drawn. It ends a range, and leaves the ticks. */
  moveTo: (cursor: Cursor, scrolls?: boolean) => void
  /** Gives the focus back to the active cell, without scrolling. */
  refocus: () => void
  /** Selects these cells and makes the first active. After a write, flush the plan store first. */
  selectCells: (places: readonly GridPlace[], columns: readonly DataColumn[]) => void
  /** Ticks or unticks rows. It ends a range. */
  tick: (rows: readonly ShownRow[], isOn: boolean) => void
  /** Leaves only the active cell. */
  clear: () => void
  // The rest is for the grid's own keys, mouse and drawing.
  grid: RefObject<HTMLDivElement | null>
  hasFocus: boolean
  /** Row ids. */
  ticks: ReadonlySet<string>
  /** The range's lines. */
  lines: readonly GridLine[]
  /** The corner of the range that Shift moves. */
  corner: Cursor | null
  /** Selects from the active cell to this one. */
  extendTo: (corner: Cursor) => void
  /** Toggles a row or a whole group. With `isRange`, it includes the rows from the one that was toggled last. */
  toggle: (place: GridPlace, isRange: boolean) => void
  onFocus: (event: FocusEvent) => void
  onBlur: (event: FocusEvent) => void
}

/** A range lists its rows, because one that a colleague moves or adds between its corners was not selected. */
type Range = { places: readonly GridPlace[]; columns: readonly DataColumn[]; corner: Cursor }

const NO_TICKS: ReadonlySet<string> = new Set()

/** A row that is gone leaves the cursor on a heading, where typing changes nothing. */
function locate(groups: readonly ShownGroup[], wanted: Cursor | null): Cursor | null {
  const line = wanted && lineAt(groups, wanted)
  if (line) return { ...line.place, column: wanted.column }
  const group = groups.find(({ key }) => key === wanted?.group) ?? groups[0]
  return group ? { group: group.key, row: '', column: 'title' } : null
}

/** The active cell keeps the focus when its row is drawn anew. */
export function useSelection(
  groups: readonly ShownGroup[],
  allColumns: readonly DataColumn[],
  initial: Cursor | null,
): GridSelection {
  const grid = useRef<HTMLDivElement>(null)
  const [wanted, setWanted] = useState(initial)
  const [range, setRange] = useState<Range | null>(null)
  const [ticks, setTicks] = useState(NO_TICKS)
  const [hasFocus, setFocus] = useState(false)
  const request = useRef(initial && { scrolls: true })
  const lastToggled = useRef<GridPlace | null>(null)
  const cursor = locate(groups, wanted)
  const active = cursor ? lineAt(groups, cursor) : undefined
  useLayoutEffect(() => {
    const isLost = hasFocus && document.activeElement === document.body
    // Somebody else's edit does not scroll the table.
    if (cursor !== null && (isLost || request.current))
      focusCell(elementAt(grid.current, cursor), request.current?.scrolls ?? false)
    request.current = null
  })
  useLayoutEffect(() => {
    // The grid's only tab stop must not go with a column or a button.
    const stops = cursor ? stopsAt(grid.current, cursor).map((cell) => cell.dataset['cell']) : []
    if (cursor && stops.includes('title') && !stops.includes(cursor.column))
      setWanted({ ...cursor, column: 'title' })
  }, [cursor, grid])

  const lines = useMemo(
    () =>
      range?.places.flatMap((place) => lineAt(groups, place) ?? []).sort((a, b) => a.index - b.index) ?? [],
    [groups, range],
  )
  const ticked = useMemo(
    () => (ticks.size === 0 ? [] : actionableRows(gridLinesOf(groups)).filter(({ id }) => ticks.has(id))),
    [groups, ticks],
  )
  const selected = (): Pick<GridSelection, 'kind' | 'rows' | 'columns'> => {
    if (ticked.length > 0) return { kind: 'rows', rows: ticked, columns: allColumns }
    if (range && lines.length > 0)
      return {
        kind: 'range',
        rows: actionableRows(lines),
        columns: allColumns.filter((column) => range.columns.includes(column)),
      }
    return {
      kind: 'cell',
      rows: actionableRows(active ? [active] : []),
      columns: isDataCell(cursor) ? [cursor.column] : [],
    }
  }

  const moveTo = (next: Cursor, scrolls = true): void => {
    request.current = { scrolls }
    setWanted({ ...next })
    setRange(null)
  }
  const selectRange = (next: Range): void => {
    setTicks(NO_TICKS)
    setRange(next.places.length * next.columns.length > 1 ? next : null)
  }
  const tick = (rows: readonly ShownRow[], isOn: boolean): void => {
    setRange(null)
    setTicks((before) => {
      const next = new Set(before)
      for (const { id } of rows) next[isOn ? 'add' : 'delete'](id)
      return next
    })
  }
  return {
    ...selected(),
    grid,
    cursor,
    hasFocus,
    ticks,
    lines,
    moveTo,
    tick,
    group: active?.group,
    isOnAdd: cursor?.column === 'add',
    corner: range?.corner ?? cursor,
    refocus: () => cursor && moveTo(cursor, false),
    selectCells: (places, columns) => {
      const [first, last, left, right] = [places[0], places.at(-1), columns[0], columns.at(-1)]
      if (!first || !last || !left || !right) return
      moveTo({ ...first, column: left }, false)
      selectRange({ places, columns, corner: { ...last, column: right } })
    },
    extendTo: (corner) => {
      if (!isDataCell(cursor) || !isDataCell(corner)) return moveTo(corner)
      const ends = [cursor, corner].map(({ column }) => allColumns.indexOf(column))
      moveTo(cursor, false)
      selectRange({
        places: linesBetween(groups, cursor, corner).map(({ place }) => place),
        columns: allColumns.slice(Math.min(...ends), Math.max(...ends) + 1),
        corner,
      })
      elementAt(grid.current, corner)?.scrollIntoView({ block: 'nearest' })
    },
    toggle: (place, isRange) => {
      const line = lineAt(groups, place)
      const own = line?.row ? [line.row] : (line?.group.rows ?? [])
      const between = isRange && lastToggled.current ? linesBetween(groups, lastToggled.current, place) : []
      lastToggled.current = place
      tick([...actionableRows(between), ...own], !own.every(({ id }) => ticks.has(id)))
    },
    clear: () => {
      setRange(null)
      setTicks(NO_TICKS)
    },
    onFocus: ({ target, currentTarget }) => {
      const at = currentTarget.contains(target) ? cursorAt(target) : null
      setFocus(at !== null)
      if (at === null) return
      if (!isSameCell(at, cursor)) setRange(null)
      if (!isSameCell(at, wanted)) setWanted(at)
    },
    onBlur: ({ target, currentTarget, relatedTarget }) => {
      if (currentTarget.contains(relatedTarget)) return
      if (relatedTarget !== null) return setFocus(false)
      // Removing the focused element blurs it too, and so does another window.
      queueMicrotask(() => {
        if (target.isConnected && !currentTarget.contains(document.activeElement)) setFocus(false)
      })
    },
  }
}
