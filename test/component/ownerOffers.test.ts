/** The names that 任务表 offers to rows without an owner. */
import { expect, test } from 'vitest'
import { violationsInBoth } from '../harness/axe.ts'
import type { MountedPlan } from './harness/mount.ts'
import { mountTable } from './harness/table.ts'

const PLAN = `2027年工会工作计划
一、月度安排
三月份：
1、植树（负责人：周敏）
2、读书会，请周敏准备书目
3、看望周敏的师傅
4、棋赛，找周敏借棋
5、春游`

const countOf = ({ table }: MountedPlan): Promise<string[]> => table.button('可填入负责人').allTextContents()
const owned = async ({ editor }: MountedPlan): Promise<string[]> =>
  (await editor.lines()).filter((line) => line.includes('负责人')).slice(1)

test('[R17] a click or Enter accepts one name, and the preview accepts the ticked ones as one undo step', async () => {
  const plan = await mountTable(PLAN)
  const { table } = plan
  await expect.poll(() => countOf(plan)).toEqual(['3项可填入负责人'])
  expect(await violationsInBoth(table.root)).toEqual([])
  await table.row('读书会').button('填入负责人：周敏').click()
  await expect.poll(() => owned(plan)).toEqual(['读书会，请周敏准备书目（负责人：周敏）'])
  await expect.poll(() => table.focused()).toBe('读书会，请周敏准备书目 owners')
  await plan.press('ArrowDown')
  await plan.press('Enter')
  await expect.poll(() => countOf(plan)).toEqual(['1项可填入负责人'])
  await plan.press('ControlOrMeta+z')
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => countOf(plan)).toEqual(['3项可填入负责人'])

  await table.button('3项可填入负责人').click()
  await table.popover.root.getByRole('checkbox', { name: /师傅/u }).uncheck()
  expect(await violationsInBoth(table.popover.root)).toEqual([])
  await table.popover.button('填入2项').click()
  await expect
    .poll(() => owned(plan))
    .toEqual(['读书会，请周敏准备书目（负责人：周敏）', '棋赛，找周敏借棋（负责人：周敏）'])
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => owned(plan)).toEqual([])
})

test('a row that a colleague gives an owner during the preview keeps that owner', async () => {
  const plan = await mountTable(PLAN)
  const colleague = await plan.openAs('member')
  await plan.table.button('3项可填入负责人').click()
  await colleague.table.openTab()
  await colleague.table.row('棋赛').set('owners', '何平')
  await expect.poll(() => plan.editor.content()).toContain('何平')
  await plan.table.popover.button('填入3项').click()
  await expect.poll(() => plan.table.alert().textContent()).toBe('有1项刚被修改，没有填入。')
  expect(await owned(plan)).toContain('棋赛，找周敏借棋（负责人：何平）')
  await expect.poll(() => plan.table.focused()).toBe('读书会，请周敏准备书目 owners')
})

test('[soak] in 建议模式, accepted names become suggestions', async () => {
  const plan = await mountTable(PLAN)
  await plan.suggesting.start()
  await plan.table.button('3项可填入负责人').click()
  await plan.table.popover.button('填入3项').click()
  await expect.poll(() => countOf(plan)).toEqual([])
  await plan.suggesting.submit(3)
  await expect.poll(() => countOf(plan)).toEqual(['3项可填入负责人'])
})

test('[soak][R17] one click takes one of several names, or adds a name to the owner that was read', async () => {
  const plan = await mountTable(
    '2027年工会工作计划\n三月份：\n1、采风（黄山，吴静）\n2、棋赛，王芳负责，李红帮忙\n3、换床垫（后勤）',
  )
  const { table } = plan
  await expect.poll(() => countOf(plan)).toEqual(['1项可填入负责人'])
  expect(await violationsInBoth(table.root)).toEqual([])
  await table.row('采风').button('填入负责人：吴静').click()
  await table.row('棋赛').button('填入负责人：王芳、李红').click()
  await expect.poll(() => table.root.locator('.task-offer').allTextContents()).toEqual(['后勤'])
  // The first Enter only leads to a name that is not likely.
  await plan.press('ArrowDown')
  await plan.press('Enter')
  await expect.poll(() => table.root.locator('.task-offer:focus').count()).toBe(1)
  await plan.press('Enter')
  await expect
    .poll(async () => (await plan.editor.lines()).filter((line) => line.includes('负责人')))
    .toEqual([
      '采风（黄山，吴静）（负责人：吴静）',
      '棋赛，王芳负责，李红帮忙（负责人：王芳、李红）',
      '换床垫（后勤）（负责人：后勤）',
    ])
})
