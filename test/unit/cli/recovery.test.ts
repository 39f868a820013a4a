import * as fs from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { PassThrough } from 'node:stream'
import { afterEach, expect, test, vi } from 'vitest'
import { backup } from '../../../server/cli/backup.ts'
import { committee as committeeCommand } from '../../../server/cli/committee.ts'
import { confirmRestore } from '../../../server/cli/confirmRestore.ts'
import { restore } from '../../../server/cli/restore.ts'
import { connectStore } from '../../../server/store/open.ts'
import { committeeScope } from '../../../server/store/record/journal.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { schemaVersion } from '../../../server/store/sqlite/migrate.ts'
import { ServerStatus } from '#shared/wire/routes/server.ts'
import { adopt } from '../../harness/adoption.ts'
import { addPhoto, damage } from '../../harness/backups.ts'
import { describeEngines } from '../../harness/engines.ts'
import { runSql } from '../../harness/postgres.ts'
import { releasedFile } from '../../harness/released.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

vi.mock('node:fs', async (original) => ({ ...(await original<typeof fs>()) }))
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
})

const REMARK = 'a private remark'

async function setUp(url = '') {
  vi.stubEnv('DATABASE_URL', url)
  const app = new TestApp(undefined, undefined, url)
  const chair = await app.chair()
  const member = await app.join(chair, 'member', '李文')
  const plan = await chair.plan('2026年工会工作计划\n一、工作目标\n1、全年新建兴趣小组6个。\n')
  const comment = await member.comment(plan, REMARK)
  const folder = tempFolder()
  const file = join(folder, 'backup')
  const backUp = () => runCommand(backup, file, '--data', app.folder)
  return { app, chair, member, plan, comment, folder, file, backUp }
}

async function signingKeyAt(location: string): Promise<string | null> {
  const store = await connectStore(location)
  return store.meta.signingKey().finally(store.maintenance.close)
}

const backupFor = async (person: Visitor) => (await person.send('GET', '/server')).as(ServerStatus).backup

describeEngines((databaseUrl) => {
  test('[O3] a backup checks for room and for damage, and leaves nothing behind', async () => {
    const url = await databaseUrl()
    const { app, folder, backUp } = await setUp(url)
    const full = Object.assign(fs.statfsSync(folder), { bavail: 10, bsize: 4096 })
    vi.spyOn(fs, 'statfsSync').mockReturnValueOnce(full)
    expect(await backUp()).toMatchObject({ code: 1, err: expect.stringContaining('磁盘空间不足') })
    expect(fs.readdirSync(folder)).toEqual([])
    const change = "UPDATE journal SET body = replace(body, 'private', 'privatf')"
    if (url === '') app.db.run(change)
    else await runSql(url, change)
    expect(await backUp()).toMatchObject({ code: 1, err: expect.stringMatching(/损坏.*journal/) })
    expect(fs.readdirSync(folder)).toEqual([])
  })

  test('[O3] a restore refuses one damaged byte, and brings back the key that existed from setup', async () => {
    const { app, plan, file, backUp } = await setUp(await databaseUrl())
    const { bytes } = await addPhoto(app.store, plan)
    await backUp()
    const [url, data] = [await databaseUrl(), tempFolder()]
    vi.stubEnv('DATABASE_URL', url)
    for (const content of [bytes, Buffer.from(REMARK)]) {
      fs.copyFileSync(file, `${file}-damaged`)
      damage(`${file}-damaged`, content)
      const refused = await runCommand(restore, `${file}-damaged`, '--data', data)
      expect(refused).toMatchObject({ code: 1, err: expect.stringContaining('不是完好的备份') })
    }
    expect(await runCommand(restore, file, '--data', data)).toMatchObject({ code: 0 })
    expect(await app.store.meta.signingKey()).toContain('PRIVATE KEY')
    expect(await signingKeyAt(url || data)).toBe(await app.store.meta.signingKey())
  })

  test('the chair and /metrics see the age of the last good backup', async () => {
    const { app, chair, member, backUp } = await setUp(await databaseUrl())
    const metrics = () => app.ops.metrics.registry.getSingleMetricAsString('gongni_backup_age_seconds')
    expect(await metrics()).toMatch(/ \+Inf$/)
    vi.spyOn(Date, 'now').mockReturnValue(app.clock)
    await backUp()
    expect(await backupFor(chair)).toMatchObject({ lastGoodAt: app.clock, isOverdue: false })
    app.clock += 4 * 86_400_000
    expect(await backupFor(chair)).toMatchObject({ isOverdue: true })
    expect(await metrics()).toMatch(/ 345600$/)
    expect(await backupFor(member)).toBeUndefined()
  })

  test('[H4] the operator appoints a chair, and the record says who did', async () => {
    const { app, chair, member } = await setUp(await databaseUrl())
    const run = (...args: string[]) => runCommand(committeeCommand, ...args, '--data', app.folder)
    expect(await run('chair', '李雯')).toMatchObject({ code: 1, err: expect.stringMatching(/--new.*李文/) })
    expect(await run('chair', '李 文')).toMatchObject({
      code: 0,
      out: expect.not.stringContaining('/login#'),
    })
    await run('chair', '李文')
    expect(await run('chair', '周明', '--new')).toMatchObject({
      code: 0,
      out: expect.stringContaining('/login#'),
    })
    const { user, committee } = await chair.me()
    const acts = (await app.store.journal.all(committeeScope(committee.id), ['role', 'joined'])).slice(1)
    expect(acts.map(({ body }) => body)).toMatchObject([
      { kind: 'role', role: 'chair', byOperator: true },
      { kind: 'joined', name: '周明', role: 'chair', byOperator: true },
    ])
    for (const { author } of acts) expect(await app.store.members.find(committee.id, author)).toBeNull()
    expect((await member.send('DELETE', `/members/${user.id}`)).said).toBe('200')
    expect(await app.store.verify()).not.toHaveProperty('corruption')
  })
})

test('[O3] a restore lists the adoptions that it undoes, and keeps the key', async () => {
  const { app, chair, member, plan, comment, file, backUp } = await setUp()
  await backUp()
  {
    // As in a backup of an earlier version.
    using sqlite = new DatabaseSync(file)
    sqlite.exec("DELETE FROM meta WHERE key = 'signing-key'")
  }
  await member.event(plan, { kind: 'erase', event: comment })
  await adopt(chair, plan)
  await chair.send('DELETE', `/members/${(await member.me()).user.id}`)
  const data = tempFolder()
  fs.writeFileSync(databaseFile(data), app.snapshot())
  const { code, out } = await runCommand(restore, file, '--data', data)
  expect(code).toBe(0)
  expect(out.split('\n').slice(1, -3)).toEqual([
    expect.stringMatching(`2026-01-0. 通过的计划.*2026年工会工作计划 /plan/${plan}`),
  ])
  expect(out).not.toContain(REMARK)
  expect(await signingKeyAt(data)).toBe(await app.store.meta.signingKey())
})

test('[O5] a backup of an earlier version’s data is verified without migrating either', async () => {
  const [data, folder] = [tempFolder(), tempFolder()]
  const file = join(folder, 'backup')
  fs.writeFileSync(databaseFile(data), releasedFile('14b10f7', 'gongni.sqlite'))
  expect(await runCommand(backup, file, '--data', data)).toMatchObject({ code: 0 })
  expect(fs.readdirSync(folder)).toEqual(['backup'])
  for (const path of [file, databaseFile(data)]) {
    using sqlite = new DatabaseSync(path)
    expect(schemaVersion(sqlite)).toBe(17)
  }
})

test.each([
  ['y\n', true],
  ['\n', false],
  ['', false],
])('on a terminal, the answer %j restores: %s', async (answer, isRestored) => {
  vi.spyOn(console, 'log').mockReturnValue()
  const input = Object.assign(new PassThrough().end(answer), { isTTY: true })
  const undone = [{ kind: 'adoption', committee: '工会', subject: '计划', at: 0 }] as const
  const [result] = await Promise.allSettled([confirmRestore(undone, { input, output: new PassThrough() })])
  expect(result.status === 'fulfilled').toBe(isRestored)
})
