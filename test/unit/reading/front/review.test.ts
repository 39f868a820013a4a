import { expect, test } from 'vitest'
import { sourceOf } from '#shared/plan/blocks/sourceOf.ts'
import { importOf } from '../../../harness/importing.ts'

const REVIEW = '1、发展会员41名。\n3月：举办插花课\n4月：组织春游\n2、每月检查一次食堂。'
const PLAN = '1、新建书屋2间。\n2、9月举办篮球赛。'
const BOTH = '沙河水厂工会2027年上半年工作总结及下半年工作计划'

test.each([
  [BOTH, '一、上半年工作回顾', '二、下半年工作打算'],
  [BOTH, '一、服务职工，合理安排疗休养\n二、抓好计划生育', '三、下半年重点工作'],
  [BOTH, '现将有关情况汇报如下：\n一、主要目标', '二、存在的问题\n人手不足。\n三、工作打算\n四、保障措施'],
  [BOTH, '第一部分 上半年总结\n一、维权', '第二部分 下半年计划\n一、建家'],
  [BOTH, '一、维权', '下半年，我们将重点抓好以下工作：'],
  [BOTH, '一、主要做法', '二、主要任务'],
  ['沙河水厂工会2026年工作总结暨2027年工作要点', '一、2026年主要工作', '二、2027年主要工作'],
  ['沙河水廠工會上學期工作總結與下學期工作計劃', '一、會務', '二、下學期重點'],
  ['沙河水厂工会2027年工作计划', '一、去年工作回顾', '二、主要任务'],
])('%s: only the plan is read after %j, from %j', async (title, past, future) => {
  const text = [title, past, REVIEW, future, PLAN].join('\n')
  const { plan, items, questions, front, blocks } = await importOf(text)
  expect(plan.goals.map(({ value }) => value)).toEqual([2])
  expect(items).toEqual(['9 举办篮球赛'])
  expect(questions.join()).not.toMatch(/插花|春游|会员/u)
  expect(sourceOf(front, blocks)).toBe(text)
})

test('a plan whose first task is to write a summary has no review', async () => {
  const { plan, items } = await importOf(
    `沙河水厂工会2027年工作计划\n一、做好工作总结\n1月：收材料\n二、建家\n${PLAN}`,
  )
  expect(plan.review).toBeUndefined()
  expect(items).toContain('1 收材料')
})

test('a plan for a meeting that sums up the year has no review', async () => {
  const { items } = await importOf('年终总结表彰会筹备安排\n一、评选\n11月：收材料\n二、工作安排\n12月：开会')
  expect(items).toEqual(['11 收材料', '12 开会'])
})
