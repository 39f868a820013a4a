import { describe, expect, test } from 'vitest'
import { headingsOf, itemsOf, levelsOf, planOf } from '../../../harness/reading.ts'

test('壹、 ranks above 一、', () =>
  expect(levelsOf('某會計畫\n壹、依據\n一、章程\n貳、項目\n一、會務')).toEqual([
    [1, '壹、依據'],
    [2, '一、章程'],
    [1, '貳、項目'],
    [2, '一、會務'],
  ]))

test('reads decimal outline numbers as headings', () =>
  expect(levelsOf('建家方案\n1 指导思想\n1.1 总体要求\n2 组织领导\n2.1 领导小组')).toEqual([
    [1, '1 指导思想'],
    [2, '1.1 总体要求'],
    [1, '2 组织领导'],
    [2, '2.1 领导小组'],
  ]))

test('accepts the expected heading number after a line without a full stop', () =>
  expect(levelsOf('某工作计划\n一、组织\n责任科室：权益保障科与法律工作部\n二、服务职工')).toHaveLength(2))

test('a numbered line that states a task or goal is not a heading', () => {
  const plan = planOf('某工作计划\n一、措施\n（一）每季度末召开一次述职会。\n（二）全年报送信息60篇。')
  expect(plan.sections).toHaveLength(1)
  expect([plan.monthly.length, plan.goals.length]).toEqual([1, 1])
})

test.each([
  [
    '一,健全组织\n1。选举组长\n二,开展活动\n1。登山',
    [
      [1, '一,健全组织'],
      [1, '二,开展活动'],
    ],
  ],
  ['幼稚園工會工作計畫範文一\n一、指導思想\n正文。', [[1, '一、指導思想']]],
  ['第一，认真学习，提高觉悟。\n第二，踏实工作。', []],
  [
    'First, purpose\nText of it.\nSecond, the main work\n(a) training',
    [
      [1, 'First, purpose'],
      [1, 'Second, the main work'],
      [2, '(a) training'],
    ],
  ],
])('numbering styles: %s', (text, expected) => expect(levelsOf(text)).toEqual(expected))

test('the first heading of an excerpt may have any number', () =>
  expect(
    headingsOf('(三)加强文化建设。精心组织各项比赛，不断满足职工需求，营造氛围。\n二、凝聚合力'),
  ).toEqual(['(三)加强文化建设', '二、凝聚合力']))

describe('excerpts', () => {
  test('reads headings with colons after a list without full stops', () =>
    expect(
      headingsOf(
        '6. 组织一次面向青年职工的座谈会\n7. 出版一期国庆专刊\n二、活动时间、地点：\n三、活动说明：',
      ),
    ).toEqual(['二、活动时间、地点', '三、活动说明']))
})

test('accepts a repeated heading number', () =>
  expect(headingsOf('一、目的\n活跃生活。\n二、类型\n走访、比赛。\n二、对象\n全体会员。\n三、经费')).toEqual([
    '一、目的',
    '二、类型',
    '二、对象',
    '三、经费',
  ]))

test('reads an English schedule heading', () =>
  expect(headingsOf('Union plan\nMain activities for the year:\nMarch:\n1. Elect stewards.')).toEqual([
    'Main activities for the year',
  ]))

test('reads standard labels on their own lines as headings', () =>
  expect(
    headingsOf(
      '健身活动\n活动内容：\n1. 教职工跳绳。\n活动预算：\n1. 绳子若干。\n活动效果评估：\n1. 发放问卷。',
    ),
  ).toEqual(['活动内容', '活动预算', '活动效果评估']))

describe('a residents’ committee plan numbered 壹、貳、', () => {
  const text = `松濤社區管理委員會115年度工作計畫
壹、依據:本社區規約暨114年12月區分所有權人會議決議。
貳、期程
三月  水塔清洗
五月  住戶聯歡會
七、八月  兒童才藝班
九月  消防演練
參、每月例行工作
一、召開例會。
二、公布財務報表。
中華民國115年1月10日`
  test('reads monthly and recurring tasks, but not the resolution or the closing date', () =>
    expect(itemsOf(text)).toEqual([
      '3 水塔清洗',
      '5 住戶聯歡會',
      '7,8 兒童才藝班',
      '9 消防演練',
      ' month 召開例會',
      ' month 公布財務報表',
    ]))
  test('reads its headings', () =>
    expect(headingsOf(text)).toEqual(['壹、依據', '貳、期程', '參、每月例行工作']))
})
