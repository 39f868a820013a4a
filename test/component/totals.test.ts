/** The totals beside the text, and the switch at the foot of the budget. */
import { expect, test } from 'vitest'
import { asIncome } from '../fixtures/costedPlan.ts'
import { violationsInBoth } from '../harness/axe.ts'
import { importDoc } from '../harness/exporting.ts'
import { mount, PHONE } from './harness/mount.ts'

const TASKS = '2027年工会工作计划\n一、月度安排\n三月份：\n1、春游（负责人：王芳；经费：3000元）\n'
const BUDGET =
  '二、经费预算\n节日慰问品：12000元\n活动室器材：3000元\n合计：15000元\n三、其他事项\n办好食堂。'

test.each([
  ['under the outline', { width: 1366, height: 768 }],
  ['where the outline is hidden', { width: 1000, height: 700 }],
  ['on a phone', PHONE],
])('[R14] the total and what is left follow her typing %s', async (_place, screen) => {
  const plan = await mount(`${TASKS}二、经费预算\n全年总预算20000元。`, screen)
  const { totals } = plan
  await expect.poll(() => totals.figures()).toEqual(['已安排 3,000元', '总预算 20,000元', '还剩 17,000元'])
  await plan.editor.selectAfter('经费：')
  await plan.type('2')
  await expect.poll(() => totals.figures()).toEqual(['已安排 23,000元', '总预算 20,000元', '超出 3,000元'])
  const box = await totals.root.boundingBox()
  expect((box?.y ?? Infinity) + (box?.height ?? 0)).toBeLessThanOrEqual(screen.height)
  expect(await totals.text('2027年1—12月').isVisible()).toBe(screen !== PHONE)
  expect(await violationsInBoth(totals.root)).toEqual([])
})

test('a plan without sums says where they will add up', async () => {
  const plan = await mount('2027年工作计划\n一、月度安排\n三月份：\n1、春游')
  await plan.totals.text('写上金额，这里就会合计').waitFor()
})

test('[R14] the count of uncounted figures leads from one line to the next', async () => {
  const plan = await mount(`${TASKS}2、生日慰问（经费：300元/人）\n3、体检\n4、观影（经费：40元/人）`)
  await plan.editor.selectAfter('体检')
  for (const line of ['观影', '生日慰问', '观影']) {
    await plan.totals.button('2个数没算进去').click()
    await expect
      .poll(() =>
        plan.page.evaluate(
          () => getSelection()?.anchorNode?.parentElement?.closest('[data-id]')?.textContent,
        ),
      )
      .toContain(line)
  }
})

test('[R14] income is shown apart from the spending, beside the text and in the table', async () => {
  const doc = importDoc(`${TASKS}二、经费来源\n上级补助5000元。`)
  const plan = await mount(asIncome(doc))
  await expect.poll(() => plan.totals.figures()).toEqual(['收入 5,000元', '支出 3,000元', '还剩 2,000元'])
  const { table } = plan
  await table.openTab()
  expect(await table.total.textContent()).toBe('已安排 3,000元 / 收入5,000元 还剩2,000元 ')
  expect(await violationsInBoth(table.root)).toEqual([])
  await table.root.locator('.task-income').getByRole('button', { name: '上级补助' }).click()
  await plan.totals.root.waitFor()
})

test('[R14] one switch below the budget gives the total, and the chair sees it as it will print', async () => {
  const plan = await mount(TASKS + BUDGET)
  const { totals } = plan
  const reader = await plan.openAs('delegate')
  await reader.totals.foot.text('由起草人确定').waitFor()
  await totals.button('合计待定').click()
  expect(await totals.figures()).toEqual(['各项工作 3,000元', '其他经费 15,000元', '总预算 15,000元'])
  const above = () => totals.foot.root.evaluate((foot) => foot.previousElementSibling?.textContent)
  expect(await above()).toContain('合计：15000元')
  expect(await violationsInBoth(totals.foot.root)).toEqual([])
  await totals.combine('added')
  await expect.poll(() => reader.totals.figures()).toEqual(['已安排 18,000元', '总预算 18,000元', '还剩 0元'])
  await reader.totals.foot.text('另外计算', { exact: true }).waitFor()
  expect(await above()).toContain('合计：18000元')
  await plan.press('ControlOrMeta+z')
  await totals.button('合计待定').waitFor()
  expect(await plan.editor.lines()).toContain('合计：15000元')
  await totals.combine('included')
  await plan.editor.selectAfter('合计：15000元')
  await plan.press('Enter')
  await plan.type('按实报销')
  await expect.poll(above).toContain('按实报销')

  await plan.adoption.openRecordForm()
  const annex = plan.adoption.form.root.locator('.last-look-annex')
  await annex.getByText('所列经费合计：15000元').waitFor()
  await plan.placementOffer.button('改为印在附件里').click()
  await expect
    .poll(() => annex.locator('table').textContent())
    .toMatch(/春游.*3,000.*已包括在正文所列的15000元之内/su)
})

test('[R14] lines that are too small cannot include the tasks', async () => {
  const plan = await mount(TASKS.replace('3000', '16000') + BUDGET)
  await plan.totals.foot.root.getByRole('button').click()
  await plan.page.getByRole('menu').getByText('不够包含').waitFor()
  expect(await plan.page.getByRole('menuitemradio').allInnerTexts()).toEqual(['另外计算，合计31,000元'])
})
