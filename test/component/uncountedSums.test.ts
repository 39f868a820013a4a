/** The sums and totals that no row of the table shows. */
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
  const { table, chips, answers } = plan
  await table.note('小计4000元').shows('合计写的是4,000元，各项相加是4,200元')
  expect(await violations(plan.page)).toEqual([])
  await table.note('小计4000元').click('合计没错')
  await table.note('小计4000元').root.waitFor({ state: 'detached' })
  await plan.press('ControlOrMeta+z')
  await table.note('小计4000元').click('改为4,200元')
  await expect.poll(() => plan.editor.content()).toContain('小计4200元')
  await table.decideInText('女工委', '总预算')
  await table.click('1笔未计入')
  await chips.answer('上级补助', '不计入')
  await expect.poll(() => plan.totals.figures()).toContain('还剩 45,800元')

  await chips.line('上级补助').locator('.chip-struck').click()
  await answers.choose('支出 5,000元')
  await expect.poll(() => plan.totals.figures()).toContain('已安排 9,200元')
})

test('[R14] the table counts the sums of a section, and one step in the text decides them', async () => {
  const plan = await mountTable(
    'Choir plan 2027\nCalendar\nMay: Concert\nMoney\nWe expect £900 from fees and have £300 in the bank.\nPiano tuning: £80\nSheet music: £120',
    { language: 'en' },
  )
  const { table, chips } = plan
  await table.click('4 sums not counted')
  await chips.line('Piano tuning').locator('.chip-asks').click()
  await plan.answers.item(/section/u).click()
  await plan.answers.section.confirm()
  await expect.poll(() => plan.totals.figures()).toContain('Planned £200')
  expect(await chips.dashed()).toEqual([])
  await plan.press('ControlOrMeta+z')
  await expect.poll(() => chips.dashed()).toHaveLength(4)
})

test('[soak] Alt+Q goes to a wrong total, and then to a sum in the text', async () => {
  const plan = await mountTable(SUMS.replace('女工委全年预算5万元。', '办好食堂。'))
  await plan.table.note('小计4000元').root.waitFor()
  await plan.press('Alt+q')
  await expect.poll(() => plan.focusedText()).toBe('改为4,200元')
  await plan.press('Enter')
  await plan.table.note('小计4000元').root.waitFor({ state: 'detached' })
  await plan.press('Alt+q')
  await plan.chips.line('上级补助').waitFor()
})

test('a reader sees the questions without answers, 建议模式 offers only new words, and a frozen plan asks nothing', async () => {
  const chair = await backend().user('chair')
  const id = await chair.plan(SUMS)
  const reader = await mountPlan(id, { role: 'delegate' })
  await reader.table.openTab()
  await reader.table.note('小计4000元').root.waitFor()
  await reader.table.hasCount('2笔未计入')
  const answers = reader.table.root.locator('.task-money > p ~ button, .task-question button')
  expect(await answers.count()).toBe(0)
  await reader.shell.act('建议模式')
  await expect.poll(() => answers.allInnerTexts()).toEqual(['改为4,200元'])

  await adopt(chair, id)
  const later = await mountPlan(id)
  await later.table.openTab()
  await later.table.row('慰问品').root.waitFor()
  await later.check.open()
  await later.check.text('所列经费合计').waitFor()
  expect(await later.page.getByText(/处待确认|计入吗/u).count()).toBe(0)
})
