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
import { isReachable } from '../../../pages/controls.ts'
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

test('npm run demo leads to a named conflict and its resolution, and leaves no data', async () => {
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
  // Wide enough that the frames are not scaled, which Playwright's clicks do not allow for.
  const context = await browser.newContext({ viewport: { width: 1640, height: 900 } })
  onTestFinished(() => context.close())
  await prepareContext(context)
  const screen = new DemoPage(await context.newPage())
  const { page, prompt, left, right } = screen
  await page.goto(demo.url)
  await right.budgetCell('at least 20 families').dblclick()
  await page.keyboard.type('£750')
  await page.keyboard.press('Enter')
  await screen.paper.shows('3,050')
  await screen.click('Next')
  await left.panel.shows('Could there be a weekend session?')
  await screen.shows('Riverside walk')
  const origins = page
    .mainFrame()
    .childFrames()
    .map((frame) => new URL(frame.url()).origin)

  await screen.click('Do it for me')
  await prompt.shows('change 20 families to 25 on the left, and to 30 on the right')
  for (const origin of origins) await expect(fetch(`${origin}/healthz`)).rejects.toThrow('fetch failed')
  for (const frame of page.mainFrame().childFrames())
    await expect.poll(() => frame.evaluate(cachedFolders)).toEqual(['assets'])
  // Not the suggested figures, so that the result has to be computed.
  await left.retype('at least 20', '27')
  await right.retype('at least 20', '40')
  await left.editor.shows('at least 27 families')
  await right.editor.shows('at least 40 families')
  await prompt.shows('saved only on its own device')
  await right.app.shows('Offline · 1 to sync')

  await left.offline.uncheck()
  await left.app.shows(/^Saved$/u)
  await right.offline.uncheck()
  await prompt.shows(
    'Lin Xiaolan wrote 27 and Zhou Mingyuan wrote 40. Plain Yjs would silently merge these into 47, which nobody wrote.',
  )
  await right.editor.shows('Conflicting edits')
  await screen.click('Show me')
  await right.conflict.shows('Edited by Lin Xiaolan')
  await right.conflict.click('Use')
  await prompt.shows('Resolved')
  for (const { editor } of [left, right]) await editor.shows('at least 40')

  expect(await demo.stop()).toEqual({ code: 0, errors: '' })
  expect(readdirSync(folder)).toEqual([])
  await screen.shows('The demo has ended')
  for (const frame of page.mainFrame().childFrames())
    await expect.poll(() => frame.evaluate(stored)).toEqual([])
  expect(await context.cookies()).toEqual([])
})

test('on a laptop’s screen, a cell changes the text, the total and the paper in view, in both languages', async () => {
  const demo = await startDemo(
    [process.execPath, program('server/cli/gongni.ts'), 'demo', '--lang', 'zh'],
    {},
  )
  // A browser's own bars leave about this much of 1366 × 768.
  const context = await browser.newContext({ viewport: { width: 1366, height: 650 } })
  onTestFinished(() => context.close())
  await prepareContext(context)
  const screen = new DemoPage(await context.newPage())
  const { left, right, paper } = screen
  await screen.page.goto(demo.url)
  for (const { act, goal, written, cell, total, next } of [
    { act: '替我做', goal: '20户', written: '6000元', cell: '6,000', total: '29,000', next: 'English' },
    { act: 'Do it for me', goal: '20 families', written: '£600', cell: '600', total: '2,900', next: '中文' },
  ]) {
    await screen.click(act)
    for (const shown of [
      paper.text(cell),
      paper.text(total),
      right.budgetCell(goal).getByText(cell),
      left.editor.text(written).last(),
      right.total.text(total),
    ]) {
      await shown.waitFor()
      await expect.poll(() => isReachable(shown)).toBe(true)
    }
    await screen.click(next)
  }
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
