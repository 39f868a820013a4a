import { utimesSync } from 'node:fs'
import { expect, onTestFinished, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { fullStack } from '../harness/fullStack.ts'
import { source } from '../harness/programs.ts'
import { startTestServer } from '../harness/testServer.ts'

const { newDevice } = await fullStack()

test('[soak] the dev server takes over the same port and data, and hot-reloads components', async () => {
  const { server, chair } = await startTestServer()
  onTestFinished(() => server.remove())
  const desk = await (
    await newDevice(chair, { serviceWorker: true })
  ).openPlan(await chair.createPlan(SCHOOL_YEAR))
  const { page } = desk
  await desk.installed()
  await server.stop()
  server.command = [process.execPath, source('server/build/dev.ts')]
  // Bundling the test servers sets this to production, which turns hot reload off.
  server.environment['NODE_ENV'] = 'development'
  await server.start()

  // The browser does this by itself a few seconds after a reload.
  await page.evaluate(async () => void (await navigator.serviceWorker.ready).update())
  await page.locator('script[src$="main.tsx"]').waitFor({ state: 'attached' })
  await desk.append('坚持以教职工为本', '补充')
  await desk.ready()

  const updated = page.waitForEvent('console', (message) => /hot updated.*SaveChip/u.test(message.text()))
  utimesSync(source('client/features/status/SaveChip.tsx'), new Date(), new Date())
  await updated

  // The data folder and .env are in the project root by default.
  expect((await fetch(`${server.url}/@client/@fs/${source('README.md')}`)).status).toBe(403)
  expect(await server.stop()).toBe(0)
})
