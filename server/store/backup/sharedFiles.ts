/**
 * Older daily backups are thin: their `files` rows keep hash and size, but no content. That is stored once for all
 * of them, in the folder `files` beside them or in a whole backup.
 */
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { z } from 'zod'
import { FileHash } from '#shared/plan/files/file.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { nativeHash } from '../files/files.ts'
import { checkIntegrity } from '../sqlite/connection.ts'
import { schemaVersion } from '../sqlite/migrate.ts'
import { requireRoom, writeAtomically } from './disk.ts'

/** Versions up to this schema would restore a thin backup with empty files, so their backups stay whole. */
const LAST_WHOLE_SCHEMA = 17
const STORED_NAME = /^[\da-f]{64}(\.part)?$/

const FileRow = z.object({ hash: FileHash, size: z.number(), isHeld: z.coerce.boolean() })
type FileRow = z.infer<typeof FileRow>
const SchemaRow = z.object({ type: z.string(), name: z.string(), sql: z.string() })

const storeIn = (directory: string): string => join(directory, 'files')

/** The files of a backup that is or may become thin. */
export function backupFiles(backup: string): FileRow[] {
  using sqlite = new DatabaseSync(backup, { readOnly: true })
  if (schemaVersion(sqlite) <= LAST_WHOLE_SCHEMA) return []
  return FileRow.array().parse(
    sqlite.prepare('SELECT hash, size, length(bytes) = size AS isHeld FROM files').all(),
  )
}

export function lacksFiles(database: string): boolean {
  using sqlite = new DatabaseSync(database, { timeout: 5_000 })
  if (schemaVersion(sqlite) <= LAST_WHOLE_SCHEMA) return false
  return sqlite.prepare('SELECT 1 FROM files WHERE length(bytes) = 0 AND size > 0').get() !== undefined
}

/** The first copy of a file that matches its hash: in a shared folder, or else in one of `databases`. */
function findIntact(
  hash: FileHash,
  directories: readonly string[],
  databases: readonly string[],
): Uint8Array | null {
  const readFrom = (database: string) => (): unknown => {
    using sqlite = new DatabaseSync(database, { readOnly: true })
    return sqlite.prepare('SELECT bytes FROM files WHERE hash = ?').get(hash)?.['bytes']
  }
  const shared = directories.map((directory) => () => readFileSync(join(storeIn(directory), hash)))
  for (const read of [...shared, ...databases.map(readFrom)]) {
    try {
      const bytes = read()
      if (bytes instanceof Uint8Array && nativeHash(bytes) === hash) return bytes
    } catch {
      // This source is missing or damaged, and the next may not be.
    }
  }
  return null
}

/** Copies these files from `databases` into the shared folder, unless it has them intact. */
export async function storeFiles(
  directory: string,
  hashes: Iterable<FileHash>,
  databases: readonly string[],
  data: string,
): Promise<void> {
  for (const hash of hashes) {
    if (findIntact(hash, [directory], []) !== null) continue
    const bytes = findIntact(hash, [directory], databases)
    if (bytes === null) continue
    requireRoom(directory, bytes.length, data)
    mkdirSync(storeIn(directory), { recursive: true, mode: 0o700 })
    await writeAtomically(join(storeIn(directory), hash), (part) => writeFileSync(part, bytes))
  }
}

export function pruneFiles(directory: string, needed: ReadonlySet<string>): void {
  const store = storeIn(directory)
  for (const name of existsSync(store) ? readdirSync(store) : [])
    if (STORED_NAME.test(name) && !needed.has(name)) rmSync(join(store, name))
}

/** Rewrites a backup without its files' content. Copying the rest needs far less room than UPDATE and VACUUM. */
export function makeThin(backup: string): Promise<void> {
  return writeAtomically(backup, (part) => {
    using thin = new DatabaseSync(part, { enableForeignKeyConstraints: false })
    thin.prepare('ATTACH ? AS whole').run(backup)
    const version = Number(thin.prepare('PRAGMA whole.user_version').get()?.['user_version'])
    // Tables first, so that no trigger fires.
    const schema = thin.prepare(`SELECT type, name, sql FROM whole.sqlite_master
      WHERE sql IS NOT NULL AND name NOT LIKE 'sqlite%' ORDER BY type <> 'table', rowid`)
    const columnsOf = thin.prepare("SELECT name FROM pragma_table_info(?, 'whole')")
    thin.exec(`BEGIN; PRAGMA user_version=${version}`)
    for (const { type, name, sql } of SchemaRow.array().parse(schema.all())) {
      thin.exec(sql)
      if (type !== 'table') continue
      const values = columnsOf
        .all(name)
        .map((column) =>
          name === 'files' && column['name'] === 'bytes' ? "x''" : `"${String(column['name'])}"`,
        )
      thin.exec(`INSERT INTO main."${name}" SELECT ${values.join()} FROM whole."${name}"`)
    }
    thin.exec('COMMIT; DETACH whole')
    const damage = checkIntegrity(thin)
    if (damage !== null) throw new Error(`the thin copy of ${backup} is not sound: ${damage}`)
  })
}

const Link = z.object({ plan: PlanId, hash: FileHash })
export type Link = z.infer<typeof Link>

/** Puts the content back into the copy of a thin backup. Removes the files that are nowhere, and returns their links. */
export function fillSharedFiles(
  copy: string,
  directories: readonly string[],
  databases: readonly string[],
): Link[] {
  const absent = backupFiles(copy).filter(({ isHeld }) => !isHeld)
  if (absent.length === 0) return []
  requireRoom(
    dirname(copy),
    absent.reduce((sum, { size }) => sum + size, 0),
  )
  using sqlite = new DatabaseSync(copy)
  // Prepared once: a statement keeps a copy of its last values until it is collected.
  const update = sqlite.prepare('UPDATE files SET bytes = ? WHERE hash = ?')
  const unlink = sqlite.prepare('DELETE FROM plan_files WHERE hash = ? RETURNING plan, hash')
  const remove = sqlite.prepare('DELETE FROM files WHERE hash = ?')
  const missing: Link[] = []
  sqlite.exec('BEGIN')
  for (const { hash } of absent) {
    const bytes = findIntact(hash, directories, databases)
    if (bytes !== null) update.run(bytes, hash)
    else {
      missing.push(...Link.array().parse(unlink.all(hash)))
      remove.run(hash)
    }
  }
  sqlite.exec('COMMIT')
  return missing
}
