import type { DatabaseSync } from 'node:sqlite'
import { errorMessage } from '../../lib/errors.ts'
import { MIGRATION_FILES, readMigration, requireKnownSchema } from '../migrationFiles.ts'

/** The latest schema version. */
export const SCHEMA = MIGRATION_FILES.length

export const schemaVersion = (sqlite: DatabaseSync): number =>
  Number(sqlite.prepare('PRAGMA user_version').get()?.['user_version'] ?? 0)

/** Applies pending migrations, one transaction each, so a failure leaves the previous version intact. */
export function migrate(sqlite: DatabaseSync, schema = SCHEMA): void {
  requireKnownSchema(schemaVersion(sqlite))
  for (const [index, file] of MIGRATION_FILES.slice(0, schema).entries()) {
    if (index < schemaVersion(sqlite)) continue
    sqlite.exec('BEGIN IMMEDIATE')
    try {
      // Another process may have applied it while this one waited for the lock.
      if (index === schemaVersion(sqlite)) {
        sqlite.exec(readMigration(file))
        sqlite.exec(`PRAGMA user_version=${index + 1}`)
      }
      sqlite.exec('COMMIT')
    } catch (cause) {
      if (sqlite.isTransaction) sqlite.exec('ROLLBACK')
      throw new Error(
        `it is as it was, and could not be brought to this version (${file}): ${errorMessage(cause)}`,
        { cause },
      )
    }
  }
}
