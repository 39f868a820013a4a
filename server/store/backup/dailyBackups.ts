import { writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { z } from 'zod'
import { DAY_MS } from '#shared/plan/calendar/durations.ts'
import type { BackupFailure, BackupStatus, CopyFailure } from '#shared/wire/backups.ts'
import { failureCode } from '../../lib/errors.ts'
import { Mutex } from '../../lib/mutex.ts'
import { readJsonFile } from '../../lib/readJsonFile.ts'
import type { Store } from '../store.ts'
import { dailyAt, localBackups, unverifiedAt } from './dailyList.ts'
import { writeAtomically } from './disk.ts'
import { inWorker } from './inWorker.ts'
import type { DailyJob, DailyResult } from './writeDaily.ts'

// What this computer remembers of the second copy while its drive is unplugged.

const CopyRecord = z.object({
  installation: z.string(),
  folder: z.string(),
  at: z.number().nullable(),
  isOnDataDisk: z.boolean().optional(),
})
type CopyRecord = z.infer<typeof CopyRecord>

const recordFile = (data: string): string => join(data, 'second-copy.json')

const readCopyRecord = (data: string): CopyRecord | null => readJsonFile(CopyRecord, recordFile(data))

const saveCopyRecord = (data: string, record: CopyRecord): Promise<void> =>
  writeAtomically(recordFile(data), (part) => writeFileSync(part, JSON.stringify(record)))

const CHECK_INTERVAL_MS = 3_600_000
const OVERDUE_MS = 3 * DAY_MS

type Options = {
  store: Pick<Store, 'committees' | 'meta' | 'maintenance'>
  data: string
  /** GONGNI_BACKUP_DIR. Naming a new folder there counts as choosing it. */
  configured: string | null
  /** The folder that was chosen in 设置. It takes precedence. */
  chosen?: string | null | undefined
  /** 0 turns daily backups off. */
  keep: number
  isOnPostgres?: boolean
  now: () => number
  onBackup: (name: string) => void
  onFault: (cause: unknown) => void
  /** Runs the job; in a worker by default. */
  write?: (job: DailyJob) => Promise<DailyResult>
}

export type Chosen = { failure: CopyFailure | null; isShared?: boolean }

/** `isWritten`: the folder has the day's backup, though perhaps an unverified one. */
type Attempt = Chosen & { isWritten: boolean }
type How = Pick<DailyJob, 'mayClaim' | 'ifDue'>

const FAILURES: Record<string, CopyFailure> = {
  EFBIG: 'too-large',
  UNKNOWN_FOLDER: 'missing',
  ENOSPC: 'no-room',
  DAMAGED: 'damaged',
}

const general = (failure: CopyFailure | null): BackupFailure | null =>
  failure === 'missing' || failure === 'too-large' ? 'unwritable' : failure

/** Damage comes first, because the chair is told of it at once. */
const worse = (local: CopyFailure | null, copy: CopyFailure | null): CopyFailure | null =>
  copy === 'damaged' ? copy : (local ?? copy)

/** Keeps one backup for each of the last `keep` days on which the server ran: beside the data, and in a chosen folder. */
export class DailyBackups {
  private readonly options: Options
  private readonly mutex = new Mutex()
  private readonly local: string
  private timer: NodeJS.Timeout | undefined
  private folder: string
  private failure: CopyFailure | null = null
  private copyFailure: CopyFailure | null = null
  private record: CopyRecord | null
  /** The newest local backup. After a restore, the database knows only an earlier one. */
  private newestAt: number | null = null
  /** The last unverified copy, until the data verifies again. */
  private unverifiedAt: number | undefined
  /** False if the local folder turns out to be another disk's mount point, or a link to one. */
  private isLocalOnDataDisk = true

  constructor(options: Options) {
    this.options = options
    this.local = resolve(localBackups(options.data))
    this.folder = resolve(options.chosen ?? options.configured ?? this.local)
    this.record = readCopyRecord(options.data)
  }

  /** The folder of the second copy, or the local one if there is none. */
  get directory(): string {
    return this.folder
  }

  /** Checks now and hourly rather than at night, when office computers are switched off. */
  start(): void {
    if (this.options.keep === 0) return
    const check = (): void => void this.mutex.run(() => this.backUp(true)).catch(this.options.onFault)
    check()
    this.timer = setInterval(check, CHECK_INTERVAL_MS).unref()
  }

  /** Waits for a backup in progress, which would block the final checkpoint. */
  close(): Promise<void> {
    clearInterval(this.timer)
    return this.mutex.run(() => undefined)
  }

  async status(): Promise<BackupStatus> {
    const { store, keep } = this.options
    const own = this.age([this.newestAt, await store.meta.lastBackup()], this.failure)
    // Without daily backups, the server does not know where the operator keeps hers.
    const isOnDataDisk = (keep > 0 && this.isLocalOnDataDisk && !this.hasCopyElsewhere()) || undefined
    const isOnPostgres = this.options.isOnPostgres || undefined
    const status = { isDaily: keep > 0, ...own, unverifiedAt: this.unverifiedAt, isOnDataDisk, isOnPostgres }
    if (keep === 0 || this.folder === this.local) return { ...status, failure: general(own.failure) }
    const copy = this.age([this.copiedAt(this.folder)], this.copyFailure)
    const failure = general(worse(own.failure, copy.failure))
    return { ...status, failure, isOverdue: own.isOverdue || copy.isOverdue, copy }
  }

  /** Writes today's backups again, after one in progress. Returns why one failed, or null. */
  runNow(): Promise<CopyFailure | null> {
    return this.mutex.run(() => this.backUp(false))
  }

  /** Writes a backup to `directory`, and only if that works uses it from then on, until the server stops. */
  changeDirectory(directory: string): Promise<Chosen> {
    return this.mutex.run(async () => {
      const refusal = await this.refusal()
      if (refusal !== null) return { failure: refusal }
      const folder = resolve(directory)
      const { isWritten, ...chosen } = await this.writeCopy(folder, { mayClaim: true })
      if (isWritten) [this.folder, this.copyFailure] = [folder, chosen.failure]
      return chosen
    })
  }

  private age(times: (number | null)[], failure: CopyFailure | null): NonNullable<BackupStatus['copy']> {
    const now = this.options.now()
    // A later time comes from a wrong clock, and would hide failures until then.
    const past = times.filter((at) => at !== null).filter((at) => at <= now + CHECK_INTERVAL_MS)
    const lastGoodAt = past.length === 0 ? null : Math.max(...past)
    // A server that was switched off is catching up.
    const isCatchingUp = this.mutex.isLocked && failure === null
    const isOverdue = lastGoodAt === null ? failure !== null : now - lastGoodAt > OVERDUE_MS && !isCatchingUp
    return { lastGoodAt, failure, isOverdue }
  }

  private async refusal(): Promise<CopyFailure | null> {
    const { store, keep } = this.options
    return keep === 0 || !(await store.committees.exist()) ? 'off' : null
  }

  private async backUp(ifDue: boolean): Promise<CopyFailure | null> {
    const { store, chosen } = this.options
    const refusal = await this.refusal()
    if (refusal !== null) return refusal
    // Backups are read from the file, which is then somebody else's copy.
    if (await store.maintenance.isReplaced()) return 'damaged'
    await this.writeLocal(ifDue && this.failure === null)
    if (this.folder === this.local) return this.failure
    const { folder, record } = this
    const isNew = record?.folder !== folder || record.installation !== (await store.meta.installation())
    const mayClaim = isNew && (chosen ?? null) === null
    const copy = await this.writeCopy(folder, { mayClaim, ifDue: ifDue && this.copyFailure === null })
    this.copyFailure = copy.failure
    return worse(this.failure, this.copyFailure)
  }

  private async writeLocal(ifDue: boolean): Promise<CopyFailure | null> {
    this.failure = (await this.writeTo(this.local, { mayClaim: true, ifDue })).failure
    return this.failure
  }

  /** If the copy fails its check, a new local backup tells whether the data or the drive is at fault. */
  private async writeCopy(folder: string, how: How): Promise<Attempt> {
    const copy = await this.writeTo(folder, how)
    if (copy.failure !== 'damaged' || this.failure === 'damaged') return copy
    return (await this.writeLocal(false)) === null ? { failure: 'unwritable', isWritten: false } : copy
  }

  private async writeTo(directory: string, how: How): Promise<Attempt> {
    const { store, data, keep, now, onBackup, onFault } = this.options
    const { write = (job) => inWorker('writeDaily', job) } = this.options
    try {
      const job = { data, directory, keep, at: now(), ...how }
      const { at, isWritten, isShared, isOnDataDisk, damage } = await write(job)
      if (directory === this.local) this.isLocalOnDataDisk = isOnDataDisk
      else await this.noteCopy(directory, damage === undefined ? at : null, isOnDataDisk)
      if (damage !== undefined) {
        this.unverifiedAt = at
        onFault(new Error(`${damage}; it was saved as ${unverifiedAt(at).name} in ${directory}`))
        return { failure: 'damaged', isShared, isWritten: true }
      }
      if (directory === this.local) [this.newestAt, this.unverifiedAt] = [at, undefined]
      if (isWritten) {
        await store.meta.setLastBackup(at).catch(onFault)
        onBackup(dailyAt(at).name)
      }
      return { failure: null, isShared, isWritten: true }
    } catch (cause) {
      onFault(cause)
      return { failure: FAILURES[failureCode(cause)] ?? 'unwritable', isWritten: false }
    }
  }

  /** Without `verifiedAt`, the folder keeps the time of its last verified backup. */
  private async noteCopy(folder: string, verifiedAt: number | null, isOnDataDisk: boolean): Promise<void> {
    const { store, data, onFault } = this.options
    const at = verifiedAt ?? this.copiedAt(folder)
    this.record = { installation: await store.meta.installation(), folder, at, isOnDataDisk }
    await saveCopyRecord(data, this.record).catch(onFault)
  }

  /** An unplugged drive counts, because it still holds its backups. */
  private hasCopyElsewhere(): boolean {
    return this.copiedAt(this.folder) !== null && this.record?.isOnDataDisk !== true
  }

  private copiedAt(folder: string): number | null {
    return this.record?.folder === folder ? this.record.at : null
  }
}
