/**
 * Column widths are shares of the table's width. Each cell stores those of the columns that it covers, joined by
 * commas, so they stay with their column when rows and columns are added, deleted or merged.
 */
export const TOTAL_SHARES = 1_000
export const STORED_WIDTHS = /^[1-9]\d{0,3}(?:,[1-9]\d{0,3}){0,99}$/u

export const plainSum = (values: readonly number[]): number =>
  values.reduce((total, value) => total + value, 0)

/** Widths in any unit as whole shares. */
export function toShares(widths: readonly number[]): number[] {
  const total = plainSum(widths)
  return widths.map((width) => Math.max(1, Math.round((width * TOTAL_SHARES) / total)))
}

/** An optional `widths` property from a cell's attribute, for spreading. */
export const widthsField = (value: unknown): { widths?: number[] } =>
  typeof value === 'string' && STORED_WIDTHS.test(value) ? { widths: value.split(',').map(Number) } : {}

export type ColumnCell = { column: number; columnSpan: number }

/** The widths that a table's cells store; null if none does. A column that was added since gets the average. */
export function storedShares(
  columns: number,
  cells: readonly (ColumnCell & { widths?: readonly number[] })[],
): number[] | null {
  const known = new Map<number, number>()
  for (const { column, columnSpan, widths } of cells)
    if (widths?.length === columnSpan)
      for (const [at, width] of widths.entries()) if (!known.has(column + at)) known.set(column + at, width)
  if (known.size === 0) return null
  const average = plainSum([...known.values()]) / known.size
  return toShares(Array.from({ length: columns }, (_, column) => known.get(column) ?? average))
}

/** The text area's width in characters of a table's font, 小四. */
export const TABLE_EMS = { portrait: 36.8, landscape: 53.1 } as const
/** A cell's padding, and room for an estimate that is a little low. */
const MARGIN_EMS = 1.4
const MIN_EMS = 2

/** Widths from content: short columns get the width of their text, and long ones share the rest. */
export function contentShares(
  columns: number,
  cells: readonly (ColumnCell & { ems: number })[],
  available: number,
): number[] {
  const wanted = Array.from({ length: columns }, () => MIN_EMS + MARGIN_EMS)
  for (const { column, columnSpan, ems } of cells)
    if (columnSpan === 1) wanted[column] = Math.max(wanted[column] ?? 0, ems + MARGIN_EMS)
  let [remaining, limit] = [available, available]
  for (const [index, width] of wanted.toSorted((a, b) => a - b).entries()) {
    limit = remaining / (columns - index)
    remaining -= Math.min(width, limit)
  }
  // Among the long columns, more text gets more room, but less than in proportion.
  const weight = plainSum(wanted.filter((width) => width > limit).map(Math.sqrt))
  const room = limit * wanted.filter((width) => width > limit).length
  const long = (width: number): number =>
    Math.max(Math.min(limit, MIN_EMS + MARGIN_EMS), (room * Math.sqrt(width)) / weight)
  return toShares(wanted.map((width) => (width > limit ? long(width) : width)))
}
