import { expect, onTestFinished, test } from 'vitest'
import { STORES } from '../../client/sync/holdings/stores.ts'
import { LoginMade } from '#shared/wire/api.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { adopt } from '../harness/adoption.ts'
import { expectAccessible } from '../harness/axe.ts'
import { databasesOf, expectRegistered, storedFor, storeOf } from '../harness/databases.ts'
import { Device } from '../harness/device.ts'
import { OfficeServer, primed, shiftClock, startBrowser } from '../harness/office.ts'
import { Proxy } from '../harness/proxy.ts'
import { foundCommittee } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { textFor } from '../harness/testServer.ts'
import { Confirmation } from '../pages/dialogs.ts'
import { ImportDialog } from '../pages/importDialog.ts'
import { RecoveryPages } from '../pages/recovery.ts'

/** A past year, so that its work is due whenever the test runs. */
const LAST_YEAR = '2024年工会工作计划\n一、月程安排\n3月：\n1、举办太极拳讲座'

test('[soak] [L10][L11] when the office PC gets a new address, a phone says so, and its recovery file carries its work there', async () => {
  const link = await new Proxy().start()
  onTestFinished(() => link.close())
  link.sockets = 'pass'
  const oldAddress = link.url.replace('127.0.0.1', 'old.test')
  const server = new OfficeServer('new.test', link.target, { GONGNI_URL: oldAddress })
  onTestFinished(() => server.remove())
  const chair = await foundCommittee(await server.start())
  const member = await chair.bring('member', '李老师')
  const [adopted, plan] = [await chair.createPlan(LAST_YEAR), await chair.createPlan(SCHOOL_YEAR)]
  await adopt(chair, adopted)
  const loginLink = async (): Promise<string> =>
    LoginMade.parse(await (await member.request('POST', '/me/logins')).json()).link
  const eventsIn = async (id: string): Promise<string> =>
    (await chair.request('GET', `/plans/${id}/events`)).text()

  const phone = await startBrowser(tempFolder(), oldAddress, { viewport: { width: 390, height: 844 } })
  const { page, comments, progress, suggesting } = phone
  await phone.goto(await loginLink())
  await page.locator('button[type=submit]').click()
  await progress.checkbox('太极拳讲座').waitFor()
  await primed(phone, plan)

  link.close()
  await server.stop()
  server.environment['GONGNI_URL'] = `http://new.test:${link.target}`
  await server.start()
  await progress.checkbox('太极拳讲座').click()
  // Leaving the page in the same instant would abort the write.
  await expect.poll(() => storedFor(page, adopted)).toContain('work-ticked')
  await phone.goto(`/plan/${plan}`)
  await phone.append('教工书画展', '两场')
  await comments.open()
  await comments.startOnSection()
  await comments.post('晚上想到的意见')
  await phone.sync.says('离线·待同步 2 处')
  await page.setViewportSize({ width: 1440, height: 900 })
  await suggesting.start()
  await phone.append('教工书画展两场', '和摄影展')
  await suggesting.added.waitFor()
  await expect.poll(() => phone.sync.movedNote.root.count()).toBe(0)

  // The next morning.
  const morning = await phone.newTab()
  await morning.page.addInitScript(shiftClock, 12 * 3_600_000)
  await morning.goto('/')
  await morning.sync.movedNote.root.waitFor()
  await morning.sync.movedNote.hyperlink('本机保存的内容').click()
  const held = new RecoveryPages(morning.page)
  await held.unfoldUnsent()
  await held.shows('晚上想到的意见')
  const file = await held.download('保存恢复文件')
  const databases = await databasesOf(page)
  expectRegistered(databases)
  expect(new Set(databases.map(storeOf)).size, 'every store is in use').toBe(STORES.length)

  const moved = new Device(await page.context().newPage(), server.origin)
  const [device, confirmation] = [new RecoveryPages(moved.page), new Confirmation(moved.page)]
  await moved.goto(await loginLink())
  await moved.page.locator('button[type=submit]').click()
  const dialog = new ImportDialog(moved.page)
  await dialog.open()
  await dialog.chooseFile(file)
  await confirmation.shows('教工书画展两场和摄影展')
  await expectAccessible(confirmation)
  await confirmation.submit()
  await device.shows('已导入')
  expect(await textFor(chair, plan)).toContain('>教工书画展两场<')
  expect(await eventsIn(plan)).toContain('晚上想到的意见')
  expect(await eventsIn(adopted)).toContain('work-ticked')

  const before = [await textFor(chair, plan), await eventsIn(plan), await eventsIn(adopted)]
  await device.chooseOwn(file)
  await confirmation.submit()
  await device.shows('没有改动')
  expect([await textFor(chair, plan), await eventsIn(plan), await eventsIn(adopted)]).toEqual(before)
  await moved.openPlan(plan)
  await moved.suggesting.keptNote.click('继续修改')
  await expect.poll(() => moved.suggesting.added.innerText()).toBe('和摄影展')

  // The chair deletes the plan. The draft stays listed until its owner gives it up.
  await chair.request('DELETE', `/plans/${plan}`)
  await moved.goto('/')
  await moved.home.shows('已被删除，您的修改还在本机')
  await moved.home.openPlan('已被删除，您的修改还在本机')
  await device.unfoldUnsent()
  await device.shows('教工书画展两场和摄影展')
  await device.click('不再保留')
  await confirmation.submit()
  await expect.poll(() => device.text('有未同步的修改').count()).toBe(0)
})
