import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Browser } from 'playwright-core'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import manifest from '../../../../package.json' with { type: 'json' }
import { launch, newContext, prepareContext } from '../../../harness/browser.ts'
import { startDemo } from '../../../harness/demo.ts'
import { program } from '../../../harness/programs.ts'
import { Server } from '../../../harness/relayProcess.ts'
import { tempFolder } from '../../../harness/tempFolder.ts'
import { wordText } from '../../../pages/adoption.ts'
import { download, isReachable } from '../../../pages/controls.ts'
import { DemoPage } from '../../../pages/demo.ts'
import { EntryPage } from '../../../pages/entry.ts'

let browser: Browser
beforeAll(async () => {
  browser = await launch()
})
afterAll(() => browser.close())

/** Runs in a frame. */
const stored = async (): Promise<unknown[]> => [
  ...(await indexedDB.databases()),
  ...(await navigator.serviceWorker.getRegistrations()),
  ...Object.keys(localStorage),
]

/** Runs in a frame. The folders from which a file that it loaded is in the HTTP cache. */
async function cachedFolders(): Promise<unknown[]> {
  const folders = new Set()
  for (const url of [location.href, ...performance.getEntriesByType('resource').map(({ name }) => name)]) {
    const response = await fetch(url, { cache: 'only-if-cached', mode: 'same-origin' }).catch(() => null)
    if (response?.ok) folders.add(new URL(url).pathname.split('/')[1])
  }
  return [...folders]
}

async function openDemo(url: string, width: number): Promise<DemoPage> {
  // A browser's own bars leave about this much of 768 px.
  const context = await browser.newContext({ viewport: { width, height: 650 } })
  onTestFinished(() => context.close())
  await prepareContext(context)
  const screen = new DemoPage(await context.newPage())
  await screen.page.goto(url)
  return screen
}

test('[soak] npm run demo leads by its instructions from a typed goal to the adopted paper, and leaves no data', async () => {
  // The script builds the client first, which the test run has done.
  const [, command = ''] = manifest.scripts.demo.split(' && node ')
  const folder = tempFolder()
  const demo = await startDemo([process.execPath, ...command.split(' ')], {
    TMPDIR: folder,
    GONGNI_LANG: 'en',
    // It ignores all of these.
    GONGNI_DATA: join(folder, 'data'),
    GONGNI_BACKUP_DIR: join(folder, 'backups'),
    GONGNI_ENV_FILE: join(folder, 'missing.env'),
    GONGNI_PORT: 'unusable',
    DATABASE_URL: 'unusable',
  })
  const screen = await openDemo(demo.url, 1366)
  const { page, chair, member, paper, ticks } = screen
  const frames = page.frames().filter((frame) => frame.url().includes('/plan/'))
  expect(frames).toHaveLength(2)

  await member.row('20 new members').shows('Owen Price')
  const [goal = ''] = await screen.instruction('click at the end of the third goal, press Enter and type')
  await expect.poll(() => ticks.count()).toBe(0)
  await chair.clickAtEnd('20 new members')
  await page.keyboard.press('Enter')
  await page.keyboard.type(goal)
  const owner = member.row('4 workshops').text('Emma Walsh', { exact: true })
  await expect.poll(() => isReachable(owner)).toBe(true)
  await screen.instruction('It has a new row')
  await expect.poll(() => ticks.count()).toBe(1)
  await screen.click('Next')

  const [heading = '', send = ''] = await screen.instruction('press the speech bubble beside the heading')
  const bubble = member.app.button(new RegExp(`^Comment on .*${heading}`, 'u'))
  await expect.poll(() => isReachable(bubble)).toBe(true)
  await bubble.click()
  await member.sheet.field('Your comment').fill('Who books the rooms?')
  await member.sheet.click(send)
  const [resolve = ''] = await screen.instruction('Helen Carter sees the comment beside its section')
  const card = chair.margin.text('Who books the rooms?')
  await expect.poll(() => isReachable(card)).toBe(true)
  await card.click()
  await chair.margin.click(resolve)

  await screen.instruction('Turn on David Okafor’s Offline switch')
  await member.offline.check()
  expect(await screen.instruction('In the third goal, change 20')).toEqual(['30', '25'])
  await member.app.shows('Offline')
  await expect(fetch(new URL('/healthz', frames[1]?.url()))).rejects.toThrow('fetch failed')
  for (const frame of frames) await expect.poll(() => frame.evaluate(cachedFolders)).toEqual(['assets'])
  // Not the suggested figures, so that the result has to be computed.
  await member.retype('at least 20', '40')
  await chair.retype('at least 20', '27')
  await screen.instruction('saved only on its own device')
  await chair.app.shows(/^Saved$/u)
  await member.offline.uncheck()
  const choice = await screen.instruction(
    'Helen Carter wrote 27 and David Okafor wrote 40. Plain Yjs would silently merge these into 47, which nobody wrote.',
  )
  const [marker = '', keep = '', use = ''] = choice.slice(-3)
  await expect.poll(() => ticks.count()).toBe(2)
  await expect.poll(() => isReachable(chair.editor.button(marker))).toBe(true)
  await chair.editor.click(marker)
  await chair.margin.button(keep, { exact: true }).waitFor()
  await chair.margin.click(use)
  for (const { editor } of [chair, member]) await editor.shows('at least 40')

  const [submit = '', unanimous = '', adopt = ''] = await screen.instruction('Record its vote')
  await chair.app.click(submit)
  await chair.app.click(unanimous)
  await expect.poll(() => ticks.count()).toBe(3)
  expect(await wordText(await download(chair.app.button(adopt)))).toContain(goal)

  const [files = ''] = await screen.instruction('The plan is adopted')
  await chair.app.shows(files)
  await screen.click('See the paper')
  for (const text of [goal, 'Recruit at least 40 new members', '2,700', 'Verification code'])
    await paper.shows(text)
  await expect.poll(() => ticks.count()).toBe(5)

  expect(await demo.stop()).toEqual({ code: 0, errors: '' })
  expect(readdirSync(folder)).toEqual([])
  await screen.shows('The demo has ended')
  for (const frame of frames) await expect.poll(() => frame.evaluate(stored)).toEqual([])
  expect(await page.context().cookies()).toEqual([])
})

test('[soak] in a narrow window and in Chinese, the page’s button does each step', async () => {
  const demo = await startDemo(
    [process.execPath, program('server/cli/gongni.ts'), 'demo', '--lang', 'zh'],
    {},
  )
  const screen = await openDemo(demo.url, 390)
  await screen.click('替我做')
  await screen.instruction('请查看周明远的任务表')
  await screen.member.click('查看')
  await screen.member.row('读书会').shows('唐雨桐')
  await screen.click('下一步')
  for (const words of [
    '气泡按钮',
    '在正文下方打开',
    '先打开',
    '把 20 户改成',
    '现在关掉',
    '悄悄合成 35',
    '定稿前检查',
  ]) {
    await screen.instruction(words)
    // The edit that arrives first is the one in the text.
    if (words === '现在关掉') await screen.chair.app.shows('已保存')
    if (words === '定稿前检查')
      await expect.poll(() => isReachable(screen.chair.app.button('提交表决'))).toBe(true)
    await screen.click('替我做')
  }
  await screen.click('看通过稿')
  for (const text of ['举办读书会4场', '不少于30户', '校验码']) await screen.paper.shows(text)
  await expect.poll(() => screen.ticks.count()).toBe(5)
  await expect.poll(() => screen.overflow()).toBe(0)
})

test('[soak] a comment that the visitor begins while the demo still arranges the screen stays open', async () => {
  const demo = await startDemo(
    [process.execPath, program('server/cli/gongni.ts'), 'demo', '--lang', 'en'],
    {},
  )
  const screen = await openDemo(demo.url, 1366)
  const { member } = screen
  await screen.click('Do it for me')
  await member.row('4 workshops').shows('Emma Walsh')
  await Promise.all([member.pressFirstBubble(), screen.click('Next')])
  await member.reported(3)
  await expect.poll(() => member.sheet.field('Your comment').isVisible()).toBe(true)
})

test('an empty server names the product and says which link to open, without showing it', async () => {
  const server = await new Server().start()
  onTestFinished(() => server.remove())
  const entry = new EntryPage(await (await newContext(browser)).newPage())
  await entry.page.goto(server.origin)
  await entry.heading('欢迎使用共拟').waitFor()
  await entry.shows('主席的一次性链接')
  await expect.poll(() => entry.textboxes.count()).toBe(0)
  await expect.poll(() => entry.page.content()).not.toContain(server.startToken)
})
