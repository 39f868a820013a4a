import { hash as digest } from 'node:crypto'
import { existsSync, mkdirSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { errorMessage } from '../../lib/errors.ts'
import { databaseFile } from '../sqlite/connection.ts'
import { copyAndCheck, DamagedData } from './backup.ts'
import { dailyAt, listDailies, saveDailies, unverifiedAt } from './dailyList.ts'
import { isSameDisk, renameWithRetry, withPartFile } from './disk.ts'
import { homeIn, markFolder, type DatabaseOrigin, databaseOriginOf, readOrigin } from './ownership.ts'
import { rotate } from './rotation.ts'
import { clearAbandoned } from './staging.ts'

const UNFINISHED = /^(daily|unverified)-\d{4}-\d\d-\d\d(-replaced-\w+)?\.sqlite\.part(-journal|-wal|-shm)?$/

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
  isOnDataDisk: boolean
  /** What the check found, if the backup was written as unverified. */
  damage?: string | undefined
}

/** After a restore, the day's backup holds what that undid. It stays, and rotates out like the others. */
async function keepReplaced(directory: string, today: string, own: DatabaseOrigin): Promise<void> {
  const epoch = databaseOriginOf(join(directory, today))?.epoch
  if (epoch === undefined || epoch === own.epoch) return
  const name = today.replace('.', `-replaced-${digest('sha256', epoch).slice(0, 6)}.`)
  const dailies = (await listDailies(directory)).filter((daily) => daily.name !== name)
  await renameWithRetry(join(directory, today), join(directory, name))
  await saveDailies(
    directory,
    dailies.map((daily) => (daily.name === today ? { name, at: daily.at } : daily)),
  )
}

/** Writes the day's backup, under another name if it fails its check. Returns the damage, or null. */
function writeAndRotate(job: DailyJob, own: DatabaseOrigin): Promise<string | null> {
  const { data, directory, at } = job
  for (const name of readdirSync(directory)) if (UNFINISHED.test(name)) rmSync(join(directory, name))
  // What a killed restore left in the data folder would outlast every erasure.
  for (const folder of [directory, data]) clearAbandoned(folder)

  return withPartFile(join(directory, dailyAt(at).name), async (part) => {
    const damage = await copyAndCheck(part, data)
    const today = damage === null ? dailyAt(at) : unverifiedAt(at)
    try {
      await keepReplaced(directory, today.name, own)
      await rotate(job, part, today)
      return damage
    } catch (cause) {
      // A full disk must not hide the damage from the chair.
      throw damage === null ? cause : new DamagedData(`${damage}; ${errorMessage(cause)}`, { cause })
    }
  })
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
  const isOnDataDisk = isSameDisk(job.data, directory)
  const newest = (await listDailies(directory)).at(-1)
  if (job.ifDue === true && newest?.name === dailyAt(job.at).name && newest.at <= job.at)
    return { at: newest.at, isWritten: false, isShared, isOnDataDisk }
  const damage = await writeAndRotate({ ...job, directory }, own)
  return { at: job.at, isWritten: true, isShared, isOnDataDisk, damage: damage ?? undefined }
}
