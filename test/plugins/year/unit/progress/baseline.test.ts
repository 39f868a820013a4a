import { expect, test } from 'vitest'
import { buildBaseline } from '#shared/plugins/year/progress/baseline/build.ts'
import {
  baselineOf,
  progressOf,
  reported,
  versionOf,
  workKeys,
  YEAR_PLAN,
} from '../../../../harness/progress.ts'

const withMeasure = (text: string) => baselineOf(`2026年工会工作计划\n一、主要措施\n${text}\n`)

test.each([
  ['每季度召开一次委员会议。', 4, '2026-04-01', '2026-06-30', '@2026-04'],
  ['每月15日召开工会例会。', 12, '2026-02-15', '2026-02-15', '@2026-02'],
  ['每周五组织羽毛球活动。', 52, '2026-01-09', '2026-01-09', '@w739926.0'],
  ['每两周组织一次学习。', 26, '2026-01-19', '2026-02-01', '@w739940.0'],
  ['每学期召开一次教代会。', 2, '2026-07-01', '2026-12-31', '@2026-07'],
])('%s has %i occurrences, with keys that stored reports rely on', (text, count, first, last, slot) => {
  const occurrences = withMeasure(text).items.flatMap((item) => item.occurrences)
  expect(new Set(occurrences.map(({ key }) => key)).size).toBe(count)
  expect(occurrences[1]).toMatchObject({ key: `i0.b2.0${slot}`, span: { first, last } })
})

const start = (date: string) => buildBaseline(versionOf(YEAR_PLAN.replace('2026年', ''), date)).span.first

test('a plan without a year takes it from its adoption', () => {
  expect([start('2026-03-02'), start('2026-12-20')]).toEqual(['2026-01-01', '2027-01-01'])
})

test('[G3] keys follow items that are reworded, rescheduled or retyped elsewhere', () => {
  const original = baselineOf(YEAR_PLAN)
  const reworded = YEAR_PLAN.replace('女职工健步走', '全员健步走')
    .replace('五月份', '六月份')
    .replace('6个', '8个')
  const amended = baselineOf(
    YEAR_PLAN,
    reworded,
    reworded.replace('三月份：', '二月份：\n慰问劳模\n三月份：'),
  )
  for (const words of ['健步走', '体检', '运动会', '委员会议'])
    expect(workKeys(amended, words)).toEqual(workKeys(original, words))
  expect(new Set(workKeys(amended, '')).size).toBe(8)
  expect(amended.goals[0]).toMatchObject({ key: original.goals[0]?.key, value: 8 })
})

test('[G3] a dropped item keeps its reports and spending, but no longer counts', () => {
  const [work] = workKeys(baselineOf(YEAR_PLAN), '运动会')
  const amended = baselineOf(YEAR_PLAN, YEAR_PLAN.split('九月份')[0] ?? '')
  const progress = progressOf(amended, [reported({ work, status: 'done', spent: 50 })])
  expect(progress.work.at(-1)).toMatchObject({ key: work, origin: 'removed', status: 'done' })
  expect(progress).toMatchObject({ counts: { total: 3, done: 0 }, budget: { planned: 2000, spent: 50 } })
})

test.each([
  ['二、月程安排\n三月至六月：\n每月举办一次生日会，每次500元。', 2000],
  ['二、月程安排\n三月至六月：\n每月举办一次生日会，经费500元。', 500],
  ['二、月程安排\n三月至六月：\n每月举办一次生日会，每人500元。', null],
  ['全年经费预算3万元，其中培训5000元。', 30_000],
])('the budget of %j is %s', (text, planned) => {
  expect(progressOf(withMeasure(text), []).budget.planned).toBe(planned)
})

test('each aim of a goals paragraph without figures is assessed separately', () => {
  const { goals } = baselineOf(
    '工作计划\n一、工作目标\n今年的目标如下：\n1、提高服务水平；增强工会活力。这是大家的期望。\n',
  )
  expect(goals).toMatchObject(['提高服务水平', '增强工会活力'].map((quote) => ({ quote, measure: 'rating' })))
})
