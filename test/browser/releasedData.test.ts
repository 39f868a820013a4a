import type { Page } from 'playwright-core'
import { expect, onTestFinished, test } from 'vitest'
import { openPlanPage, signIn } from '../harness/browser.ts'
import { browser } from '../harness/fullStack.ts'
import { textFor } from '../harness/testServer.ts'
import { imageFile } from '../harness/images.ts'
import { Person } from '../harness/relayProcess.ts'
import { getBytes, getJson, type Release, releasedJson, startOnReleased } from '../harness/released.ts'
import { shortenWaits } from '../harness/shortWaits.ts'

/** Today's server on a release's database, and a browser with the member's store of the same moment. */
async function upgrade(release: Release) {
  const expected = releasedJson(release, 'expected.json')
  const server = await startOnReleased(release)
  const member = new Person(server, expected.member.cookie, expected.member.me)
  const context = await (
    await browser()
  ).newContext({
    locale: 'zh-CN',
    serviceWorkers: 'block',
    storageState: {
      cookies: [],
      origins: [{ ...releasedJson(release, 'browser.json'), origin: server.url }],
    },
  })
  onTestFinished(() => context.close())
  await shortenWaits(context)
  context.setDefaultTimeout(60_000)
  await signIn(context, member)
  return { expected, member, context }
}

async function expectSetAside(page: Page, text: string) {
  await page.locator('.save-chip-aside').click()
  await page.getByRole('dialog').getByText(text).first().waitFor()
}

test('[P3] unsynced work in a browser store of 38e9a3d reaches the server', async () => {
  const { expected, member, context } = await upgrade('38e9a3d')
  const { edited, recovered, created } = expected.plans

  await openPlanPage(context, member, edited)
  await expect.poll(() => textFor(member, edited)).toContain('教工书画展（离线补充）')
  expect(await textFor(member, edited)).toContain('（主席补充）')
  await expect
    .poll(() => getJson(member, `/plans/${edited}/events`))
    .toMatchObject([{ body: { text: '请列出经费' } }, { body: { text: '离线写的意见' } }])

  await openPlanPage(context, member, created)
  await expect.poll(() => textFor(member, created)).toContain('离线新建的计划')

  await expectSetAside(await openPlanPage(context, member, recovered), '请美术组布展')
})

test('[P3] unsynced work in a browser store of 14b10f7 reaches the server', async () => {
  const { expected, member, context } = await upgrade('14b10f7')
  const { draft, ballot, adopted, created } = expected.plans
  const { unsentImage } = expected.files
  const newEvents = async (plan: string) => {
    const path = `/plans/${plan}/events`
    return getJson(member, `${path}?after=${expected.responses[path].length}`)
  }

  const page = await openPlanPage(context, member, draft)
  await expect.poll(() => textFor(member, draft)).toContain(unsentImage)
  expect(await textFor(member, draft)).toMatch(/会员例会（主席补充）.*教工书画展（离线补充）/su)
  await expect.poll(() => getBytes(member, `/plans/${draft}/files/${unsentImage}`)).toEqual(imageFile('gif'))
  await expect
    .poll(() => newEvents(draft))
    .toMatchObject([{ body: { text: '离线写的意见', anchor: { quote: '新会员入会' } } }])

  await page.goto(member.server.url)
  await expect
    .poll(() => newEvents(adopted))
    .toMatchObject([{ body: { content: { date: '2024-09-20', status: 'done', note: '离线填报的进展' } } }])

  await openPlanPage(context, member, created)
  await expect.poll(() => textFor(member, created)).toContain('离线新建的计划')

  await expectSetAside(await openPlanPage(context, member, ballot), '请美术组布展')
  expect(await textFor(member, ballot)).toBe(expected.texts[ballot])
})

test('[P3] unsynced work in a browser store of a793e3d reaches the server', async () => {
  const { expected, member, context } = await upgrade('a793e3d')
  const { draft, adopted, created } = expected.plans
  const newEvents = (plan: string) => {
    const path = `/plans/${plan}/events`
    return getJson(member, `${path}?after=${expected.responses[path].length}`)
  }

  const page = await openPlanPage(context, member, draft)
  await expect.poll(() => textFor(member, draft)).toMatch(/会员例会。（主席补充）.*1200元。（离线补充）/su)
  await expect
    .poll(() => newEvents(draft))
    .toMatchObject([{ body: { text: '离线写的意见', anchor: { quote: '新会员入会' } } }])

  await page.goto(member.server.url)
  const content = { status: 'done', note: '离线填报的进展', files: [{ name: '运动会.png' }] }
  await expect.poll(() => newEvents(adopted)).toMatchObject([{ body: { content } }])
  const [{ body }] = await newEvents(adopted)
  await expect
    .poll(() => getBytes(member, `/plans/${adopted}/files/${body.content.files[0].hash}`))
    .toHaveLength(body.content.files[0].size)

  await openPlanPage(context, member, created)
  await expect.poll(() => textFor(member, created)).toContain('离线新建的计划')
})
