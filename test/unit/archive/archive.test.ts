import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { ARCHIVED, EXCLUDED, TABLE_NAMES } from '../../../server/store/archive/archivedTables.ts'
import { SqliteConnection } from '../../../server/store/sqlite/connection.ts'
import { CommitteeId } from '#shared/plan/ids.ts'
import { archiveApi } from '#shared/wire/routes/archive.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { listen } from '../committees/listen.ts'
import { addAffiliate, createTenant, FIELDS, MARKER } from '../committees/tenant.ts'
import { TestApp, newId, type Visitor } from '../../harness/testApp.ts'
import { archiveOf, importInto } from './archive.ts'

const fixture = (path: string): Buffer => readFileSync(join(import.meta.dirname, '../../fixtures', path))
const linesOf = (archive: Uint8Array): string[] => gunzipSync(archive).toString().split('\n').slice(0, -1)
const line = (table: string, row: object): string => JSON.stringify({ table, row })
const exportOf = async (chair: Visitor) => archiveOf(chair.app.folder, (await chair.me()).committee.id)
const requestLink = async (chair: Visitor): Promise<string> =>
  (await chair.send('POST', '/archives')).as(archiveApi.createLink.response).path

test('every table and column is archived or excluded in archivedTables.ts', () => {
  const { db } = new TestApp()
  const names = (sql: string) => new Set(db.all(sql).map(({ name }) => name))
  expect(new Set([...TABLE_NAMES, ...Object.keys(EXCLUDED)])).toEqual(
    names("SELECT name FROM sqlite_master WHERE type = 'table'"),
  )
  for (const [table, { row, ids }] of Object.entries(ARCHIVED)) {
    const rebuilt = table === 'log' ? ['row', 'before'] : []
    expect(new Set([...Object.keys(row.shape), ...rebuilt]), table).toEqual(
      names(`PRAGMA table_info(${table})`),
    )
    for (const { from } of db.all(`PRAGMA foreign_key_list(${table})`))
      expect(Object.keys(ids), table).toContain(from)
  }
})

test('the chair downloads nothing of other committees, no credential and no private key', async () => {
  const app = new TestApp()
  const [own, other] = [await createTenant(app, '本校'), await createTenant(app, MARKER)]
  const response = await fetch((await listen(app)) + (await requestLink(own.chair)))
  const text = gunzipSync(await response.arrayBuffer()).toString()
  for (const id of [...own.plans, own.ids['user'], own.ids['hash']]) expect(text).toContain(id)
  const hashes = app.db
    .all('SELECT hash FROM sessions UNION SELECT hash FROM invites')
    .map(({ hash }) => hash)
  const key = (await app.store.meta.signingKey())?.split('\n')[1]
  for (const secret of [MARKER, ...other.plans, ...Object.values(other.ids), ...hashes, key])
    expect(text).not.toContain(secret)
})

test('only the chair gets a link; it expires after ten minutes or on demotion', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  const status = async (path: string) => (await app.hono.request(path, { method: 'HEAD' }, {})).status
  expect((await member.send('POST', '/archives')).said).toBe('403 not-allowed')
  const word = (await chair.send('POST', `/plans/${plan}/downloads`, { format: 'docx' })).as(
    archiveApi.createLink.response,
  )
  expect(await status(word.path.replace('downloads', 'archives'))).toBe(404)
  const old = await requestLink(chair)
  app.clock += 600_000
  const fresh = await requestLink(chair)
  expect([await status(old), await status(fresh)]).toEqual([404, 200])
  const { committee, user } = await chair.me()
  await app.store.members.setRole(committee.id, user.id, 'member')
  expect(await status(fresh)).toBe(404)
})

test('a failed export breaks the download', async () => {
  const app = new TestApp()
  const { chair } = await createTenant(app, '本校')
  app.db.run("UPDATE frozen_texts SET seal = '{'")
  const url = (await listen(app)) + (await requestLink(chair))
  await expect(fetch(url).then((response) => response.bytes())).rejects.toThrow(TypeError)
  expect(app.faults).toHaveLength(1)
})

test('a bad archive is refused and changes nothing', async () => {
  const target = new TestApp()
  const [own, other] = [await createTenant(new TestApp(), '本校'), await createTenant(target, MARKER)]
  const good = await exportOf(own.chair)
  const [header = '', ...rows] = linesOf(good).slice(0, -1)
  const pack = (lines: string[], first = header, end = lines.length) =>
    gzipSync([first, ...lines, `{"end":${end}}\n`].join('\n'))
  const add = (table: string, row: object, ...more: string[]) => pack([...rows, line(table, row), ...more])
  const change = (table: string, values: object) =>
    pack(
      rows.map((text) =>
        text.startsWith(`{"table":"${table}"`) ? line(table, { ...JSON.parse(text).row, ...values }) : text,
      ),
    )
  const replace = (from: string | RegExp, to: string) => pack(rows.map((text) => text.replace(from, to)))
  const [plan] = own.plans
  const [victim = {}] = target.db.all('SELECT * FROM users WHERE id = ?', String(other.ids['user']))
  const twin = await new TestApp().chair()
  await twin.send('POST', '/plans', { id: other.plans[0], first: FIELDS['first'] })

  const cases: [Uint8Array, problem: string, detail: string][] = [
    [new Uint8Array(), 'not-an-archive', ''],
    [Buffer.from('工作计划'), 'not-an-archive', ''],
    [pack(rows, header.replace('"version":2', '"version":3')), 'newer', 'format 3'],
    [pack(rows, header.replace(/"schema":\d+/, '"schema":999')), 'newer', 'schema 999'],
    [good.subarray(0, -1), 'damaged', 'end of file'],
    [pack(rows.slice(1), header, rows.length), 'damaged', 'missing'],
    [pack([]), 'damaged', 'no committee'],
    [add('meta', { key: 'signing-key', value: '' }), 'damaged', 'not a valid row'],
    [change('members', { role: 'chair' }), 'damaged', 'another role'],
    [change('log', { at: 1 }), 'damaged', 'checksum'],
    [change('files', { type: 'png' }), 'damaged', 'wrong type'],
    [change('frozen_texts', { canonical: '{}' }), 'damaged', 'fingerprint'],
    [replace(/(?<=signature\\":\\")\w{8}/, '00000000'), 'damaged', 'the seal'],
    [change('plans', { amends: plan, deleted_at: 1 }), 'damaged', 'cycle'],
    [change('members', { committee: other.ids['committee'] }), 'damaged', 'outside'],
    [change('plans', { summarises: other.plans[1] }), 'damaged', 'outside'],
    [change('versions', { writers: JSON.stringify([victim['id']]) }), 'damaged', 'outside'],
    [replace(`plan:${plan}`, `plan:${other.plans[0]}`), 'damaged', 'outside'],
    [add('plan_shares', { plan: other.plans[0], user: own.ids['user'] }), 'damaged', 'outside'],
    [add('plan_files', { plan, hash: other.ids['hash'] }), 'damaged', 'outside'],
    [add('users', victim, line('plan_shares', { plan, user: victim['id'] })), 'collision', 'user'],
    [add('users', { ...victim, name: newId() }), 'collision', 'user'],
    [await exportOf(twin), 'collision', 'plan'],
    [await exportOf(other.chair), 'exists', ''],
  ]
  const counts = () => TABLE_NAMES.map((table) => target.db.all(`SELECT count(*) FROM ${table}`))
  const before = counts()
  for (const [index, [bytes, problem, detail]] of cases.entries())
    await expect(importInto(target.folder, bytes), `case ${index}`).rejects.toMatchObject({
      problem,
      message: expect.stringContaining(detail),
    })
  target.db.run("CREATE TRIGGER fail BEFORE INSERT ON heads BEGIN SELECT RAISE(ABORT, 'disk full'); END")
  await expect(importInto(target.folder, good)).rejects.toThrow('disk full')
  expect(counts()).toEqual(before)
  target.db.run('DROP TRIGGER fail')
  await importInto(target.folder, pack(rows))
  expect(await target.store.verify()).toMatchObject({ plans: own.plans.length + other.plans.length })
})

test('a federation and a committee that it scored import in either order', async () => {
  const app = new TestApp()
  const federation = await createTenant(app, '区')
  await addAffiliate(federation)
  const { chair, ids } = federation
  const scores = [{ row: ids['row'], value: 1 }]
  expect(
    (await chair.send('PATCH', `/federation/submissions/${ids['submission']}/scores`, { scores })).said,
  ).toBe('200')
  const archives = [await exportOf(chair), await archiveOf(app.folder, CommitteeId.parse(ids['affiliate']))]
  for (const order of [archives, archives.toReversed()]) {
    const target = new TestApp()
    for (const archive of order) await importInto(target.folder, archive)
    expect(await target.store.verify()).toMatchObject({ plans: federation.plans.length + 1 })
  }
})

test('data from the first release imports with every row', async () => {
  const folder = tempFolder()
  writeFileSync(join(folder, 'gongni.sqlite'), gunzipSync(fixture('released/38e9a3d/gongni.sqlite.gz')))
  const [source, target] = [new SqliteConnection(folder), new TestApp()]
  onTestFinished(() => source.close())
  const committee = CommitteeId.parse(source.all('SELECT id FROM committees')[0]?.['id'])
  await importInto(target.folder, await archiveOf(folder, committee))
  for (const table of [...TABLE_NAMES, 'heads'])
    expect(target.db.all(`SELECT * FROM ${table}`), table).toEqual(
      expect.arrayContaining(source.all(`SELECT * FROM ${table}`)),
    )
})

test('a stored archive of format 1 still imports', async () => {
  const { folder, store } = new TestApp()
  expect((await importInto(folder, fixture('archives/version1.gongni'))).keys).toHaveLength(1)
  expect(await store.verify()).toMatchObject({ plans: 1 })
})
