/** File operations that must also work on Windows, exFAT and network shares. */
import {
  closeSync,
  fsyncSync,
  openSync,
  renameSync,
  rmSync,
  statfsSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname } from 'node:path'
import { setTimeout as delay } from 'node:timers/promises'
import { errorCode, failureCode } from '../../lib/errors.ts'
import { tr } from '../../lib/locale.ts'
import { outsideStaging } from './staging.ts'

const MIB = 1024 * 1024
/** Left free on the data folder's disk, so that a backup never takes the space that edits need. */
const RESERVE_BYTES = 64 * MIB
const FAT_MAX_BYTES = 4096 * MIB - 1
/** What Linux reports as the type of a FAT file system. Windows reports no type. */
const FAT_TYPE = 0x4d44
const RENAME_RETRY_MS = [10, 40, 150, 300, 500, 1_000, 1_000, 2_000, 2_000]

function fsync(path: string, flags: 'r' | 'r+'): void {
  const handle = openSync(path, flags)
  try {
    fsyncSync(handle)
  } finally {
    closeSync(handle)
  }
}

/** Runs a step that the file system may not offer. */
export function ifSupported<T>(step: () => T): T | undefined {
  try {
    return step()
  } catch (cause) {
    if (!['EPERM', 'EISDIR', 'EINVAL', 'ENOTSUP', 'ENOSYS'].includes(errorCode(cause))) throw cause
    return undefined
  }
}

/** Windows flushes only handles that are open for writing. */
export const syncFile = (path: string): void => fsync(path, 'r+')
export const syncDirectory = (path: string): void => ifSupported(() => fsync(path, 'r'))

/** Antivirus programs hold a new file while they scan it. */
export async function renameWithRetry(from: string, to: string, waits = RENAME_RETRY_MS): Promise<void> {
  try {
    renameSync(from, to)
  } catch (cause) {
    if (waits.length === 0 || !['EPERM', 'EACCES', 'EBUSY'].includes(errorCode(cause))) throw cause
    await delay(waits[0])
    await renameWithRetry(from, to, waits.slice(1))
  }
}

/** Has `write` put a file of `bytes` into `directory`, and names FAT32's limit if that is what stops it. */
export function withinFileLimit(directory: string, bytes: number, write: () => void): void {
  if (bytes <= FAT_MAX_BYTES) return write()
  const message = tr(
    `备份超过 4 GB，FAT32 格式的磁盘放不下。请改用 exFAT 或 NTFS 格式的磁盘：${outsideStaging(directory)}`,
    `the backup exceeds 4 GB, the largest file on a FAT32 drive. Use an exFAT or NTFS drive: ${outsideStaging(directory)}`,
  )
  const tooLarge = (cause?: unknown): Error => Object.assign(new Error(message, { cause }), { code: 'EFBIG' })
  if (ifSupported(() => statfsSync(directory))?.type === FAT_TYPE) throw tooLarge()
  try {
    return write()
  } catch (cause) {
    // SQLite reports the limit as one of these, although there is room.
    throw ['ENOSPC', 'EIO'].includes(failureCode(cause)) ? tooLarge(cause) : cause
  }
}

/** Whether two paths are on one file system. Two partitions of one disk count as two. */
export const isSameDisk = (one: string, other: string): boolean => statSync(one).dev === statSync(other).dev

/** Throws unless `bytes` fit into `directory`, with a reserve if it shares a disk with the folder `data`. */
export function requireRoom(directory: string, bytes: number, data?: string): void {
  const disk = ifSupported(() => statfsSync(directory))
  // Some shares report no size at all.
  if (disk === undefined || disk.blocks === 0) return
  const sharesDisk = data !== undefined && isSameDisk(data, directory)
  const [free, needed] = [disk.bavail * disk.bsize, bytes + (sharesDisk ? RESERVE_BYTES : 0)]
  if (free >= needed) return
  const [has, needs] = [Math.floor(free / MIB), Math.ceil(needed / MIB)]
  const place = outsideStaging(directory)
  const message = tr(
    `磁盘空间不足：需要 ${needs} MiB，${place} 只剩 ${has} MiB`,
    `not enough disk space: ${needs} MiB are needed, and ${place} has ${has} MiB`,
  )
  throw Object.assign(new Error(message), { code: 'ENOSPC' })
}

/** Gives `use` an empty temporary file beside `file`, and removes what is left of it afterwards. */
export async function withPartFile<T>(file: string, use: (part: string) => Promise<T>): Promise<T> {
  const part = `${file}.part`
  const discard = (): void => {
    for (const suffix of ['', '-journal', '-wal', '-shm']) rmSync(part + suffix, { force: true })
  }
  discard()
  try {
    // Readable by the owner only, like the data folder.
    writeFileSync(part, '', { mode: 0o600, flag: 'wx' })
    return await use(part)
  } finally {
    ifSupported(discard)
  }
}

/** Replaces `file` with `part` durably. */
export async function putInPlace(part: string, file: string): Promise<void> {
  syncFile(part)
  await renameWithRetry(part, file)
  syncDirectory(dirname(file))
}

/** Has `write` fill a temporary file, which then replaces `file`. A failure leaves nothing behind. */
export const writeAtomically = (file: string, write: (part: string) => void | Promise<void>): Promise<void> =>
  withPartFile(file, async (part) => {
    await write(part)
    await putInPlace(part, file)
  })

/** A path as a person pastes it: Explorer's “Copy as path” adds quotes, and `E:` alone is not that drive's root. */
export const typedPath = (text: string): string =>
  text
    .trim()
    .replace(/^"(.*)"$/, '$1')
    .replace(/^[a-z]:$/i, '$&\\')
