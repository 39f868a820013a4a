import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ClientBase } from 'pg'
import { errorMessage } from '../../lib/errors.ts'
import { MIGRATION_FILES, readMigration, requireKnownSchema } from '../migrationFiles.ts'
import { randomId } from '../secrets.ts'
import { lockStatements } from './locks.ts'
import { translateMigration } from './translate.ts'

/** 0 for a database that Gongni has not used. */
async function schemaVersion(client: ClientBase): Promise<number> {
  const { rowCount } = await client.query(
    "SELECT FROM pg_tables WHERE schemaname = current_schema() AND tablename = 'gongni_schema'",
  )
  if (rowCount === 0) return 0
  return (await client.query<{ version: number }>('SELECT version FROM gongni_schema')).rows[0]?.version ?? 0
}

async function setUp(client: ClientBase): Promise<void> {
  const { rowCount } = await client.query("SELECT WHERE current_setting('server_encoding') = 'UTF8'")
  if (rowCount === 0) throw new Error('its encoding must be UTF8')
  // DATABASE_URL is a common name, and may have been set for another program.
  const { rows } = await client.query<{ tablename: string }>(
    'SELECT tablename FROM pg_tables WHERE schemaname = current_schema() AND tableowner = current_user LIMIT 1',
  )
  if (rows[0] !== undefined)
    throw new Error(`it holds another program's table "${rows[0].tablename}"; use an empty database`)
  await client.query(readFileSync(join(import.meta.dirname, 'setup.sql'), 'utf8'))
}

/** Applies all pending migrations in one transaction. After an error the caller must discard the connection. */
export async function migrate(client: ClientBase): Promise<void> {
  if ((await schemaVersion(client)) === MIGRATION_FILES.length) return
  await client.query(`BEGIN ISOLATION LEVEL READ COMMITTED; ${lockStatements()}`)
  // Another relay may have migrated while this one waited for the lock.
  const version = await schemaVersion(client)
  requireKnownSchema(version)
  if (version === 0) await setUp(client)
  for (const file of MIGRATION_FILES.slice(version))
    await client.query(translateMigration(readMigration(file))).catch((cause: unknown) => {
      throw new Error(`migration ${file} failed and nothing was changed: ${errorMessage(cause)}`, { cause })
    })
  await client.query("INSERT INTO meta VALUES ('epoch', $1) ON CONFLICT DO NOTHING", [randomId()])
  await client.query(`UPDATE gongni_schema SET version = ${MIGRATION_FILES.length}; COMMIT`)
}
