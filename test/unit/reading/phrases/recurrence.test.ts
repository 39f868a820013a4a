import { describe, expect, test } from 'vitest'
import { frequencyIn } from '#shared/reading/reader/phrases/recurrence.ts'
import { itemsOf } from '../../../harness/reading.ts'

describe('recurrence', () => {
  test.each([
    ['每天开放书屋', 'day', '每天'],
    ['每周三下午活动', 'week', '每周三下午'],
    ['双周五下午4:20-5:00活动', '2weeks', '双周五下午4:20-5:00'],
    ['每天7:00-7:30、4:10-4:40及双休日开放球馆', 'day', '每天7:00-7:30、4:10-4:40'],
    ['每两周一次例会', '2weeks', '每两周一次'],
    ['每月最后一个周五召开例会', 'month', '每月最后一个周五'],
    ['小组一月组织一次活动', 'month', '一月组织一次'],
    ['每两个月组织一次培训', '2months', '每两个月'],
    ['二个月出刊一期', '2months', '二个月出刊一期'],
    ['每季度公开账目', 'quarter', '每季度'],
    ['一个季度一次大活动', 'quarter', '一个季度一次'],
    ['每半年通报一次', 'half-year', '每半年'],
    ['理事會每3個月開會一次', 'quarter', '每3個月'],
    ['每六个月检查一次', 'half-year', '每六个月'],
    ['学期一次的职代会', 'half-year', '学期一次'],
    ['每年评选先进', 'year', '每年'],
  ])('%s', (text, every, words) => expect(frequencyIn(text)).toEqual({ every, text: words }))

  test.each(['三月份召开一次会议', '11月召开一次会议', '定期走访', '倡导“每天锻炼一小时”', '适时召开'])(
    '%s says nothing that can be counted',
    (text) => expect(frequencyIn(text)).toBeNull(),
  )
})

test.each([
  ['每2月检查1次', '2months'],
  ['每3月抽查1次', 'quarter'],
  ['每三月初开会', null],
])('%s recurs every %s', (text, every) => {
  expect(frequencyIn(text)?.every ?? null).toBe(every)
  expect(itemsOf(`1、${text}，场所全年至少覆盖一次。`).filter((item) => /^\d/u.test(item))).toEqual([])
})

test.each([
  ['公开栏一月一更换', 'month'],
  ['一季一评', 'quarter'],
  ['一个月查一遍', 'month'],
  ['逢星期二晚', 'week'],
  ['每逢周末开放', 'week'],
  ['半月碰头一次', 'month'],
  ['一月份开会', null],
  ['本月一日', null],
  ['逢单月召开主席办公会', '2months'],
  ['12月各开展一次检查', null],
  ['every second Tuesday', '2weeks'],
  ['本学年下学期第一次全体会议', null],
  ['力求月月有亮点、处处见新意', null],
])('%s recurs every %s', (text, every) => expect(frequencyIn(text)?.every ?? null).toBe(every))

test.each(['每人每月加班控制在30小时以内', '平均每周排班44小时', '每人每天补贴15元', '每月1800元以上'])(
  '%s measures, and nothing recurs',
  (text) => expect(frequencyIn(text)).toBeNull(),
)

test('a monthly task per person recurs', () =>
  expect(frequencyIn('党员每人每月参加一次志愿服务')?.every).toBe('month'))
