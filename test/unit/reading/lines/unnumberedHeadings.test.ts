import { expect, test } from 'vitest'
import { headingsOf, itemsOf } from '../../../harness/reading.ts'

test('in unnumbered text, a short line between a blank line and its text is a heading', () => {
  const text =
    '棋友会年度计划\n\n日常的事：\n每周三晚上下棋\n\n大活动：\n5月 请邻村来比赛\n\n钱从哪里来：\n会费每人十元。\n\n各位会员：\n请多提意见。'
  expect(headingsOf(text)).toEqual(['日常的事', '大活动', '钱从哪里来'])
})

test('reads English headings, and ends a list of months at a blank line', () => {
  const months = [
    'May - Boat trip',
    'June - Talks',
    'July - Picnic',
    'August - Quiz',
    'October - Lunch. Songs.',
  ]
  const text = `Club plan 2026\n\nHouse rules\nBe kind.\n\nCalendar\n${months.join('\n')}\n\nAny ideas? Tell Ann.`
  expect(headingsOf(text)).toEqual(['House rules', 'Calendar'])
  expect(itemsOf(text)).toEqual(['5 Boat trip', '6 Talks', '7 Picnic', '8 Quiz', '10 Lunch', '10 Songs'])
})

test('reads headings without colons or with an emoji, but not the signature', () => {
  const text =
    '竞赛计划\n\n竞赛目标\n事故为零。\n\n参赛单位\n各班组自愿。\n\n🎯奖励办法\n前三名有奖。\n\n某厂工会\n2026.1.6'
  expect(headingsOf(text)).toEqual(['竞赛目标', '参赛单位', '🎯奖励办法'])
})

test('under a month, short lines after a blank line are tasks', () =>
  expect(itemsOf('某厂工会活动安排\n\n3月\n\n踏青\n植树活动\n\n5月\n\n趣味运动会\n演讲比赛')).toEqual([
    '3 踏青',
    '3 植树活动',
    '5 趣味运动会',
    '5 演讲比赛',
  ]))

test('a blank line between one-line months does not end the month', () => {
  const months = [
    '1月：慰问',
    '2月：团拜',
    '3月：讲座',
    '4月：植树',
    '5月：球赛',
    '',
    '组织体检',
    '6月：开会',
  ]
  expect(itemsOf(`工会工作计划\n${months.join('\n')}`)).toHaveLength(7)
})

test('a line in 【】 is a heading without blank lines around it', () =>
  expect(
    headingsOf('某厂工会年度计划\n【看得见的改造】\n给车间换灯。\n【人人能参加的活动】\n办一次拔河赛。'),
  ).toEqual(['【看得见的改造】', '【人人能参加的活动】']))

test('a single candidate is a heading if it names goals', () =>
  expect(headingsOf('某园工会计划\n\n7月 家访\n8月 团建\n9月 联欢\n\n几点小目标\n1、出勤率85%以上')).toEqual([
    '几点小目标',
  ]))
