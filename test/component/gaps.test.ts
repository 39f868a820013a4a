/** Questions about what gave no data, and setting selected words as a goal or an item. */
import { expect, test } from 'vitest'
import { z } from 'zod'
import { Plan } from '#shared/plan/plan.ts'
import { violations } from '../harness/axe.ts'
import { mount, type MountedPlan } from './harness/mount.ts'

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

test('[R12] one answer fixes a whole run or column, in the panel and in the walk', async () => {
  const plan = await mount(TEXT)
  const { editor, check, walkthrough } = plan
  await editor.clickEnd('办好食堂。')
  await editor.paste({ text: TABLE })
  await check.open()
  await check.text('3 处建议核对').waitFor()
  await check.button('去掉“带好雨具”').click()
  expect(await violations(plan.page)).toEqual([])
  await check.button('这些行属于4月').click()
  await check.button('这一列也是工作内容').click()
  await items(plan).toEqual([
    '4 举办棋赛',
    '4 组织春游',
    '5 书展',
    '5 各分会先行推荐再集中展出',
    '6 义卖',
    '6 所得款项用于帮扶困难职工',
  ])

  await check.button('逐条确认 1 处').click()
  await expect.poll(() => plan.focusedText()).toBe('设为目标')
  await plan.press('ArrowDown', 'Enter')
  await walkthrough.text('最后一处也看过了').waitFor()
  await plan.press('ControlOrMeta+z')
  await walkthrough.button('设为目标').click()
  await expect.poll(async () => (await stored(plan)).goals).toMatchObject([{ value: 3000, unit: '元' }])
})

test('[R12] a doubtful table shows its columns and items, and one click changes a column', async () => {
  const plan = await mount('云岭中学工会2027年工作计划\n一、主要工作\n办好食堂。')
  const { editor, check } = plan
  await editor.clickEnd('办好食堂。')
  await editor.paste({
    text: '何时\t名目\t去处\n4月\t象棋；跳绳\t东校区的老图书室\n5月\t插花\t西校区的新阅览区',
  })
  await check.open()
  await check.text('这样读出 2 项月度工作：').waitFor()
  expect(await violations(check.root)).toEqual([])
  await check.columnRole('名目', '工作内容').click()
  await check.text('这样读出 5 项月度工作：').waitFor()
  await check.columnRole('去处', '其他').click()
  await check.text('这样读出 3 项月度工作：').waitFor()
  await check.button('就这样读').click()
  await items(plan).toEqual(['4 象棋', '4 跳绳', '5 插花'])
  await check.button('就这样读').waitFor({ state: 'detached' })
})

test('[R12] one answer dates all rows whose day comes first', async () => {
  const plan = await mount('云岭中学工会2027年工作计划\n一、主要工作\n办好食堂。')
  await plan.editor.clickEnd('办好食堂。')
  await plan.editor.paste({ text: '时间\t事项\n04/05/2027\t举办棋赛\n11/09/2027\t组织秋游' })
  await plan.check.open()
  await plan.check.button('日在前（日/月）').click()
  await items(plan).toEqual(['5 举办棋赛', '9 组织秋游'])
})

test('[R13] selected words become an item or a goal, also in a table cell', async () => {
  const plan = await mount(TEXT)
  const { editor } = plan
  const { selection } = plan.toolbar
  await editor.clickEnd('办好食堂。')
  await editor.paste({ text: TABLE })
  await editor.selectAfter('', '多听职工意见')
  await selection.button('设为工作').click()
  await plan.button('9月', { exact: true }).click()
  await editor.selectAfter('再', '集中展出')
  await selection.button('设为工作').click()
  await items(plan).toEqual(['9 多听职工意见', '5 书展', '5 集中展出', '6 义卖'])
  await selection.button('设为工作').click()
  await items(plan).toEqual(['9 多听职工意见', '5 书展', '6 义卖'])
  await editor.selectAfter('', '办好食堂')
  await selection.button('设为目标').click()
  await expect.poll(async () => (await stored(plan)).goals).toMatchObject([{ metric: '办好食堂' }])
  await expect.poll(() => editor.content()).toContain('多听职工意见，办好食堂。')
})
