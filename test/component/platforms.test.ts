import { expect, onTestFinished, test } from 'vitest'
import { MAX_QUERY_LENGTH } from '#shared/record/search/hits.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { ANCHOR } from '../harness/testApp.ts'
import { backend, mount, mountPath } from './harness/mount.ts'

test('a page stays connected while the server answers, whatever the browser says of its network', async () => {
  const plan = await mount(SCHOOL_YEAR)
  await plan.status('saved').waitFor()
  onTestFinished(async () => {
    await plan.page.evaluate(
      () => Reflect.deleteProperty(navigator, 'onLine') && dispatchEvent(new Event('online')),
    )
  })
  await plan.page.evaluate(() => {
    Object.defineProperty(navigator, 'onLine', { value: false, configurable: true })
    dispatchEvent(new Event('offline'))
  })
  await expect.poll(() => plan.tab.requests.some((url) => url.endsWith('/healthz'))).toBe(true)
  await plan.status('saved').waitFor()
})

test('Home loads more of the inbox and of a search on request, and says when it cuts input short', async () => {
  const [chair, member] = [await backend().user('chair'), await backend().user('member')]
  const plan = await chair.plan()
  for (let count = 0; count < 10; count += 1) await chair.plan()
  const mentions = [(await chair.me()).user.id]
  for (let count = 0; count < 51; count += 1)
    await member.event(plan, { kind: 'comment', anchor: ANCHOR, text: `第${count}条`, mentions })
  const { home, page } = await mountPath('/')
  await home.button('显示更多').click()
  await home.shows('第50条')
  await home.button('显示更多').click()
  await home.shows('第0条')

  await home.searchBox.fill('兴趣小组')
  await home.shows('先列出最近的 10 份计划')
  await home.button('显示更多').click()
  await home.shows('找到 11 份计划')

  await home.searchBox.focus()
  await page.keyboard.insertText('长'.repeat(MAX_QUERY_LENGTH))
  await page.getByText(`“搜索计划和意见”最多 ${MAX_QUERY_LENGTH} 个字`).waitFor()
})
