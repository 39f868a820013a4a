/** Which daily backups stay, and where their photos and attachments are kept (RULES O3). */
import { existsSync, rmSync } from 'node:fs'
import { isAbsolute, join, relative } from 'node:path'
import type { FileHash } from '#shared/plan/files/file.ts'
import { isMachineFault } from '../verify/machineFault.ts'
import { type Daily, isUnverified, listDailies, saveDailies } from './dailyList.ts'
import { putInPlace } from './disk.ts'
import { backupFiles, makeThin, pruneFiles, storeFiles } from './sharedFiles.ts'

type Folder = { data: string; directory: string; keep: number }

/** Only verified backups push a verified one out, so the last of them stay for as long as the data is damaged. */
function toKeep(dailies: readonly Daily[], keep: number): Daily[] {
  const verified = dailies.filter(({ name }) => !isUnverified(name))
  const kept = new Set([...verified.slice(-keep), ...dailies.slice(-keep)])
  return dailies.filter((daily) => kept.has(daily))
}

/**
 * The files that older backups need in the shared folder. Inside the data folder they rely on the newest verified
 * backup, with the database as the second copy. A folder elsewhere may outlive the database, so it keeps a second
 * copy itself.
 */
function filesToStore(
  { data, directory }: Folder,
  older: readonly string[],
  newestVerified: string | undefined,
): Set<FileHash> {
  const needed = new Set<FileHash>()
  for (const backup of older) for (const { hash } of backupFiles(backup)) needed.add(hash)
  const path = relative(data, directory)
  if (newestVerified === undefined || path.startsWith('..') || isAbsolute(path)) return needed
  for (const { hash, isHeld } of backupFiles(newestVerified)) if (isHeld) needed.delete(hash)
  return needed
}

function isReadable(backup: string): boolean {
  try {
    backupFiles(backup)
    return true
  } catch {
    // A damaged old backup must not prevent new ones. It rotates out like the others.
    return false
  }
}

async function thin(backup: string): Promise<void> {
  if (!backupFiles(backup).some(({ isHeld, size }) => isHeld && size > 0)) return
  try {
    await makeThin(backup)
  } catch (cause) {
    // A backup with a broken page stays whole. That is no fault of today's data.
    if (isMachineFault(cause)) throw cause
  }
}

/** Makes the finished copy `part` the day's backup. Only then does it drop the oldest and make the others thin. */
export async function rotate(folder: Folder, part: string, today: Daily): Promise<void> {
  const { data, directory, keep } = folder
  const pathOf = ({ name }: Daily): string => join(directory, name)
  const file = pathOf(today)
  const dailies = [...(await listDailies(directory)).filter(({ name }) => name !== today.name), today]
  const kept = toKeep(dailies, keep)
  const earlier = kept.slice(0, -1).map(pathOf)
  const older = earlier.filter(isReadable).toReversed()
  // It stays whole: the others cannot rely on an unverified copy for their files.
  const lastVerified = isUnverified(file) ? older.find((backup) => !isUnverified(backup)) : undefined
  const needed = filesToStore(folder, older, isUnverified(file) ? lastVerified : part)

  // A backup of the same name may hold the last copy of a file that has been erased since.
  if (existsSync(file)) await storeFiles(directory, needed, [file], data)
  await putInPlace(part, file)
  await saveDailies(directory, dailies)
  for (const daily of dailies) if (!kept.includes(daily)) rmSync(pathOf(daily))

  // An unreadable backup may only be locked, and still need its files.
  if (older.length === earlier.length) pruneFiles(directory, needed)
  await storeFiles(directory, needed, [file, ...older], data)
  for (const backup of older) if (backup !== lastVerified) await thin(backup)
}
