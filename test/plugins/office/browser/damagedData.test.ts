import { globSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { SCHOOL_YEAR } from '../../../fixtures/plans.ts'
import { expectAccessible } from '../../../harness/axe.ts'
import { PHONE } from '../../../harness/device.ts'
import { fullStack } from '../../../harness/fullStack.ts'
import { beside, startTestServer } from '../../../harness/testServer.ts'
import { Dialog } from '../../../pages/dialogs.ts'
import { EntryPage } from '../../../pages/entry.ts'
import { BackupList } from '../../../pages/restore.ts'

const { newDevice } = await fullStack()

test('[soak][O3] damaged data is reported and still saved, and its copy brings the plan back after the database is lost', async () => {
  const { server, chair } = await startTestServer({ GONGNI_BACKUP_KEEP: '2' })
  onTestFinished(() => server.remove())
  await chair.createPlan(SCHOOL_YEAR)
  await server.stop()
  await beside(server, (db) => db.run('UPDATE log SET sum = sum + 1'))
  await server.start()
  await expect.poll(async () => (await chair.request('GET', '/server')).text()).toContain('unverifiedAt')
  const phone = await newDevice(chair)
  await phone.page.setViewportSize(PHONE)
  await phone.goto('/')
  const screen = new BackupList(phone.page)
  await screen.shows(/数据里发现损坏.*未通过检查/u)

  await phone.page.goto('about:blank')
  await server.stop()
  for (const file of globSync(join(server.data, 'gongni.sqlite*'))) rmSync(file)
  await server.start()
  await phone.goto(`/start#${server.startToken}`)
  await screen.shows('未通过检查的备份（1 份）')
  expect(await screen.overflow()).toBe(0)
  await screen.item('unverified-').click('恢复…')
  const dialog = new Dialog(phone.page)
  await dialog.shows('损坏会一同恢复')
  await expectAccessible(dialog)
  await dialog.click('连同损坏一起恢复')
  await new EntryPage(phone.page).continueAs('周主席')
  await screen.shows('青杨路小学工会2026年工作计划')
})
