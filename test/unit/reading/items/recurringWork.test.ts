import { describe, expect, test } from 'vitest'
import { itemsOf, planOf } from '../../../harness/reading.ts'

describe('recurring work', () => {
  test.each([
    ['对学校食堂进行检查，由各所负责，半年一次。', [' half-year 由各所负责，半年一次']],
    ['每学期班主任家访率达20%以上。', []],
    ['上班时间为每天8:00—17:00。', []],
    ['每人每天收餐费12元。', []],
    ['每年“三八”组织妇女召开座谈会一次。', ['3 year 每年“三八”组织妇女召开座谈会一次']],
    ['每年初召开一次安全会议', ['1 year 每年初召开一次安全会议']],
  ])('%s', (text, expected) => expect(itemsOf(text)).toEqual(expected))
  test('a description of a monthly event is not a task', () =>
    expect(itemsOf('每月的活动就像一个个约定，准时出现。')).toEqual([]))
  test('a note on the document itself is not a task', () =>
    expect(itemsOf('This will serve as a baseline for your monthly duties.')).toEqual([]))
  test('reads a recurring task after a dated one', () =>
    expect(itemsOf('（三）下半年再办4期培训班，每季度开展1次工匠进校园活动。')).toContain(
      ' quarter 每季度开展1次工匠进校园活动',
    ))
})

describe('a recurring clause', () => {
  test('takes its object from the previous clause', () =>
    expect(itemsOf('独居老人和残疾会员，一个季度走访一次。')).toEqual([
      ' quarter 独居老人和残疾会员，一个季度走访一次',
    ]))
  test('takes its owner from the next clause', () =>
    expect(planOf('黑板报每月更换一次，由陈静负责。').monthly[0]?.owner).toBe('陈静'))
})

test('reads the task after a recurrence', () =>
  expect(itemsOf('工会工作计划\n2、每月第一个周三，由老教师讲一堂课。')).toEqual([' month 由老教师讲一堂课']))

test('ends a recurring task at 一次', () =>
  expect(itemsOf('工会工作计划\n每两个月集中练习一次，练完就比。')).toEqual([
    ' 2months 每两个月集中练习一次',
  ]))
