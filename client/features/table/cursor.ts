/** Moves the focus in the grid. Each row has `data-row`, inside a `data-group`, and each of its stops `data-cell`. */

export type Column = 'select' | 'title' | 'target' | 'time' | 'owners' | 'budget' | 'go' | 'more'
/** `row` is '' for a group's heading. */
export type Cursor = { group: string; row: string; column: Column }

const PAGE_ROWS = 10

const attribute = (element: Element, name: string): string | null =>
  element.closest(`[${name}]`)?.getAttribute(name) ?? null

export function cursorAt(target: EventTarget): Cursor | null {
  if (!(target instanceof Element)) return null
  const [group, row, column] = ['data-group', 'data-row', 'data-cell'].map((name) => attribute(target, name))
  return group == null || row == null || column == null ? null : { group, row, column: column as Column }
}

export const isSameCell = (a: Cursor | null, b: Cursor | null): boolean =>
  a?.group === b?.group && a?.row === b?.row && a?.column === b?.column

export function elementAt(grid: Element | null, { group, row, column }: Cursor): HTMLElement | null {
  const line = grid?.querySelector(`[data-group="${CSS.escape(group)}"] [data-row="${CSS.escape(row)}"]`)
  return line?.querySelector(`[data-cell=${column}]`) ?? line?.querySelector('[data-cell=title]') ?? null
}

/** A list hides the cells that have nothing to show. */
const stopsIn = (row: Element): HTMLElement[] =>
  [...row.querySelectorAll<HTMLElement>('[data-cell]')].filter(
    (cell) => getComputedStyle(cell).display !== 'none',
  )

/** Where a key leads from a cell; undefined if it is not one that moves, and the same cell at an edge. */
export function destination(
  cell: HTMLElement,
  key: string,
  isWholeGrid = false,
  skipsHeadings = false,
): HTMLElement | undefined {
  const sideways = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity }[key]
  const down = { ArrowUp: -1, ArrowDown: 1, PageUp: -PAGE_ROWS, PageDown: PAGE_ROWS }[key]
  const step = down ?? sideways
  const [row, grid] = [cell.closest('[data-row]'), cell.closest('[role=grid]')]
  if (step === undefined || row === null || grid === null) return undefined
  const isVertical = down !== undefined || (isWholeGrid && !Number.isFinite(step))
  const rows = skipsHeadings ? '[data-row]:not([data-row=""])' : '[data-row]'
  const stops = isVertical
    ? [...grid.querySelectorAll<HTMLElement>(`${rows} [data-cell=${cell.dataset['cell']}]`)]
    : stopsIn(row)
  const to = stops.indexOf(cell) + (isWholeGrid ? step * Infinity : step)
  return stops[Math.max(0, Math.min(stops.length - 1, to))]
}
