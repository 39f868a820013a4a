/** Finds backups and says what they hold. It changes nothing, and skips whatever it cannot read. */
import { type Dirent, readdirSync, realpathSync, statSync } from 'node:fs'
import { basename, dirname, join, resolve } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import type { FoundBackup } from '#shared/wire/restore.ts'
import { databaseFile } from '../sqlite/connection.ts'
import { listDailies } from './dailyList.ts'
import { readOrigin } from './ownership.ts'

/** Reaches /media/USER/STICK/FOLDER/gongni-ID. */
const MAX_DEPTH = 4
const MAX_FOLDERS = 500
/** For walking all places. A request waits for it. */
const SEARCH_MS = 6_000
/** On a drive that nobody has named, other programs' databases are not opened. */
const OWN_NAME = /^(daily-|before-upgrade-|rescued-|gongni).*\.sqlite$/

export type Search = {
  /** The data folder, whose database is no backup. */
  data: string
  /** Folders, or files of any name. */
  named: readonly string[]
  drives: readonly string[]
}

function entriesOf(folder: string): Dirent[] | null {
  try {
    return readdirSync(folder, { withFileTypes: true }).filter(({ name }) => !/^[.$]/.test(name))
  } catch {
    return null
  }
}

/** Breadth first, so that a full drive still yields the folders near its top. */
function* filesUnder(root: string, pattern: RegExp, deadline: number): Generator<string> {
  const queue = [{ path: root, depth: 0 }]
  for (const { path, depth } of queue) {
    if (depth > 0 && performance.now() > deadline) return
    for (const entry of entriesOf(path) ?? []) {
      if (entry.isFile() && pattern.test(entry.name)) yield join(path, entry.name)
      const hasRoom = queue.length < MAX_FOLDERS || /gongni|共拟|备份|backup/i.test(entry.name)
      if (entry.isDirectory() && depth < MAX_DEPTH && hasRoom)
        queue.push({ path: join(path, entry.name), depth: depth + 1 })
    }
  }
}

async function describe(file: string): Promise<FoundBackup | null> {
  try {
    const { installation } = readOrigin(file)
    // Making a daily backup thin changes the file's time.
    const daily = (await listDailies(dirname(file))).find(({ name }) => name === basename(file))
    using sqlite = new DatabaseSync(file, { readOnly: true })
    const count = (rows: string): number =>
      Number(sqlite.prepare(`SELECT count(*) n FROM ${rows}`).get()?.['n'])
    const committees = sqlite.prepare('SELECT name FROM committees ORDER BY created_at').all()
    if (committees.length === 0) return null
    return {
      file,
      at: daily?.at ?? Math.round(statSync(file).mtimeMs),
      installation,
      committees: committees.map(({ name }) => String(name)),
      plans: count('plans WHERE deleted_at IS NULL'),
      members: count('members WHERE removed_at IS NULL'),
    }
  } catch {
    return null
  }
}

/** Newest first. */
export async function findBackups({ data, named, drives }: Search): Promise<FoundBackup[]> {
  const deadline = performance.now() + SEARCH_MS
  const files = [
    ...named.flatMap((path) =>
      entriesOf(path) === null ? path : [...filesUnder(path, /\.sqlite$/, deadline)],
    ),
    ...drives.flatMap((drive) => [...filesUnder(drive, OWN_NAME, deadline)]),
  ]
  const found: (FoundBackup | null)[] = []
  for (const file of new Set(files.map((path) => resolve(path))))
    if (!isSameFile(file, databaseFile(data))) found.push(await describe(file))
  return found.filter((backup) => backup !== null).toSorted((one, other) => other.at - one.at)
}

function isSameFile(one: string, other: string): boolean {
  try {
    return realpathSync.native(one) === realpathSync.native(other)
  } catch {
    return false
  }
}

/** Where removable drives appear on this system. */
export const systemDrives = (): string[] =>
  process.platform === 'win32'
    ? Array.from('DEFGHIJKLMNOPQRSTUVWXYZ', (letter) => `${letter}:\\`)
    : ['/media', '/run/media', '/Volumes']
