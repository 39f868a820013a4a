import { describe, expect, test } from 'vitest'
import { itemsInProse } from '#shared/reading/reader/items/prose.ts'
import { headingsOf, itemsOf, planGoalsOf, planOf } from '../../../harness/reading.ts'

describe('a combined report and plan', () => {
  const text = `柳湾社区工会2025年上半年工作总结和下半年工作计划
一、上半年主要工作开展
1、走访困难职工16户，发放慰问金2万元。
二、下半年工作安排
1、组建工会3家。`
  test('reads goals only from the plan part', () => {
    expect(planOf(text).goals.map(({ value, unit }) => [value, unit])).toEqual([[3, '家']])
    expect(headingsOf(text)).toEqual(['一、上半年主要工作开展', '二、下半年工作安排'])
  })
  test('takes the period from the plan part', () => {
    expect(planOf(text).period).toMatchObject({ from: '2025-07', to: '2025-12' })
    expect(planOf('某厂工会2025年工作总结及2026年工作计划\n一、目标').period.from).toBe('2026-01')
  })
  test('is all plan if no heading is about the past', () =>
    expect(planOf('工会2025年工作总结暨2026年工作计划\n一、重点任务\n1、组建工会3家。').goals).toHaveLength(
      1,
    ))
})

test('a heading that reports progress marks its section as past', () =>
  expect(
    planGoalsOf(
      '车间工会工作总结及下一步打算\n一、岗位练兵，技能有了新提高\n全年共组织讲课26次。\n二、今后的打算\n组织讲课30次。',
    ),
  ).toEqual(['30次']))

test('reads a report’s closing sentences about next year', () => {
  const last = '大家学得认真。明年，我们将再接再厉，4月份举办技能比武。新建小家3个。'
  const { goals, monthly } = planOf(
    `2025年工会工作总结\n一、主要成绩\n5月举办培训，发展会员20名。\n二、学习\n${last}`,
  )
  expect(monthly.map(({ months, task }) => [months, task])).toEqual([[[4], '举办技能比武']])
  expect(goals.map(({ start, quote }) => [quote, last.indexOf(quote) === start])).toEqual([
    ['新建小家3个', true],
  ])
})

test('reads only the future section of a report', () => {
  const { goals, monthly } = planOf(
    '2025年工会工作总结\n一、主要成绩\n5月举办培训，发展会员20名。\n二、下一步打算\n3月启动建家，新建小家2个。',
  )
  expect(goals.map(({ quote }) => quote)).toEqual(['新建小家2个'])
  expect(monthly.map(({ months }) => months)).toEqual([[3]])
})

test('a month’s holidays are not tasks', () =>
  expect(
    itemsOf(
      '三月份主题：文明礼仪\n1.开展学雷锋活动\n重要节日：3月8日 妇女节；3月12日 植树节\n四月份主题：书香\n1.朗诵比赛',
    ),
  ).toEqual(['3 文明礼仪', '3 开展学雷锋活动', '4 书香', '4 朗诵比赛']))

test('work marked with 已 is not a task', () =>
  expect(itemsOf('在6月份已新建2家工会。\n上半年已协调处理案件60余起。')).toEqual([]))

test('a month of completed actions has no tasks', () =>
  expect(
    itemsOf('五月份：举行了歌咏会，发放了慰问品；进行了消防演习。\n六月份：开展了义诊，给予了好评。'),
  ).toEqual([]))

test('a sentence that names a day is not a task', () =>
  expect(itemsInProse('今年3月8日是第112个国际妇女节。')).toEqual([]))

test('a paragraph that announces a report makes its sections past', () =>
  expect(
    planOf('今年镇工会着重做了以下几方面工作：\n一、推进维权\n签订率达到100%，6月份召开动员会。'),
  ).toMatchObject({ goals: [], monthly: [], sections: [{ kind: 'other' }] }))

test('the issue date of a document is not a task', () =>
  expect(itemsOf('2024年12月，市总工会联合下发《三年行动计划》，把福利纳入考核。')).toEqual([]))

describe('a recap of the first half-year', () => {
  const text =
    '今年上半年，我镇工会新建企业工会6家，完成全年任务的一半。下半年重点做好以下工作：\n7月份：召开例会。\n确保全年新建工会12家。'
  test('has no goals', () => expect(planGoalsOf(text)).toEqual(['12家']))
  test('has no items, and neither does the annual target', () =>
    expect(itemsOf(text)).toEqual(['7 召开例会']))
  test('is also found after 根据上级要求', () =>
    expect(itemsOf('根据上级要求，上半年，两个社区分别成立工会，实现了重大突破。')).toEqual([]))
})

test('a notice’s title that names a festival is not a task', () =>
  expect(itemsOf('区总工会关于“三八”节期间有关活动安排的通知各基层工会：为纪念节日，现通知如下。')).toEqual(
    [],
  ))

test('a proposal introduced with 汇报如下 is planned work', () =>
  expect(
    itemsOf('工会拟于4月中旬组织员工春游。为服务好员工，现将春游方案汇报如下：\n一、地点\n待定。'),
  ).toEqual(['4 mid 工会拟于4月中旬组织员工春游']))

test('启动了 marks past work', () =>
  expect(itemsOf('6月份在地方公司启动了我局第一批农电工入会工作，反映良好。')).toEqual([]))

test('a comparison with last year is not past work', () =>
  expect(itemsOf('今年的联赛要比去年提前，从9月20日开始报名')).toEqual(['9 开始报名']))

describe('dates of past events and documents are not tasks', () => {
  test.each([
    'Work Plan\nIncorporated December 11, 1984',
    '家長會工作計畫\n東山國小家長會會長謹啟 2018 年 11 月 14 日',
    '竞赛方案\n比收入，赛单月产值。',
  ])('%s', (text) => expect(itemsOf(text)).toEqual([]))
})

test('a month that starts a report paragraph is not a heading', () =>
  expect(
    itemsOf('一、维权\n三月份，我们与厂方谈了两次，把结果写进了合同。车间改造了休息室，添置了冰箱。'),
  ).toHaveLength(0))

test('去年 applies to every month in its sentence', () =>
  expect(itemsOf('去年3月组织植树，5月举办歌会，9月召开表彰会。')).toEqual([]))

test('a recap before a second-half plan has no tasks', () => {
  const past = '上半年，车队工会举办讲座4次，看望病号23人次。'
  expect(itemsOf(`${past}结合实际，制定下半年工作计划。`)).toEqual([])
  expect(itemsOf('上半年，车队工会举办讲座。7月制定下半年工作计划。')).toHaveLength(2)
})

test('a goal’s deadline is not a task', () => expect(itemsOf('到年底，会员满意度达到95%。')).toEqual([]))

test('a half-year before the plan’s period is past work', () => {
  const text = '\n上半年，车队工会新建驿站3个，有些驿站还不\n够暖和。\n一、措施\n8月走访车队。'
  expect(itemsOf(`车队工会2026年下半年工作安排${text}`)).toEqual(['8 走访车队'])
  expect(itemsOf(`车队工会2026年工作计划${text}`)).toHaveLength(2)
})
