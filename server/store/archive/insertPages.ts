import { deferForeignKeys, type SqlRow, untyped } from '../backup/readPages.ts'
import type { Database } from '../database.ts'
import { prepareBulk } from '../prepare.ts'
import type { TablePage } from './archivedTables.ts'

async function allocateLogIds(db: Database, count: number): Promise<number[]> {
  if (db.engine === 'postgres') {
    const { rows } = await db.execute<{ id: number }>(
      "SELECT nextval('log_rows') AS id FROM generate_series(1, $1)",
      [count],
    )
    return rows.map(({ id }) => id)
  }
  const last = await db.query
    .selectFrom('log')
    .select('row')
    .orderBy('row', 'desc')
    .limit(1)
    .executeTakeFirst()
  return Array.from({ length: count }, (_, index) => (last?.row ?? 0) + index + 1)
}

/** Inserts a committee's rows in the caller's transaction, and rebuilds the log's links. It never updates a row. */
export async function insertPages(db: Database, pages: AsyncIterable<TablePage>): Promise<void> {
  const inserters = new Map<string, (rows: SqlRow[]) => Promise<void>>()
  const insert = (table: string, rows: SqlRow[]): Promise<void> => {
    const inserter =
      inserters.get(table) ??
      prepareBulk(db, (values: SqlRow[]) => {
        const query = untyped(db).insertInto(table).values(values)
        // Committees can share a file's content, and a reviewer.
        return table === 'files' || table === 'users' ? query.onConflict((on) => on.doNothing()) : query
      })
    inserters.set(table, inserter)
    return inserter(rows)
  }

  const heads = new Map<unknown, SqlRow>()
  const linkLog = async (rows: SqlRow[]): Promise<SqlRow[]> => {
    const ids = await allocateLogIds(db, rows.length)
    return rows.map((update, index) => {
      const { plan, seq } = update
      const before = heads.get(plan)?.['row'] ?? 0
      heads.set(plan, { plan, seq, row: ids[index] })
      return { ...update, row: ids[index], before }
    })
  }

  await deferForeignKeys(db)
  for await (const { table, rows } of pages) await insert(table, table === 'log' ? await linkLog(rows) : rows)
  await insert('heads', [...heads.values()])
}
