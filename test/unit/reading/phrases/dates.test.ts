import { describe, expect, test } from 'vitest'
import { printMonths, typedNumber } from '#shared/plan/numbering/numbering.ts'
import { numeralValue } from '#shared/plan/numbering/numerals.ts'
import { monthPhrases } from '#shared/reading/reader/phrases/dates.ts'
import { monthHeadingOf } from '#shared/reading/reader/phrases/monthHeadings.ts'

const months = (text: string): unknown[] => monthPhrases(text).map(({ months: list, part }) => [list, part])

test.each([
  ['三月份', [[[3], null]]],
  ['七——八月份', [[[7, 8], null]]],
  ['七至八月份组织', [[[7, 8], null]]],
  ['7月8月', [[[7, 8], null]]],
  ['2—3月', [[[2, 3], null]]],
  ['3月、6月和9月', [[[3, 6, 9], null]]],
  ['十一至次', []],
  ['11月—2月', [[[11, 12, 1, 2], null]]],
  ['四月下旬', [[[4], 'late']]],
  [
    '十月初举行，12月底前完成',
    [
      [[10], 'early'],
      [[12], 'late'],
    ],
  ],
  ['3、四月份布置', [[[4], null]]],
  ['一月组织一次', []],
  ['第三月', []],
  ['13月', []],
])('%s names its months', (text, expected) => {
  expect(months(text)).toEqual(expected)
})

test.each([
  ['March, June and September', [[[3, 6, 9], null]]],
  ['March, June, and September:', [[[3, 6, 9], null]]],
  ['March/June/September/December', [[[3, 6, 9, 12], null]]],
  ['Mar. & Jun. & Sept.', [[[3, 6, 9], null]]],
  ['September to November and March', [[[9, 10, 11, 3], null]]],
  ['March and June', [[[3, 6], null]]],
  ['March–May', [[[3, 4, 5], null]]],
  ['March, June 5 and September', [[[3, 6, 9], null]]],
])('%s names its months in English', (text, expected) => {
  expect(months(text)).toEqual(expected)
})

test('an English heading of several months parses as it is rendered', () => {
  for (const set of [[3], [3, 6], [3, 6, 9], [7, 8, 9], [1, 4, 7, 10]])
    expect(monthHeadingOf(printMonths(set, 'en'))?.months).toEqual(set)
})

test.each([
  ['三月份：1、开会', 4],
  ['四月下旬', 4],
  ['9月', 2],
  ['三月份组织', null],
  ['3月5日前交', null],
])('%s as a month heading', (line, length) => {
  expect(monthHeadingOf(line)?.length ?? null).toBe(length)
})

test.each([
  ['二十', 20],
  ['十二', 12],
  ['两', 2],
  ['一百零五', 105],
  ['一万', 10_000],
  ['3万', 30_000],
  ['１２', 12],
  ['二〇二六', 2026],
  ['3.5', 3.5],
  ['万', null],
])('%s is a number', (text, value) => {
  expect(numeralValue(text)).toBe(value)
})

test.each([
  ['一、指导思想', 1, 1],
  ['（三）加强领导', 2, 3],
  ['12、开展活动', 3, 12],
  ['(2)组织', 4, 2],
  ['③走访', 4, 3],
  ['2.5万元', null, null],
  ['十分重要', null, null],
])('%s begins with a number', (line, level, value) => {
  const number = typedNumber(line)
  expect([number?.level ?? null, number?.value ?? null]).toEqual([level, value])
})

describe('months in running text', () => {
  test.each([
    ['七、八两月走访工地', [[7, 8], null]],
    ['五、六、七三个月轮训', [[5, 6, 7], null]],
    ['从三月起至六月止', [[3, 4, 5, 6], null]],
    ['3 月 5 日 植树', [[3], null]],
    ['12 月下旬', [[12], 'late']],
    ['１月走访', [[1], null]],
    ['2月中下旬招聘会', [[2], null]],
    ['六月中約見代表', [[6], 'mid']],
    ['四月初赛', [[4], null]],
    ['八月中秋慰问', [[8], null]],
    ['3.十一月中旬体检', [[11], 'mid']],
    ['十二月二十日前后', [[12], null]],
    ['12 May', undefined],
    ['by 31 December', [[12], null]],
    ['End of January 2026', [[1], 'late']],
  ])('%s', (text, expected) => {
    const [phrase] = monthPhrases(text)
    const found = phrase === undefined ? undefined : [phrase.months, phrase.part]
    expect(found).toEqual(text === '12 May' ? [[5], null] : expected)
  })
  test('一月一更换 is a frequency, not January', () => expect(monthPhrases('公开栏一月一更换')).toEqual([]))
})

test.each([
  ['34月 插花', [3, 4]],
  ['1112月 评优', [11, 12]],
  ['12月 年会', [12]],
  ['45号楼', undefined],
])('consecutive months that lost their dash: %s', (text, expected) =>
  expect(monthPhrases(text)[0]?.months).toEqual(expected),
)

test.each([
  ['2、3-5月，排查隐患', [3, 4, 5]],
  ['7、8月办托管班', [7, 8]],
])('a number before a range of months is a list number: %s', (text, expected) =>
  expect(monthPhrases(text)[0]?.months).toEqual(expected),
)
