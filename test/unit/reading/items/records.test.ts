import { describe, expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

describe('records with labelled fields', () => {
  test('reads name, time and owner from separate lines', () => {
    const text = `全年活动计划
二、安排
- 活动名称：迎春茶话会

- 时间：1月上旬

- 布置会场，准备节目。
- 活动名称：读书沙龙
- 时间：每月
- 负责人：女工委`
    expect(itemsOf(text)).toEqual(['1 early 迎春茶话会', ' month 读书沙龙'])
    expect(planOf(text).monthly[1]?.owner).toBe('女工委')
  })
  test('accepts a time that comes first or is undecided', () => {
    const text = '时间：3月5日\n内容：学雷锋义诊\n地点：东门广场\n时间：待定\n内容：趣味运动会'
    expect(itemsOf(text)).toEqual(['3 学雷锋义诊', ' 趣味运动会'])
    expect(planOf(text).monthly[1]?.pending).toBe(true)
  })
  test('ignores a single record, which is the plan of one event', () =>
    expect(itemsOf('活动主题：强身健体\n活动时间：另行通知\n活动地点：操场')).toEqual([]))
})

describe('a name above a labelled time', () => {
  test('may end in a colon or start with a quotation mark', () =>
    expect(
      itemsOf(
        '1. 道德讲堂：\n- 时间：10月5日上午8:00\n- 地点：礼堂\n2. “安全大家谈”征文：\n- 时间：9月25日至30日',
      ),
    ).toEqual(['10 道德讲堂', '9 “安全大家谈”征文']))
})

test('a quarter above records is not a task', () =>
  expect(
    itemsOf(
      '安排\n1. 第二季度：健康与快乐\n- 活动名称：环湖走\n- 时间：4月中旬\n- 活动名称：讲座\n- 时间：5月',
    ),
  ).toEqual(['4 mid 环湖走', '5 讲座']))

test('reads a record with unknown labels', () => {
  const { monthly } = planOf('二、活动\n1、迎春晚会。时间：1月29日；地点：礼堂；费用：约3万元。')
  expect(monthly).toMatchObject([{ months: [1], task: '迎春晚会', amount: { value: 30_000 } }])
})

test('reads the owner from the line below a task', () => {
  const { monthly } = planOf('工会活动安排\n十月\n红歌传唱\n负责人：陈静\n十一月\n手工沙龙\n负责人：林芳')
  expect(monthly.map(({ months, task, owner }) => [months.join(), task, owner])).toEqual([
    ['10', '红歌传唱', '陈静'],
    ['11', '手工沙龙', '林芳'],
  ])
})

test('leaves the 内容 label out of the task', () =>
  expect(itemsOf('工会活动安排\n十月\n内容：红歌传唱')).toEqual(['10 红歌传唱']))
