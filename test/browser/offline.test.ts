import { expect, test } from 'vitest'
import { PlanId } from '../../shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { clickEnd, openKept, openPlanPage, wordsOf } from '../harness/browser.ts'
import { textFor } from '../harness/testServer.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays, leave, reload } from '../harness/offline.ts'

const { server, chair, member, contextFor } = await inBrowser({ kept: true, ownServer: true })

test('[L5][P3] reloading without a network shows the app and the text, also what was typed offline', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(member)
  const page = await openKept(context, member, plan)
  await context.setOffline(true)
  await chipSays(page, /^离线$/)
  await clickEnd(page, '教工书画展')
  await page.keyboard.type('（离线写的）')
  await chipSays(page, /^离线·待同步 1 处$/)
  await reload(page)
  expect((await wordsOf(page)).join('\n')).toContain('教工书画展（离线写的）')
  await chipSays(page, /^离线·待同步 1 处$/)
  await context.setOffline(false)
  await chipSays(page, /^已保存$/)
  expect(await textFor(chair, plan)).toContain('教工书画展（离线写的）')
})

test('[L5] home opens without a network and lists the plans opened before', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(member)
  const page = await openKept(context, member, plan)
  await context.setOffline(true)
  await page.goto(`${server.url}/`)
  await page.getByRole('link', { name: /青杨路小学工会2026年工作计划/ }).click()
  await page.locator('.tiptap', { hasText: '教工书画展' }).waitFor()
})

test('[L8] what was written offline reaches colleagues from home, without the plan being opened again', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const page = await openKept(await contextFor(member), member, plan)
  await page.context().setOffline(true)
  await clickEnd(page, '教工书画展')
  await page.keyboard.type('，离线时写的')
  await chipSays(page, /^离线·待同步/)
  await leave(page, () => page.goto(`${server.url}/`))
  const row = page
    .locator('li', { hasText: '青杨路小学工会2026年工作计划' })
    .filter({ hasText: '待同步 1 处' })
  await row.first().waitFor()
  await page.context().setOffline(false)
  await expect.poll(() => row.count()).toBe(0)
  expect(page.url()).toBe(`${server.url}/`)
  expect(await textFor(chair, plan)).toContain('教工书画展，离线时写的')
})

test('[L4] a plan created without a network is there, and syncs when the network is back', async () => {
  const seen = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(member)
  const page = await openKept(context, member, seen)
  await context.setOffline(true)
  await page.goto(`${server.url}/`)
  await page.getByRole('button', { name: '新建计划' }).click()
  await page.getByRole('menuitem').first().click()
  await page.waitForURL(/\/plan\//)
  const plan = PlanId.parse(page.url().split('/').at(-1))
  await page.locator('.tiptap').click()
  await page.keyboard.type('离线新建的计划')
  await chipSays(page, /^离线·待同步/)
  await reload(page)
  expect((await wordsOf(page)).join('\n')).toContain('离线新建的计划')
  await context.setOffline(false)
  await chipSays(page, /^已保存$/)
  expect(await textFor(chair, plan)).toContain('离线新建的计划')
})

test('[L4] two tabs and a lost answer: one seed', async () => {
  const seen = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(member)
  const page = await openKept(context, member, seen)
  let sent = 0
  await context.route('**/api/plans', async (route) => {
    if (route.request().method() !== 'POST') return route.continue()
    sent += 1
    // The server gets it; the answer is lost on the way back, for the first two tries.
    if (sent > 2) return route.continue()
    await route.fetch()
    return route.abort('connectionreset')
  })
  await page.goto(`${server.url}/`)
  await page.getByRole('button', { name: '新建计划' }).click()
  await page.getByRole('menuitem', { name: /学校/ }).click()
  await page.waitForURL(/\/plan\//)
  const plan = page.url().split('/').at(-1) ?? ''
  const second = await context.newPage()
  await second.goto(page.url())
  await chipSays(page, /^已保存$/)
  await chipSays(second, /^已保存$/)
  expect(sent).toBeGreaterThanOrEqual(2)
  const words = await wordsOf(page)
  expect(await wordsOf(second)).toEqual(words)
  const third = await openPlanPage(await contextFor(chair), chair, plan)
  expect(await wordsOf(third)).toEqual(words)
  const heading = words.find((line) => line.length > 5) ?? ''
  expect(words.filter((line) => line === heading)).toHaveLength(1)
})

test('[L6] leaving with unsynced work warns', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(member)
  const page = await openKept(context, member, plan)
  await context.setOffline(true)
  await clickEnd(page, '教工书画展')
  await page.keyboard.type('未存')
  await chipSays(page, /待同步/)
  const asked = page.waitForEvent('dialog')
  const leaving = page.close({ runBeforeUnload: true })
  const dialog = await asked
  expect(dialog.type()).toBe('beforeunload')
  await dialog.dismiss()
  await leaving
  expect(page.isClosed()).toBe(false)
  // Chromium 156 may crash when a whole context is closed on a page that has just stayed open so.
  await page.close()
})

test('[L9] where the app is not kept, every panel, dialog and correction opens without a network all the same', async () => {
  const plan = await chair.createPlan('2026年工作计划\n一、工作目标\n1、慰问职工12人次。')
  const context = await contextFor(chair, { kept: false })
  const page = await openPlanPage(context, chair, plan)
  const colleague = await openPlanPage(await contextFor(member, { kept: false }), member, plan)
  for (const part of [
    'CheckPanel',
    'CommentsPanel',
    'GoalsPanel',
    'HistoryPanel',
    'FixPopover',
    'ImportDialog',
  ])
    await page.waitForFunction(
      (name) => performance.getEntriesByType('resource').some((one) => one.name.includes(`/${name}-`)),
      part,
    )
  await context.setOffline(true)
  await chipSays(page, /^离线$/)
  const panel = page.locator('.plan-panel')
  await page.getByRole('tab', { name: '目标' }).click()
  await panel.getByRole('row', { name: /慰问职工/ }).waitFor()
  await page.getByRole('tab', { name: '评论' }).click()
  await page.getByRole('tab', { name: '历史' }).click()
  await page.getByRole('tab', { name: /检查/ }).click()
  await panel.getByText('1 处目标没有写期限').waitFor()
  await page.getByRole('button', { name: '导入' }).click()
  await page.getByRole('dialog').getByRole('button', { name: '取消' }).click()
  await page.locator('.chip', { hasText: '12人次' }).click()
  await page.locator('.fix-popup').getByLabel('数值').fill('15')
  await page.keyboard.press('Enter')
  await page.locator('.chip', { hasText: '15人次' }).waitFor()
  await context.setOffline(false)
  await colleague.locator('.chip', { hasText: '15人次' }).waitFor()
})

test('[L9] a dialog that could not be fetched says so, and does not come up by itself once the network is back', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(chair, { kept: false })
  await context.route('**/assets/ShareDialog*.js', (route) => route.abort('internetdisconnected'))
  const page = await openPlanPage(context, chair, plan)
  await context.setOffline(true)
  const share = page.getByRole('button', { name: '分享' })
  await share.click()
  const dialog = page.getByRole('dialog')
  await dialog.getByText('请连上网络后再试').waitFor()
  await context.unroute('**/assets/ShareDialog*.js')
  await context.setOffline(false)
  await chipSays(page, /^已保存$/)
  await dialog.getByRole('button', { name: '关闭' }).click()
  await expect.poll(() => dialog.count()).toBe(0)
  await share.click()
  await dialog.getByText('邀请和成员').waitFor()
})

test('[L9] a part of the page that is on its way when the server goes leaves the text where it is, and comes when the server is back', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(member, { kept: false })
  const [asked, gone] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()]
  await context.route('**/assets/MonthsPanel*.js', async (route) => {
    asked.resolve()
    await gone.promise
    await route.continue()
  })
  const page = await openPlanPage(context, member, plan)
  await asked.promise
  const failed = page.waitForEvent('requestfailed', (request) => request.url().includes('MonthsPanel'))
  await server.stop()
  gone.resolve()
  await failed
  await chipSays(page, /^离线$/)
  await clickEnd(page, '教工书画展')
  await page.keyboard.type('（服务器停了）')
  await chipSays(page, /^离线·待同步 1 处$/)
  await server.start()
  await page.getByRole('tabpanel').getByText('（服务器停了）').waitFor()
  await chipSays(page, /^已保存$/)
})
