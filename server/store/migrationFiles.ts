import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const FOLDER = join(import.meta.dirname, 'migrations')

export const MIGRATION_FILES = readdirSync(FOLDER)
  .filter((file) => /^\d{4}_.+\.sql$/.test(file))
  .toSorted()

export const readMigration = (file: string): string => readFileSync(join(FOLDER, file), 'utf8')

export function requireKnownSchema(version: number): void {
  const known = MIGRATION_FILES.length
  if (version > known)
    throw Object.assign(
      new Error(`the data was written by a newer version (schema ${version}, this one knows ${known})`),
      { code: 'NEWER_SCHEMA' },
    )
}
