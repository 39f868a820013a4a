import type { Page } from 'playwright-core'
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { wordsOf } from '../harness/browser.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { illustratedScheme, PHOTO } from '../harness/scheme.ts'
import { newId } from '../harness/testApp.ts'

const { server, chair, member, contextFor } = await inBrowser()

const click = (page: Page, name: string): Promise<void> =>
  page.getByRole('button', { name, exact: true }).click()
const choose = (page: Page, name: string): Promise<void> => page.getByRole('menuitem', { name }).click()

test('an imported file becomes next year’s draft, whose ordinals are reviewed in the check', async () => {
  const page = await (await contextFor(chair)).newPage()
  await page.goto(server.url)
  await click(page, '导入')
  const buffer = Buffer.from(
    '2025年工会工作计划\n一、月程安排\n三月份：\n召开二届二次教代会\n五月份：\n第九届运动会',
  )
  await page
    .getByRole('dialog')
    .locator('[type=file]')
    .setInputFiles({ name: '计划.txt', mimeType: '', buffer })
  await page.getByRole('dialog').locator('[type=submit]').click()
  await click(page, '起草下一年度计划')
  await page.getByRole('dialog').getByText('2026年工会工作计划').waitFor()
  expect(await violations(page)).toEqual([])
  await click(page, '开始起草')
  await click(page, '请核对“二届二次”是否顺延')
  expect(await violations(page)).toEqual([])
  await page.getByRole('button', { name: '改为“二届三次”' }).click()
  await expect.poll(() => page.getByRole('button', { name: '已核对' }).count()).toBe(1)
  await page.getByRole('button', { name: '已核对' }).click()
  await expect.poll(() => page.locator('.draft-note').count()).toBe(0)
  expect(await wordsOf(page)).toEqual([
    '2026年工会工作计划',
    '月程安排',
    '召开二届三次教代会',
    '第九届运动会',
  ])
})

test('a template with an image outlives its plan, is used by a colleague on a phone, and is deleted', async () => {
  const plan = newId()
  await member.request('POST', '/plans', { id: plan, first: illustratedScheme() })
  const page = await (await contextFor(member, { width: 768 })).newPage()
  await page.request.post(`${server.url}/api/plans/${plan}/files`, {
    data: Buffer.from(PHOTO.bytes),
    headers: { origin: server.url },
    failOnStatusCode: true,
  })
  await page.goto(`${server.url}/plan/${plan}`)
  await click(page, '沿用这份计划')
  await choose(page, '存为模板')
  await page.getByLabel('模板名称').fill('分会通用')
  await click(page, '保存')
  await page.getByText('已存为模板').waitFor()
  await member.request('DELETE', `/plans/${plan}`)

  const phone = await (await contextFor(chair, { width: 390, height: 664, touch: true })).newPage()
  await phone.goto(server.url)
  await click(phone, '新建计划')
  await choose(phone, '分会通用')
  await phone.locator('.tiptap').waitFor()
  expect(await wordsOf(phone)).toContain('组织职工体检')
  await phone.locator('.stored-image').scrollIntoViewIfNeeded()
  await expect
    .poll(() => phone.locator('.stored-image img').evaluate((image: HTMLImageElement) => image.naturalWidth))
    .toBeGreaterThan(0)
  await phone.goBack()
  await click(phone, '新建计划')
  await choose(phone, '管理模板')
  await click(phone, '删除')
  await phone.getByRole('alertdialog').getByRole('button', { name: '删除' }).click()
  await phone.getByText('还没有模板').waitFor()
  expect(await violations(phone)).toEqual([])
})
