/** The list of undecided sums below the table's rows. */
import { expect, test } from 'vitest'
import { violations } from '../harness/axe.ts'
import { adopt } from '../harness/adoption.ts'
import { backend, PHONE } from './harness/mount.ts'
import { mountPlan } from './harness/setup.ts'
import { mountTable } from './harness/table.ts'

const SUMS = `2027年工作计划
一、要求
女工委全年预算5万元。
二、经费预算
1、慰问品1200元
2、器材3000元
小计4000元
三、经费来源
上级补助5000元。`

test('[R14] on a phone, each sum becomes the budget, is corrected or is left out, and can still be counted', async () => {
  const plan = await mountTable(SUMS, PHONE)
  const { table } = plan
  await table.leftover('小计4000元').shows('合计写的是4,000元，各项相加是4,200元')
  expect(await table.leftover('上级补助').root.locator('b').innerText()).toBe('5000元')
  expect(await violations(plan.page)).toEqual([])
  await table.decideSum('5万元', '总预算')
  await table.leftover('小计4000元').click('合计没错')
  await table.leftover('小计4000元').root.waitFor({ state: 'detached' })
  await expect.poll(() => plan.focusedText()).toBe('5000元计入吗？')
  await plan.press('ControlOrMeta+z')
  await table.leftover('小计4000元').click('改为4,200元')
  await expect.poll(() => plan.editor.content()).toContain('小计4200元')
  await table.decideSum('5000元', '不计入')
  await expect.poll(() => table.total.textContent()).toContain('还剩45,800元')
  await expect.poll(() => plan.focusedText()).toBe('不计入合计的金额（2笔）')

  await plan.press('Enter')
  await table.settledSum('上级补助').click('更改…')
  await plan.page.getByRole('menuitemradio', { name: '支出' }).click()
  await expect.poll(() => table.total.textContent()).toContain('9,200元')
})

test('[R14] a line with two sums shows once, and one step decides the sums of its section', async () => {
  const plan = await mountTable(
    'Choir plan 2027\nCalendar\nMay: Concert\nMoney\nWe expect £900 from fees and have £300 in the bank.\nPiano tuning: £80\nSheet music: £120',
    { language: 'en' },
  )
  const { table } = plan
  await table.shows('4 to decide')
  expect(await table.leftoverWords()).toEqual([
    'We expect £900 from fees and have £300 in the bank',
    'Piano tuning: £80',
    'Sheet music: £120',
  ])
  expect(await violations(plan.page)).toEqual([])
  await table.leftovers.click('Decide this section’s sums…')
  await plan.page.getByRole('button', { name: 'Count the ticked sums' }).click()
  await expect.poll(() => table.total.textContent()).toContain('Planned £200')
  await table.leftovers.root.waitFor({ state: 'detached' })
  await plan.press('ControlOrMeta+z')
  await table.shows('4 to decide')
})

test('[soak] Alt+Q passes an unanswered line', async () => {
  const plan = await mountTable(SUMS.replace('女工委全年预算5万元。', '办好食堂。'))
  await plan.table.leftover('上级补助').root.waitFor()
  for (const answer of ['改为4,200元', '5000元计入吗？', '改为4,200元']) {
    await plan.press('Alt+q')
    await expect.poll(() => plan.focusedText()).toBe(answer)
  }
})

test('a reader sees the list without answers, 建议模式 offers only new words, and a frozen plan asks nothing', async () => {
  const chair = await backend().user('chair')
  const id = await chair.plan(SUMS)
  const reader = await mountPlan(id, { role: 'delegate' })
  await reader.table.openTab()
  await reader.table.leftover('上级补助').root.waitFor()
  await reader.table.shows('像是总预算')
  const answers = reader.table.root.locator('.leftover-answers button, .task-question button')
  expect(await answers.count()).toBe(0)
  await reader.shell.act('建议模式')
  await reader.table.shows('建议只能改动文字，是否计入要由起草人确定')
  expect(await answers.allInnerTexts()).toEqual(['改为4,200元'])

  await adopt(chair, id)
  const later = await mountPlan(id)
  await later.table.openTab()
  await later.table.row('慰问品').root.waitFor()
  await later.check.open()
  await later.check.text('所列经费合计').waitFor()
  expect(await later.page.getByText(/处待确认|计入吗/u).count()).toBe(0)
})
