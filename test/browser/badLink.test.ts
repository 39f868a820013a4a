/** The offline page on plain http: what a visit asks for, and what is left when the link drops during one. */
import { cpSync, rmSync } from 'node:fs'
import { expect, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { behindLink, chunkPath } from '../harness/behindLink.ts'
import { sampled } from '../harness/cases.ts'
import type { Device } from '../harness/device.ts'
import { closerOf, primed, shiftClock, startBrowser, WECHAT } from '../harness/office.ts'
import { tempFolder } from '../harness/tempFolder.ts'
import { wordText } from '../pages/adoption.ts'
import { RecoveryPages } from '../pages/recovery.ts'

const DAY_MS = 86_400_000

type Visit = { home: string; daysLater?: number; cutAt?: number }

/** A member's WeChat after its first visit. */
async function firstVisit(planCount: number) {
  const { link, origin, server, chair } = await behindLink()
  const plans: string[] = []
  while (plans.length < planCount) plans.push(await chair.createPlan(SCHOOL_YEAR))

  /** Opens an address in a new browser process. Returns the requests that reached the link. */
  const visit = async (
    address: string,
    { home, daysLater = 0, cutAt = Infinity }: Visit,
    work: (device: Device) => Promise<unknown>,
  ): Promise<string[]> => {
    const device = await startBrowser(home, origin, { userAgent: WECHAT })
    const close = closerOf(device.page)
    await device.page.addInitScript(shiftClock, daysLater * DAY_MS)
    link.requests.length = 0
    link.cutAt = cutAt
    await device.page.goto(new URL(address, origin).href, { waitUntil: 'commit' })
    await work(device)
    await close()
    return [...link.requests]
  }

  const [home, newest] = [tempFolder(), plans.at(-1) ?? '']
  await visit((await chair.invite('member')).link, { home }, async (device) => {
    await device.entry.join('李老师')
    await device.home.planTitles.first().waitFor()
    const { user } = await device.page.evaluate(async () => (await fetch('/api/me')).json())
    await expect.poll(() => new RecoveryPages(device.page).copiedPlans(user.id)).toBe(planCount)
    await primed(device, newest)
  })
  return { link, server, plans, newest, home, visit }
}

const forPriming = (requests: string[]): string[] => requests.filter((url) => !url.startsWith('/api/'))

test('[L9] when the link drops on a first visit, typing goes on, and the late chunks come once it is back', async () => {
  const { link, origin, chair } = await behindLink()
  const [editor, reader] = [await chunkPath(link, 'editor'), await chunkPath(link, 'reader')]
  const requestsFor = (path: string): number => link.requests.filter((url) => url === path).length
  link.silentFor = reader
  const device = await startBrowser(tempFolder(), origin)
  await device.page.goto((await chair.invite('member', await chair.createPlan(SCHOOL_YEAR))).link)
  await device.entry.join('李老师')
  await device.append('教工书画展', '两场')
  await device.status('saved').waitFor()
  await expect.poll(() => requestsFor(reader)).toBe(1)

  const failed = device.page.waitForEvent('requestfailed', (request) => request.url().endsWith(reader))
  link.cut()
  await failed
  await device.goOffline()
  await device.type('，另有摄影展')
  await device.sync.says(/^离线·待同步/u)

  link.silentFor = null
  link.cutAt = Infinity
  await device.goOnline()
  await device.ready()
  await device.materials.open()
  expect(await wordText(await device.materials.download('计划正文'))).toContain('两场，另有摄影展')
  // The import takes what the download left in the cache.
  expect(requestsFor(editor)).toBe(1)
})

test('[soak][L5] with 12 plans in WeChat, a later visit makes at most 20 requests for priming, and Home leads to every plan', async () => {
  const { plans, newest, home, visit } = await firstVisit(12)
  for (const daysLater of [0, 8]) {
    const requests = forPriming(await visit('/', { home, daysLater }, (device) => primed(device, newest)))
    console.info(`${daysLater} days later: ${requests.length} requests for priming`)
    expect(requests.length).toBeLessThanOrEqual(20)
  }
  await visit('/', { home, cutAt: 0 }, async (device) => {
    await device.home.planTitles.last().click()
    await device.editor.block('教工书画展').waitFor()
    expect(device.id).toBe(plans[0])
  })
})

test('[soak][L5] leaving the page while its renewal gets no answer keeps the old page', async () => {
  const { link, newest, home, visit } = await firstVisit(1)
  const address = `/plan/${newest}`
  link.silentFor = address
  await visit(address, { home, daysLater: 8 }, async (device) => {
    await expect.poll(() => link.requests).toContain(address)
    await device.page.goto('about:blank')
    link.cut()
    await device.goto(address)
    await device.append('教工书画展', '两场')
    await device.sync.says(/^离线·待同步/u)
  })
})

test.each(['a week later', 'after an upgrade'])(
  '[soak][L5] wherever the link drops in a visit %s, the plan then opens with the server off',
  async (when) => {
    const { link, server, newest, home, visit } = await firstVisit(1)
    const [address, copy] = [`/plan/${newest}`, tempFolder()]
    const daysLater = when === 'a week later' ? 8 : 0
    let release: string | undefined
    if (daysLater === 0) {
      await server.stop()
      release = server.upgrade().name
      await server.start()
    }
    const fromPrimed = (cutAt: number): Visit => {
      rmSync(copy, { recursive: true })
      cpSync(home, copy, { recursive: true })
      return { home: copy, daysLater, cutAt }
    }
    const finished = async (device: Device): Promise<void> => {
      if (release) await device.page.locator(`meta[content="${release}"]`).waitFor({ state: 'attached' })
      await primed(device, newest)
    }
    const requests = await visit(address, fromPrimed(Infinity), finished)

    // The sample: the plan's own page, and the first new asset.
    const sample = [requests.indexOf(address), requests.findIndex((url) => url.startsWith('/assets/'))]
    expect(requests).toContain(address)
    for (const cutAt of sampled(0, 1) ? requests.keys() : sample.filter((index) => index >= 0)) {
      await visit(address, fromPrimed(cutAt), (device) =>
        // A visit may make fewer requests than the first did.
        Promise.any([expect.poll(() => link.requests.length).toBeGreaterThan(cutAt), finished(device)]),
      )
      const offline = visit(address, { home: copy, daysLater, cutAt: 0 }, async (device) => {
        await device.append('教工书画展', '两场')
        await device.sync.says(/^离线·待同步/u)
      })
      await expect(offline, `cut at ${cutAt}, ${requests[cutAt]}`).resolves.toBeDefined()
    }
  },
  sampled(180_000, 3_600_000),
)
