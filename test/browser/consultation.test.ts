import { expect, test } from 'vitest'
import { anchorOnSection } from '../../shared/text/anchors.ts'
import { passagesOfDoc } from '../../shared/text/passages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { post } from '../harness/adoption.ts'
import { violations } from '../harness/axe.ts'
import { openKept } from '../harness/browser.ts'
import { openPanel, threads } from '../harness/commenting.ts'
import { storedDoc } from '../harness/testServer.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { confirm, press, pressByKeyboard, sees, wordFile } from '../harness/voting.ts'

const { server, chair, delegate, open, contextFor } = await inBrowser()

test('the chair consults, reminds, answers offline, and a delegate reads the report on a phone', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const context = await contextFor(chair, { kept: true })
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const page = await openKept(context, chair, plan)
  await press(page, '提交表决')
  await press(page, '先征求意见')
  await page.getByLabel('截止日期').fill('2099-03-01')
  expect(await violations(page)).toEqual([])
  await confirm(page)

  await press(page, '阅读情况与提醒')
  await sees(page, '未读（2人）')
  const phone = await open(delegate, plan, 390)
  await sees(phone, '正在征求意见，2099年3月1日截止。')
  await sees(page, '已读，未提意见（1人）')
  const { passages } = passagesOfDoc(await storedDoc(server, plan))
  const texts = ['建议增加活动经费', '慰问经费偏少', '请写明负责人']
  for (const [index, passage] of passages.slice(2, 5).entries())
    await post(delegate, plan, {
      kind: 'comment',
      anchor: anchorOnSection(passage),
      text: texts[index] ?? '',
    })
  await sees(page, '王代表 · 3条')
  await page.getByLabel('在消息中列出未读人员').check()
  await press(page, '复制')
  await sees(page, '已复制')
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(
    `《青杨路小学工会2026年工作计划》正在征求意见，请大家阅读并提出意见，2099年3月1日截止。\n${server.url}/plan/${plan}\n@李老师`,
  )
  expect(await violations(page)).toEqual([])
  await press(page, '关闭')

  await context.setOffline(true)
  await press(page, '答复意见（3）')
  await sees(page, /^王代表$/)
  await page.getByRole('searchbox').fill('建议增加')
  await page.getByLabel('全选（1）').check()
  await page.getByRole('radio', { name: '不采纳' }).check()
  expect(await page.getByRole('button', { name: '答复所选（1）' }).isDisabled()).toBe(true)
  await page.getByLabel('理由').fill('预算已定')
  await pressByKeyboard(page, '答复所选（1）')
  await page.getByLabel('全选（2）').check()
  await page.getByRole('radio', { name: '采纳', exact: true }).check()
  expect(await violations(page)).toEqual([])
  await press(page, '答复所选（2）')
  await sees(page, '没有待答复的意见')
  await press(page, '关闭')
  await press(page, '采纳情况表')
  expect(await wordFile(page, () => press(page, '下载 Word'))).toMatch(
    /建议增加活动经费\s+王代表\s+不采纳\s+预算已定/u,
  )
  expect(await violations(page)).toEqual([])

  await context.setOffline(false)
  await press(phone, '采纳情况表')
  await sees(phone, '共收到意见3条，其中采纳2条、不采纳1条。')
  expect(await violations(phone)).toEqual([])

  await press(page, '关闭')
  await openPanel(page)
  await page.getByText('全部 3').click()
  const card = threads(page).filter({ hasText: '预算已定' })
  await card.getByRole('button', { name: '修改答复' }).click()
  await page.getByRole('radio', { name: '部分采纳' }).check()
  await confirm(page)
  await card.getByText('部分采纳 · 周主席').waitFor()
  await sees(phone, '采纳2条、部分采纳1条。')

  await press(page, '修改截止日期')
  await press(page, '退回起草')
  await page.getByRole('alertdialog').locator('.primary').click()
  await sees(phone, '征求意见已结束')
  await press(phone, '采纳情况表')
  await sees(phone, '采纳2条、部分采纳1条。')

  await phone.goto(server.url)
  const answer = phone.getByRole('link', { name: '周主席答复了您的意见（部分采纳）：建议增加活动经费' })
  await answer.click()
  await threads(phone).filter({ hasText: '预算已定' }).waitFor()
  await phone.waitForFunction(
    (id) => Object.keys(localStorage).some((key) => key.includes('read') && key.includes(id)),
    plan,
  )
  await phone.goto(server.url)
  await sees(phone, '（采纳）：慰问经费偏少')
  expect(await answer.count()).toBe(0)
})
