/** Copies an installation between SQLite and PostgreSQL. It reads the schema, so a new table needs no code here. */
import { createHash } from 'node:crypto'
import { tr } from '../../lib/locale.ts'
import type { Database } from '../database.ts'
import { connectDatabase } from '../open.ts'
import { Committees } from '../people/committees.ts'
import { prepareBulk } from '../prepare.ts'
import { deferForeignKeys, readPages, type SqlRow, type TableShape, untyped } from './readPages.ts'

export type CopiedTable = { table: string; rows: number; digest: string }

/** `heads` comes last, because it points into `log`. */
async function tablesOf(sqlite: Database): Promise<TableShape[]> {
  const { rows } = await sqlite.execute<{ table: string; name: string; pk: number }>(
    `SELECT t.name AS "table", c.name, c.pk FROM sqlite_master t, pragma_table_info(t.name) c
     WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite%' ORDER BY t.name = 'heads', t.name, c.pk, c.cid`,
    [],
  )
  return Array.from(
    Map.groupBy(rows, ({ table }) => table),
    ([name, columns]) => ({
      name,
      columns: columns.map((column) => column.name),
      key: columns.filter(({ pk }) => pk > 0).map((column) => column.name),
    }),
  )
}

/** Reads a table in key order and digests each page after `visit` has seen it. */
async function scan(
  db: Database,
  table: TableShape,
  visit?: (rows: SqlRow[]) => Promise<void>,
): Promise<CopiedTable> {
  const hash = createHash('sha256')
  let count = 0
  for await (const rows of readPages(db, table)) {
    await visit?.(rows)
    for (const value of rows.flatMap((row) => Object.values(row))) {
      const encoded = value instanceof Uint8Array ? value : JSON.stringify(value)
      hash.update(`${encoded.length}:`).update(encoded)
    }
    count += rows.length
  }
  return { table: table.name, rows: count, digest: hash.digest('hex') }
}

/** PostgreSQL's log row ids have gaps, which in SQLite would mean lost rows. */
function logRenumberer(): (table: string, row: SqlRow) => void {
  const lastOfPlan = new Map<unknown, number>()
  let id = 0
  return (table, row) => {
    if (table === 'heads') row['row'] = lastOfPlan.get(row['plan'])
    if (table !== 'log') return
    id += 1
    Object.assign(row, { row: id, before: lastOfPlan.get(row['plan']) ?? 0 })
    lastOfPlan.set(row['plan'], id)
  }
}

export async function hasRelays(postgres: Database): Promise<boolean> {
  const { changes } = await postgres.execute(
    `SELECT FROM pg_stat_activity
     WHERE datname = current_database() AND application_name = 'gongni' AND pid <> pg_backend_pid()`,
    [],
  )
  return changes > 0
}

/** A running relay would keep serving the old epoch. */
export async function requireNoRelays(target: Database): Promise<void> {
  if (await hasRelays(target))
    throw new Error(tr('目标数据库正在使用，请先停止服务器', 'the target is in use; stop its relays first'))
}

async function requireUnused(target: Database): Promise<void> {
  if (await new Committees(target).exist())
    throw new Error(
      tr(
        '目标数据库里已有委员会，请使用空数据库',
        'the target already holds a committee; use an empty database',
      ),
    )
  await requireNoRelays(target)
}

/** Replaces all rows of `target`, in the caller's transaction. */
export async function copyTables(source: Database, target: Database): Promise<CopiedTable[]> {
  const toPostgres = target.engine === 'postgres'
  await deferForeignKeys(target)
  const tables = await tablesOf(toPostgres ? source : target)
  // After TRUNCATE, a backup that is being written would read empty tables.
  for (const { name } of tables) await untyped(target).deleteFrom(name).execute()
  const renumber = logRenumberer()
  const copied: CopiedTable[] = []
  for (const table of tables) {
    const insert = prepareBulk(target, (rows: SqlRow[]) =>
      untyped(target).insertInto(table.name).values(rows),
    )
    const written = await scan(source, table, (rows) => {
      if (!toPostgres) for (const row of rows) renumber(table.name, row)
      return insert(rows)
    })
    if ((await scan(target, table)).digest !== written.digest)
      throw new Error(`the digests of table ${table.name} differ`)
    copied.push(written)
  }
  // A rollback does not undo this, so the sequence must never go back.
  if (toPostgres)
    await target.execute(`SELECT setval('log_rows', greatest(max("row"), nextval('log_rows'))) FROM log`, [])
  return copied
}

/** Copies one consistent view into an empty store, and commits only if every table reads back with the same digest. */
export const copyDatabase = (source: Database, target: Database): Promise<CopiedTable[]> =>
  source
    .readTransaction(() =>
      target.transaction(async () => {
        if (target.engine === 'postgres') await requireUnused(target)
        return copyTables(source, target)
      }),
    )
    .finally(target.maintenance.close)

export async function copyInstallation(from: string, to: string): Promise<CopiedTable[]> {
  await using source = await connectDatabase(from)
  return await copyDatabase(source, await connectDatabase(to))
}
