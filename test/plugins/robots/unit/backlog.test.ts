import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { expect, test } from 'vitest'
import { RobotSender } from '../../../../server/plugins/robots/robotSender.ts'
import { writeBackup } from '../../../../server/store/backup/backup.ts'
import { restoreBackup } from '../../../../server/store/backup/restore.ts'
import { databaseFile } from '../../../../server/store/sqlite/connection.ts'
import { ROBOT_SECRET, ROBOT_TOKEN } from '../../../harness/mockRobot.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { TestApp } from '../../../harness/testApp.ts'
import { archiveOf } from '../../../unit/archive/archive.ts'
import { beijing, openOffice, URL } from './office.ts'

const done = (): Promise<void> => Promise.resolve()

test('[O7] a restored backup repeats nothing, and still posts what comes due later', async () => {
  const { app, robot, plan, consult, runUntil } = await openOffice()
  await consult(plan, '01-15')
  const [backup, folder] = [join(tempFolder(), 'backup.sqlite'), tempFolder()]
  await writeBackup(app.folder, backup)
  expect(await runUntil('01-09 12:00')).toHaveLength(1)

  await restoreBackup(backup, folder, app.clock, { confirm: done, amend: done })
  const restored = new TestApp(URL, readFileSync(databaseFile(folder)))
  restored.deps.robotOrigins = [robot.origin]
  const sender = new RobotSender(restored.deps, { delayMs: 0, isCluster: false })
  for (const time of ['01-09 12:01', '01-15 09:00']) {
    restored.clock = beijing(time)
    await sender.run()
  }
  expect(robot.texts).toEqual([expect.stringContaining('即将截止')])
})

test('[O7] an archive holds nothing of the robot', async () => {
  const { app, chair } = await openOffice('dingtalk')
  const archive = gunzipSync(await archiveOf(app.folder, (await chair.me()).committee.id)).toString()
  expect(archive).toContain('青杨路小学工会')
  expect(archive).not.toMatch(new RegExp(`${ROBOT_TOKEN}|${ROBOT_SECRET}`))
})
