import { createReadStream } from 'node:fs'
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { ZodError } from 'zod'
import { errorCode, errorMessage } from '../../lib/errors.ts'
import { prepareFolder } from '../backup/prepareFolder.ts'
import { untyped } from '../backup/readPages.ts'
import type { Database } from '../database.ts'
import { InstallationMeta } from '../meta.ts'
import { connectDatabase, openDatabase } from '../open.ts'
import { ArchiveError } from './archiveError.ts'
import { decodeArchive } from './format.ts'
import { insertPages } from './insertPages.ts'
import { readCommittee } from './readCommittee.ts'
import { type StagedCommittee, stagePages } from './stageArchive.ts'

/** Ids are signed and hashed, so one that is taken cannot be replaced. */
async function checkCollisions(
  target: Database,
  staging: Database,
  { committee, references }: StagedCommittee,
): Promise<void> {
  const find = (table: string, column: string, id: string) =>
    untyped(target).selectFrom(table).selectAll().where(column, '=', id).limit(1).executeTakeFirst()
  if (await find('committees', 'id', committee)) throw new ArchiveError('exists', committee)
  for (const table of ['plans', 'templates'] as const)
    for (const { id } of await staging.query.selectFrom(table).select('id').execute())
      if (await find(table, 'id', id)) throw new ArchiveError('collision', `${table} ${id}`)
  for (const { id, name, created_at } of await staging.query.selectFrom('users').selectAll().execute()) {
    const existing = await find('users', 'id', id)
    if (existing === undefined) continue
    // A federation's reviewer is an author in several archives, but belongs to one committee.
    const isSame = existing['name'] === name && existing['created_at'] === created_at
    const owner = (await find('members', 'user', id)) ?? (await find('api_tokens', 'user', id))
    if (!isSame || (owner !== undefined && references.of('user').has(id)))
      throw new ArchiveError('collision', `user ${id}`)
  }
}

type StagedArchive = StagedCommittee & { stampSecret: string | undefined }

async function stageFile(staging: Database, path: string, at: number): Promise<StagedArchive> {
  // Errors surface where the chunks are read.
  const chunks = pipeline(createReadStream(path), createGunzip(), () => undefined)
  try {
    const schema = await staging.maintenance.schemaVersion()
    const archive = await decodeArchive(chunks, schema)
    return { ...(await stagePages(staging, archive, at)), stampSecret: archive.stampSecret }
  } finally {
    chunks.destroy()
  }
}

function asArchiveError(cause: unknown): never {
  const detail = cause instanceof ZodError ? 'a value is invalid' : errorMessage(cause)
  const isDiskError = errorCode(cause) === 'ERR_SQLITE_ERROR' && !detail.includes('constraint')
  throw cause instanceof ArchiveError || isDiskError ? cause : new ArchiveError('damaged', detail)
}

/** Fills a temporary database by `stage`, and keeps it while `use` runs. */
export async function withStaged<T, S extends StagedCommittee>(
  stage: (staging: Database) => Promise<S>,
  use: (staging: Database, staged: S) => Promise<T>,
): Promise<T> {
  await using folder = await mkdtempDisposable(join(tmpdir(), 'gongni-import-'))
  await using staging = openDatabase(folder.path)
  return await use(staging, await stage(staging).catch(asArchiveError))
}

/** Verifies an archive in a temporary database, then adds it to the store at `location` in one transaction. */
export const importArchive = (path: string, location: string, at: number): Promise<StagedCommittee> =>
  withStaged(
    (staging) => stageFile(staging, path, at),
    async (staging, { stampSecret, ...staged }) => {
      const { committee } = staged
      await prepareFolder(location)
      const target = await connectDatabase(location)
      const copy = async (): Promise<void> => {
        await checkCollisions(target, staging, staged)
        await insertPages(target, readCommittee(staging, committee))
        if (stampSecret !== undefined)
          await new InstallationMeta(target).setStampSecret(committee, stampSecret)
      }
      await target.transaction(copy, { committee }).finally(target.maintenance.close)
      return staged
    },
  )
