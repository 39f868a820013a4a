import { describe, expect, test } from 'vitest'
import { headingsOf, planOf } from '../../../harness/reading.ts'

test.each([
  ['工会工作计划篇一\n正文。', '工会工作计划'],
  ['大安國小教師會2026年工作計畫\n內文。', '大安國小教師會2026年工作計畫'],
  [
    'Cloud River School staff union committee work plan 2027 (example)\nText.',
    'Cloud River School staff union committee work plan 2027 (example)',
  ],
  ['篇五：单位工会工作计划\n正文。', '单位工会工作计划'],
  ['第一篇：某厂工会工作要点\n正文。', '某厂工会工作要点'],
  ['首页 >> 计划\n2026年工会工作计划\n作者：某某', '2026年工会工作计划'],
  ['某街道工会2026年工作思路和目标\n正文。', '某街道工会2026年工作思路和目标'],
  [
    `夯实基础管理创建特色小家\n${'车间工会围绕中心工作开展活动，服务职工。'.repeat(3)}`,
    '夯实基础管理创建特色小家',
  ],
  ['车间工会围绕中心工作开展活动，服务职工。'.repeat(3), null],
])('the title of %s', (source, title) => expect(planOf(source).title).toBe(title))

test.each([
  ['晨光中学工会工作计划（2026-2027学年度第一学期）'],
  ['2026年学校工会工作计划范本'],
  ['社区志愿服务活动方案完整版(精选5篇)'],
  ['幼稚園工會工作計畫範文一'],
  ['2026年社区工会工作计划和目标'],
  ['Annual Agenda'],
  ['SECRETARY TIME LINE'],
])('the title of %s', (title) => expect(planOf(`${title}\n一、工作目标\n1、走访职工`).title).toBe(title))

describe('a title surrounded by other text', () => {
  const rest = '一、目标\n走访职工。'
  test.each([
    [`老年协会2026年计划【汇编3篇】\n老年协会活动计划【第一篇】\n${rest}`, '老年协会活动计划'],
    [`关于开展读书月活动的通知\n各小组：\n${rest}`, '关于开展读书月活动的通知'],
    [`各小组：\n附件1：\n《柳湾小学工会活动计划表》\n${rest}`, '柳湾小学工会活动计划表'],
    [
      `2026年工会活动安排为丰富职工生活,增强大家的体质,${'工会计划每月举办活动,请各小组准备。'.repeat(8)}`,
      '2026年工会活动安排',
    ],
  ])('%s', (text, title) => expect(planOf(text).title).toBe(title))
})

test('a template’s name is a title', () =>
  expect(planOf('Pay 2026 Action Plan – BRANCH TEMPLATE\n• Build turnout').title).toBe(
    'Pay 2026 Action Plan – BRANCH TEMPLATE',
  ))

test('drops a sample number, and accepts a title of key tasks', () =>
  expect([
    planOf('工会工作计划 (1)\n一、思路\n服务职工。').title,
    planOf('工会2020年工作重点\n服务职工。').title,
  ]).toEqual(['工会工作计划', '工会2020年工作重点']))

test('a title may name the half of the year that the plan is for', () => {
  const { title, monthly } = planOf('下半年工会工作计划\n一、加强学习\n办好职工书屋。')
  expect([title, monthly]).toEqual(['下半年工会工作计划', []])
})

test('drops the page number from a title', () =>
  expect(planOf('2026年工会工作计划_第1页\n2026年工会工作计划_第2页\n服务职工。').title).toBe(
    '2026年工会工作计划',
  ))

test('a title may directly precede the first month', () =>
  expect(headingsOf('March\nPlan for Spring Fair\nApril\nElect officers')).toEqual([]))
