import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'

/** The files that are locked. SQLite's own lock on them: the system lets go of it however a process ends. */
const LOCK = '.lock'
const SERVER = '.server'
/** SQLite's word for a lock that somebody else holds. */
const BUSY = 5

/** Makes a data folder that is not there yet, for its owner alone: it holds all that people wrote. */
export function makeFolder(folder: string): void {
  mkdirSync(folder, { recursive: true, mode: 0o700 })
}

function hold(folder: string, begin: string): (() => void) | null {
  const lock = new DatabaseSync(join(folder, LOCK))
  try {
    lock.exec(begin)
    return () => lock.close()
  } catch {
    // Somebody holds it the other way; anything else is said when the database itself is opened.
    lock.close()
    return null
  }
}

/** Says that the folder's database is in use, until the returned function is called; null while it is being replaced. */
export const inUse = (folder: string): (() => void) | null =>
  hold(folder, 'BEGIN; SELECT count(*) FROM sqlite_master')

/** Keeps everybody else out of the folder, until the returned function is called; null while it is in use. */
export const alone = (folder: string): (() => void) | null => hold(folder, 'BEGIN EXCLUSIVE')

/**
 * Says that a server runs on the folder, until the returned function is called. Throws while another one does: who
 * writes by the one would not see what is written by the other.
 */
export function serving(folder: string): () => void {
  makeFolder(folder)
  const lock = new DatabaseSync(join(folder, SERVER))
  try {
    lock.exec('BEGIN EXCLUSIVE')
    return () => lock.close()
  } catch (cause) {
    lock.close()
    const isHeld = cause instanceof Error && 'errcode' in cause && cause.errcode === BUSY
    throw isHeld ? new Error('another server is running on it', { cause }) : cause
  }
}
