import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { createInterface } from 'node:readline'
import { chromium } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { CHROMIUM, JOURNEY_SWITCHES, prepareContext, SWITCHES } from '../harness/browser.ts'
import { gongni } from '../harness/command.ts'
import { Device } from '../harness/device.ts'
import { fullStack } from '../harness/fullStack.ts'
import type { Person } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { startTestServer, textFor } from '../harness/testServer.ts'

const { newDevice } = await fullStack()

/** Kills all of a browser's processes, as a power cut would. */
async function kill(browser: ChildProcess): Promise<void> {
  if (browser.pid === undefined || browser.exitCode !== null || browser.signalCode !== null) return
  process.kill(-browser.pid, 'SIGKILL')
  await once(browser, 'exit')
}

/** Starts Chromium in its own process group, on a profile that outlives it. */
async function startBrowser(profile: string, person: Person) {
  const browser = spawn(
    CHROMIUM,
    [
      '--headless=new',
      ...SWITCHES,
      ...JOURNEY_SWITCHES,
      '--remote-debugging-port=0',
      `--user-data-dir=${profile}`,
    ],
    { detached: true, stdio: ['ignore', 'ignore', 'pipe'] },
  )
  onTestFinished(() => kill(browser))
  const endpoint = await new Promise<string>((resolve, reject) => {
    browser.once('exit', () => reject(new Error('Chromium exited')))
    createInterface({ input: browser.stderr }).on('line', (line) => {
      const url = /DevTools listening on (\S+)/u.exec(line)?.[1]
      if (url !== undefined) resolve(url)
    })
  })
  const [context] = (await chromium.connectOverCDP(endpoint)).contexts()
  if (context === undefined) throw new Error('Chromium has no context')
  await prepareContext(context)
  const device = new Device(await context.newPage(), person.server.origin)
  await device.page.setViewportSize({ width: 1440, height: 900 })
  await device.signInAs(person)
  return { browser, device }
}

test('[P3] edits shown as stored on the device survive killing the server and the browser', async () => {
  const { server, chair, member } = await startTestServer()
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const profile = tempFolder()
  const { browser, device } = await startBrowser(profile, member)
  await device.openPlan(plan)
  await server.stop('SIGKILL')
  await device.status('offline').waitFor()
  await device.append('教工书画展', '甲')
  await device.sync.says(/1/u)
  await kill(browser)

  await server.start()
  const { device: restarted } = await startBrowser(profile, member)
  await restarted.openPlan(plan)
  await expect.poll(() => restarted.editor.lines()).toContain('教工书画展甲')
  await expect.poll(() => textFor(chair, plan)).toContain('教工书画展甲')
})

test('[O3] after a backup is restored, a page sets its newer edits aside instead of mixing them in', async () => {
  const { server, chair, member } = await startTestServer()
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const laptop = await (await newDevice(member)).openPlan(plan)
  const { setAsideEdits } = laptop
  const backup = join(server.data, 'backup')
  const before = await textFor(chair, plan)
  expect((await gongni('backup', backup, '--data', server.data)).code).toBe(0)
  await laptop.append('教工书画展', '两场')
  await expect.poll(() => textFor(chair, plan)).toContain('教工书画展两场')
  await laptop.ready()

  await server.stop()
  await laptop.status('offline').waitFor()
  expect((await gongni('restore', backup, '--data', server.data)).code).toBe(0)
  await server.start()
  await laptop.reconnect()
  await setAsideEdits.counting(1).waitFor()
  await expect.poll(() => laptop.editor.content()).not.toContain('教工书画展两场')
  expect(await textFor(chair, plan)).toBe(before)
  await laptop.sync.warning('服务器恢复过数据').waitFor()
  await setAsideEdits.trigger.click()
  await setAsideEdits.shows('教工书画展两场')
  await expect.poll(() => setAsideEdits.labels.allTextContents()).toEqual(['当前正文', '本机'])
  await setAsideEdits.escape()

  await laptop.append('教工书画展', '照常')
  await expect.poll(() => textFor(chair, plan)).toContain('教工书画展照常')
})
