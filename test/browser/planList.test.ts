import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { clickEnd, focused, inReach, openKept, wordsOf } from '../harness/browser.ts'
import { comment, threads } from '../harness/commenting.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays, leave } from '../harness/offline.ts'
import { ANCHOR, newId } from '../harness/testApp.ts'

const { server, chair, member, contextFor } = await inBrowser()

const click = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()

async function copy(page: Page, title: string): Promise<void> {
  await click(page, `“${title}”的操作`)
  await page.getByRole('menuitem', { name: '创建副本' }).click()
  await page.getByRole('link', { name: `${title}（副本）` }).waitFor()
}

test.each([
  ['desktop', '山茶', {}],
  ['phone', '银杏', { width: 390, height: 664, touch: true }],
])(
  '%s: search opens its hits; plans are copied, deleted together and restored',
  async (_device, name, look) => {
    const title = `${name}小学工会2026年工作计划`
    const plan = await chair.createPlan(
      `${title}\n${'认真做好日常工作。\n'.repeat(50)}组织教师到${name}公园散步。`,
    )
    const body = { kind: 'comment', anchor: ANCHOR, text: `去${name}公园太远了` }
    await member.request('POST', `/plans/${plan}/events`, { id: newId(), body })
    const page = await (await contextFor(chair, look)).newPage()
    await page.goto(server.url)
    await copy(page, title)
    for (const box of await page.getByRole('checkbox', { name }).all()) await box.check()
    expect(await violations(page)).toEqual([])
    await click(page, '删除')
    await page.getByRole('alertdialog').getByRole('button', { name: '删除' }).click()
    await page.getByText('已将 2 份计划移到回收站').waitFor()
    await expect.poll(() => focused(page)).toBe('工作计划')
    await click(page, '回收站')
    await click(page, `恢复 ${title}`)
    await page.getByText('已恢复').waitFor()
    expect(await violations(page)).toEqual([])
    await click(page, '关闭')
    await expect.poll(() => page.locator('.home-title', { hasText: name }).allInnerTexts()).toEqual([title])

    await page.getByRole('searchbox').fill(`${name}公园`)
    await page.getByText('找到 1 份计划').waitFor()
    expect(await violations(page)).toEqual([])
    await page.getByRole('link', { name: '散步' }).click()
    const hit = page.locator('.tiptap > *', { hasText: '散步' })
    await hit.waitFor()
    await expect.poll(() => inReach(hit)).toBe(true)
    expect(
      await page.evaluate(() =>
        [...(CSS.highlights.get('gongni-asked') ?? [])].map((range) => (range as Range).toString()),
      ),
    ).toEqual([`${name}公园`])
    await page.goBack()
    await page.getByRole('link', { name: '太远了' }).click()
    await threads(page).getByText('太远了').waitFor()
  },
)

test('unsynced work is searched and copied offline, and survives deleting and restoring its plan', async () => {
  const title = '河湾街道工会2027年工作计划'
  const plan = await chair.createPlan(`${title}\n办好职工食堂`)
  await chair.createPlan('这台设备没有打开过的夜宵安排')
  const context = await contextFor(chair, { kept: true })
  const page = await openKept(context, chair, plan)
  await context.setOffline(true)
  await leave(page, () => page.reload())
  await clickEnd(page, '职工食堂')
  await page.keyboard.insertText('并供应夜宵')
  await chipSays(page, /待同步 1 处/)
  await comment(page, '职工', '夜宵几点开始')
  await threads(page).waitFor()
  await leave(page, () => page.goto(server.url))
  await page.getByRole('searchbox').fill('夜宵')
  await page.getByText('只搜索了本机').waitFor()
  expect(await page.locator('.search-plan li').allInnerTexts()).toEqual([
    '办好职工食堂并供应夜宵',
    '评论 夜宵几点开始',
  ])
  await page.getByRole('searchbox').clear()
  await copy(page, title)

  await chair.request('DELETE', `/plans/${plan}`)
  await context.setOffline(false)
  await page.reload()
  await page.getByText('已被删除，您的修改还在本机').waitFor()
  // Opening it marks the local copy as deleted.
  await page.getByRole('link', { name: '已被删除' }).click()
  await page.locator('.plan-refused').waitFor()
  await page.goBack()
  await click(page, '回收站')
  await click(page, `恢复 ${title}`)
  await click(page, '关闭')
  await expect
    .poll(async () => (await member.request('POST', '/search', { query: '河湾 夜宵' })).json())
    .toMatchObject({
      plans: [
        { plan, total: 3 },
        { title: `${title}（副本）`, total: 2 },
      ],
    })
  await page.getByRole('link', { name: `${title}（副本）` }).click()
  await page.locator('.tiptap').waitFor()
  expect(await wordsOf(page)).toEqual([`${title}（副本）`, '办好职工食堂并供应夜宵'])
})

test('a dialog taller than a phone keeps its close button in view', async () => {
  const page = await (await contextFor(chair, { width: 360, height: 480, touch: true })).newPage()
  await page.goto(`${server.url}/plan/${await chair.createPlan('工会工作计划')}`)
  await page.getByRole('button', { name: '更多' }).last().click()
  for (const name of ['分享', '导出', '导入']) {
    await page.getByRole('region', { name: '更多' }).getByRole('button', { name }).click()
    const close = page.getByRole('dialog').getByRole('button', { name: /^(关闭|取消)$/ })
    expect(await inReach(close)).toBe(true)
    await close.click()
  }
})
