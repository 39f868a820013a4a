import { expect, test } from 'vitest'
import type { Baseline } from '#shared/record/progress/baseline.ts'
import { UNRECORDED } from '#shared/upgrade/readings.ts'
import { readAs } from '#shared/upgrade/year/readAs.ts'
import { baselineOf, progressOf, reported, versionOf, YEAR_PLAN } from '../../../../harness/progress.ts'
import { missingBaseline } from '../../../../harness/upgrade/years.ts'

const namesOf = (baseline: Baseline): string[] => progressOf(baseline, []).rows.map(({ title }) => title)
const namesIn = (text: string): string[] => namesOf(baselineOf(`2026年工会工作计划\n${text}`))

test.each([
  ['办好食堂，让大家吃得放心。增设意见簿，改造后厨。', '办好食堂，让大家吃得放心'],
  ['协助人事科,组织新职工学习厂规。', '协助人事科，组织新职工学习厂规'],
  ['工会要开展“读好书。做好人”活动（自愿。不评比）。另行通知。', '开展“读好书。做好人”活动（自愿。不评比）'],
  ['完善经费审查制度，经费审查结果上墙，由李明负责。', '完善经费审查制度，经费审查结果上墙'],
  ['职工的身体是厂里的本钱。组织一线职工参加健康体检。', '组织一线职工参加健康体检'],
])('the point %s is named by a whole sentence', (text, name) => {
  expect(namesIn(`一、主要措施\n1、${text}\n`)).toEqual([name])
})

test.each([
  ['争取建成一间健身房和一间棋牌室', ['建成一间健身房', '建成一间棋牌室']],
  ['新建分会3个、发展会员50名', ['新建分会3个', '发展会员50名']],
  ['走访困难职工30户次', ['走访困难职工30户次']],
])('the goals of %s have a name each, with their figures', (text, names) => {
  expect(namesIn(`一、工作目标\n1、${text}。\n`)).toEqual(names)
})

test('a result of 0 is not done, whatever the other goal of its sentence has', () => {
  const baseline = baselineOf('2026年工会工作计划\n一、工作目标\n1、争取建成一间健身房和一间棋牌室。')
  const reports = baseline.goals.map(({ key }, index) => reported({ goal: key, value: 1 - index }))
  expect(progressOf(baseline, reports).goals.map(({ verdict }) => verdict)).toEqual(['met', 'short'])
})

const keysOf = (baseline: Baseline): string[][] =>
  progressOf(baseline, []).rows.map((row) => [row, ...row.merged, ...row.occurrences].map(({ key }) => key))

test('an open year keeps its rows and keys', () => {
  const version = versionOf(YEAR_PLAN.replace('三、', '1、开展职工体检活动，建立档案。\n三、'))
  expect(keysOf(missingBaseline(version))).toEqual(keysOf(readAs(UNRECORDED, [version])))
})

test('a review is not tracked, even in a plan that was frozen with its goals and items, unless it was reported on', () => {
  const body =
    '1、完善厂务公开制度。\n2、新建分会3个。\n3、5月举办职工运动会。\n二、下半年打算\n1、办好职工书屋。'
  const text = `工会2026年上半年总结及下半年计划\n一、上半年回顾\n${body}`
  expect(namesOf(baselineOf(text))).toEqual(['办好职工书屋'])

  const { frozen, ...version } = versionOf(text)
  const { plan } = versionOf(`工会2026年工作计划\n一、主要措施\n${body}`).frozen
  const released = { ...version, frozen: { ...frozen, plan } }
  expect(namesOf(readAs(UNRECORDED, [released]))).toHaveLength(4)
  const baseline = missingBaseline(released)
  expect(namesOf(baseline)).toEqual(['办好职工书屋'])
  const work = baseline.items[0]?.occurrences[0]?.key
  expect(progressOf(baseline, [reported({ work, status: 'done' })]).counts).toMatchObject({
    done: 1,
    total: 2,
  })
})
