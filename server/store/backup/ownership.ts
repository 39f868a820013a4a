/** Which backups are an installation's own, and where in a folder it may write and rotate them (RULES O8). */
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { z } from 'zod'
import { readJsonFile } from '../../lib/readJsonFile.ts'
import { installationOf } from '../meta.ts'
import { listDailies } from './dailyList.ts'
import { writeAtomically } from './disk.ts'

const MARK_FILE = 'gongni-backups.json'
const Mark = z.object({ installation: z.string() })

export type DatabaseOrigin = {
  /** Null if the data is older than the signing key. */
  installation: string | null
  epoch: string
  committees: string[]
}

/** Reads a database or backup of any schema. Throws if it is neither. */
export function readOrigin(file: string): DatabaseOrigin {
  using sqlite = new DatabaseSync(file, { readOnly: true, timeout: 5_000 })
  const meta = sqlite.prepare('SELECT value FROM meta WHERE key = ?')
  const key = meta.get('signing-key')?.['value']
  const committees = sqlite.prepare('SELECT id FROM committees').all()
  return {
    installation: typeof key === 'string' ? installationOf(key) : null,
    epoch: String(meta.get('epoch')?.['value']),
    committees: committees.map(({ id }) => String(id)),
  }
}

/** Null if the file is missing, damaged or locked. */
export function databaseOriginOf(file: string): DatabaseOrigin | null {
  try {
    return readOrigin(file)
  } catch {
    return null
  }
}

/** Without a key, a backup is known by its committees. With one it is not, since archives move committees. */
export function isOwn({ installation, committees }: DatabaseOrigin, own: DatabaseOrigin): boolean {
  if (installation !== null) return installation === own.installation
  return committees.length > 0 && committees.every((id) => own.committees.includes(id))
}

const markOf = (folder: string): string | null =>
  readJsonFile(Mark, join(folder, MARK_FILE))?.installation ?? null

export async function markFolder(folder: string, { installation }: DatabaseOrigin): Promise<void> {
  if (markOf(folder) === installation) return
  await writeAtomically(join(folder, MARK_FILE), (part) =>
    writeFileSync(part, JSON.stringify({ installation })),
  )
}

type Home = {
  /** The folder itself or, if it holds anything that may be another's, a folder inside it. It may not exist yet. */
  path: string
  /** Whether this installation has used the folder before. */
  isKnown: boolean
}

/** Every daily backup in the returned folder is this installation's. */
export async function homeIn(folder: string, own: DatabaseOrigin): Promise<Home> {
  const mark = markOf(folder)
  const isMarked = mark !== null && mark === own.installation
  const ownership = (await listDailies(folder)).map(({ name, isListed }) => {
    const origin = databaseOriginOf(join(folder, name))
    return origin === null ? isMarked && isListed === true : isOwn(origin, own)
  })
  // Earlier versions left no mark.
  const isKnown = isMarked || ownership.includes(true)
  const inner = join(folder, `gongni-${own.installation?.slice(0, 8)}`)
  if ((isMarked || mark === null) && !ownership.includes(false) && !existsSync(inner))
    return { path: folder, isKnown }
  const home = await homeIn(inner, own)
  return { path: home.path, isKnown: isKnown || home.isKnown }
}
