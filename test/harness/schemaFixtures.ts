/** Data folders of earlier schema versions, from test/fixtures/schemas. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { databaseFile } from '../../server/store/sqlite/connection.ts'
import { tempFolder } from './tempFolder.ts'

const SCHEMAS = join(import.meta.dirname, '../fixtures/schemas')

/** One dump per version, oldest first. */
export const VERSIONS = readdirSync(SCHEMAS)
  .filter((file) => file.endsWith('.sql'))
  .toSorted()

/** A temporary data folder at this schema version. */
export function folderOf(version: number): string {
  const folder = tempFolder()
  const sqlite = new DatabaseSync(databaseFile(folder), { enableForeignKeyConstraints: false })
  sqlite.exec(`BEGIN; ${readFileSync(join(SCHEMAS, VERSIONS[version - 1] ?? ''), 'utf8')} COMMIT`)
  sqlite.close()
  return folder
}
