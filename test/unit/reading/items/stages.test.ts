import { describe, expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

test('a stage’s months apply to the text under it', () => {
  const { monthly } = planOf(
    '某方案\n一、实施步骤\n（一）宣传阶段（1月—2月）\n召开动员会。\n（二）总结阶段（12月）\n上报材料。',
  )
  expect(monthly.map(({ months, task }) => [months, task])).toEqual([
    [[1, 2], '召开动员会'],
    [[12], '上报材料'],
  ])
})

test('reads run-in stage headings, and run-in headings under a stage', () => {
  const { monthly } = planOf(
    '某方案\n一、实施步骤\n第一阶段：动员部署（4月）。召开启动会。\n第二阶段：实施（5月—6月）。\n1.集中入会行动。每月第二个周六设摊。',
  )
  expect(monthly.map(({ months, task }) => [months.join(), task])).toEqual([
    ['4', '召开启动会'],
    ['5,6', '每月第二个周六设摊'],
  ])
})

test('reads the task after a stage’s date and colon', () =>
  expect(
    itemsOf('竞赛方案\n四、实施步骤\n第一阶段（1月）：宣传动员，制定措施。\n第二阶段（11月）：检查验收。'),
  ).toEqual(['1 宣传动员，制定措施', '11 检查验收']))

describe('a numbered paragraph that starts with a stage label', () => {
  test('is one task in the stage’s months', () =>
    expect(
      itemsOf(
        '1、宣传阶段（5月4日至5月20日）。各小组张贴海报，办好宣传栏。可以召开座谈会。\n2、总结阶段（6月）：各小组交流经验。',
      ),
    ).toEqual(['5 各小组张贴海报，办好宣传栏', '6 各小组交流经验']))
  test('uses its own dates if it has any', () =>
    expect(itemsOf('2、总结阶段（6月—7月）。6月召开交流会，7月上报材料。')).toEqual([
      '6 召开交流会',
      '7 上报材料',
    ]))
})

describe('stages', () => {
  const text = `社区改造计划书
四、实施计划
1. 入户调查：2025年9月-2025年10月
走访各楼栋，汇总意见；
2. 资金筹措：2025年11月-2025年12月
3. 验收评估：2026年1月-2026年2月
请业主代表参加。`
  test('reads a name followed by a colon and a date as a task', () =>
    expect(itemsOf(text)).toEqual(['9,10 入户调查', '11,12 资金筹措', '1,2 验收评估']))
  test('takes the period from the first and last stage', () =>
    expect(planOf(text).period).toMatchObject({ from: '2025-09', to: '2026-02' }))
})

test('reads a stage’s numbered tasks without their numbers, even a short one before brackets', () => {
  const { monthly } = planOf(
    '某工会计划\n三、活动安排\n第一阶段（9月—10月）\n1、“墨香”书法沙龙。（责任人：许平）\n2、看望退休教师。\n第二阶段（11月）\n1、拔河比赛，各组自由报名。',
  )
  expect(monthly.map(({ months, task, owner }) => [months.join(), task, owner])).toEqual([
    ['9,10', '“墨香”书法沙龙', '许平'],
    ['9,10', '看望退休教师', null],
    ['11', '拔河比赛，各组自由报名', null],
  ])
})
