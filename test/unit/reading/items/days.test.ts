import { describe, expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

describe('a calendar of days', () => {
  const text = `青禾幼兒園十一月份行事曆 114、10、28
11月 3 日 星期一 1.攜帶水壺，做好保健工作。
11月18日 星期二 戶外教學—看花海。特教老師巡迴輔導。
11月25日 星期二 義賣。【12月份慶生會】`
  test('reads each sentence as a task, without its weekday', () =>
    expect(itemsOf(text)).toEqual([
      '11 1.攜帶水壺，做好保健工作',
      '11 戶外教學—看花海',
      '11 特教老師巡迴輔導',
      '11 義賣',
      '12 慶生會',
    ]))
  test('reads a title followed by a date', () =>
    expect(planOf(text)).toMatchObject({ title: '青禾幼兒園十一月份行事曆', organisation: '青禾幼兒園' }))
})

test('reads days written with a dot', () =>
  expect(itemsOf('协会计划\n四月份安排如下：\n4.2 清明祭扫\n4.18 献血宣传\n4.25前 交总结').length).toBe(3))

test('takes a school week’s month from its dates', () =>
  expect(
    itemsOf('工会工作周历\n第2周（2.21—2.25） 慰问病休教师\n第7周（3.28—4.1） 教代会\n第8周 布置会场'),
  ).toEqual(['2 慰问病休教师', '3,4 教代会', ' 第8周 布置会场']))

test('a dated line does not inherit the part of the month above', () =>
  expect(itemsOf('年度活动安排\n1月中旬 走访职工\n3月8日 女职工运动会\n3月下旬 植树')).toEqual([
    '1 mid 走访职工',
    '3 女职工运动会',
    '3 late 植树',
  ]))

test('leaves a row’s leading date out of the task', () =>
  expect(
    itemsOf('日期 活动 对象\n2025年9月13日 新生家长茶聚 小一家长\n2025年10月 亲子旅行 全体会员'),
  ).toEqual(['9 新生家长茶聚 小一家长', '10 亲子旅行']))

describe('a school plan by weeks', () => {
  const plan = planOf(`阳光小学工会2025年春季学期工作计划
一、周次安排
第三周（3月3日—3月7日）：“三八”节插花活动
第八周：（4月中旬）春游踏青
二、目标
1. 教师满意度不低于九成
2. 至少组织4次教工活动
3. 工会经费使用公开2次`)
  test('leaves the week number out of the task', () =>
    expect(plan.monthly.map(({ months, task }) => `${months.join()} ${task}`)).toEqual([
      '3 “三八”节插花活动',
      '4 春游踏青',
    ]))
  test('does not take a goal about money for a budget heading', () => {
    expect(plan.sections.map(({ kind }) => kind)).toEqual(['schedule', 'goals'])
    expect(plan.goals.map(({ value }) => value)).toEqual([90, 4, 2])
  })
})
