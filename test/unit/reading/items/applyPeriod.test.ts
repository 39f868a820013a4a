import { describe, expect, test } from 'vitest'
import { itemsOf } from '../../../harness/reading.ts'

/** The items of one sentence in a plan for this period. */
const read = (period: string, sentence: string): string[] =>
  itemsOf(`云河小学工会${period}工作计划\n一、主要措施\n${sentence}`)

describe('[R10] a task dated by a lunar festival', () => {
  test.each([
    ['2024年', '中秋前开展送月饼活动，由女工委牵头。', ['9 中秋前开展送月饼活动，由女工委牵头']],
    ['2025年', '中秋前开展送月饼活动。', ['10 中秋前开展送月饼活动']],
    ['2024年上半年', '春节期间走访困难职工。', ['2 春节期间走访困难职工']],
    ['2025年', '春节、端午期间走访困难职工。', ['1,5 春节、端午期间走访困难职工']],
  ])('gets the festival’s month in %s: %s', (period, sentence, expected) => {
    expect(read(period, sentence)).toEqual(expected)
  })
  test.each([
    ['2024年下半年', '春节期间走访困难职工。'],
    ['', '春节期间走访困难职工。'],
    ['2024年', '办好春节晚会等品牌活动。'],
  ])(
    'stays prose if the festival is outside the period, the period is unknown, or it is not a date (%s %s)',
    (period, sentence) => {
      expect(read(period, sentence)).toEqual([])
    },
  )
  test('keeps its heading’s month, and has none when it is yearly', () => {
    expect(itemsOf('云河小学工会2024年工作计划\n一、月程安排\n八月份：\n1、筹备中秋晚会')).toEqual([
      '8 筹备中秋晚会',
    ])
    expect(read('2024年', '每年春节期间走访困难职工。')).toEqual([])
  })
})

test('a lunar date is not a calendar month', () =>
  expect(itemsOf('三季度：\n1、重阳登高（九月初九）；\n2、8月初纳凉晚会')).toEqual([
    '7,8,9 重阳登高（九月初九）',
    '8 early 纳凉晚会',
  ]))

test('a statement about the plan’s own half-year is not a task', () => {
  expect(read('2025年下半年', '下半年，工会将继续办好各项活动。')).toEqual([])
  expect(read('2025年', '下半年，工会将继续办好各项活动。')).toHaveLength(1)
  expect(read('2025年下半年', '下半年组织全体职工体检。')).toHaveLength(1)
})
