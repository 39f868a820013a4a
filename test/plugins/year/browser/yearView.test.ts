import { expect, test } from 'vitest'
import { expectAccessible } from '../../../harness/axe.ts'
import { fullStack } from '../../../harness/fullStack.ts'
import { printedPages } from '../../../harness/pdf.ts'
import { YEAR_PLAN } from '../../../harness/progress.ts'

const { server, chair, member, open } = await fullStack()

test('[soak] a draft’s year and calendar feed follow edits; the year prints on one page and opens offline', async () => {
  const plan = await chair.createPlan(YEAR_PLAN.replace('2026', '2024').replace('王芳', '李老师'))
  const [viewer, writer] = [await open(member, plan), await open(chair, plan)]
  const { year } = viewer
  await year.open()
  await year.month(/9月.*中秋节 17日.*运动会/u).waitFor()
  await expect.poll(() => year.text('未填报').count()).toBe(0)
  await expectAccessible(year)

  await year.openFeeds()
  await expect.poll(() => year.createFeedButtons.count()).toBe(2)
  const url = (await year.createFeed()).replace(server.origin, server.url)
  const headers = { 'if-none-match': (await fetch(url)).headers.get('etag') ?? '' }
  await expectAccessible(year.feeds)
  await writer.replace('举办趣味', '', '秋季')
  await year.text('秋季').waitFor()
  expect(await (await fetch(url, { headers })).text()).toContain('秋季')
  expect(await year.downloadFeed()).toContain('秋季')
  await year.revokeFeed()
  await expect.poll(async () => (await fetch(url, { method: 'HEAD' })).status).toBe(404)
  await year.feeds.close()

  expect(await printedPages(viewer.page)).toEqual([
    expect.stringMatching(/月份当月.*健步走.*体检.*秋季.*12月.*委员会议/u),
  ])
  await viewer.cached()
  await year.button('健步走').click()
  await viewer.page.waitForURL(/#block=/u)

  await viewer.goOffline()
  await viewer.goto(`/plan/${plan}/year`)
  await year.mineFilter.click()
  await expect.poll(() => year.entries.allInnerTexts()).toEqual([expect.stringContaining('体检')])
})
