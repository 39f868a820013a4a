import { copyFileSync, existsSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { tr } from '../../lib/locale.ts'
import { requireKnownSchema } from '../migrationFiles.ts'
import { connectDatabase, openStore } from '../open.ts'
import { databaseFile, SqliteConnection } from '../sqlite/connection.ts'
import { SCHEMA, schemaVersion } from '../sqlite/migrate.ts'
import { SqliteDatabase } from '../sqlite/sqliteDatabase.ts'
import { Store } from '../store.ts'
import { copyDatabase } from './copy.ts'
import { renameWithRetry, requireRoom, syncDirectory, withinFileLimit, writeAtomically } from './disk.ts'
import { stagingIn } from './staging.ts'

class DamagedData extends Error {
  readonly code = 'DAMAGED'
}

/** Runs the checks of `verify-log` (RULES O4), and closes the store. */
export async function requireIntact(store: Store): Promise<void> {
  const result = await store.verify().finally(store.maintenance.close)
  if (!('corruption' in result)) return
  const { table, row, why } = result.corruption
  throw new DamagedData(`${tr('数据有损坏，', 'the data is damaged, ')}${table} (${row}): ${why}`)
}

async function verifyCopy(file: string, schema: number, folder: string): Promise<void> {
  const directory = dirname(file)
  if (schema === SCHEMA)
    return requireIntact(new Store(new SqliteDatabase(new SqliteConnection(directory, file))))
  // The checks need today's tables, but a backup made before an upgrade must suit the earlier version.
  requireRoom(directory, statSync(file).size, folder)
  using migrated = stagingIn(directory)
  copyFileSync(file, databaseFile(migrated.path))
  await requireIntact(openStore(migrated.path))
}

const USED_BYTES = `SELECT (page_count - freelist_count) * page_size AS bytes
  FROM pragma_page_count, pragma_freelist_count, pragma_page_size`

/**
 * Writes a consistent, verified copy of the database while others keep writing (RULES O3). `beforeRename` gets the
 * finished copy while an earlier `file` is still in place.
 */
export function writeBackup(
  folder: string,
  file: string,
  beforeRename?: (copy: string) => Promise<void>,
): Promise<void> {
  const copyTo = (part: string): number => {
    using source = new DatabaseSync(databaseFile(folder), { timeout: 5_000 })
    const bytes = Number(source.prepare(USED_BYTES).get()?.['bytes'])
    requireRoom(dirname(file), bytes, folder)
    withinFileLimit(dirname(file), bytes, () => void source.prepare('VACUUM INTO ?').run(part))
    return schemaVersion(source)
  }
  return writeAtomically(file, async (part) => {
    await verifyCopy(part, copyTo(part), folder)
    await beforeRename?.(part)
  })
}

/** For a name that the next run may not use again, and so would not clear. */
export async function writeNamedBackup(folder: string, file: string): Promise<void> {
  using staging = stagingIn(dirname(file))
  // Where earlier versions left an unfinished one.
  rmSync(`${file}.part`, { force: true })
  const finished = join(staging.path, 'backup')
  await writeBackup(folder, finished)
  await renameWithRetry(finished, file)
  syncDirectory(dirname(file))
}

/** Writes the same kind of file from PostgreSQL, in the schema that the database has. */
export async function writePostgresBackup(url: string, file: string): Promise<void> {
  const db = await connectDatabase(url, { asItIs: true })
  try {
    // An unused database has nothing to keep, and is set up.
    if ((await db.maintenance.schemaVersion()) === 0) await (await connectDatabase(url)).maintenance.close()
    const schema = await db.maintenance.schemaVersion()
    requireKnownSchema(schema)
    const { rows } = await db.execute<{ bytes: number }>(
      'SELECT pg_database_size(current_database()) AS bytes',
      [],
    )
    using staging = stagingIn(dirname(file))
    // The staged database and the backup exist side by side.
    requireRoom(dirname(file), 2 * (rows[0]?.bytes ?? 0))
    await copyDatabase(db, new SqliteDatabase(new SqliteConnection(staging.path, undefined, schema)))
    await writeNamedBackup(staging.path, file)
  } finally {
    await db.maintenance.close()
  }
}

/** Notes the time of a manual backup, for the age that the chair sees. */
export async function noteBackup(location: string, at: number): Promise<void> {
  try {
    if (existsSync(databaseFile(location))) {
      using sqlite = new DatabaseSync(databaseFile(location), { timeout: 5_000 })
      // Opening the store would migrate it.
      if (schemaVersion(sqlite) !== SCHEMA) return
    }
    const store = new Store(await connectDatabase(location, { asItIs: true }))
    await store.meta.setLastBackup(at).finally(store.maintenance.close)
  } catch {
    // The data's disk may be full. The backup is good all the same.
  }
}
