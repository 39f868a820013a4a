/** Places in the grid and their elements. Each row has `data-row`, inside a `data-group`, and each of its stops `data-cell`. */

const DATA_COLUMNS = ['title', 'target', 'time', 'owners', 'budget'] as const
const WITHOUT_TARGET = DATA_COLUMNS.filter((column) => column !== 'target')

export type DataColumn = (typeof DATA_COLUMNS)[number]
/** `add` is the ＋ of a group's heading. */
export type CursorColumn = DataColumn | 'select' | 'add' | 'go' | 'more'
/** `row` is a row's `id`, or '' for the group's heading. A row may be in several groups. */
export type GridPlace = { group: string; row: string }
export type Cursor = GridPlace & { column: CursorColumn }

export const dataColumns = (hasTargets: boolean): readonly DataColumn[] =>
  hasTargets ? DATA_COLUMNS : WITHOUT_TARGET

export const isDataColumn = (column: CursorColumn): column is DataColumn =>
  DATA_COLUMNS.some((one) => one === column)

/** Whether a range can include this cell. */
export const isDataCell = (at: Cursor | null): at is GridPlace & { column: DataColumn } =>
  at !== null && at.row !== '' && isDataColumn(at.column)

export const isSameCell = (a: Cursor | null, b: Cursor | null): boolean =>
  a?.group === b?.group && a?.row === b?.row && a?.column === b?.column

const attribute = (element: Element, name: string): string | null =>
  element.closest(`[${name}]`)?.getAttribute(name) ?? null

export function cursorAt(target: EventTarget | null): Cursor | null {
  if (!(target instanceof Element)) return null
  const [group, row, column] = ['data-group', 'data-row', 'data-cell'].map((name) => attribute(target, name))
  return group == null || row == null || column == null
    ? null
    : { group, row, column: column as CursorColumn }
}

/** The stops of a row, from left to right. */
export function stopsAt(grid: Element | null, { group, row }: GridPlace): HTMLElement[] {
  const line = grid?.querySelector(`[data-group="${CSS.escape(group)}"] [data-row="${CSS.escape(row)}"]`)
  return [...(line?.querySelectorAll<HTMLElement>('[data-cell]') ?? [])]
}

/** A list hides the cells that have nothing to show. */
export const isShown = (cell: HTMLElement): boolean => getComputedStyle(cell).display !== 'none'

/** The row's title stands in for a cell that it does not show. */
export function elementAt(grid: Element | null, at: Cursor): HTMLElement | undefined {
  const stops = stopsAt(grid, at)
  const named = (column: CursorColumn) =>
    stops.find((cell) => cell.dataset['cell'] === column && isShown(cell))
  return named(at.column) ?? named('title')
}

/** Prefers the cell's waiting input, in which an input method can start. */
export function focusCell(cell: HTMLElement | undefined, scrolls: boolean): void {
  const target = cell?.querySelector<HTMLElement>('.task-editor > input') ?? cell
  target?.focus({ preventScroll: true })
  if (scrolls) cell?.scrollIntoView({ block: 'nearest' })
}

/** The buttons that a cell has beside its words. */
export const controlsIn = (cell: HTMLElement | undefined): HTMLElement[] =>
  [...(cell?.querySelectorAll<HTMLElement>('button:not([data-cell]), a[href], select') ?? [])].filter(
    (control) => control.closest('.task-editor') === null,
  )

/** False if a menu's item has given the focus to a cell, a question or a form, where it stays as the menu closes. */
export const isFocusFree = (): boolean =>
  !document.activeElement?.closest('form, .dialog, [data-cell], .task-money')

export const isTouch = (): boolean => matchMedia('(pointer: coarse)').matches
