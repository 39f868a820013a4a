import { execFileSync } from 'node:child_process'
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { adopt } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { openPlanPage } from '../harness/browser.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { YEAR_PLAN } from '../harness/progress.ts'
import { crowdedYear } from '../harness/yearView.ts'
import { choose } from '../pages/controls.ts'

const { chair, member, open, visit, contextFor } = await inBrowser()

const PLAN = YEAR_PLAN.replace('2026', '2024').replace('王芳', '李老师')

const button = (page: Page, name: string) => page.getByRole('button', { name })

/** The text of each printed page, without white space. */
async function printedPages(page: Page): Promise<string[]> {
  const input = await page.pdf({ preferCSSPageSize: true })
  const text = execFileSync('pdftotext', ['-raw', '-', '-'], { input }).toString().normalize('NFKC')
  return text
    .split('\f')
    .slice(0, -1)
    .map((one) => one.replace(/\s/gu, ''))
}

test('a draft’s year and feed follow edits, and the year prints whole on one page', async () => {
  const plan = await chair.createPlan(PLAN)
  const [page, editor] = [await open(member, plan), await open(chair, plan)]
  await page.getByRole('tab', { name: '月历' }).click()
  await page.getByRole('link', { name: '年历' }).click()
  await page.getByRole('row', { name: /9月.*中秋节 17日.*运动会/u }).waitFor()
  expect(await page.getByText('已逾期').count()).toBe(0)

  await button(page, '订阅日历').click()
  await expect.poll(() => button(page, '生成链接').count()).toBe(2)
  await button(page, '生成链接').first().click()
  const url = await page.getByRole('textbox', { name: '订阅链接' }).inputValue()
  const headers = { 'if-none-match': (await fetch(url)).headers.get('etag') ?? '' }
  expect(await violations(page)).toEqual([])
  await editor
    .locator('.tiptap')
    .getByText('举办趣味运动会')
    .click({ position: { x: 60, y: 10 } })
  await editor.keyboard.insertText('秋季')
  await page.getByText('秋季').waitFor()
  expect(await (await fetch(url, { headers })).text()).toContain('秋季')
  await button(page, '停用链接').click()
  await page.getByRole('alertdialog').getByRole('button', { name: '停用链接' }).click()
  await expect.poll(async () => (await fetch(url, { method: 'HEAD' })).status).toBe(404)
  await button(page, '关闭').click()

  expect(await printedPages(page)).toEqual([
    expect.stringMatching(/上旬中旬下旬.*健步走.*体检.*秋季.*12月.*委员会议/u),
  ])
  await button(page, '健步走').click()
  await page.waitForURL(/#block=/u)
})

test('a draft’s year opens offline', async () => {
  const context = await contextFor(member, { kept: true })
  const page = await openPlanPage(context, member, await chair.createPlan(PLAN))
  await page.evaluate(() => navigator.serviceWorker.ready.then(() => null))
  await context.setOffline(true)
  await page.goto(`${page.url()}/year`)
  await button(page, '我的').click()
  expect(await page.locator('.year-entry').allInnerTexts()).toEqual([expect.stringContaining('体检')])
})

test('on a phone, a member finds their own work and reports it', async () => {
  const plan = await chair.createPlan(PLAN)
  await adopt(chair, plan)
  const page = await visit(`/plan/${plan}/progress`, member)
  await page.getByRole('link', { name: '年历' }).click()
  await button(page, '4月–6月 0/1').click()
  await button(page, '提交').click()
  await button(page, '4月–6月 1/1').waitFor()
  expect(await violations(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)
  await button(page, '我的').click()
  expect(await page.locator('.year-entry').allInnerTexts()).toEqual([expect.stringMatching(/已逾期.*体检/u)])
  await choose(page.getByLabel('章节'), '二、主要措施')
  await page.getByText('没有找到由您负责的工作').waitFor()
})

test('1,000 items print on one page that counts what it leaves out, and 100 print whole', async () => {
  const page = await visit(`/plan/${await chair.createPlan(crowdedYear(1000))}/year`, member)
  await button(page, '我的').waitFor()
  const [sheet = '', ...more] = await printedPages(page)
  expect(more).toEqual([])
  expect(sheet).toContain('已作省略')
  const omitted = [...sheet.matchAll(/还有(\d+)项/gu)].reduce((sum, [, count]) => sum + Number(count), 0)
  expect(sheet.match(/组织第/gu)).toHaveLength(1000 - omitted)
  await button(page, '我的').click()
  expect((await printedPages(page)).map((text) => text.match(/组织第/gu)?.length)).toEqual([100])
})
