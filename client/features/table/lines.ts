/** The grid's headings and rows in screen order, and the ways between them. */
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { type CursorColumn, type Cursor, cursorAt, isShown, type GridPlace, stopsAt } from './cursor.ts'
import type { ShownGroup, ShownRow } from './rows.ts'

type Groups = readonly ShownGroup[]
/** A heading has no `row`. */
export type GridLine = { group: ShownGroup; row: ShownRow | undefined; index: number; place: GridPlace }

const PAGE_ROWS = 10
/** A heading's other cells are part of its title, so a move down another column passes it. */
const HEADING_COLUMNS: readonly CursorColumn[] = ['select', 'title', 'budget']

export const gridLinesOf = memoizeWeak((groups: Groups): GridLine[] =>
  groups
    .flatMap((group) => [undefined, ...group.rows].map((row) => ({ group, row })))
    .map(({ group, row }, index) => ({ group, row, index, place: { group: group.key, row: row?.id ?? '' } })),
)

const linesByRow = memoizeWeak((groups: Groups) => Map.groupBy(gridLinesOf(groups), ({ place }) => place.row))

/** Follows a row that has changed its group. Undefined if the row is gone. */
export function lineAt(groups: Groups, { group, row }: GridPlace): GridLine | undefined {
  const lines = linesByRow(groups).get(row) ?? []
  return lines.find(({ place }) => place.group === group) ?? (row === '' ? undefined : lines[0])
}

/** The rows from one place to another in screen order, with both ends and without headings. */
export function linesBetween(groups: Groups, from: GridPlace, to: GridPlace): GridLine[] {
  const [first, last] = [lineAt(groups, from), lineAt(groups, to)]
  if (first === undefined || last === undefined) return []
  return gridLinesOf(groups)
    .slice(Math.min(first.index, last.index), Math.max(first.index, last.index) + 1)
    .filter(({ row }) => row !== undefined)
}

/** The rows that a command can act on. One that is in several groups is listed once. */
export const actionableRows = (lines: readonly GridLine[]): ShownRow[] => [
  ...new Set(lines.flatMap(({ row }) => (row && !row.isDeleted ? row : []))),
]

type MoveOptions = {
  /** With Ctrl, a key goes as far as it can. */
  isToEdge?: boolean
  skipsHeadings?: boolean
  /** The columns that a sideways move may reach. The default is every stop that the row shows. */
  columns?: readonly CursorColumn[]
}

const SIDEWAYS: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }
const DOWN: Record<string, number> = { ArrowUp: -1, ArrowDown: 1, PageUp: -PAGE_ROWS, PageDown: PAGE_ROWS }

/** Ctrl+Home and Ctrl+End go to the first and the last cell with data. */
const CORNERS: Record<string, CursorColumn> = { Home: 'title', End: 'budget' }

const stepIn = <T>(stops: readonly T[], from: number, step: number): T | undefined =>
  stops[Math.max(0, Math.min(stops.length - 1, from + step))]

/** Where a key leads from a cell; undefined if it is not one that moves, and the same cell at an edge. */
export function destination(
  groups: Groups,
  grid: Element | null,
  from: Cursor,
  key: string,
  { isToEdge = false, skipsHeadings = false, columns }: MoveOptions = {},
): Cursor | undefined {
  const step = DOWN[key] ?? SIDEWAYS[key]
  const own = lineAt(groups, from)
  if (step === undefined || own === undefined) return undefined
  const distance = isToEdge ? step * Infinity : step
  if (key in SIDEWAYS && (!isToEdge || Number.isFinite(step))) {
    const stops =
      columns ??
      stopsAt(grid, own.place)
        .filter(isShown)
        .flatMap((cell) => cursorAt(cell)?.column ?? [])
    return { ...own.place, column: stepIn(stops, stops.indexOf(from.column), distance) ?? from.column }
  }
  const column = CORNERS[key] ?? (from.column === 'add' ? 'title' : from.column)
  const hasHeadings = !skipsHeadings && HEADING_COLUMNS.includes(column)
  const stops = gridLinesOf(groups).filter((line) => hasHeadings || line.row !== undefined || line === own)
  return { ...(stepIn(stops, stops.indexOf(own), distance) ?? own).place, column }
}
