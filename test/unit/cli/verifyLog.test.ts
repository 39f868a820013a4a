import { expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { verifyLog } from '../../../server/cli/verifyLog.ts'
import { materializeVersions } from '../../../server/store/history/materialize.ts'
import { packSnapshot } from '../../../server/store/text/snapshot.ts'
import { UserId } from '#shared/plan/ids.ts'
import { TestApp } from '../../harness/testApp.ts'

async function verify(app: TestApp): Promise<{ code: number; output: string }> {
  const lines: string[] = []
  const capture = (line: unknown): void => void lines.push(String(line))
  const spies = (['log', 'error'] as const).map((method) =>
    vi.spyOn(console, method).mockImplementation(capture),
  )
  try {
    return { code: await verifyLog(['--data', app.folder]), output: lines.join('\n') }
  } finally {
    for (const spy of spies) spy.mockRestore()
  }
}

/** A committee with six updates, a snapshot, a version, events, a role change and a removed member. */
async function populate() {
  const app = new TestApp()
  const { chair, member, delegate, plan } = await app.committee()
  await delegate.comment(plan, '写清楚负责人')
  await chair.event(plan, { kind: 'stage', stage: 'consultation' })
  await chair.send('PATCH', `/members/${(await member.me()).user.id}`, { role: 'chair' })
  await chair.send('DELETE', `/members/${(await delegate.me()).user.id}`)
  const session = await app.store.sessions.find(chair.cookie.slice('gongni='.length), app.clock)
  if (session === null) throw new Error('the chair has no session')
  const { store } = app
  const { doc } = await app.store.texts.load(plan)
  for (let base = 1; base < 6; base++) {
    const before = Y.encodeStateVector(doc)
    doc.getXmlFragment('body').insert(0, [new Y.XmlText(`第${base}段`)])
    const update = Y.encodeStateAsUpdate(doc, before)
    const row = {
      user: UserId.parse(session.user),
      session: session.session,
      update,
      clients: [doc.clientID],
    }
    await store.forRelay.append([{ plan, base, rows: [row] }], app.clock)
    if (base === 3) await app.store.texts.saveSnapshot(plan, 4, packSnapshot(doc), app.clock)
  }
  doc.destroy()
  const author = UserId.parse(session.user)
  await app.store.versions.save(plan, 3, { kind: 'named', name: '初稿', author })
  await materializeVersions(app.store, plan, app.clock)
  return { database: app.snapshot(), plan }
}

let template: ReturnType<typeof populate> | undefined

async function populatedApp() {
  const { database, plan } = await (template ??= populate())
  return { app: new TestApp(undefined, database), plan }
}

test('[O4] intact data passes, with counts of plans, updates and events', async () => {
  const { app } = await populatedApp()
  expect(await verify(app)).toEqual({
    code: 0,
    output: expect.stringMatching(/sound: 1 plans, 6 updates, \d+ events/),
  })
})

const FLIP_BODY = (table: string, column: string, where: string): string =>
  `UPDATE ${table} SET ${column} = CAST(substr(${column}, 1, length(${column}) - 8) || x'7f' ||
   substr(${column}, length(${column}) - 6) AS BLOB) WHERE ${where}`

test.each([
  [
    'a corrupt update',
    FLIP_BODY('log', 'body', 'seq = 3'),
    /log \(plan .*, seq 3\): it differs from its checksum/,
  ],
  [
    'a corrupt legacy update without a checksum',
    `UPDATE log SET sum = NULL; UPDATE log SET body = x'0001' WHERE seq = 5`,
    /log \(plan .*, seq 5\)|client_ids/,
  ],
  [
    'a changed update author',
    "UPDATE log SET author = '!' || substr(author, 2) WHERE seq = 2",
    /log \(plan .*, seq 2\)/,
  ],
  ['a missing update', 'DELETE FROM log WHERE seq = 4', /log \(plan .*, seq 4\): the row is missing/],
  [
    'a wrong link to the previous update',
    'UPDATE log SET before = 1 WHERE seq = 5',
    /log \(plan .*, seq 5\): it names another/,
  ],
  ['a wrong head pointer', 'UPDATE heads SET row = row - 1', /heads \(plan .*, seq 6\): it names another/],
  ['a missing head pointer', 'DELETE FROM heads', /heads \(plan .*, seq 6\): the row is missing/],
  ['an emptied update', 'UPDATE log SET body = NULL WHERE seq = 6', /log \(plan .*, seq 6\)/],
  [
    'a corrupt snapshot',
    FLIP_BODY('snapshots', 'state', 'true'),
    /snapshots \(plan .*, upto 4\): it differs/,
  ],
  [
    'a corrupt legacy snapshot without a checksum',
    `UPDATE snapshots SET sum = NULL; ${FLIP_BODY('snapshots', 'state', 'true')}`,
    /snapshots \(plan .*, upto 4\): its state cannot be decoded/,
  ],
  [
    'a snapshot at the wrong position',
    'UPDATE snapshots SET sum = NULL, upto = 5',
    /snapshots \(plan .*, upto 5\): it is not what/,
  ],
  ['a corrupt version', FLIP_BODY('versions', 'state', 'true'), /versions \(plan .*, upto 3\): it differs/],
  [
    'a corrupt legacy version without a checksum',
    `UPDATE versions SET sum = NULL; ${FLIP_BODY('versions', 'state', 'true')}`,
    /versions \(plan .*, upto 3\): its state cannot be decoded/,
  ],
  ['a changed version name', "UPDATE versions SET name = '终稿'", /versions \(plan .*, upto 3\): it differs/],
  [
    'changed version writers',
    "UPDATE versions SET writers = '[]'",
    /versions \(plan .*, upto 3\): it differs/,
  ],
  [
    'a version at the wrong position',
    'UPDATE versions SET sum = NULL, upto = 5',
    /versions \(plan .*, upto 5\): it is not what/,
  ],
  [
    'a version past the end of the log',
    'UPDATE versions SET sum = NULL, upto = 55',
    /versions \(plan .*, upto 55\): it is of no position/,
  ],
  [
    'a changed Yjs client id',
    'UPDATE client_ids SET client = client + 1 WHERE client = (SELECT min(client) FROM client_ids)',
    /client_ids/,
  ],
  ['a changed Yjs client owner', "UPDATE client_ids SET user = '!' || substr(user, 2)", /client_ids/],
  ['a changed plan id', "UPDATE plans SET id = '!' || substr(id, 2)", /plans|log/],
  [
    'a changed plan stage',
    "UPDATE plans SET stage = 'ballot'",
    /plans \(id .*\): the record tells another stage/,
  ],
  [
    'a changed comment',
    "UPDATE journal SET body = replace(body, '负责人', '负责入')",
    /journal \(plan:.*, seq 1\)/,
  ],
  ['a changed event time', 'UPDATE journal SET at = at + 1 WHERE seq = 2', /journal \(committee:.*, seq 2\)/],
  [
    'a changed event hash',
    "UPDATE journal SET hash = '!' || substr(hash, 2) WHERE seq = 3",
    /journal \(.*, seq 3\)/,
  ],
  ['a missing event', 'DELETE FROM journal WHERE seq = 2', /journal \(.*, seq 2\)/],
  [
    'a changed role',
    "UPDATE members SET role = 'chair' WHERE role = 'reader'",
    /members \(user .*\): the record tells another role/,
  ],
  ['a reverted removal', 'UPDATE members SET removed_at = NULL', /members/],
  [
    'a changed user name',
    "UPDATE users SET name = '李问' WHERE name = '李文'",
    /users \(id .*\): the record tells another name/,
  ],
])('[O4] detects %s and names the row', async (_what, sql, message) => {
  const { app } = await populatedApp()
  app.db.sqlite.exec('PRAGMA foreign_keys=OFF')
  app.db.sqlite.exec(sql)
  const { code, output } = await verify(app)
  expect([code, output]).toEqual([1, expect.stringMatching(message)])
  expect(output.split('\n')).toHaveLength(1)
})

test('[O4] detects a truncated update log', async () => {
  const { app, plan } = await populatedApp()
  app.db.run('DELETE FROM log WHERE plan = ? AND seq = 6', plan)
  expect(await verify(app)).toEqual({
    code: 1,
    output: expect.stringMatching(/log \(plan .*, seq 6\): the row is missing/),
  })
})
