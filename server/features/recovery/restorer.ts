import { readdirSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import type {
  BackupCheck,
  BackupChoice,
  FoundBackups,
  RestoreFailure,
  RestoreRequest,
  RestoreResult,
} from '#shared/wire/restore.ts'
import { failureCode } from '../../lib/errors.ts'
import { localBackups } from '../../store/backup/dailyList.ts'
import { typedPath } from '../../store/backup/disk.ts'
import { inWorker } from '../../store/backup/inWorker.ts'
import { beginNewEpoch, type StagedBackup } from '../../store/backup/restore.ts'
import { stagingIn } from '../../store/backup/staging.ts'
import { ASIDE_PREFIX, swap } from '../../store/backup/swap.ts'
import { readWithdrawals } from '../../store/backup/withdrawals.ts'
import { openStore } from '../../store/open.ts'
import { databaseFile } from '../../store/sqlite/connection.ts'
import { lockExclusive } from '../../store/sqlite/folderLock.ts'
import type { Store } from '../../store/store.ts'
import { listChairs } from '../people/chairs.ts'
import { issueLoginLink, RECOVERY_LINK_MS } from '../people/logins.ts'
import { keepWithdrawn } from './keepWithdrawn.ts'

/** How long a request waits for a check before it answers 'checking'. */
const ANSWER_MS = 5_000
/** A checked copy takes room and may hold erased content. */
const KEEP_MS = 30 * 60_000

type Options = {
  data: string
  /** The folder of the second copy. */
  copyFolder: () => string
  /** Whether that was chosen in 设置, which takes a committee. */
  isChosen: boolean
  drives: readonly string[]
  now: () => number
  /** Closes the server and its store, runs `work`, and starts the server again however that ends. */
  whileStopped: (work: () => Promise<unknown>) => Promise<unknown>
  onFault: (cause: unknown) => void
}

type Job = BackupChoice & {
  staging: string
  check: Promise<BackupCheck>
  staged?: StagedBackup
  isAnswered?: boolean
}

const FAILURES: Record<string, RestoreFailure> = { ENOSPC: 'no-room', NEWER_SCHEMA: 'newer' }

const isTrace = (name: string): boolean =>
  name.startsWith(ASIDE_PREFIX) || /^(daily|unverified|rescued|before-upgrade)-.*\.sqlite$/.test(name)

function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder)
  } catch {
    return []
  }
}

/** Lists, checks and restores backups for a running server on SQLite (RULES O3). */
export class Restorer {
  private readonly options: Options
  /** Only these can be restored, so a caller reaches no file that it was not shown. */
  private readonly found = new Set<string>()
  private job: Job | null = null

  constructor(options: Options) {
    this.options = options
  }

  /** Whether there are signs of earlier data. On an empty installation, that data has been lost. */
  hasEarlierData(): boolean {
    const { data, copyFolder, isChosen } = this.options
    const names = [data, localBackups(data), copyFolder()].flatMap(namesIn)
    return isChosen || names.some((name) => isTrace(name))
  }

  /** Only a caller at this computer may name a folder, or see its drives. */
  async list(folder: string | undefined, isLocal: boolean): Promise<FoundBackups> {
    const { data, copyFolder, drives } = this.options
    const places =
      folder !== undefined && isLocal
        ? { named: [typedPath(folder)], drives: [] }
        : { named: [data, copyFolder()], drives: isLocal ? drives : [] }
    const { backups, unverified, unfinished } = await inWorker('findBackups', { data, ...places })
    for (const { file } of [...backups, ...unverified]) this.found.add(file)
    return {
      backups,
      ...(unverified.length > 0 && { unverified }),
      canName: isLocal,
      ...(unfinished.length > 0 && { unfinished }),
    }
  }

  /** Verifies a copy of the backup, and says what restoring it would undo. */
  async check({ file, unverified }: BackupChoice): Promise<BackupCheck> {
    if (!this.found.has(file)) return { state: 'refused', failure: 'expired' }
    const running = this.job?.isAnswered ? null : this.job
    const job =
      running?.file === file && running.unverified === unverified ? running : this.begin({ file, unverified })
    const check = await Promise.race([job.check, delay(ANSWER_MS, null, { ref: false })])
    job.isAnswered ||= check !== null
    return check ?? { state: 'checking' }
  }

  async restore({ file, chair, partial, unverified }: RestoreRequest): Promise<RestoreResult> {
    const { data, now, whileStopped, onFault } = this.options
    const { job } = this
    if (job?.file !== file || job.staged === undefined) return { failure: 'expired' }
    if (job.staged.damage !== null && unverified !== true) return { failure: 'invalid' }
    if (job.staged.missing.length > 0 && partial !== true) return { failure: 'files-missing' }
    this.job = null
    const result: RestoreResult = { failure: null }
    const amend = async (store: Store, staged: StagedBackup): Promise<void> => {
      await keepWithdrawn(store, staged, now())
      const by = (await listChairs(store)).find(({ chair: { id } }) => id === chair)?.target
      if (by === undefined) return
      const link = await store.transaction(() => issueLoginLink(store, by, by.user, RECOVERY_LINK_MS, now()))
      result.login = link.token
    }
    const { staging, staged } = job
    try {
      await whileStopped(async () => {
        const unlock = lockExclusive(data)
        if (unlock === null) throw new Error('a command is using the data folder')
        try {
          // People have gone on working since the check.
          const { withdrawals } = readWithdrawals(databaseFile(staging), data)
          await beginNewEpoch(staging, { ...staged, withdrawals }, now(), amend)
          await swap(databaseFile(staging), data, now())
        } finally {
          unlock()
        }
      })
      return result
    } catch (cause) {
      onFault(cause)
      return { failure: 'not-replaced' }
    } finally {
      this.remove(job)
    }
  }

  /** Removes the checked copy. */
  discard(): void {
    const { job } = this
    this.job = null
    if (job?.staged !== undefined) this.remove(job)
  }

  private remove({ staging }: Job): void {
    try {
      rmSync(staging, { recursive: true, force: true })
    } catch (cause) {
      this.options.onFault(cause)
    }
  }

  private begin(choice: BackupChoice): Job {
    this.discard()
    const { data, now, onFault } = this.options
    const staging = stagingIn(data).path
    const folders = [...new Set([...this.found].map((path) => dirname(path)))]
    const run = async (): Promise<BackupCheck> => {
      const staged = await inWorker('stageBackup', { ...choice, staging, data, folders })
      const store = openStore(staging)
      // The chairs to choose from are those that the restore will leave.
      const chairs = await keepWithdrawn(store, staged, now())
        .then(() => listChairs(store))
        .finally(store.maintenance.close)
      if (this.job !== job) return { state: 'refused', failure: 'expired' }
      job.staged = staged
      setTimeout(() => this.job === job && this.discard(), KEEP_MS).unref()
      const { undone, missing, damage } = staged
      return {
        state: 'ready',
        undone,
        ...(missing.length > 0 && { missing }),
        ...(damage !== null && { isDamaged: true }),
        chairs: chairs.map(({ chair }) => chair),
      }
    }
    const check = run()
      .catch((cause: unknown): BackupCheck => {
        onFault(cause)
        return { state: 'refused', failure: FAILURES[failureCode(cause)] ?? 'invalid' }
      })
      .finally(() => job.staged ?? this.remove(job))
    const job: Job = { ...choice, staging, check }
    this.job = job
    return job
  }
}
