import { describe, expect, test } from 'vitest'
import { itemsInProse } from '#shared/reading/reader/items/prose.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../../../harness/ids.ts'
import { itemsOf, planOf } from '../../../harness/reading.ts'

function itemsUnder(lines: readonly string[]): string[] {
  const { front, blocks } = readSource(['工会工作计划', ...lines].join('\n'), testId)
  return readPlan(front, blocks).monthly.map(({ months, task }) => `${months.join()} ${task}`)
}

describe('the signing date', () => {
  test.each([
    ['某工作计划\n一、思路\n某工会\n2025年1月16日印发', '2025-01-16'],
    ['某工作計畫\n一、思路\n中華民國一一二年十二月十八日', '2023-12-18'],
    ['Work plan 2025\nPurpose\n28 March 2025', '2025-03-28'],
  ])('signed %j', (text, date) => expect(planOf(text).signedOn).toBe(date))
  test('a signature right under the title', () =>
    expect(
      planOf(`春游方案\n湖滨中学工会\n2026年3月5日\n一、对象\n${'全体会员。\n'.repeat(10)}`).signedOn,
    ).toBe('2026-03-05'))
  test('a signature after the schedule', () => {
    const text = '家長會工作計畫\n5月 志工參訪\n6月 感恩餐會\n東山國小家長會 謹啟\n114年8月30日'
    expect(itemsOf(text)).toEqual(['5 志工參訪', '6 感恩餐會'])
    expect(planOf(text).signedOn).toBe('2025-08-30')
  })
  test('comes from the cover letter if there is one', () =>
    expect(
      planOf(
        '关于印发《工会要点》的通知\n现将要点印发给你们。\n清河厂工会\n2022年2月18日\n清河厂工会2022年工作要点\n一、加强学习\n1、办好班组课堂。\n2、更新板报。\n3、订好报刊。\n4、管好书屋。\n5、开好例会。\n6、做好台账。\n7、评好先进。\n8、写好总结。',
      ).signedOn,
    ).toBe('2022-02-18'))
  test('may write January as 元月', () => {
    const plan = planOf('家長會工作計畫\n一、目標\n辦好義賣。\n二oo八年元月六日')
    expect(plan.signedOn).toBe('2008-01-06')
    expect(plan.monthly).toEqual([])
  })
  test('is neither a task nor the period, however its zeros are written', () => {
    const { monthly, period, signedOn } = planOf('工会工作计划\n各小组做好工作。\n二00九年三月五日')
    expect([monthly.length, period.from, signedOn]).toEqual([0, null, '2009-03-05'])
  })
  test('a signature with its date is not a task', () =>
    expect(itemsInProse('青石特殊教育学校工会 20xx年3月')).toEqual([]))
})

describe('a line that ends in the name of a body', () => {
  test.each(['召开工会委员会', '1、走访市人民医院', '• 参观青杨路小学', '组织参赛，成立教工合唱协会'])(
    'is a task where it says what is done: %s',
    (task) => {
      expect(itemsUnder(['二月份', task, '三月份', '春游'])).toEqual([
        `2 ${task.replace(/^(?:1、|• )/u, '')}`,
        '3 春游',
      ])
    },
  )
  test.each(['青杨路小学工会委员会', '——青杨路小学工会', '组织部、市总工会'])(
    'is a name under the plan, and no task: %s',
    (name) => {
      expect(itemsUnder(['二月份', '布置工作', '三月份', '春游', name])).toEqual(['2 布置工作', '3 春游'])
    },
  )
})

test('a women’s committee and a numeric date end the last month', () =>
  expect(
    itemsUnder(['十一月份：', '1、座谈', '十二月份：', '1、总结', '柳湾中学女工委', '2026.1.5']),
  ).toEqual(['11 座谈', '12 总结']))

test('a name and its date on one line end the last month, too', () =>
  expect(itemsUnder(['十一月份：', '1、座谈', '柳湾中学工会 2026年1月5日'])).toEqual(['11 座谈']))
