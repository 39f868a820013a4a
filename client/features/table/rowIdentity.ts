/** Gives the table's rows ids that last from one reading to the next. */
import { matchRows, type MatchableRow } from '#shared/reading/reader/matchRows.ts'

type Row = MatchableRow & { key: string }

/** The rows of one reading. `used` has every id so far, so that a new row never inherits a deleted row's tick. */
export type Identified<R extends Row> = { rows: readonly (R & { id: string })[]; used: ReadonlySet<string> }

/** Gives each row the id that it had before. A row of a new block gets its `key`. */
export function identify<R extends Row>(
  rows: readonly R[],
  before: Identified<Row> | undefined,
): Identified<R> {
  const matches = matchRows(before?.rows ?? [], rows)
  const used = new Set(before?.used)
  const newId = (key: string): string => {
    const id = used.has(key) ? `${key} #${used.size}` : key
    used.add(id)
    return id
  }
  return { rows: rows.map((row) => ({ ...row, id: matches.get(row)?.id ?? newId(row.key) })), used }
}

/** Identifies each reading's rows by those of the one before. */
export function createIdentifier<R extends Row>(
  first: Identified<R> | undefined,
): (rows: readonly R[]) => Identified<R> {
  let last = first
  return (rows) => (last = identify(rows, last))
}
