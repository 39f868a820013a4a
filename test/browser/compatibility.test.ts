import { join } from 'node:path'
import mammoth from 'mammoth'
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { violations } from '../harness/axe.ts'
import { clickEnd, openPlanPage } from '../harness/browser.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays, exported } from '../harness/offline.ts'
import { OLD_BROWSERS, simulate } from '../harness/oldBrowser.ts'

const { server, chair, contextFor, open } = await inBrowser()

const WORD_FILE = join(import.meta.dirname, '../fixtures/inputs/libreoffice.docx')

test.each(OLD_BROWSERS)('the main story works with the built-ins of $name $version', async (browser) => {
  const context = await contextFor(null)
  await simulate(context, browser)
  const page = await context.newPage()
  const errors: Error[] = []
  page.on('pageerror', (error) => errors.push(error))
  expect(
    await page.evaluate(() => ['groupBy' in Map, 'parse' in URL, 'showPopover' in document.body]),
  ).toEqual([false, false, false])

  await page.goto(`${server.url}/join#${(await chair.invite('member')).token}`)
  await page.getByLabel('您是哪位？').fill(browser.name)
  await page.getByRole('button', { name: '进入' }).click()

  await page.getByRole('button', { name: '导入' }).click()
  const dialog = page.getByRole('dialog')
  await dialog.locator('input[type=file]').setInputFiles(WORD_FILE)
  await dialog.getByText('识别到 6 节、2 个目标、6 项月度工作').waitFor()
  await dialog.getByRole('button', { name: '导入', exact: true }).click()

  await clickEnd(page, '工作目标')
  await page.keyboard.press('Enter')
  await page.keyboard.type('详见工会网站')
  await page.keyboard.press('Shift+Home')
  await page.getByRole('button', { name: '链接', exact: true }).click()
  await page.getByRole('textbox', { name: '链接地址' }).fill('www.example.org')
  await page.keyboard.press('Enter')

  const panel = page.locator('.plan-panel')
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click()
    await panel.locator('.plan-loading').waitFor({ state: 'detached' })
  }
  await page.getByRole('tab', { name: '评论' }).click()
  await panel.getByLabel('选择一节').click()
  await panel.page().getByRole('option').nth(1).click()
  await panel.getByRole('button', { name: '评论本节' }).click()
  await panel.getByLabel('您的意见').fill('请列出经费')
  await panel.getByRole('button', { name: '发表', exact: true }).click()

  const colleague = await open(chair, page.url().split('/').at(-1) ?? '')
  await colleague.locator('.tiptap a[href="https://www.example.org"]', { hasText: '详见工会网站' }).waitFor()
  await colleague.getByRole('tab', { name: '评论' }).click()
  await colleague.locator('.thread', { hasText: '请列出经费' }).getByText(browser.name).waitFor()

  await page.getByRole('button', { name: '导出/打印' }).click()
  const [file] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('button', { name: 'Word 文档' }).click(),
  ])
  const { value } = await mammoth.extractRawText({ path: await file.path() })
  expect(value).toContain('详见工会网站')
  expect(value).toContain('教师节座谈会')
  expect(errors).toEqual([])
})

test('an unsupported browser gets a notice and does not touch the invitation', async () => {
  const page = await (await contextFor(null)).newPage()
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await page.route(`${server.url}/join`, async (route) => {
    const response = await route.fetch()
    await route.fulfill({ response, body: (await response.text()).replace('1dvh', '1unknown') })
  })
  await page.goto(`${server.url}/join#${(await chair.invite('member')).token}`, { waitUntil: 'networkidle' })
  await page.getByRole('heading', { name: '浏览器版本过低' }).waitFor()
  expect(await page.locator('#root').innerHTML()).toBe('')
  expect(requests.filter((url) => url.includes('/api/'))).toEqual([])
})

test('an in-app browser states its offline limits and offers unsynced text for copying', async () => {
  const context = await contextFor(chair, { width: 390, height: 844 })
  await context.addInitScript(() => {
    Reflect.deleteProperty(Navigator.prototype, 'serviceWorker')
    navigator.storage.persist = () => Promise.resolve(false)
  })
  const page = await openPlanPage(context, chair, await chair.createPlan(SCHOOL_YEAR))
  const note = await page.getByText('离线启动不可用').innerText()
  expect(note).toContain('在浏览器打开')
  expect(note).not.toContain('https')

  await context.setOffline(true)
  await chipSays(page, /离线/)
  const warning = page.getByText('浏览器可能清除')
  expect(await warning.count()).toBe(0)
  await clickEnd(page, '坚持以教职工为本')
  await page.keyboard.type('离线补充')
  await warning.getByRole('button', { name: '保存副本' }).click()
  const text = await page.getByRole('textbox', { name: '本机上的全文' }).inputValue()
  expect(text).toContain('离线补充')
  expect(await exported(page)).toBe(text)
  await page.getByRole('button', { name: '复制全文' }).click()
  await page.getByRole('button', { name: '已复制' }).waitFor()
  expect(await violations(page)).toEqual([])
  await page.keyboard.press('Escape')

  await context.setOffline(false)
  await warning.waitFor({ state: 'detached' })
})
