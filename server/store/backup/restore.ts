import { chmodSync, copyFileSync, existsSync, rmSync, statSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { planName } from '#shared/plan/blocks/planName.ts'
import { erasableContentOf, erasableItems } from '#shared/record/erasable.ts'
import { knownEvents } from '#shared/record/events.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import type { MissingFile, Undone } from '#shared/wire/restore.ts'
import { errorMessage, failureCode } from '../../lib/errors.ts'
import { openStore } from '../open.ts'
import { planScope } from '../record/journal.ts'
import { databaseFile } from '../sqlite/connection.ts'
import type { Store } from '../store.ts'
import { DamagedData, findDamage } from './backup.ts'
import { listDailies, localBackups } from './dailyList.ts'
import { ifSupported, requireRoom, syncDirectory, syncFile } from './disk.ts'
import { fillSharedFiles, type Link } from './sharedFiles.ts'
import { stagingIn } from './staging.ts'
import { swap } from './swap.ts'
import { compareWithCurrent, type BackupComparison } from './undone.ts'
import { readWithdrawals, type Withdrawal } from './withdrawals.ts'

/** The file is not a backup, or is damaged. */
export class InvalidBackup extends Error {}

type StageJob = {
  file: string
  staging: string
  data: string
  /** The database that is to be replaced, if it is not the one in `data`. */
  current?: string
  /** Further backup folders, which may hold a thin backup's files. */
  folders: readonly string[]
  /** Accepts a backup that fails its check. */
  unverified?: boolean | undefined
}
/** `damage` is what the check found in an accepted backup. */
export type StagedBackup = BackupComparison & {
  missing: MissingFile[]
  damage: string | null
  withdrawals: Withdrawal[]
}

/** With their plans' titles, and the names that reports give them. */
async function describeMissing(staging: string, links: readonly Link[]): Promise<MissingFile[]> {
  await using store = openStore(staging)
  const missing: MissingFile[] = []
  for (const [plan, own] of Map.groupBy(links, (link) => link.plan)) {
    const title = await store.texts.read(plan, undefined, (doc) => {
      const { front, blocks } = blocksOfDoc(doc)
      return planName(front, blocks)
    })
    const items = erasableItems(knownEvents(await store.journal.outlines(planScope(plan))))
    const { files } = erasableContentOf([...items.values()].flatMap(({ versions }) => versions))
    const names = new Map(files.map(({ hash, name }) => [hash, name]))
    missing.push(...own.map(({ hash }) => ({ hash, plan, title, name: names.get(hash) ?? null })))
  }
  return missing
}

/** Copies a backup into `staging`; completes, migrates and verifies it there; and compares it with the current data. */
export async function stageBackup({
  file,
  staging,
  data,
  current = databaseFile(data),
  folders,
  unverified,
}: StageJob): Promise<StagedBackup> {
  const staged = databaseFile(staging)
  requireRoom(staging, statSync(file).size)
  // A data folder that was copied from another computer may have its last edits in the write-ahead log.
  for (const suffix of existsSync(`${file}-wal`) ? ['', '-wal'] : ['']) {
    copyFileSync(file + suffix, staged + suffix)
    // The copy of a read-only backup is read-only too.
    ifSupported(() => chmodSync(staged + suffix, 0o600))
  }
  try {
    {
      // Opening it as a store would turn an empty or foreign database into a valid one.
      using sqlite = new DatabaseSync(staged)
      sqlite.prepare('SELECT max(row) FROM log, meta WHERE 0').get()
    }
    const directories = [...new Set([dirname(file), localBackups(data), ...folders])]
    const dailies = directories.map(async (directory) =>
      (await listDailies(directory)).map(({ name }) => join(directory, name)).toReversed(),
    )
    const links = fillSharedFiles(staged, directories, [...(await Promise.all(dailies)).flat(), current])
    const damage = await findDamage(openStore(staging))
    if (damage !== null && unverified !== true) throw new DamagedData(damage)
    const missing = await describeMissing(staging, links)
    const { undone, signingKey } = compareWithCurrent(staged, current)
    const { withdrawals, isComplete } = readWithdrawals(staged, data, current)
    return { undone: isComplete ? undone : null, signingKey, missing, damage, withdrawals }
  } catch (cause) {
    if (failureCode(cause) === 'ENOSPC') throw cause
    throw Object.assign(new InvalidBackup(errorMessage(cause), { cause }), { code: failureCode(cause) })
  }
}

/** A backup's pages can hold stray copies of its rows, which erasing those rows does not reach. */
function rewrite(file: string): void {
  using sqlite = new DatabaseSync(file)
  sqlite.exec('PRAGMA secure_delete=ON; VACUUM')
}

/** Makes the staged copy ready to take the current data's place. */
export async function beginNewEpoch(
  staging: string,
  staged: StagedBackup,
  at: number,
  amend: RestoreSteps['amend'],
): Promise<void> {
  {
    await using store = openStore(staging)
    await store.meta.beginEpoch()
    await store.robots.skipEverythingBefore(at)
    // Earlier versions made the key at the first adoption, so their backups may lack it.
    if (staged.signingKey !== null) await store.meta.initSigningKey(staged.signingKey)
    await amend(store, staged)
    await store.maintenance.checkpoint()
  }
  if (staged.damage === null && staged.withdrawals.length > 0) rewrite(databaseFile(staging))
  syncFile(databaseFile(staging))
}

export type RestoreSteps = {
  /** Called once the backup is checked, with null if the current data is unreadable. Throw to cancel. */
  confirm: (undone: Undone[] | null, missing: MissingFile[], damage: string | null) => Promise<void>
  /** Edits the data before it is put in place. */
  amend: (store: Store, staged: StagedBackup) => Promise<void>
  folders?: StageJob['folders']
  unverified?: boolean
}

export type Restored = {
  /** Where the previous data is kept; null when there was none. */
  aside: string | null
  /** An error that came after the data had been replaced. */
  lateError: string | null
}

/**
 * Restores a backup as a new epoch (RULES O3). The caller holds the folder's exclusive lock. Throws only while
 * the old data is still in place.
 */
export async function restoreBackup(
  file: string,
  folder: string,
  at: number,
  { confirm, amend, folders = [], unverified }: RestoreSteps,
): Promise<Restored> {
  const staging = stagingIn(folder).path
  let aside: string | null
  try {
    const staged = await stageBackup({ file, staging, data: folder, folders, unverified })
    await confirm(staged.undone, staged.missing, staged.damage)
    await beginNewEpoch(staging, staged, at, amend)
    aside = await swap(databaseFile(staging), folder, at)
  } catch (cause) {
    // Windows cannot delete an open database, and that must not hide the real error.
    ifSupported(() => rmSync(staging, { recursive: true, force: true }))
    throw cause
  }
  try {
    rmSync(staging, { recursive: true, force: true })
    syncDirectory(folder)
    return { aside, lateError: null }
  } catch (cause) {
    return { aside, lateError: errorMessage(cause) }
  }
}
