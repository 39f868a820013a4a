/** The screens of a merge: the summary line, the markers, the dialog and the list in 检查. */
import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { violations, violationsInBoth } from '../harness/axe.ts'
import { openKept, wordsOf } from '../harness/browser.ts'
import { textFor } from '../harness/testServer.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays, reload } from '../harness/offline.ts'
import { selectAfter } from '../harness/selecting.ts'

const { chair, member, contextFor, open } = await inBrowser()

const SOURCE =
  '2027年工作计划\n一、总体要求\n坚持服务职工。\n二、工作目标\n1.新建工会组织20家。\n2.举办技能培训4场。\n3.发展会员300人。'

async function replace(page: Page, prefix: string, old: string, typed: string): Promise<void> {
  await selectAfter(page, prefix, old)
  await page.keyboard.insertText(typed)
}

const shows = (page: Page, words: string): Promise<void> => expect.poll(() => wordsOf(page)).toContain(words)

test('[L7] both writers see a conflict until one chooses a version', async () => {
  const plan = await chair.createPlan(SOURCE)
  const context = await contextFor(member, { kept: true, width: 390, height: 844, touch: true })
  const [desktop, phone] = await Promise.all([open(chair, plan), openKept(context, member, plan)])
  await context.setOffline(true)
  await reload(phone)
  for (const [prefix, old, first, second] of [
    ['组织', '20', '25', '30'],
    ['培训', '4', '5', '6'],
    ['会员', '300', '400', '500'],
  ] as const) {
    await replace(desktop, prefix, old, first)
    await replace(phone, prefix, old, second)
  }
  await replace(phone, '服务', '', '全体')
  await expect.poll(() => textFor(chair, plan)).toContain('400人')
  await chipSays(phone, /待同步 4 处/)
  await context.setOffline(false)

  await phone.getByRole('button', { name: '已合并您的 1 处修改，3 处需要确认' }).tap()
  const card = phone
    .getByRole('dialog', { name: '同时修改' })
    .getByRole('listitem')
    .filter({ hasText: '20家' })
  await expect
    .poll(() => card.locator('dt').allInnerTexts())
    .toEqual(['原文', `${chair.me.user.name}的修改（已在正文中）`, '您的修改'])
  expect(await card.locator('ins').allInnerTexts()).toEqual(['25', '30'])
  expect(await violationsInBoth(phone)).toEqual([])
  await card.getByRole('button', { name: '采用' }).tap()
  await shows(desktop, '新建工会组织30家。')
  await phone.getByRole('dialog').getByRole('button', { name: '关闭' }).tap()

  // A conflict does not block typing, and a later edit is not replaced unasked.
  await replace(desktop, '培训', '5', '8')
  await desktop.locator('.block-goal', { hasText: '培训' }).getByRole('button', { name: '同时修改' }).click()
  const dialog = desktop.getByRole('dialog', { name: '同时修改' })
  await dialog.getByText('李老师的修改').waitFor()
  await dialog.getByRole('button', { name: '采用' }).click()
  await dialog.getByRole('alert').waitFor()
  await shows(phone, '举办技能培训8场。')
  await dialog.getByRole('button', { name: '仍然采用' }).click()
  await shows(phone, '举办技能培训6场。')
  await dialog.waitFor({ state: 'hidden' })

  await desktop.getByRole('tab', { name: '检查' }).click()
  const keep = desktop.getByRole('tabpanel').getByRole('button', { name: '保留' })
  await keep.waitFor()
  expect(await violations(desktop)).toEqual([])
  await keep.press('Enter')
  await phone.getByText('已合并您的 1 处修改', { exact: true }).waitFor()
  for (const page of [desktop, phone]) {
    await expect.poll(() => page.locator('.conflict-marker').count()).toBe(0)
    await shows(page, '发展会员400人。')
    await shows(page, '坚持服务全体职工。')
  }

  // Undoing the offline edits after the merge builds no third figure.
  await selectAfter(phone, '坚持')
  for (let step = 0; step < 4; step++) await phone.keyboard.press('Control+z')
  await chipSays(phone, /^已保存$/)
  expect((await wordsOf(phone)).join()).toMatch(/组织[23]0家。,举办技能培训[46]场。,发展会员400人/u)
})
