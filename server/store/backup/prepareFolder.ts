/** What must happen before a data folder is opened, by a server or by a command. */
import { hash } from 'node:crypto'
import { closeSync, existsSync, mkdirSync, openSync, readSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { errorMessage, failureCode } from '../../lib/errors.ts'
import { localDate } from '../../lib/localDate.ts'
import { bilingual } from '../../lib/locale.ts'
import { openStore } from '../open.ts'
import { databaseFile } from '../sqlite/connection.ts'
import { lockForServer, lockForUpgrade } from '../sqlite/folderLock.ts'
import { SCHEMA, schemaVersion } from '../sqlite/migrate.ts'
import { writeNamedBackup } from './backup.ts'
import { localBackups } from './dailyList.ts'
import { readOrigin, databaseOriginOf } from './ownership.ts'
import { lacksFiles } from './sharedFiles.ts'

/** Byte 18 of an SQLite file is 2 in WAL mode, which Gongni sets on whatever it has opened. */
function hasBeenOpened(file: string): boolean {
  const [handle, version] = [openSync(file, 'r'), Buffer.alloc(1)]
  readSync(handle, version, 0, 1, 18)
  closeSync(handle)
  return version[0] === 2
}

/** One that an earlier version has served may hold newer work, and stays usable. */
function requireWhole(file: string): void {
  if (!lacksFiles(file) || hasBeenOpened(file)) return
  const message = bilingual(
    '这是一份较早的每日备份，不含照片和附件，不能改名直接使用。请恢复它',
    `gongni.sqlite is an older daily backup, without its photos and attachments. Restore it: gongni restore "${file}"`,
  )
  throw Object.assign(new Error(message), { code: 'THIN_BACKUP' })
}

/** A backup that the earlier version can restore. Rotation leaves it alone. */
async function backUpBeforeUpgrade(data: string, schema: number, at: Date): Promise<void> {
  // Not the chosen backup folder, whose drive may be unplugged.
  mkdirSync(localBackups(data), { recursive: true, mode: 0o700 })
  const stem = join(localBackups(data), `before-upgrade-${localDate(at)}-schema-${schema}`)
  const { epoch } = readOrigin(databaseFile(data))
  // Only a repeated attempt on the same data replaces its backup.
  const isFree = !existsSync(`${stem}.sqlite`) || databaseOriginOf(`${stem}.sqlite`)?.epoch === epoch
  await writeNamedBackup(data, `${stem}${isFree ? '' : `-${hash('sha256', epoch).slice(0, 6)}`}.sqlite`)
}

export function schemaOf(file: string): number {
  using sqlite = new DatabaseSync(file, { timeout: 5_000 })
  return schemaVersion(sqlite)
}

/**
 * Refuses a thin backup that was renamed to be the database. Backs up and migrates an earlier version's data, but
 * never under a running server (RULES O5). A server, which has that lock already, passes `isLocked`.
 */
export async function prepareFolder(data: string, { isLocked = false } = {}): Promise<void> {
  const file = databaseFile(data)
  if (!existsSync(file)) return
  const schema = schemaOf(file)
  if (schema === 0 || schema > SCHEMA) return
  requireWhole(file)
  if (schema === SCHEMA) return
  using _turn = lockForUpgrade(data)
  if (schemaOf(file) === SCHEMA) return
  const unlock = isLocked ? () => undefined : lockForServer(data)
  try {
    await backUpBeforeUpgrade(data, schema, new Date()).catch((cause: unknown) => {
      const prefix = bilingual(
        '升级前的备份没有成功，数据没有改动',
        'it is unchanged, since the backup before its upgrade failed',
      )
      throw Object.assign(new Error(`${prefix}: ${errorMessage(cause)}`, { cause }), {
        code: failureCode(cause),
      })
    })
    await openStore(data).maintenance.close()
  } finally {
    unlock()
  }
}
