import { expect, test } from 'vitest'
import { Plan } from '#shared/plan/plan.ts'
import { LEFT_OUT } from '#shared/reading/budget/schema.ts'
import { totalBudget } from '#shared/reading/budget/total.ts'
import { budgetSummaryLines } from '#shared/reading/budget/words.ts'
import { BUDGET_NOTE } from '#shared/reading/inputs/exportMarks.ts'
import { testId } from '../../harness/ids.ts'
import { planOf } from '../../harness/reading.ts'

function linesOf(text: string): string[] {
  const plan = planOf(text)
  return budgetSummaryLines(totalBudget(plan), plan.lang)
}
const schedule = (items: string[]): string => `2027年工作计划\n一、月程安排\n三月份：\n${items.join('\n')}`
const withBudgets = (budgets: string[]): string[] =>
  linesOf(schedule(budgets.map((one) => `举办讲座（经费：${one}）`)))

test.each([
  [['100元×40人', '1万5', '无'], '19000元'],
  [['0.1元', '0.2元'], '0.3元'],
  [['2000—3000元', '500元'], '2500—3500元'],
  [['2000—3000元', '不超过500元'], '不超过3500元'],
  [['不少于2000元', '500元'], '不少于2500元'],
  [['不少于2000元', '不超过500元'], '约2500元'],
  [['500元', '200美元'], '500元；200美元'],
])('[R14] %j come to %s', (budgets, total) => expect(withBudgets(budgets)[0]).toBe(`所列经费合计：${total}`))

test('[R14] rates, words and doubtful sums are listed, and not added', () => {
  expect(withBudgets(['500元', '300元/人', '据实列支', '600010000元'])).toEqual([
    '所列经费合计：500元，另有3项未计入',
    '未计入，只有单价：举办讲座（300元/人）',
    '未计入，没有确定的金额：举办讲座（据实列支）',
    '未计入，金额待核对：举办讲座（600010000元）',
  ])
})

test.each([
  ['每月', '每次200元', 2400],
  ['每月三次', '每次200元', 7200],
  ['每月三次', '每月200元', 2400],
  ['每月（1、2月除外）', '200元/次', 2000],
  ['每周五', '每次10元', 530],
  ['每天', '每次10元', undefined],
  ['每月', '每人每次20元', undefined],
  ['不定期', '每次200元', undefined],
])('work that repeats %s at %s costs %s', (frequency, rate, total) => {
  const plan = planOf(schedule([`召开例会（时间：1月至12月；频次：${frequency}；经费：${rate}）`]))
  expect(totalBudget(plan).sums[0]?.total.value).toBe(total)
})

test('the names of one currency add up', () => {
  const items = ['£100', 'GBP 50', '25 pounds', '€10'].map((one) => `- Quiz night (Budget: ${one})`)
  expect(linesOf(`Plan 2027\nSchedule\nMarch\n${items.join('\n')}`)).toEqual([
    'Total of the budgets: £175; €10',
  ])
})

test.each([
  ['建成书屋2个，建成驿站3个（经费：3000元）。', '3500元（目标3000元，工作500元）'],
  ['建成书屋2个（经费：3000元），建成驿站3个（经费：3000元）。', '6500元（目标6000元，工作500元）'],
  ['每季度开展一次培训，培训职工200人，经费3000元。', '3500元'],
])('each sum counts once: %s', (goal, total) => {
  const text = `2027年工作计划\n一、工作目标\n1、${goal}\n二、月程安排\n三月份：\n培训骨干不少于30人（经费：500元）`
  expect(linesOf(text)).toEqual([expect.stringContaining(`：${total}`)])
})

test.each(Plan.shape.lang.options)('an import recognises every line that a workbook in %s adds', (lang) => {
  const notes = [...LEFT_OUT, 'minimum' as const, 'reread' as const].map((reason) => ({
    block: testId(),
    title: '春游',
    words: '5元',
    reason,
  }))
  expect(budgetSummaryLines({ sums: [], notes }, lang).filter((line) => BUDGET_NOTE.test(line))).toHaveLength(
    6,
  )
})
