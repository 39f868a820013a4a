/** Takes a data folder's database out of service, and keeps it in a folder beside it. */
import { copyFileSync, existsSync, linkSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { databaseFile } from '../sqlite/connection.ts'
import { renameWithRetry, syncDirectory, syncFile } from './disk.ts'

export const ASIDE_PREFIX = 'before-restore-'

export const asideFolder = (folder: string, at: number): string =>
  join(folder, ASIDE_PREFIX + new Date(at).toISOString().replaceAll(':', ''))

/** The databases that were taken out of service, with the time of that, oldest first. */
export function listAsides(folder: string): { file: string; at: number }[] {
  return (existsSync(folder) ? readdirSync(folder) : []).toSorted().flatMap((name) => {
    const at = Date.parse(name.slice(ASIDE_PREFIX.length).replace(/T(\d\d)(\d\d)/, 'T$1:$2:'))
    return name.startsWith(ASIDE_PREFIX) && at > 0 ? { file: databaseFile(join(folder, name)), at } : []
  })
}

/** Checkpoints a WAL left by a crash, if the database can still be read. */
function recoverWal(file: string): void {
  try {
    const sqlite = new DatabaseSync(file)
    sqlite.exec('PRAGMA wal_checkpoint(TRUNCATE)')
    sqlite.close()
  } catch {
    // A broken database may be why a backup is restored: both files are kept as they are.
  }
}

function linkOrCopy(from: string, to: string): void {
  try {
    linkSync(from, to)
  } catch {
    // exFAT has no hard links, and each system reports that with a different code.
    copyFileSync(from, to)
    syncFile(to)
  }
}

/** Replaces the folder's database, or throws and leaves it in place. Returns where the old one is kept, if any. */
export async function swap(replacement: string, folder: string, at: number): Promise<string | null> {
  const file = databaseFile(folder)
  const remaining = (...suffixes: string[]) => suffixes.filter((suffix) => existsSync(file + suffix))
  if (remaining('', '-wal').length === 0) {
    await renameWithRetry(replacement, file)
    return null
  }
  if (existsSync(file)) recoverWal(file)
  const aside = asideFolder(folder, at)
  const kept = databaseFile(aside)
  mkdirSync(aside)
  const moved: string[] = []
  try {
    if (existsSync(file)) linkOrCopy(file, kept)
    // SQLite would apply a leftover write-ahead log to the restored database.
    for (const suffix of remaining('-wal', '-shm')) {
      await renameWithRetry(file + suffix, kept + suffix)
      moved.push(suffix)
    }
    syncDirectory(aside)
    await renameWithRetry(replacement, file)
    return aside
  } catch (cause) {
    for (const suffix of moved) await renameWithRetry(kept + suffix, file + suffix)
    rmSync(aside, { recursive: true })
    throw cause
  }
}

/** For a database that cannot be served. The folder is then empty, and its first-run page offers the backups. */
export async function setDatabaseAside(folder: string, at: number): Promise<void> {
  const aside = asideFolder(folder, at)
  mkdirSync(aside)
  for (const suffix of ['', '-wal', '-shm']) {
    const file = databaseFile(folder) + suffix
    if (existsSync(file)) await renameWithRetry(file, databaseFile(aside) + suffix)
  }
}
