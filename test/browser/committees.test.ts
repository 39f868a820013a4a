import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { clickEnd, openKept } from '../harness/browser.ts'
import { gongni } from '../harness/command.ts'
import { textFor } from '../harness/testServer.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { chipSays, leave } from '../harness/offline.ts'
import { RawClient } from '../harness/rawClient.ts'

const { server, chair, member, contextFor } = await inBrowser({ ownServer: true })

async function switchTo(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: '李老师' }).click()
  await leave(page, async () => {
    await page.getByRole('menuitem', { name }).click()
    await page.locator('.home-committee', { hasText: name }).waitFor()
  })
}

test('each tab, link and unsynced edit stays with its committee, offline too', async () => {
  const { out } = await gongni('committee', 'add', '街道工会', '--data', server.data)
  const street = await chair.join(out.trim().split('#')[1] ?? '', '孙主席')
  const schoolPlan = await chair.createPlan('学校工会2026年工作计划\n组织春游。')
  const streetPlan = await street.createPlan('街道2026年工作计划\n走访企业。')
  const outsider = new RawClient(street, schoolPlan, {})
  await expect.poll(() => outsider.closed).toBe(404)

  const context = await contextFor(member, { kept: true })
  const first = await openKept(context, member, schoolPlan)
  const second = await context.newPage()
  await second.goto((await street.invite('member', streetPlan)).link)
  await second.getByLabel('您是哪位').fill('李老师')
  await second.getByRole('button', { name: '进入' }).click()
  await second.locator('.tiptap', { hasText: '走访企业' }).waitFor()

  await first.getByRole('button', { name: '李老师' }).click()
  await first.getByRole('menuitem', { name: '成员和设备' }).click()
  await first.getByText('周主席').first().waitFor()
  await first.reload()
  await first.getByText('周主席').first().waitFor()
  const unseen = await street.createPlan('慰问职工。')
  await first.goto(`${server.url}/plan/${unseen}`)
  await first.locator('.tiptap', { hasText: '慰问职工' }).waitFor()
  await first.close()

  await context.setOffline(true)
  await second.goto(`${server.url}/plan/${schoolPlan}`)
  await clickEnd(second, '组织春游')
  await second.keyboard.insertText('另办秋游。')
  await chipSays(second, /1/)
  await switchTo(second, '街道工会')
  await second.getByRole('main').getByText('街道2026年工作计划').waitFor()
  expect(await second.getByRole('main').innerText()).not.toContain('学校工会')
  expect(await textFor(chair, schoolPlan)).not.toContain('另办秋游')

  await context.setOffline(false)
  await second.getByRole('link', { name: '有修改尚未同步' }).click()
  await expect.poll(() => textFor(chair, schoolPlan)).toContain('另办秋游')
})
