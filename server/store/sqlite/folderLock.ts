import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { bilingual } from '../../lib/locale.ts'

/** Lock files. They use SQLite's file locks, which the system releases however a process ends. */
const LOCK = '.lock'
const SERVER = '.server'
const UPGRADE = '.upgrade'
const UPGRADE_WAIT_MS = 10 * 60_000
const SQLITE_BUSY = 5

/** Creates the folder if needed, accessible to its owner only. */
export function createDataFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 })
}

const isBusy = (cause: unknown): boolean =>
  cause instanceof Error && 'errcode' in cause && cause.errcode === SQLITE_BUSY

function tryLock(file: string, begin: string): (() => void) | null {
  const lock = new DatabaseSync(file)
  try {
    lock.exec(begin)
    return () => lock.close()
  } catch (cause) {
    lock.close()
    if (isBusy(cause)) return null
    throw cause
  }
}

/** Held by every connection. Returns the unlock function, or null during a restore. */
export const lockShared = (folder: string): (() => void) | null =>
  tryLock(join(folder, LOCK), 'BEGIN; SELECT count(*) FROM sqlite_master')

/** Held during a restore. Returns the unlock function, or null while the folder is in use. */
export const lockExclusive = (folder: string): (() => void) | null =>
  tryLock(join(folder, LOCK), 'BEGIN EXCLUSIVE')

/** Returns the unlock function. Throws if another server holds it: their clients would not see each other's edits. */
export function lockForServer(folder: string): () => void {
  createDataFolder(folder)
  const unlock = tryLock(join(folder, SERVER), 'BEGIN EXCLUSIVE')
  if (unlock !== null) return unlock
  const message = bilingual('服务器正在使用这个文件夹，请先停止它', 'another server is running on it')
  throw Object.assign(new Error(message), { code: 'FOLDER_LOCKED' })
}

/** Waits for another command that is upgrading the folder. Disposing of the result unlocks. */
export function lockForUpgrade(folder: string): Disposable {
  const lock = new DatabaseSync(join(folder, UPGRADE), { timeout: UPGRADE_WAIT_MS })
  lock.exec('BEGIN IMMEDIATE')
  return lock
}
