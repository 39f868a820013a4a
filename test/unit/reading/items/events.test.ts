import { describe, expect, test } from 'vitest'
import { goalsOf, headingsOf, itemsOf, planOf } from '../../../harness/reading.ts'

describe('headings in an event plan', () => {
  const text = `“春雨行动”志愿服务策划书
2025年11月18日
一、活动背景
今年的12月5日，是第40个志愿者日，学校积极响应号召，广泛开展活动 。二、活动主题
春雨润心
三、活动时间
2025年11月25日——2025年12月25日
四、活动内容
1、义务维修
活动时间：12月5日10:00~17:00
活动地点：东门`
  test('splits off a heading at the end of a line', () =>
    expect(headingsOf(text)).toEqual(['一、活动背景', '二、活动主题', '三、活动时间', '四、活动内容']))
  test('takes the period from the time section, not from the document’s date', () =>
    expect(planOf(text).period).toMatchObject({ from: '2025-11', to: '2025-12' }))
  test('reads a numbered name above its time as a task, but not a named day', () =>
    expect(itemsOf(text).filter((item) => !item.startsWith('11'))).toEqual(['12 义务维修']))
})

describe('event plans', () => {
  const text = `三、活动时间与地点
- 活动时间：2025年4月—10月（分阶段开展）
- 活动地点：会议室
四、活动内容及安排
1. 春季运动会
- 时间：2025年4月中旬
- 目的：增强体能
2. 生日会
- 时间：每月一次`
  test('reads numbered events with their times, and the overall time as the period', () => {
    expect(itemsOf(text)).toEqual(['4 mid 春季运动会', ' month 生日会'])
    expect(planOf(text).period).toMatchObject({ from: '2025-04', to: '2025-10' })
  })
  test('does not read a timetable as a schedule, or bulleted labels as headings', () => {
    const hours =
      '二、活动时间\n- 时间安排：\n- 上午8:00 集合\n三、内容安排\n时间 | 活动内容 | 备注 |\n8:00 | 集合出发 | 统一乘车 |'
    expect(itemsOf(hours)).toEqual([])
    expect(headingsOf(hours)).toEqual(['二、活动时间', '三、内容安排'])
  })
  test('does not join a heading to a line that ends in 参与', () =>
    expect(headingsOf('四、参加人员\n- 必要时邀请领导参与\n五、费用预算\n正文')).toEqual([
      '四、参加人员',
      '五、费用预算',
    ]))
  test('keeps a dated task that is followed by an introduction', () =>
    expect(itemsOf('为此，学校工会将在（12月27号）举行体育比赛，现将项目安排如下：')).toHaveLength(1))
})

test('a clock time is not a figure, and its colon does not end a heading', () => {
  expect(goalsOf('11:00—17:00项目比赛依次进行')).toEqual([])
  expect(headingsOf('(一)11:00—17:00比赛依次进行，具体如下：\n1、跳棋\n(二)颁奖')).toEqual([
    '(一)11:00—17:00比赛依次进行，具体如下',
    '(二)颁奖',
  ])
})

test('dates a numbered event from the labelled lines below it', () =>
  expect(
    itemsOf(
      '1.三人篮球赛\n活动目的：增进了解。\n活动时间及地点：东操场4.12---4.18\n比赛安排：\n以班为单位报名。',
    ),
  ).toEqual(['4 三人篮球赛']))

test('dates a heading from the time label below it', () => {
  const text = '一、举办趣味运动会\n1、活动时间：2026年4月12日\n活动地点：东操场\n二、活动要求\n服从安排。'
  expect(itemsOf(text)).toEqual(['4 举办趣味运动会'])
  expect(headingsOf(text)).toEqual(['一、举办趣味运动会', '二、活动要求'])
})
