import { copyFileSync, existsSync, rmSync, statSync, truncateSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { backup, DatabaseSync } from 'node:sqlite'
import { errorMessage } from '../../lib/errors.ts'
import { tr } from '../../lib/locale.ts'
import type { Database } from '../database.ts'
import { requireKnownSchema } from '../migrationFiles.ts'
import { connectDatabase, openStore } from '../open.ts'
import { databaseFile, SqliteConnection } from '../sqlite/connection.ts'
import { SCHEMA, schemaVersion } from '../sqlite/migrate.ts'
import { SqliteDatabase } from '../sqlite/sqliteDatabase.ts'
import { Store } from '../store.ts'
import { isMachineFault } from '../verify/machineFault.ts'
import { copyDatabase } from './copy.ts'
import { renameWithRetry, requireRoom, syncDirectory, withinFileLimit, writeAtomically } from './disk.ts'
import { stagingIn } from './staging.ts'

export class DamagedData extends Error {
  readonly code = 'DAMAGED'
}

/** Runs the checks of `verify-log` (RULES O4), and closes the store. Returns the first damage, or null. */
export async function findDamage(store: Store): Promise<string | null> {
  const result = await store.verify().finally(store.maintenance.close)
  if (!('corruption' in result)) return null
  const { table, row, why } = result.corruption
  return `${tr('数据有损坏，', 'the data is damaged, ')}${table} (${row}): ${why}`
}

async function requireIntact(store: Store): Promise<void> {
  const damage = await findDamage(store)
  if (damage !== null) throw new DamagedData(damage)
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

/** Copies one moment of the database into the empty file `part` while others keep writing. Returns its schema. */
function copyInto(part: string, folder: string): number {
  using source = new DatabaseSync(databaseFile(folder), { timeout: 5_000 })
  const bytes = Number(source.prepare(USED_BYTES).get()?.['bytes'])
  requireRoom(dirname(part), bytes, folder)
  withinFileLimit(dirname(part), bytes, () => void source.prepare('VACUUM INTO ?').run(part))
  return schemaVersion(source)
}

/** Copies in one step, because a write between two steps would start the copy again. */
const ALL_PAGES = 2 ** 31 - 1

/** Copies the pages as they are. Unlike VACUUM, this does not stop at a broken one. */
async function copyPagesInto(part: string, folder: string): Promise<void> {
  truncateSync(part)
  requireRoom(dirname(part), statSync(databaseFile(folder)).size, folder)
  using source = new DatabaseSync(databaseFile(folder), { timeout: 5_000 })
  await backup(source, part, { rate: ALL_PAGES })
  // In WAL mode, reading the copy would leave two more files beside it.
  using copy = new DatabaseSync(part)
  copy.exec('PRAGMA journal_mode=DELETE')
}

/** Fills the empty file `part` even from damaged data. Returns what is damaged, or null if the copy verifies. */
export async function copyAndCheck(part: string, folder: string): Promise<string | null> {
  let schema: number | undefined
  try {
    schema = copyInto(part, folder)
    await verifyCopy(part, schema, folder)
    return null
  } catch (cause) {
    if (isMachineFault(cause)) throw cause
    if (schema === undefined) await copyPagesInto(part, folder)
    return errorMessage(cause)
  }
}

/** Writes a consistent, verified copy of the database, or nothing (RULES O3). */
export const writeBackup = (folder: string, file: string): Promise<void> =>
  writeAtomically(file, (part) => verifyCopy(part, copyInto(part, folder), folder))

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

export async function postgresBytes(db: Database): Promise<number> {
  const { rows } = await db.execute<{ bytes: number }>(
    'SELECT pg_database_size(current_database()) AS bytes',
    [],
  )
  return rows[0]?.bytes ?? 0
}

/** Writes the same kind of file from PostgreSQL, in the schema that the database has. */
export async function writePostgresBackup(url: string, file: string): Promise<void> {
  await using db = await connectDatabase(url, { asItIs: true })
  // An unused database has nothing to keep, and is set up.
  if ((await db.maintenance.schemaVersion()) === 0) await (await connectDatabase(url)).maintenance.close()
  const schema = await db.maintenance.schemaVersion()
  requireKnownSchema(schema)
  using staging = stagingIn(dirname(file))
  // The staged database and the backup exist side by side.
  requireRoom(dirname(file), 2 * (await postgresBytes(db)))
  await copyDatabase(db, new SqliteDatabase(new SqliteConnection(staging.path, undefined, schema)))
  await writeNamedBackup(staging.path, file)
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
