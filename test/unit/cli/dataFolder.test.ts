/** What commands do with a data folder that is old or holds the wrong file, and with a folder of backups. */
import { globSync, mkdirSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { DatabaseSync } from 'node:sqlite'
import { expect, test } from 'vitest'
import { committee } from '../../../server/cli/committee.ts'
import { restore } from '../../../server/cli/restore.ts'
import { verifyLog } from '../../../server/cli/verifyLog.ts'
import { dailyAt } from '../../../server/store/backup/dailyList.ts'
import { writeDaily } from '../../../server/store/backup/writeDaily.ts'
import { databaseFile } from '../../../server/store/sqlite/connection.ts'
import { lockForServer } from '../../../server/store/sqlite/folderLock.ts'
import { SCHEMA, schemaVersion } from '../../../server/store/sqlite/migrate.ts'
import { addPhoto, holds } from '../../harness/backups.ts'
import { releasedFile, releasedPath } from '../../harness/released.ts'
import { runCommand } from '../../harness/runCommand.ts'
import { tempFolder } from '../../harness/tempFolder.ts'
import { TestApp } from '../../harness/testApp.ts'

const DAY = 86_400_000

function schemaOf(file: string): number {
  using sqlite = new DatabaseSync(file)
  return schemaVersion(sqlite)
}

const backUp = (app: TestApp, directory: string, day = 0) =>
  writeDaily({ data: app.folder, directory, keep: 3, at: app.clock + day * DAY, mayClaim: true })

function copyOf(app: TestApp, data = tempFolder()): string {
  writeFileSync(databaseFile(data), app.snapshot())
  return data
}

test.each([
  ['verify-log', verifyLog, []],
  ['committee list', committee, ['list']],
  ['committee import', committee, ['import', releasedPath('14b10f7', 'committee.gongni')]],
])('[O5] %s backs up before it migrates, and never migrates under a server', async (_, command, words) => {
  const data = tempFolder()
  writeFileSync(databaseFile(data), releasedFile('38e9a3d', 'gongni.sqlite'))
  const run = () => runCommand(command, ...words, '--data', data)
  const stopServer = lockForServer(data)
  expect(await run()).toMatchObject({ code: 1, err: expect.stringContaining('请先停止') })
  expect(schemaOf(databaseFile(data))).toBe(10)
  stopServer()
  expect(await run()).toMatchObject({ code: 0 })
  const files = [...globSync(join(data, 'backups/*')), databaseFile(data)]
  expect(files.map((file) => schemaOf(file))).toEqual([10, SCHEMA])
})

test('[O3] a thin daily backup renamed to gongni.sqlite is refused, and restores whole', async () => {
  const app = new TestApp()
  const { bytes } = await addPhoto(app.store, await (await app.chair()).plan())
  const data = tempFolder()
  for (const day of [0, 1]) await backUp(app, join(data, 'backups'), day)
  const file = databaseFile(data)
  renameSync(join(data, 'backups', dailyAt(app.clock).name), file)
  expect(await runCommand(committee, 'list', '--data', data)).toMatchObject({
    code: 1,
    err: expect.stringContaining(`gongni restore "${file}"`),
  })
  expect(await runCommand(restore, file, '--data', data)).toMatchObject({ code: 0 })
  expect(holds(file, bytes)).toBe(true)
})

test('restoring a folder takes its newest backup, and does not choose between installations', async () => {
  const [app, other, stick] = [new TestApp(), new TestApp(), tempFolder()]
  const run = () => runCommand(restore, stick, '--data', tempFolder())
  mkdirSync(join(stick, 'photos'))
  expect(await run()).toMatchObject({ code: 1, err: expect.stringContaining('没有找到备份') })
  await Promise.all([app.chair(), other.chair()])
  for (const day of [0, 1]) await backUp(app, join(stick, '共拟备份'), day)
  expect(await run()).toMatchObject({ code: 0, out: expect.stringContaining(dailyAt(app.clock + DAY).name) })
  await backUp(other, join(stick, '共拟备份'), 2)
  expect(await run()).toMatchObject({ code: 1, err: expect.stringMatching(/几套.*\n.*gongni-.*\n.*daily-/) })
})

test('[O3] a restore lists a later plan and another installation’s committee', async () => {
  const [app, other, stick] = [new TestApp(), new TestApp(), tempFolder()]
  const chair = await app.chair()
  await backUp(app, stick)
  const undoneIn = async (current: TestApp) =>
    (await runCommand(restore, stick, '--data', copyOf(current))).out
  expect(await undoneIn(app)).not.toContain('恢复这份备份后')

  const plan = await chair.plan()
  const undone = await undoneIn(app)
  expect(undone).toMatch(new RegExp(`新建的文档不在备份里.*${plan}`))
  await other.chair()
  expect(await undoneIn(other)).toContain('备份里没有这个工会')
})
