import { sql } from 'kysely'
import type { CommitteeId } from '#shared/plan/ids.ts'
import { readPages, type SqlRow } from '../backup/readPages.ts'
import type { Database } from '../database.ts'
import { ARCHIVED, type TablePage, TABLE_NAMES, type TableName } from './archivedTables.ts'
import { References } from './references.ts'

async function* readTable(
  db: Database,
  name: TableName,
  committee: CommitteeId,
  references: References,
): AsyncGenerator<SqlRow[]> {
  const { row, key, ids } = ARCHIVED[name]
  const columns = Object.keys(row.shape)
  if (name === 'log' && db.engine === 'sqlite') {
    // SQLite's log has no full index by plan, so all plans are read in one pass.
    const isOwn = sql<boolean>`plan IN (SELECT id FROM plans WHERE committee = ${committee})`
    for await (const rows of readPages(db, { name, columns: [...columns, 'row'], key: ['row'] }, isOwn))
      yield rows.map(({ row: _id, ...rest }) => rest)
    return
  }
  for (const [column, kind] of Object.entries(ids).slice(0, 1))
    for (const id of references.of(kind))
      yield* readPages(db, { name, columns, key }, sql<boolean>`${sql.ref(column)} = ${id}`)
}

/** All archived rows of one committee. Call it in a read transaction if the database is in use. */
export async function* readCommittee(db: Database, committee: CommitteeId): AsyncGenerator<TablePage> {
  const references = new References(committee)
  for (const table of TABLE_NAMES)
    for await (const rows of readTable(db, table, committee, references)) {
      // Only ownership adds a plan: a link to another committee's plan must never pull it in.
      if (table === 'plans') for (const { id } of rows) references.add('plan', id)
      references.collect({ table, rows }, ['user', 'author', 'file'])
      yield { table, rows }
    }
}
