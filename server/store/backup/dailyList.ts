/** The daily backups in a folder, in the order in which they were written. A wrong clock makes their names lie. */
import { readdir, readFile, writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { z } from 'zod'
import { localDate } from '../../lib/localDate.ts'
import { writeAtomically } from './disk.ts'

const LIST_FILE = 'order.json'
/** Rotation touches only files with these names. */
const NAME = /^(?:daily|unverified)-(\d{4}-\d\d-\d\d)(?:-replaced-[\da-f]{6})?\.sqlite$/

const Daily = z.object({ name: z.string(), at: z.number() })
export type Daily = z.infer<typeof Daily>

export const localBackups = (data: string): string => join(data, 'backups')

/** A day's copy that failed its check. It is not named `daily-…`, so that no script takes it for a good one. */
export const unverifiedAt = (at: number): Daily => ({
  name: `unverified-${localDate(new Date(at))}.sqlite`,
  at,
})

export const isUnverified = (file: string): boolean => basename(file).startsWith('unverified-')

export const dailyAt = (at: number): Daily => ({ name: `daily-${localDate(new Date(at))}.sqlite`, at })

/** Oldest first. Files that the list lacks, such as an earlier version's, come first, by name. */
export async function listDailies(directory: string): Promise<(Daily & { isListed?: true })[]> {
  // A folder that is missing or unreadable has none; writing to it reports the error.
  const names = (await readdir(directory).catch(() => [])).filter((name) => NAME.test(name))
  const listed = await readFile(join(directory, LIST_FILE), 'utf8')
    .then((json) => Daily.array().parse(JSON.parse(json)))
    .catch((): Daily[] => [])
  const unlisted = names
    .filter((name) => !listed.some((daily) => daily.name === name))
    .toSorted()
    .map((name) => ({ name, at: new Date(name.replace(NAME, '$1T00:00')).getTime() || 0 }))
  const present = listed.filter(({ name }) => names.includes(name))
  return [...unlisted, ...present.map(({ name, at }) => ({ name, at, isListed: true as const }))]
}

export const saveDailies = (directory: string, dailies: readonly Daily[]): Promise<void> =>
  writeAtomically(join(directory, LIST_FILE), (part) =>
    writeFile(part, JSON.stringify(dailies, ['name', 'at'])),
  )
