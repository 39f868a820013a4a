import { type Expression, type Kysely, sql } from 'kysely'
import type { Database } from '../database.ts'

export type SqlRow = Record<string, unknown>
export type TableShape = { name: string; columns: string[]; key: string[] }

/** Pages start small and grow while they stay below this size, because a row may hold a whole file. */
const PAGE_BYTES = 1024 * 1024
const MAX_PAGE_ROWS = 256

export const untyped = (db: Database): Kysely<Record<string, SqlRow>> =>
  db.query as unknown as Kysely<Record<string, SqlRow>>

const sizeOf = (value: unknown): number => (value instanceof Uint8Array ? value : String(value)).length

/** Reads a table in key order, with keyset pagination. */
export async function* readPages(
  db: Database,
  table: TableShape,
  filter?: Expression<boolean>,
): AsyncGenerator<SqlRow[]> {
  const key = sql.join(table.key.map((column) => sql.ref(column)))
  const ordered = untyped(db).selectFrom(table.name).select(table.columns).orderBy(key)
  const all = filter === undefined ? ordered : ordered.where(filter)
  let [rest, limit] = [all, 1]
  for (;;) {
    const rows: SqlRow[] = await rest.limit(limit).execute()
    const last = rows.at(-1)
    if (last === undefined) return
    rest = all.where(sql<boolean>`(${key}) > (${sql.join(table.key.map((column) => last[column]))})`)
    const bytes = rows.flatMap((row) => Object.values(row).map(sizeOf)).reduce((sum, size) => sum + size)
    limit = bytes < PAGE_BYTES ? Math.min(limit * 2, MAX_PAGE_ROWS) : Math.ceil(limit / 2)
    yield rows
  }
}

/** Lets the caller's transaction insert rows in any order. */
export async function deferForeignKeys(db: Database): Promise<void> {
  await db.execute(
    db.engine === 'postgres' ? 'SET CONSTRAINTS ALL DEFERRED' : 'PRAGMA defer_foreign_keys=ON',
    [],
  )
}
