import { describe, expect, test } from 'vitest'
import { parseField } from '#shared/reading/reader/fields/values.ts'
import { whenOf } from '#shared/reading/reader/phrases/when.ts'
import { planOf } from '../../../harness/reading.ts'

const itemsOf = (text: string) => planOf(`2027年工作计划\n${text}`).monthly

describe('a remark after a value', () => {
  test.each([
    ['时间：5月，遇雨顺延', { months: [5] }],
    ['时间：5月10日（报名截止4月30日）', { months: [5], time: '5月10日' }],
    ['时间：2028年1月8日，为期一天', { from: '2028-01-08' }],
    ['时间：3-5月，每月两次', { months: [3, 4, 5], expected: 6 }],
    ['Date: 15 May at the village hall', { months: [5] }],
    ['频次：每季度一次，每次2小时', { expected: 4 }],
    ['时间：5月；经费：3000元（去年2500元）', { amount: { value: 3000 } }],
    ['时间：5月（去年是4月）；经费：3000元（比去年增加500元）', { months: [5], amount: { value: 3000 } }],
    ['时间：5月；负责人：王芳，电话5550100', { owners: ['王芳'] }],
  ])('leaves %s its value', (tail, item) => {
    expect(itemsOf(`举办比赛（${tail}）`)).toMatchObject([item])
  })

  test.each(['200人（含家属）', '200人，其中女职工80人'])('leaves %s a target', (words) => {
    expect(parseField('goal', 'target', words)).toMatchObject({ value: 200, unit: '人' })
  })

  test.each([
    ['due', '5月10日前两周'],
    ['due', '5月（农历）'],
    ['due', '5月，来不及就算了'],
    ['due', '6月，15日前'],
    ['frequency', '每月，忙时跳过'],
    ['due', '3月筹备，秋天举行'],
    ['due', 'March through summer'],
    ['frequency', '每月一次，共10次'],
    ['target', '30人（每班）'],
    ['budget', '200元，每人'],
  ] as const)('keeps the %s %s as words', (name, words) => {
    expect(parseField(name === 'target' ? 'goal' : 'monthlyItem', name, words)).toBeNull()
  })
})

describe('the lines around a numbered task', () => {
  test.each(['团委：植树活动', '王芳：整理档案'])('%s is another task', (line) => {
    expect(itemsOf(`三月份：\n1、举办讲座\n${line}`).map(({ task }) => task)).toEqual(['举办讲座', line])
  })

  test.each(['制定人：王芳\n日期：2027年1月5日', '经费合计：5万元'])('%s is not its field', (lines) => {
    expect(itemsOf(`十二月：\n1、年终总结\n${lines}`)).toMatchObject([
      { task: '年终总结', months: [12], amount: null },
    ])
  })

  test('a list number is no part of its time', () => {
    expect(itemsOf('一、活动安排\n1、3.18 跳绳比赛')).toMatchObject([{ time: '3月18日' }])
    expect(itemsOf('一、活动安排\n（一）三月份\n1、跳绳比赛')).toMatchObject([{ time: null }])
  })
})

test('recurring work in prose takes the price after its clause', () => {
  expect(itemsOf('每季度举办讲座，每次900元，全年3600元。')).toMatchObject([{ amount: { value: 3600 } }])
})

test.each([
  '5月10日前两周',
  '原定5月',
  '5月（农历）',
  '3月至学期末',
  '3月筹备，暑假完成',
  '开学后至5月',
  '3月起',
  '3月或另定',
  '5月—学期末',
  'March to autumn',
])('the time cell %s gives no month', (cell) => {
  expect(whenOf(cell)?.months).toEqual([])
})

test.each([
  ['第2周\n3月8日-13日', [3]],
  ['4.6—4.10（第六周）', [4]],
  ['Week 3: 15 March', [3]],
  ['3月至5月每周一次', [3, 4, 5]],
  ['大礼堂 9月10日', [9]],
  ['7、8月暑期', [7, 8]],
  ['9月（开学后）', [9]],
  ['4月底前上报', [4]],
])('the time cell %j is in %j', (cell, months) => {
  expect(whenOf(cell)?.months).toEqual(months)
})

test('a helper under a short label is an owner too', () => {
  expect(itemsOf('三月份：\n1、举办棋赛（主办：宣传部；协办：女工委）')).toMatchObject([
    { owner: '宣传部', owners: ['宣传部', '女工委'] },
  ])
})

test('a standard after a count is a rate', () => {
  expect(itemsOf('3月慰问女职工40人，标准200元。')).toMatchObject([{ amount: { value: 200, per: '人' } }])
})

test('a new subject after a semicolon is its own task', () => {
  expect(itemsOf('关心职工生活；春游于4月进行')).toMatchObject([{ task: '春游于4月进行', months: [4] }])
})
