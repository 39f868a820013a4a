/** Finds backups and says what they hold. It changes nothing, and skips whatever it cannot read. */
import { type Dirent, realpathSync, statSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import type { FoundBackup } from '#shared/wire/restore.ts'
import { databaseFile } from '../sqlite/connection.ts'
import { isUnverified, listDailies } from './dailyList.ts'
import { readOrigin } from './ownership.ts'

/** Reaches /media/USER/STICK/FOLDER/gongni-ID. */
const MAX_DEPTH = 4
const MAX_FOLDERS = 500
/** For each place. They are searched at the same time, and a request waits for it. */
const SEARCH_MS = 6_000
/** On a drive that nobody has named, other programs' databases are not opened. */
const OWN_NAME = /^(daily-|unverified-|before-upgrade-|rescued-|gongni).*\.sqlite$/

export type BackupLocations = {
  /** The data folder, whose database is no backup. */
  data: string
  /** Folders, or files of any name. */
  named: readonly string[]
  drives: readonly string[]
}

type Disk = { list: (folder: string) => Promise<Dirent[]>; searchMs: number }
const DISK: Disk = { list: (folder) => readdir(folder, { withFileTypes: true }), searchMs: SEARCH_MS }

type Walk = { root: string; files: string[]; isFinished: boolean }

/** Breadth first, so that a full drive still yields the folders near its top. A `root` that is no folder is a file. */
async function walk(root: string, pattern: RegExp, { list, searchMs }: Disk): Promise<Walk> {
  const files: string[] = []
  const queue = [{ path: root, depth: 0 }]
  const { promise: deadline, resolve: giveUp } = Promise.withResolvers<'late'>()
  const timer = setTimeout(giveUp, searchMs, 'late')
  for (const { path, depth } of queue) {
    const entries = await Promise.race([deadline, list(path).catch(() => null)])
    if (entries === 'late') return { root, files, isFinished: false }
    if (entries === null && depth === 0) files.push(root)
    for (const entry of entries?.filter(({ name }) => !/^[.$]/.test(name)) ?? []) {
      if (entry.isFile() && pattern.test(entry.name)) files.push(join(path, entry.name))
      const hasRoom = queue.length < MAX_FOLDERS || /gongni|共拟|备份|backup/i.test(entry.name)
      if (entry.isDirectory() && depth < MAX_DEPTH && hasRoom)
        queue.push({ path: join(path, entry.name), depth: depth + 1 })
    }
  }
  clearTimeout(timer)
  return { root, files, isFinished: true }
}

/** The drives that are mounted below a folder such as /media, found without touching them; or else the folder. */
async function drivesIn(folder: string): Promise<string[]> {
  if (folder === '/Volumes') return (await readdir(folder).catch(() => [])).map((name) => join(folder, name))
  const table = await readFile('/proc/self/mounts', 'utf8').catch(() => '')
  const mounts = table
    .split('\n')
    .map(
      (line) =>
        line
          .split(' ')[1]
          ?.replace(/\\(\d{3})/g, (_, octal: string) => String.fromCodePoint(Number.parseInt(octal, 8))) ??
        '',
    )
    .filter((path) => path.startsWith(`${folder}/`))
  return /^(\/run)?\/media$/.test(folder) && mounts.length > 0 ? mounts : [folder]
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

/** Newest first. Copies that failed their check are only in `unverified`. `unfinished` are the places whose time ran out. */
export async function findBackups(
  { data, named, drives }: BackupLocations,
  disk = DISK,
): Promise<{ backups: FoundBackup[]; unverified: FoundBackup[]; unfinished: string[] }> {
  const mounted = (await Promise.all(drives.map(drivesIn))).flat()
  const walks = await Promise.all([
    ...named.map((path) => walk(path, /\.sqlite$/, disk)),
    ...mounted.map((drive) => walk(drive, OWN_NAME, disk)),
  ])
  const files = walks.flatMap((one) => one.files)
  const found: (FoundBackup | null)[] = []
  for (const file of new Set(files.map((path) => resolve(path))))
    if (!isSameFile(file, databaseFile(data))) found.push(await describe(file))
  const all = found.filter((backup) => backup !== null).toSorted((one, other) => other.at - one.at)
  return {
    backups: all.filter(({ file }) => !isUnverified(file)),
    unverified: all.filter(({ file }) => isUnverified(file)),
    unfinished: walks.filter(({ isFinished }) => !isFinished).map(({ root }) => root),
  }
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
