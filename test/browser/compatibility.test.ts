import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { expectAccessible } from '../harness/axe.ts'
import { fetchRouted } from '../harness/browser.ts'
import { PHONE } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import { primed } from '../harness/office.ts'
import { OLD_BROWSERS, simulate } from '../harness/oldBrowser.ts'
import { wordText } from '../pages/adoption.ts'

const { server, chair, open, newDevice } = await fullStack()

const WORD_FILE = join(import.meta.dirname, '../fixtures/inputs/libreoffice.docx')

test('the main story works without the built-ins that any of the oldest supported browsers lacks', async () => {
  const old = await newDevice(null)
  const { page, importDialog, comments } = old
  await simulate(page.context(), OLD_BROWSERS)
  await old.goto('/healthz')
  await expect
    .poll(() => page.evaluate(() => ['groupBy' in Map, 'parse' in URL, 'showPopover' in document.body]))
    .toEqual([false, false, false])
  await old.goto((await chair.invite('member')).link)
  await old.entry.join('郑老师')

  await importDialog.open()
  await importDialog.chooseFile(WORD_FILE)
  await importDialog.text('识别到 6 节、2 个目标、6 项工作').waitFor()
  await importDialog.submit()

  await old.editor.clickEnd('工作目标')
  await old.type('', '详见工会网站')
  await old.press('Shift+Home')
  await old.link.addButton.click()
  await old.link.submit('www.example.org')

  for (const panel of ['任务表', '意见', '历史', '检查']) {
    await old.panel.open(panel)
    await old.loadingPanel.waitFor({ state: 'detached' })
  }
  await comments.open()
  await comments.startOnSection()
  await comments.post('请列出经费')

  const colleague = await open(chair, old.id)
  await colleague.editor.find('a[href="https://www.example.org"]', '详见工会网站').waitFor()
  await colleague.comments.open()
  await colleague.comments.thread('请列出经费').shows('郑老师')

  await old.materials.open()
  const text = await wordText(await old.materials.download('计划正文'))
  expect(text).toContain('详见工会网站')
  expect(text).toContain('教师节座谈会')
})

test('an unsupported browser gets a notice and does not use up the invitation', async () => {
  const { page, entry } = await newDevice(null)
  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  // Chromium takes a routed page for a public one, which may not load from loopback, so its files are routed too.
  await page.route('**', async (route) => {
    const response = await fetchRouted(route)
    if (!route.request().isNavigationRequest()) return route.fulfill({ response })
    return route.fulfill({ response, body: (await response.text()).replace('1dvh', '1unknown') })
  })
  await page.goto((await chair.invite('member')).link, { waitUntil: 'networkidle' })
  await entry.unsupportedNotice.waitFor()
  await expect.poll(() => entry.app.innerHTML()).toBe('')
  expect(requests).toContain(`${server.origin}/unsupported-qr.js`)
  expect(requests.filter((url) => url.includes('/api/'))).toEqual([])
})

function refuseServiceWorker(): void {
  navigator.serviceWorker.register = () => Promise.reject(new DOMException('certificate', 'SecurityError'))
}

test('[soak] the page says when its service worker is refused', async () => {
  const desk = await newDevice(chair, { serviceWorker: true })
  await desk.page.addInitScript(refuseServiceWorker)
  await desk.openPlan(await chair.createPlan(SCHOOL_YEAR))
  await desk.shows('浏览器可能不信任此网站的证书')
})

test('[soak] the page says how to keep a download on plain http', async () => {
  const desk = await open(chair, await chair.createPlan(SCHOOL_YEAR))
  await desk.materials.open()
  await desk.materials.download('计划正文')
  await desk.shows('请在右上角的下载列表里点“保留”')
})

test('[soak] a browser without persistent storage states its offline limits and offers unsynced text for copying', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const phone = await open(chair, plan, PHONE)
  const { sync, dialog } = phone
  await primed(phone, plan)

  await phone.goOffline()
  await sync.says(/离线/u)
  await expect.poll(() => sync.storageWarning.root.count()).toBe(0)
  await phone.append('坚持以教职工为本', '离线补充')
  await sync.storageWarning.click('保存副本')
  const text = await sync.localText.inputValue()
  expect(text).toContain('离线补充')
  expect(await sync.exportUnsynced()).toBe(text)
  await dialog.button('复制全文').click()
  await dialog.button('已复制').waitFor()
  await expectAccessible(dialog)
  await dialog.escape()

  await phone.goOnline()
  await sync.storageWarning.root.waitFor({ state: 'detached' })
})
