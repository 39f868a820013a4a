import { DatabaseSync } from 'node:sqlite'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { verifyLog } from '../../../server/cli/verifyLog.ts'
import { databaseFile, SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { SCHEMA } from '../../../server/store/sqlite/migrate.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { gongni } from '../../harness/command.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { storeOn } from '../../harness/store.ts'
import { folderOf, VERSIONS } from '../../harness/schemaFixtures.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

const Named = z.object({ name: z.string() })

/** The schema's tables with their columns, its indexes and its triggers. */
function shapeOf(db: SqliteConnection): unknown {
  const names = (type: string): string[] =>
    db
      .all('SELECT name FROM sqlite_master WHERE type = ? ORDER BY name', type)
      .map((row) => Named.parse(row).name)
  const columns = db.sqlite.prepare('SELECT name, type, "notnull", dflt_value, pk FROM pragma_table_info(?)')
  const tables = names('table').map((table) => [table, columns.all(table)])
  return { tables, indexes: names('index'), triggers: names('trigger') }
}

test('[O5] there is a fixture for every schema version', () => {
  expect(VERSIONS).toEqual(Array.from({ length: SCHEMA }, (_, n) => `${String(n + 1).padStart(4, '0')}.sql`))
})

test.each(VERSIONS.map((file, index) => [file, index + 1] as const))(
  '[O5] %s migrates to the newest schema with its data intact',
  async (_file, version) => {
    const folder = folderOf(version)
    const before = new DatabaseSync(databaseFile(folder), { readOnly: true })
    const bodies = before.prepare('SELECT row, plan, seq, body, author, session, at FROM log').all()
    before.close()
    const db = new SqliteConnection(folder)
    const fresh = new SqliteConnection(tempFolder())
    try {
      expect(db.schema()).toBe(SCHEMA)
      expect(shapeOf(db)).toEqual(shapeOf(fresh))
      expect(db.sqlite.prepare('PRAGMA foreign_key_check').all()).toEqual([])
      const after = db.sqlite.prepare('SELECT row, plan, seq, body, author, session, at FROM log').all()
      expect(after).toEqual(bodies)
      const plan = PlanId.parse(db.all('SELECT id FROM plans')[0]?.['id'])
      const { doc } = await storeOn(db).texts.load(plan)
      expect(doc.getXmlFragment('body').toJSON()).toMatch(/第3段.*全年新建兴趣小组6个/s)
    } finally {
      db.close()
      fresh.close()
    }
    expect(await runCommand(verifyLog, '--data', folder)).toMatchObject({ code: 0, err: '' })
  },
)

test('[O5][W15] older snapshots migrate to versions, and the newest stays a snapshot', () => {
  const folder = folderOf(7)
  const sqlite = new DatabaseSync(databaseFile(folder))
  sqlite.exec('INSERT INTO snapshots SELECT plan, 4, state, at, NULL FROM snapshots')
  const at = sqlite.prepare('SELECT at FROM log WHERE seq = 3').get()?.['at']
  sqlite.close()
  const db = new SqliteConnection(folder)
  const rows = db.sqlite.prepare('SELECT upto, kind, writers, at FROM versions').all()
  expect(rows.map((row) => ({ ...row }))).toEqual([{ upto: 3, kind: 'hourly', writers: null, at }])
  expect(
    db.sqlite
      .prepare('SELECT upto FROM snapshots')
      .all()
      .map((row) => row['upto']),
  ).toEqual([4])
  db.close()
})

test('[O5][W1] a server from before the linked log cannot append to a migrated database', () => {
  const db = new SqliteConnection(folderOf(9))
  const append =
    'INSERT INTO log (plan, seq, body, author, session, at, sum) SELECT plan, 5, body, author, session, at, sum FROM log'
  expect(() => db.run(append)).toThrow(/log.before/)
  db.close()
})

test('[O5] a migration that fails halfway is rolled back', () => {
  const folder = folderOf(4)
  const sqlite = new DatabaseSync(databaseFile(folder))
  // Collides with the second table of migration 5.
  sqlite.exec('CREATE TABLE token_plans (stray)')
  expect(() => new SqliteConnection(folder)).toThrow(/token_plans/)
  const tables = sqlite.prepare("SELECT name FROM sqlite_master WHERE name = 'api_tokens'").all()
  expect([sqlite.prepare('PRAGMA user_version').get()?.['user_version'], tables]).toEqual([4, []])
  sqlite.exec('DROP TABLE token_plans')
  sqlite.close()
  const db = new SqliteConnection(folder)
  expect(db.schema()).toBe(SCHEMA)
  db.close()
})

test('[O5] concurrent processes migrate old data safely', async () => {
  const folder = folderOf(1)
  const results = await Promise.all(Array.from({ length: 4 }, () => gongni('verify-log', '--data', folder)))
  expect(results.map(({ code, err }) => [code, err])).toEqual(results.map(() => [0, '']))
})

test('[H5] a stored member’s link admits one person in all, and other links keep their limits', () => {
  const folder = folderOf(22)
  const sqlite = new DatabaseSync(databaseFile(folder))
  sqlite.exec('DELETE FROM invites')
  const insert = sqlite.prepare(`
    INSERT INTO invites (id, hash, committee, role, created_by, created_at, expires, uses, max_uses)
    SELECT ?1, ?1, committee, ?2, user, 0, 0, ?3, 30 FROM members LIMIT 1`)
  insert.run('a', 'member', 0)
  insert.run('b', 'member', 4)
  insert.run('c', 'reader', 4)
  sqlite.close()
  const db = new SqliteConnection(folder)
  expect(db.all('SELECT max_uses FROM invites ORDER BY id').map((row) => row['max_uses'])).toEqual([1, 4, 30])
  db.close()
})
