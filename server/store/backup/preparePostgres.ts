import { hash } from 'node:crypto'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { errorMessage } from '../../lib/errors.ts'
import { localDate } from '../../lib/localDate.ts'
import { bilingual } from '../../lib/locale.ts'
import type { Database } from '../database.ts'
import { connectDatabase } from '../open.ts'
import { LOCK } from '../postgres/locks.ts'
import { SCHEMA } from '../sqlite/migrate.ts'
import { writePostgresBackup } from './backup.ts'
import { hasRelays } from './copy.ts'
import { localBackups } from './dailyList.ts'

const isOutdated = (schema: number): boolean => schema > 0 && schema < SCHEMA

/** Only a repeated attempt on the same database gets the same name. */
async function backupName(db: Database, schema: number): Promise<string> {
  const { rows } = await db.execute("SELECT value FROM meta WHERE key = 'epoch'", [])
  const mark = hash('sha256', JSON.stringify(rows)).slice(0, 6)
  return `before-upgrade-${localDate(new Date())}-schema-${schema}-postgres-${mark}.sqlite`
}

async function backUpAndMigrate(url: string, data: string): Promise<void> {
  await using db = await connectDatabase(url, { asItIs: true })
  const schema = await db.maintenance.schemaVersion()
  // Another relay may have migrated while this one waited.
  if (!isOutdated(schema)) return
  if (await hasRelays(db))
    throw new Error(
      bilingual(
        '旧版本还在使用数据库，请先停止它',
        'An earlier version is using the database. Stop all its relays first.',
      ),
    )
  try {
    mkdirSync(localBackups(data), { recursive: true, mode: 0o700 })
    await writePostgresBackup(url, join(localBackups(data), await backupName(db, schema)))
  } catch (cause) {
    const english = `The database is unchanged, since the backup before its upgrade failed. It needs room in ${data} (GONGNI_DATA): ${errorMessage(cause)}`
    throw new Error(bilingual('升级前的备份没有成功，数据没有改动', english), { cause })
  }
  await (await connectDatabase(url)).maintenance.close()
}

/** Backs up an earlier version's database into the data folder and migrates it, but never under its relays (RULES O5). */
export async function preparePostgres(url: string, data: string): Promise<void> {
  await using db = await connectDatabase(url, { asItIs: true })
  if (!isOutdated(await db.maintenance.schemaVersion())) return
  // The transaction only holds the lock, so that relays which start together take turns.
  await db.readTransaction(async () => {
    await db.execute("SELECT pg_advisory_xact_lock($1, hashtext('upgrade'))", [LOCK.job])
    await backUpAndMigrate(url, data)
  })
}
