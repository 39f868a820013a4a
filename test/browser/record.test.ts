import { expect, test } from 'vitest'
import { planScope } from '../../server/store/record/journal.ts'
import { randomId } from '../../server/store/secrets.ts'
import { EventId, UserId } from '../../shared/plan/ids.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { openKept } from '../harness/browser.ts'
import { beside } from '../harness/testServer.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { storeOn } from '../harness/store.ts'

const { server, chair, member, contextFor } = await inBrowser()

test('comments arrive on the socket; an unknown kind asks for a reload, which keeps a draft', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const page = await openKept(await contextFor(member, { kept: true }), member, plan)
  const openPanel = () => page.getByRole('tab', { name: '评论' }).click()
  const comment = async (text: string) => {
    const anchor = { block: 'b', from: null, to: null, quote: '教工书画展', before: '', after: '' }
    await chair.request('POST', `/plans/${plan}/events`, {
      id: randomId(),
      body: { kind: 'comment', anchor, text },
    })
    await page.getByText(text).waitFor()
  }
  await openPanel()
  await comment('第一条意见')
  await page.getByLabel('选择一节').click()
  await page.getByRole('option').nth(1).click()
  await page.getByRole('button', { name: '评论本节' }).click()
  await page.getByLabel('您的意见').fill('还没写完')

  const requests: string[] = []
  page.on('request', (request) => requests.push(request.url()))
  await comment('第二条意见')
  expect(requests.filter((url) => url.includes('/events'))).toEqual([])

  const unknown = {
    id: EventId.parse(randomId()),
    author: UserId.parse(randomId()),
    at: 1,
    body: { kind: 'applause' },
  }
  await beside(server, (db) => storeOn(db).journal.append(planScope(plan), unknown))
  await comment('第三条意见')
  // Another script URL makes the browser install a new version.
  await page.evaluate(async () => void (await navigator.serviceWorker.register('/sw.js?next')))
  const note = page.getByRole('status').filter({ hasText: '共拟已更新' })
  await Promise.all([page.waitForEvent('load'), note.getByRole('button', { name: '刷新' }).click()])
  expect(await page.evaluate(() => navigator.serviceWorker.controller?.scriptURL)).toContain('?next')
  await openPanel()
  expect(await page.getByLabel('您的意见').inputValue()).toBe('还没写完')
})
