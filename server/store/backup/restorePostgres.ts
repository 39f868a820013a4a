/** A restore on PostgreSQL. It works on SQLite copies of the backup and of the present data. */
import { tmpdir } from 'node:os'
import { errorMessage } from '../../lib/errors.ts'
import type { Database } from '../database.ts'
import { connectDatabase, openDatabase } from '../open.ts'
import { Committees } from '../people/committees.ts'
import { databaseFile } from '../sqlite/connection.ts'
import { createDataFolder } from '../sqlite/folderLock.ts'
import { postgresBytes } from './backup.ts'
import { copyDatabase, copyTables, requireNoRelays } from './copy.ts'
import { renameWithRetry, requireRoom, syncDirectory } from './disk.ts'
import { beginNewEpoch, type Restored, type RestoreSteps, stageBackup } from './restore.ts'
import { stagingIn } from './staging.ts'
import { asideFolder } from './swap.ts'

/** The commit was sent but not confirmed, so the database holds either the old data or the backup. */
export class UnconfirmedRestore extends Error {
  readonly aside: string | null
  constructor(aside: string | null, cause: unknown) {
    super(errorMessage(cause), { cause })
    this.aside = aside
  }
}

/** Unlike a backup, the copy is not verified: damage may be why a backup is restored. */
async function copyPresent(url: string, folder: string): Promise<void> {
  await using db = await connectDatabase(url, { asItIs: true })
  requireRoom(folder, await postgresBytes(db))
  await copyDatabase(db, openDatabase(folder))
}

/** Runs in the transaction, whose lock keeps other writers out from the first copy to the commit. Returns the aside. */
async function replace(
  db: Database,
  file: string,
  data: string,
  at: number,
  { confirm, amend, folders = [], unverified }: RestoreSteps,
): Promise<string | null> {
  // The checks and the operator's answer take their time.
  await db.execute('SET LOCAL idle_in_transaction_session_timeout = 0', [])
  const hasData = await new Committees(db).exist()
  if (hasData) createDataFolder(data)
  using present = stagingIn(hasData ? data : tmpdir())
  using staging = stagingIn(hasData ? data : tmpdir())
  if (hasData) await copyPresent(db.location, present.path)
  const current = databaseFile(present.path)
  const staged = await stageBackup({ file, staging: staging.path, data, current, folders, unverified })
  await confirm(staged.undone, staged.missing, staged.damage)
  await beginNewEpoch(staging.path, staged, at, amend)
  const source = openDatabase(staging.path)
  await copyTables(source, db).finally(source.maintenance.close)
  // One may have started meanwhile.
  await requireNoRelays(db)
  if (!hasData) return null
  const aside = asideFolder(data, at)
  syncDirectory(present.path)
  await renameWithRetry(present.path, aside)
  syncDirectory(data)
  return aside
}

/** Like `restoreBackup`, in one transaction (RULES O3). The folder `data` keeps the previous data. */
export async function restorePostgresBackup(
  file: string,
  { url, data }: { url: string; data: string },
  at: number,
  steps: RestoreSteps,
): Promise<Restored> {
  await using db = await connectDatabase(url)
  let aside: string | null | undefined
  try {
    await requireNoRelays(db)
    aside = await db.transaction(async () => (aside = await replace(db, file, data, at, steps)))
    return { aside, lateError: null }
  } catch (cause) {
    throw aside === undefined ? cause : new UnconfirmedRestore(aside, cause)
  }
}
