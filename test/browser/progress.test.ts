import { readFileSync } from 'node:fs'
import type { Page } from 'playwright-core'
import readExcelFile from 'read-excel-file/node'
import { expect, test } from 'vitest'
import { loadProgress } from '../../server/progress/loadProgress.ts'
import { adopt } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { inReach } from '../harness/browser.ts'
import { beside } from '../harness/testServer.ts'
import { imageFile } from '../harness/images.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { YEAR_PLAN } from '../harness/progress.ts'
import { storeOn } from '../harness/store.ts'

const { server, chair, member, delegate, contextFor, open, visit } = await inBrowser()

/** A past year, so that everything is due whenever the test runs. */
const PLAN = YEAR_PLAN.replace('2026', '2024')

const button = (page: Page, name: string) => page.getByRole('button', { name }).last()

test('a phone that has only seen home reports in two taps offline, and a bad attachment keeps the text', async () => {
  const plan = await chair.createPlan(PLAN)
  await adopt(chair, plan)
  const phone = await contextFor(member, { width: 390, height: 700, touch: true, kept: true })
  const page = await phone.newPage()
  await page.goto(server.url)
  await button(page, '运动会').waitFor()
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => null))
  await phone.setOffline(true)
  await page.reload()
  for (const name of ['运动会', '提交']) {
    expect(await inReach(button(page, name))).toBe(true)
    await button(page, name).tap()
  }
  await page.getByText('7 项中完成 1 项').waitFor()

  await button(page, '健步走').tap()
  await page.getByLabel('情况说明').fill('共80人参加')
  await page.locator('input[type=file]').setInputFiles([
    { name: '假的.jpg', mimeType: 'image/jpeg', buffer: Buffer.from('not an image') },
    { name: '合影.png', mimeType: 'image/png', buffer: imageFile('png') },
  ])
  expect(await page.getByRole('alert').innerText()).toMatch(/假的\.jpg.*只支持图片/u)
  expect(await violations(page)).toEqual([])
  await button(page, '提交').tap()
  await page.getByText('3 项待同步').waitFor()
  await page.reload()
  await page.getByText('3 项待同步').waitFor()
  await phone.setOffline(false)
  await expect
    .poll(() => beside(server, async (db) => (await loadProgress(storeOn(db), plan))?.counts.done))
    .toBe(2)

  const other = await visit(`/plan/${plan}/progress#reports`, delegate)
  await other.getByText('共80人参加').waitFor()
  await other.getByText('附件（1）').click()
  await other.getByRole('img', { name: '合影.png' }).waitFor()
  expect(await button(other, '更正').count()).toBe(0)
})

test('the chair reports a figure, corrects it, scores, and finds it all in the Excel export', async () => {
  const plan = await chair.createPlan(PLAN.replace('工会工作计划', '职工之家建设方案'))
  await adopt(chair, plan)
  const page = await open(chair, plan)
  await button(page, '执行情况').click()
  await page.getByRole('tab', { name: '目标' }).click()
  await button(page, '兴趣小组').click()
  await page.getByLabel('本次新增').fill('40')
  await button(page, '提交').click()
  await button(page, '实际40个').click()
  await button(page, '更正').click()
  await page.getByLabel('本次新增').fill('4')
  await button(page, '保存').click()
  await button(page, '取消').click()
  await button(page, '目标6个，实际4个，还差2个').waitFor()

  await page.getByRole('tab', { name: '评分表' }).click()
  const score = page.getByLabel('自评：新建兴趣小组')
  await score.fill('14')
  await page.getByText('请填 0 到 13').waitFor()
  await score.fill('8.5')
  await score.press('Enter')
  expect(await violations(page)).toEqual([])
  await page.locator('.progress-pending').waitFor({ state: 'detached' })

  await page.getByRole('link', { name: '计划正文' }).click()
  await button(page, '导出/打印').click()
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Excel').click()])
  const sheets = await readExcelFile(readFileSync(await file.path()))
  const rows = sheets.flatMap(({ data }) => data)
  expect(rows).toContainEqual(['新建兴趣小组6个', 6, 4, '个', '尚未达标', null])
  expect(rows).toContainEqual(['合计', 100, 8.5, null])
  const response = await chair.request('GET', `/plans/${plan}/export/xlsx`)
  expect(await readExcelFile(Buffer.from(await response.arrayBuffer()))).toEqual(sheets)
})
