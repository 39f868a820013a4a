import { expect, test } from 'vitest'
import { createConflict } from '../../shared/merge/conflict.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { openBallot, post } from '../harness/adoption.ts'
import { violationsInBoth } from '../harness/axe.ts'
import { inBrowser } from '../harness/inBrowser.ts'
import { ANCHOR } from '../harness/testApp.ts'
import { choose } from '../pages/controls.ts'

const { chair, member, delegate, open, visit } = await inBrowser()

test('[H9] a copied invitation gives a delegate one more plan, until the chair unshares it', async () => {
  const [first, plan] = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(SCHOOL_YEAR)]
  const guest = await chair.join((await chair.invite('delegate', first)).token, '陈代表')
  const phone = await visit(`/plan/${plan}`, guest)
  await phone.getByText('没有分享给您').waitFor()

  const page = await open(chair, plan)
  // As on plain http.
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'))
  await page.getByRole('button', { name: '分享' }).click()
  await page.getByText('全部计划，包括其他草稿').waitFor()
  await choose(page.getByLabel('对方的身份'), '代表 · 可以评论，不能改正文')
  await page.getByText('只能看到这份计划和已通过的计划').waitFor()
  await page.getByRole('button', { name: '生成链接和二维码' }).click()
  await page.getByText('邀请您查看并评论').waitFor()
  await page.getByRole('button', { name: '复制' }).click()
  await page.getByRole('button', { name: '已复制' }).waitFor()
  await page.getByRole('link', { name: '管理成员和名单' }).click()
  const field = page.getByLabel('姓名，一行一个')
  await field.press('ControlOrMeta+V')
  const [invitation, , link = ''] = (await field.inputValue()).split('\n')
  expect(invitation).toMatch(/^【青杨路小学工会委员会】周主席邀请您查看并评论《.+计划》。$/)

  await phone.goto(link)
  await phone.getByRole('button', { name: '以“陈代表”进入' }).click()
  await phone.locator('.tiptap').waitFor()
  await page.goBack()
  await page.getByRole('button', { name: '分享' }).click()
  await page.getByRole('checkbox', { name: '陈代表', checked: true }).click()
  await phone.getByText('不再分享给您').waitFor()
  await page.getByRole('checkbox', { name: '陈代表', checked: false }).click()
  await expect.poll(async () => (await guest.request('GET', `/plans/${plan}`)).status).toBe(200)
  await phone.reload()
  await phone.getByText('您的身份是代表').waitFor()
})

test('each item of 等我处理 leads to its place, and a reply goes once it is read', async () => {
  const [plan, ballot] = [await chair.createPlan(SCHOOL_YEAR), await chair.createPlan(SCHOOL_YEAR)]
  await openBallot(chair, ballot, [chair, member])
  const { id: thread } = await post(member, plan, { kind: 'comment', anchor: ANCHOR, text: '经费不够' })
  await post(chair, plan, { kind: 'reply', thread, text: '<b>已追加</b>' })
  const conflict = createConflict({ kind: 'text', base: '6个', ours: '7个', theirs: '8个' })
  await post(member, plan, { kind: 'conflict-opened', conflict, theirsBy: [] })

  const page = await visit('/', member)
  const items = page.getByRole('region', { name: '等我处理' }).getByRole('link')
  expect(await items.filter({ hasText: '请投票' }).getAttribute('href')).toBe(`/plan/${ballot}`)
  expect(await violationsInBoth(page)).toEqual([])
  await items.getByText('1 处同时修改').click()
  await page.getByRole('dialog').filter({ hasText: '7个' }).waitFor()
  await page.goBack()
  await items.getByText('周主席回复了您：<b>已追加</b>').click()
  await page.locator('.thread', { hasText: '已追加' }).waitFor()
  await page.goBack()
  await expect.poll(() => items.count()).toBe(2)
})

test('on a phone, the chair narrows access, signs a device out and hands over', async () => {
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const status = async (): Promise<number> => (await delegate.request('GET', `/plans/${plan}`)).status
  const page = await visit('/', chair)
  const press = (name: string) => page.getByRole('button', { name }).click()
  const confirm = (name: string) => page.getByRole('alertdialog').getByRole('button', { name }).click()
  await page.getByRole('link', { name: '成员', exact: true }).click()
  await page.getByText('本机').waitFor()
  expect(await violationsInBoth(page)).toEqual([])
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390)

  expect(await status()).toBe(200)
  await press('缩小范围')
  await confirm('缩小范围')
  await expect.poll(status).toBe(404)

  await press('王代表的更多操作')
  await page.getByRole('menuitem', { name: '登录设备' }).click()
  await press('退出登录')
  await confirm('退出登录')
  await page.getByText('没有已登录的设备').waitFor()
  expect(await status()).toBe(401)
  await press('关闭')

  await press('李老师的更多操作')
  await page.getByRole('menuitem', { name: '移交主席' }).click()
  await confirm('移交主席')
  await page.getByRole('button', { name: '周主席 · 委员' }).waitFor()
  await page
    .getByRole('listitem')
    .filter({ hasText: /李老师.*主席/ })
    .waitFor()
  expect(await page.getByRole('combobox').count()).toBe(0)
})
