import { hash as digest } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { isAbsolute, join, relative } from 'node:path'
import { z } from 'zod'
import type { FileHash } from '#shared/plan/files/file.ts'
import { databaseFile } from '../sqlite/connection.ts'
import { writeBackup } from './backup.ts'
import { dailyAt, listDailies, saveDailies } from './dailyList.ts'
import { renameWithRetry } from './disk.ts'
import { homeIn, markFolder, type Origin, originOf, readOrigin } from './ownership.ts'
import { filesOf, makeThin, pruneFiles, storeFiles } from './sharedFiles.ts'
import { clearAbandoned } from './staging.ts'

const UNFINISHED = /^daily-\d{4}-\d\d-\d\d(-replaced-\w+)?\.sqlite\.part(-journal)?$/

export const DailyJob = z.object({
  data: z.string(),
  directory: z.string(),
  keep: z.number(),
  at: z.number(),
  /** Whether a folder that is missing, or that this installation has never used, may be made its own. */
  mayClaim: z.boolean(),
  /** Keeps the day's backup if there is one. */
  ifDue: z.boolean().optional(),
})
export type DailyJob = z.infer<typeof DailyJob>

export type DailyResult = {
  /** When the day's backup was written. */
  at: number
  isWritten: boolean
  /** The folder also holds backups that may be another installation's. */
  isShared: boolean
}

/**
 * The files that older backups need in the shared folder. Inside the data folder they rely on the newest backup,
 * with the database as the second copy. A folder elsewhere may outlive the database, so it keeps a second copy itself.
 */
function filesToStore(
  { data, directory }: DailyJob,
  older: readonly string[],
  newest: string,
): Set<FileHash> {
  const needed = new Set<FileHash>()
  for (const backup of older) for (const { hash } of filesOf(backup)) needed.add(hash)
  const path = relative(data, directory)
  if (!path.startsWith('..') && !isAbsolute(path)) for (const { hash } of filesOf(newest)) needed.delete(hash)
  return needed
}

function isReadable(backup: string): boolean {
  try {
    filesOf(backup)
    return true
  } catch {
    // A damaged old backup must not prevent new ones. It rotates out like the others.
    return false
  }
}

/** After a restore, the day's backup holds what that undid. It stays, and rotates out like the others. */
async function keepReplaced({ directory, at }: DailyJob, own: Origin): Promise<void> {
  const today = dailyAt(at).name
  const epoch = originOf(join(directory, today))?.epoch
  if (epoch === undefined || epoch === own.epoch) return
  const name = today.replace('.', `-replaced-${digest('sha256', epoch).slice(0, 6)}.`)
  const dailies = (await listDailies(directory)).filter((daily) => daily.name !== name)
  await renameWithRetry(join(directory, today), join(directory, name))
  await saveDailies(
    directory,
    dailies.map((daily) => (daily.name === today ? { name, at: daily.at } : daily)),
  )
}

/** Writes and verifies the day's backup. Only then does it drop the oldest and make the others thin (RULES O3). */
async function writeAndRotate(job: DailyJob): Promise<void> {
  const { data, directory, keep, at } = job
  const pathOf = ({ name }: { name: string }): string => join(directory, name)
  for (const name of readdirSync(directory)) if (UNFINISHED.test(name)) rmSync(pathOf({ name }))
  // What a killed restore left in the data folder would outlast every erasure.
  for (const folder of [directory, data]) clearAbandoned(folder)

  const today = dailyAt(at)
  const file = pathOf(today)
  const earlier = (await listDailies(directory)).filter(({ name }) => name !== today.name)
  const dropped = earlier.splice(0, Math.max(0, earlier.length - (keep - 1)))
  const older = earlier.map(pathOf).filter(isReadable).toReversed()
  await writeBackup(data, file, async (copy) => {
    // A backup of the same name may hold the last copy of a file that has been erased since.
    if (existsSync(file)) await storeFiles(directory, filesToStore(job, older, copy), [file], data)
  })
  await saveDailies(directory, [...dropped, ...earlier, today])
  for (const daily of dropped) rmSync(pathOf(daily))

  const needed = filesToStore(job, older, file)
  // An unreadable backup may only be locked, and still need its files.
  if (older.length === earlier.length) pruneFiles(directory, needed)
  await storeFiles(directory, needed, [file, ...older], data)
  for (const backup of older)
    if (filesOf(backup).some(({ isHeld, size }) => isHeld && size > 0)) await makeThin(backup)
}

/** The day's backup, among this installation's own in `job.directory`. */
export async function writeDaily(job: DailyJob): Promise<DailyResult> {
  const own = readOrigin(databaseFile(job.data))
  const { path: directory, isKnown } = await homeIn(job.directory, own)
  if (!isKnown && !job.mayClaim) {
    const message = `${job.directory} is missing, or is not the folder that was chosen for backups`
    throw Object.assign(new Error(message), { code: 'UNKNOWN_FOLDER' })
  }
  // On Windows, `mkdir` fails for a drive's root even if recursive.
  if (!existsSync(directory)) mkdirSync(directory, { recursive: true, mode: 0o700 })
  await markFolder(directory, own)
  const isShared = directory !== job.directory
  const newest = (await listDailies(directory)).at(-1)
  if (job.ifDue === true && newest?.name === dailyAt(job.at).name && newest.at <= job.at)
    return { at: newest.at, isWritten: false, isShared }
  await keepReplaced({ ...job, directory }, own)
  await writeAndRotate({ ...job, directory })
  return { at: job.at, isWritten: true, isShared }
}
