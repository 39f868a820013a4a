/** Opens the data in test/fixtures/released with today's server. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { gunzipSync } from 'node:zlib'
import { expect, onTestFinished } from 'vitest'
import { gongni } from './command.ts'
import { type Person, Server } from './relayProcess.ts'
import { tempFolder } from './tempFolder.ts'

export type Release =
  | '38e9a3d'
  | '14b10f7'
  | 'a793e3d'
  | 'e98e80d'
  | '087eeb9'
  | 'b4ee23c'
  | '4cc5ad1'
  | '2ca0a5b'
  | 'c2f5698'

export const releasedPath = (release: Release, name: string): string =>
  join(import.meta.dirname, '../fixtures/released', release, name)

export const releasedFile = (release: Release, name: string): Buffer =>
  gunzipSync(readFileSync(releasedPath(release, `${name}.gz`)))

/** Without the empty `budgetReadings` of a year's progress, which is no field today. */
export const releasedJson = (release: Release, name: string) =>
  JSON.parse(releasedFile(release, name).toString(), (key, value) =>
    key === 'budgetReadings' && value === null ? undefined : value,
  )

/** Queries a release's database as that release left it. */
export function releasedRows<Row>(release: Release, sql: string, file = 'gongni.sqlite'): Row[] {
  const path = join(tempFolder(), file)
  writeFileSync(path, releasedFile(release, file))
  const db = new DatabaseSync(path)
  try {
    return db.prepare(sql).all() as Row[]
  } finally {
    db.close()
  }
}

/** Unpacks one of a release's folders into an existing one. */
export function unpackReleased(release: Release, folder: string, into: string): void {
  for (const name of readdirSync(releasedPath(release, folder), { recursive: true, encoding: 'utf8' }).sort())
    if (name.endsWith('.gz')) {
      const file = name.slice(0, -'.gz'.length)
      writeFileSync(join(into, file), releasedFile(release, join(folder, file)))
    } else mkdirSync(join(into, name))
}

/** Starts a server on a release's database, or on a restored backup. It is removed when the test ends. */
export async function startOnReleased(release: Release, file = 'gongni.sqlite'): Promise<Server> {
  const server = new Server()
  onTestFinished(() => server.remove())
  const isBackup = /^(?:backup|daily)/u.test(file)
  const path = isBackup ? join(tempFolder(), file) : join(server.data, 'gongni.sqlite')
  if (file.startsWith('daily')) unpackReleased(release, 'dailies', dirname(path))
  else writeFileSync(path, releasedFile(release, file))
  if (isBackup) expect(await gongni('restore', path, '--data', server.data)).toMatchObject({ code: 0 })
  // Otherwise the fixture's sessions would expire one day.
  const db = server.database()
  db.prepare('UPDATE sessions SET expires = ?').run(Date.now() + 86_400_000)
  db.close()
  return server.start()
}

export const getJson = async (person: Person, path: string) => (await person.request('GET', path)).json()

export const getBytes = async (person: Person, path: string): Promise<Buffer> =>
  Buffer.from(await (await person.request('GET', path)).arrayBuffer())
