import { expect, test } from 'vitest'
import { violationsInBoth } from '../harness/axe.ts'
import type { MountedPlan } from './harness/mount.ts'
import { mountTable } from './harness/table.ts'

const PLAN = `2027年工会工作计划
一、月度安排
三月份：
1、植树（负责人：周敏）
2、读书会，请周敏准备书目
3、棋赛，找周敏借棋
4、春游`

const offersOf = ({ table }: MountedPlan): Promise<number> => table.root.locator('.task-offer').count()
const labelled = async ({ editor }: MountedPlan): Promise<string[]> =>
  (await editor.lines()).filter((line) => line.includes('负责人')).slice(1)

test('[R17] a click or Enter accepts an offered owner, as one undo step that changes no words', async () => {
  const plan = await mountTable(PLAN)
  const { table } = plan
  await expect.poll(() => offersOf(plan)).toBe(2)
  expect(await violationsInBoth(table.root)).toEqual([])
  await table.row('读书会').button('填入负责人：周敏').click()
  await expect.poll(() => table.focused()).toBe('读书会，请周敏准备书目 owners')
  await plan.press('ArrowDown')
  await plan.press('Enter')
  await expect.poll(() => offersOf(plan)).toBe(0)
  expect(await labelled(plan)).toEqual([])
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => offersOf(plan)).toBe(1)
})

test('[R17] a name that is typed in the cell adds no label, and holds when a colleague changes the row', async () => {
  const plan = await mountTable(PLAN)
  const colleague = await plan.openAs('member')
  await plan.table.row('棋赛').set('owners', '周敏')
  await colleague.table.openTab()
  await expect.poll(() => offersOf(colleague)).toBe(1)
  await colleague.table.row('棋赛').set('title', '象棋比赛，找周敏借棋钟')
  await plan.table.row('象棋比赛').root.waitFor()
  expect([await offersOf(plan), await labelled(plan)]).toEqual([1, []])
})

test('[soak] in 建议模式, an accepted name is suggested as a label', async () => {
  const plan = await mountTable(PLAN)
  await plan.suggesting.start()
  await plan.table.row('读书会').button('填入负责人：周敏').click()
  await expect.poll(() => offersOf(plan)).toBe(1)
  await plan.suggesting.submit(1)
  await expect.poll(() => offersOf(plan)).toBe(2)
  expect(await labelled(plan)).toEqual([])
})
