import type { ImageAttrs } from '#shared/plan/blocks/image.ts'
import type { Layout } from '#shared/plan/blocks/layout.ts'
import type { Mark } from '#shared/plan/blocks/marks.ts'

/** A table's cell; `rows` and `columns` are what a merged one covers, 1 when left out. */
export type ImportedCell = {
  words: string
  marks?: readonly Mark[]
  rows?: number
  columns?: number
  images?: readonly ImageAttrs[]
  /** The shares of all the table's columns. One cell has them for the table. */
  tableShares?: readonly number[] | undefined
} & Layout

export function withShares<Row extends ImportedCell[]>(
  rows: Row[],
  tableShares: readonly number[] | undefined,
): Row[] {
  const first = rows.find((row) => row.length > 0)?.[0]
  if (first && tableShares) first.tableShares = tableShares
  return rows
}
