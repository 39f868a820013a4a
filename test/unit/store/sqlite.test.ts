import { statSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { SESSION_MS } from '../../../server/store/people/sessions.ts'
import { SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { SqliteDatabase } from '../../../server/store/sqlite/sqliteDatabase.ts'
import { packSnapshot } from '../../../server/store/text/snapshot.ts'
import { updatesOf } from '../../../server/store/text/textStore.ts'
import { createWorld, NOW } from '../../contract/world.ts'
import { FAULTS, FaultySql } from '../../harness/faultySql.ts'
import { tempFolder } from '../../harness/tempFolder.ts'

async function openSqlite() {
  const folder = tempFolder()
  const db = new SqliteConnection(folder)
  onTestFinished(() => db.close())
  return { ...(await createWorld(new SqliteDatabase(db))), db, folder }
}

test('[W1] after SQLite rolls a transaction back by itself, its later statements fail instead of committing', async () => {
  const { db, store, plan } = await openSqlite()
  db.sqlite.exec(
    "CREATE TRIGGER full BEFORE INSERT ON plans BEGIN SELECT RAISE(ROLLBACK, 'disk is full'); END",
  )
  const work = async (): Promise<void> => {
    await expect(plan).rejects.toThrow('disk is full')
    await store.meta.setAddress('written')
  }
  await expect(store.transaction(work)).rejects.toThrow('disk is full')
  expect(await store.meta.address()).toBeNull()
})

test('[W6] an expired session cannot write', async () => {
  const { store, plan, person } = await openSqlite()
  const [id, member] = [await plan(), await person('member')]
  expect(await store.forRelay.access(id, member.user, member.session, NOW + SESSION_MS - 1)).not.toBeNull()
  expect(await store.forRelay.access(id, member.user, member.session, NOW + SESSION_MS)).toBeNull()
  const write = (base: number, at: number) =>
    store.forRelay.append(
      [{ plan: id, base, rows: [{ ...member, update: Uint8Array.of(0, 0), clients: [] }] }],
      at,
    )
  expect(await write(1, NOW + SESSION_MS - 1)).toEqual([{ kind: 'appended', seq: 2 }])
  expect(await write(2, NOW + SESSION_MS)).toEqual([{ kind: 'refused', index: 0, code: 'not-allowed' }])
})

test('[W15][P7] a plan’s auto-version state survives another plan’s failure in the same batch', async () => {
  const { store, db, plan, person } = await openSqlite()
  const [id, broken, member] = [await plan(), await plan(), await person('member')]
  db.sqlite.exec(`CREATE TRIGGER broken BEFORE INSERT ON log WHEN NEW.plan = '${broken}'
    BEGIN SELECT RAISE(ABORT, 'a broken page'); END`)
  const row = { ...member, update: Uint8Array.of(0, 0), clients: [] }
  // The plan's first text is then older than an hour.
  db.run('UPDATE log SET at = ?', NOW - 2 * 3_600_000)
  for (let base = 1; base < 9; base++)
    expect(
      await store.forRelay.append(
        [
          { plan: id, base, rows: [row] },
          { plan: broken, base: 1, rows: [row] },
        ],
        NOW,
      ),
    ).toMatchObject([{ kind: 'appended' }, { kind: 'failed' }])
  const kept = db.sqlite.prepare('SELECT upto, kind FROM versions').all()
  expect(kept.map((version) => ({ ...version }))).toEqual([{ upto: 1, kind: 'hourly' }])
})

test('[W1] the database opens with durable settings, and refuses a newer schema', async () => {
  const { db, folder } = await openSqlite()
  expect(db.sqlite.prepare('PRAGMA synchronous').get()?.['synchronous']).toBe(2)
  expect(db.sqlite.prepare('PRAGMA journal_mode').get()?.['journal_mode']).toBe('wal')
  expect(db.sqlite.prepare('PRAGMA fullfsync').get()?.['fullfsync']).toBe(1)
  db.sqlite.exec('PRAGMA user_version=99')
  expect(() => new SqliteConnection(folder)).toThrow(/newer version/)
})

test('[W1] a database that would not be durable is not opened', async () => {
  const { folder } = await openSqlite()
  const spy = vi.spyOn(DatabaseSync.prototype, 'exec').mockImplementation(function (this: DatabaseSync, sql) {
    const weaker = sql.replace('synchronous=FULL', 'synchronous=NORMAL')
    for (const one of weaker.split(';')) this.prepare(one).all()
  })
  onTestFinished(() => spy.mockRestore())
  expect(() => new SqliteConnection(folder)).toThrow('would not be durable: journal_mode=wal, synchronous=1')
})

test('[P8] a new data folder is accessible only to its owner', async () => {
  const folder = join((await openSqlite()).folder, 'data')
  new SqliteConnection(folder).close()
  expect(statSync(folder).mode & 0o777).toBe(0o700)
})

test('[W1] a failed checkpoint restores the busy timeout', async () => {
  const { db } = await openSqlite()
  const timeout = (): unknown => db.sqlite.prepare('PRAGMA busy_timeout').get()?.['timeout']
  const before = timeout()
  const [full] = FAULTS.filter(({ name }) => name === 'ENOSPC')
  if (full === undefined) throw new Error('a disk can be full')
  new FaultySql(db).arm(1, full)
  expect(() => db.checkpoint()).toThrow('ENOSPC')
  expect([before, timeout()]).toEqual([5000, 5000])
})

test('[W1] a batch that fails partway appends nothing', async () => {
  const { store, plan, person, db } = await openSqlite()
  const [id, member] = [await plan(), await person('member')]
  db.sqlite.exec(
    "CREATE TRIGGER full BEFORE INSERT ON log WHEN NEW.seq = 3 BEGIN SELECT RAISE(ROLLBACK, 'database or disk is full'); END",
  )
  const rows = [1, 2].map(() => ({ ...member, update: Uint8Array.of(0, 0), clients: [] }))
  await expect(store.forRelay.append([{ plan: id, base: 1, rows }], NOW)).rejects.toThrow(/full/)
  expect((await store.forRelay.load(id)).seq).toBe(1)
  db.sqlite.exec('DROP TRIGGER full')
  expect(await store.forRelay.append([{ plan: id, base: 1, rows }], NOW)).toEqual([
    { kind: 'appended', seq: 3 },
  ])
})

test.each([
  "UPDATE members SET role = 'reader'",
  'UPDATE members SET removed_at = 1',
  "UPDATE plans SET stage = 'ballot'",
  'UPDATE plans SET deleted_at = 1',
  'UPDATE sessions SET expires = 1',
  'DELETE FROM sessions',
  'UPDATE api_tokens SET revoked_at = 1',
  'DELETE FROM token_plans',
])('[W6][H3][H8] the access change counter moves when another process runs: %s', async (sql) => {
  const { store, folder, plan, person } = await openSqlite()
  const [id, { user }] = [await plan(), await person('member')]
  const other = new SqliteConnection(folder)
  onTestFinished(() => other.close())
  other.run(
    "INSERT INTO api_tokens VALUES ('t', 'h', ?, (SELECT committee FROM plans), 'member', 1, NULL)",
    user,
  )
  other.run("INSERT INTO token_plans VALUES ('t', ?)", id)
  const before = await store.forRelay.changes()
  other.run(sql)
  expect(await store.forRelay.changes()).not.toBe(before)
})

test('[W6] updates, snapshots, new members and new plans leave the access change counter alone', async () => {
  const { store, plan, person } = await openSqlite()
  const [id, member] = [await plan(), await person('member')]
  const before = await store.forRelay.changes()
  const update = Y.encodeStateAsUpdate((await store.texts.load(id)).doc)
  await store.forRelay.append([{ plan: id, base: 1, rows: [{ ...member, update, clients: [1] }] }], NOW)
  await store.texts.saveSnapshot(id, 2, packSnapshot((await store.texts.load(id)).doc), NOW)
  await person('delegate')
  await plan()
  expect(await store.forRelay.changes()).toBe(before)
})

test('[W10] a snapshot replaces the previous one and changes no text, log row or author', async () => {
  const { store, plan, person, db } = await openSqlite()
  const [id, member] = [await plan(), await person('member')]
  const doc = new Y.Doc()
  for (const update of updatesOf(await store.forRelay.load(id))) Y.applyUpdate(doc, update)
  const texts: string[] = ['', JSON.stringify(doc.toJSON())]
  for (let seq = 1; seq <= 12; seq++) {
    const before = Y.encodeStateVector(doc)
    doc.getXmlFragment('body').insert(0, [new Y.XmlText(`第${seq}段`)])
    const rows = [{ ...member, update: Y.encodeStateAsUpdate(doc, before), clients: [] }]
    await store.forRelay.append([{ plan: id, base: seq, rows }], NOW)
    texts.push(doc.getXmlFragment('body').toJSON())
    if (seq % 3 === 0) {
      const now = (await store.texts.load(id)).doc
      // Every other snapshot uses the old uncompressed format.
      const state = seq % 2 === 0 ? packSnapshot(now) : Y.encodeStateAsUpdate(now)
      // At 09:00, 09:25, 09:50 and 10:15.
      await store.texts.saveSnapshot(id, seq + 1, state, NOW + (seq / 3 - 1) * 25 * 60_000)
    }
  }
  for (let seq = 2; seq <= 13; seq++)
    expect((await store.texts.load(id, seq)).doc.getXmlFragment('body').toJSON()).toBe(texts[seq])
  const last = await store.forRelay.load(id)
  expect(last.tail).toEqual([])
  const state = last.snapshot?.state() ?? new Uint8Array()
  expect(last.snapshot?.vector).toEqual(Y.encodeStateVectorFromUpdate(state))
  const upto = db.sqlite.prepare('SELECT upto FROM snapshots ORDER BY upto').all()
  expect(upto.map((row) => row['upto'])).toEqual([13])
  const authors = db.sqlite.prepare('SELECT count(*) AS n FROM log WHERE plan = ? AND author = ?')
  expect(authors.get(id, member.user)?.['n']).toBe(12)
})
