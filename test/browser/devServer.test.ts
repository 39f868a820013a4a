import { utimesSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { clickEnd, openKept } from '../harness/browser.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays } from '../harness/offline.ts'

const { server, chair, contextFor } = await inBrowser({ ownServer: true })

const ROOT = join(import.meta.dirname, '../..')

test('the dev server takes over the same port and data, and hot-reloads components', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const page = await openKept(await contextFor(chair, { kept: true }), chair, plan)
  await server.stop()
  server.command = [process.execPath, join(ROOT, 'server/build/dev.ts')]
  await server.start()

  // The browser does this by itself a few seconds after a reload.
  await page.evaluate(async () => void (await navigator.serviceWorker.ready).update())
  await page.locator('html:has(script[src$="main.tsx"]) .tiptap').waitFor()
  await clickEnd(page, '坚持以教职工为本')
  await page.keyboard.type('补充')
  await chipSays(page, /已保存/)

  const updated = page.waitForEvent('console', (message) => /hot updated.*SaveChip/.test(message.text()))
  utimesSync(join(ROOT, 'client/features/status/SaveChip.tsx'), new Date(), new Date())
  await updated

  // The data folder and .env are in the project root by default.
  expect((await fetch(`${server.url}/@client/@fs/${join(ROOT, 'README.md')}`)).status).toBe(403)
  expect(await server.stop()).toBe(0)
})
