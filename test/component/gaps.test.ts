/** The list of what the reader did not take, and setting selected words as a goal or an item. */
import { expect, test } from 'vitest'
import { z } from 'zod'
import { Plan } from '#shared/plan/plan.ts'
import { violations } from '../harness/axe.ts'
import { adopt } from '../harness/adoption.ts'
import { backend, mount, type MountedPlan, PHONE } from './harness/mount.ts'
import { mountPlan } from './harness/setup.ts'
import { mountTable } from './harness/table.ts'

const TEXT = [
  '云岭中学工会2027年工作计划',
  '一、工作目标',
  '活动经费3000元。',
  '二、文体活动',
  '4/9 举办棋赛',
  '4/20 组织春游',
  '4/22 带好雨具',
  '三、其他工作',
  '多听职工意见，办好食堂。',
].join('\n')
const TABLE =
  '时间\t活动名称\t怎么做\n5月\t书展\t各分会先行推荐再集中展出\n6月\t义卖\t所得款项用于帮扶困难职工'

const stored = async (plan: MountedPlan): Promise<Plan> =>
  z.object({ plan: Plan }).parse(await plan.backend.typedPlan(plan.id)).plan
const items = (plan: MountedPlan) =>
  expect.poll(async () => (await stored(plan)).monthly.map(({ months, task }) => `${months.join()} ${task}`))

const SUMS = `2027年工作计划
一、要求
本学期经费控制在5万元以内。
二、经费预算
1、慰问品1200元
2、器材3000元
小计4000元
三、经费来源
上级补助5000元。`

test('[R12] one step answers a line, the ticked lines or a column, and is one undo step', async () => {
  const plan = await mount(TEXT)
  const { editor, table } = plan
  const { leftovers } = table
  await editor.clickEnd('办好食堂。')
  await editor.paste({ text: TABLE })
  await leftovers.click('这一列也是工作内容')
  await table.leftover('带好雨具').click('不列入')
  await table.leftover('举办棋赛').checkbox('选择').click()
  await table
    .leftover('组织春游')
    .checkbox('选择')
    .click({ modifiers: ['Shift'] })
  expect(await violations(plan.page)).toEqual([])
  await table.leftoversHead.click('工作')
  const fromTable = ['5 书展', '5 各分会先行推荐再集中展出', '6 义卖', '6 所得款项用于帮扶困难职工']
  await items(plan).toEqual(['4 举办棋赛', '4 组织春游', ...fromTable])
  await expect.poll(() => table.leftoverWords()).toEqual(['活动经费3000元', '多听职工意见，办好食堂'])
  await plan.press('ControlOrMeta+z')
  await items(plan).toEqual(fromTable)

  await table.leftover('活动经费').click('目标')
  await expect.poll(async () => (await stored(plan)).goals).toMatchObject([{ value: 3000, unit: '元' }])
  await expect.poll(() => table.leftoverWords()).toEqual(['举办棋赛', '组织春游', '多听职工意见，办好食堂'])
})

test('[R14] on a phone, each sum becomes the budget, is corrected or is left out, and can still be counted', async () => {
  const plan = await mountTable(SUMS, PHONE)
  const { table } = plan
  const budget = table.leftover('本学期经费')
  await expect.poll(() => budget.root.locator('.leftover-answers button').first().innerText()).toBe('总预算')
  expect(await budget.root.locator('b').innerText()).toContain('5万元')
  expect(await violations(plan.page)).toEqual([])
  await budget.click('总预算')
  await table.leftover('小计4000元').shows('合计写的是4,000元，各项相加是4,200元')
  await table.leftover('小计4000元').click('合计没错')
  await table.leftover('小计4000元').root.waitFor({ state: 'detached' })
  await plan.press('ControlOrMeta+z')
  await table.leftover('小计4000元').click('改为4,200元')
  await expect.poll(() => plan.editor.content()).toContain('小计4200元')
  await table.leftover('上级补助').click('不列入')
  await expect.poll(() => table.total.textContent()).toContain('还剩45,800元')

  await table.text('不计入合计的金额（2笔）').click()
  await table.settledSum('上级补助').click('计入')
  await expect.poll(() => table.total.textContent()).toContain('9,200元')
})

test('[soak] Alt+Q passes an unanswered line, and all lines are answered although one is a wrong total', async () => {
  const plan = await mountTable(SUMS)
  const { table } = plan
  await table.leftover('上级补助').root.waitFor()
  for (const answer of ['总预算', '改为4,200元', '不列入', '总预算']) {
    await plan.press('Alt+q')
    await expect.poll(() => plan.focusedText()).toBe(answer)
  }
  await table.leftoversHead.checkbox('全选').check()
  await table.leftoversHead.click('不列入')
  await expect.poll(() => table.leftoverWords()).toEqual(['小计4000元'])
})

test('[soak] the buttons of the columns question stay inside the list beside a long cell', async () => {
  const plan = await mount('云岭中学工会2027年工作计划\n一、主要工作\n办好食堂。')
  const { editor, table } = plan
  await editor.clickEnd('办好食堂。')
  await editor.paste({
    text: `何时\t名目\t去处\n4月\t象棋\t${'东校区的老图书室'.repeat(20)}\n5月\t插花\t西校区的新阅览区`,
  })
  await table.openTab()
  await table.columnRole('去处', '其他').waitFor()
  expect(await table.leftovers.root.evaluate((list) => list.scrollWidth - list.clientWidth)).toBe(0)
})

test('a reader sees the list without answers, 建议模式 offers only new words, and a frozen plan asks nothing', async () => {
  const chair = await backend().user('chair')
  const id = await chair.plan(SUMS)
  const reader = await mountPlan(id, { role: 'delegate' })
  await reader.table.openTab()
  await expect.poll(() => reader.table.leftoverWords()).toHaveLength(3)
  const answers = reader.table.leftovers.root.locator('.leftover-answers button, input')
  expect(await answers.count()).toBe(0)
  await reader.shell.act('建议模式')
  await reader.table.shows('建议只能改动文字，是否列入要由起草人确定')
  expect(await answers.allInnerTexts()).toEqual(['改为4,200元'])

  await adopt(chair, id)
  const later = await mountPlan(id)
  await later.table.openTab()
  await later.table.row('慰问品').root.waitFor()
  await later.check.open()
  await later.check.text('所列经费合计').waitFor()
  expect(await later.page.getByText(/处待确认|要列入吗/u).count()).toBe(0)
})

test('[R12] a doubtful table shows its columns and items, and one click changes a column', async () => {
  const plan = await mount('云岭中学工会2027年工作计划\n一、主要工作\n办好食堂。')
  const { editor, table } = plan
  await editor.clickEnd('办好食堂。')
  await editor.paste({
    text: '何时\t名目\t去处\n4月\t象棋；跳绳\t东校区的老图书室\n5月\t插花\t西校区的新阅览区',
  })
  await table.openTab()
  await table.text('这样读出 2 项月度工作：').waitFor()
  expect(await violations(table.root)).toEqual([])
  await table.columnRole('名目', '工作内容').click()
  await table.text('这样读出 5 项月度工作：').waitFor()
  await table.columnRole('去处', '其他').click()
  await table.text('这样读出 3 项月度工作：').waitFor()
  await table.button('就这样读').click()
  await items(plan).toEqual(['4 象棋', '4 跳绳', '5 插花'])
  await table.button('就这样读').waitFor({ state: 'detached' })
})

test('[soak][R12] one answer dates all rows whose day comes first', async () => {
  const plan = await mount('云岭中学工会2027年工作计划\n一、主要工作\n办好食堂。')
  await plan.editor.clickEnd('办好食堂。')
  await plan.editor.paste({ text: '时间\t事项\n04/05/2027\t举办棋赛\n11/09/2027\t组织秋游' })
  await plan.table.openTab()
  await plan.table.leftovers.checkbox(/组织秋游/u).waitFor()
  await plan.table.leftoversHead.checkbox('全选').check()
  await plan.table.leftovers.checkbox(/办好食堂/u).uncheck()
  await plan.table.leftoversHead.click('日在前（日/月）')
  await items(plan).toEqual(['5 举办棋赛', '9 组织秋游'])
})

test('[R13] selected words become an item or a goal, also in a table cell', async () => {
  const plan = await mount(TEXT)
  const { editor } = plan
  const { selection } = plan.toolbar
  await editor.clickEnd('办好食堂。')
  await editor.paste({ text: TABLE })
  await plan.table.leftovers.root.waitFor()
  await plan.table.showText()
  await editor.selectAfter('', '多听职工意见')
  await selection.button('设为工作').click()
  await plan.button('9月', { exact: true }).click()
  await editor.selectAfter('再', '集中展出')
  await selection.button('设为工作').click()
  await items(plan).toEqual(['9 多听职工意见', '5 书展', '5 集中展出', '6 义卖'])
  await selection.button('设为工作').click()
  await items(plan).toEqual(['9 多听职工意见', '5 书展', '6 义卖'])
  await editor.selectAfter('', '办好食堂')
  await selection.button('设为工作').click()
  await plan.button('未定月份', { exact: true }).click()
  await items(plan).toContain(' 办好食堂')
  await selection.button('设为工作').click()
  await selection.button('设为目标').click()
  await expect.poll(async () => (await stored(plan)).goals).toMatchObject([{ metric: '办好食堂' }])
  await expect.poll(() => editor.content()).toContain('多听职工意见，办好食堂。')
})
