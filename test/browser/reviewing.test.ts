import type { Locator } from 'playwright-core'
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { clickEnd, wordsOf } from '../harness/browser.ts'
import { comment, openPanel, panel, select, threads } from '../harness/commenting.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { newId } from '../harness/testApp.ts'

const { chair, member, delegate, open } = await inBrowser()

const PLAN = '柳湾街道总工会2027年工作计划\n一、工作目标\n1.新建工会组织20家。\n2.举办技能培训4场。'

test('a suggestion accepted by two members, one offline, applies once; its author sees who changed what', async () => {
  const plan = await chair.createPlan(PLAN)
  const [author, online, offline] = [
    await open(delegate, plan),
    await open(member, plan),
    await open(chair, plan),
  ]
  await select(author, '20家')
  await author.locator('.comment-button').click()
  await author.getByLabel('建议修改文字').check()
  await author.getByLabel('改为').fill('25家')
  await author.getByRole('button', { name: '发表', exact: true }).click()
  for (const page of [online, offline]) {
    await page.locator('.suggestion-added[data-words="25"]').click()
    expect(await threads(page).locator('del, ins').first().innerText()).toBe('20')
  }
  expect(await author.getByRole('button', { name: '接受建议' }).count()).toBe(0)
  expect(await violations(online)).toEqual([])
  const address = author.url()
  await author.goto('about:blank')

  await offline.context().setOffline(true)
  for (const page of [offline, online]) await page.getByRole('button', { name: '接受建议' }).click()
  await threads(online).locator('.thread-foot', { hasText: '重新打开' }).waitFor()
  await expect.poll(() => threads(online).getByText('待同步').count()).toBe(0)
  await offline.context().setOffline(false)
  await threads(offline).getByText('李老师已采纳').waitFor()
  await threads(offline).getByText('待同步').waitFor({ state: 'detached' })
  for (const page of [online, offline]) expect(await wordsOf(page)).toContain('新建工会组织25家。')

  await author.goto(address)
  await author.getByRole('button', { name: '查看修改' }).click()
  const change = author.getByRole('dialog').getByRole('listitem')
  await change.getByText(/20\s?家 → 25\s?家/).waitFor()
  await change.getByText(new RegExp(`李老师|${chair.me.user.name}`)).waitFor()
  expect(await violations(author)).toEqual([])
  await author.keyboard.press('Escape')
  await author.getByRole('button', { name: '标为已看' }).click()
  expect(await author.getByRole('button', { name: '查看修改' }).count()).toBe(0)
})

test('[T6] an edit mentions a colleague by pinyin; it is unread for them until they see it', async () => {
  const plan = await chair.createPlan(PLAN)
  const [mine, theirs] = [await open(delegate, plan), await open(member, plan)]
  await comment(mine, '技能培训', '太少')
  await threads(mine).getByRole('button', { name: '编辑' }).click()
  const box = mine.getByLabel('编辑评论')
  await box.pressSequentially('@lls')
  await mine.getByRole('option', { name: '李老师' }).waitFor()
  await box.dispatchEvent('keydown', { key: 'Enter', isComposing: true })
  expect(await box.inputValue()).toBe('太少@lls')
  expect(await violations(mine)).toEqual([])
  await box.press('Enter')
  await box.press('Control+Enter')

  await theirs.getByRole('tab', { name: '未读' }).click()
  for (const text of ['太少@李老师', '已编辑', '提到我', '未读'])
    await threads(theirs).getByText(text).waitFor()
  await theirs.getByRole('tab', { name: '未读' }).waitFor({ state: 'detached' })
  await theirs.reload()
  await openPanel(theirs)
  await panel(theirs).getByRole('button', { name: '未读 0' }).waitFor()
})

test('overlapping comments share a highlight, which stays while a colleague types', async () => {
  const plan = await chair.createPlan(PLAN)
  const [mine, theirs] = [await open(delegate, plan), await open(member, plan)]
  await comment(mine, '举办技能培训4场', '整句')
  await mine.locator('.comment-active').click({ position: { x: 4, y: 8 } })
  await comment(mine, '能培', '两字')
  await theirs.getByRole('tab', { name: /评论\s*2/ }).waitFor()
  await theirs.locator('.comment-mark').click()
  await theirs.locator('.thread[data-active="true"]', { hasText: '两字' }).waitFor()

  await clickEnd(theirs, '新建工会')
  const highlight = await mine.locator('.comment-active', { hasText: '能培' }).elementHandle()
  await theirs.keyboard.insertText('力争超额')
  await mine.locator('.tiptap', { hasText: '力争超额' }).waitFor()
  expect(await highlight.evaluate((element) => element.isConnected && element.textContent)).toBe('能培')
})

const topOf = async (element: Locator): Promise<number> => (await element.boundingBox())?.y ?? NaN

test('a long list renders a window of cards that follows the text, each level with its words', async () => {
  const lines = Array.from({ length: 60 }, (_, index) => `走访第${index}号车间的职工`)
  const filler = '认真听取意见并逐条记录。'.repeat(20)
  const plan = await chair.createPlan([PLAN, ...lines.map((line) => `${line}，${filler}`)].join('\n'))
  const ids = lines.map(() => newId())
  for (const [index, quote] of lines.entries()) {
    const anchor = { block: 'unknown', from: '', to: '', quote, before: '', after: '' }
    const event = { id: ids[index], body: { kind: 'comment', anchor, text: '同意' } }
    expect((await delegate.request('POST', `/plans/${plan}/events`, event)).status).toBe(201)
  }
  const page = await open(member, plan)
  const mark = (index: number) => page.locator(`.comment-mark[data-thread="${ids[index]}"]`)
  const card = (index: number) => page.locator(`.thread[data-thread="${ids[index]}"]`)
  const distance = async (index: number) => Math.abs((await topOf(card(index))) - (await topOf(mark(index))))

  await page.goto(`${page.url()}#comment=${ids[50]}`)
  await page.reload()
  await expect.poll(() => distance(50)).toBeLessThan(4)
  await mark(10).evaluate((element) => element.scrollIntoView({ block: 'center' }))
  await expect.poll(() => distance(10)).toBeLessThan(4)
  expect(await threads(page).count()).toBeLessThan(35)
})
