import { describe, expect, test } from 'vitest'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { testId } from '../../harness/ids.ts'
import { headingsOf, itemsOf, planOf } from '../../harness/reading.ts'

/** Whole plans in English. */

describe('English outlines', () => {
  const text = `Local 2020 Strategic Plan 2026
Council Meeting July 12, 2025
I. Growth
A. Recruiting
1. Hold at least one open day at each site
a. Goal = 1,200 new members
2. Second round of visits September 2026 – March 2027`
  test('Roman numerals and letters number the sections', () =>
    expect(headingsOf(text)).toEqual(['I. Growth', 'A. Recruiting']))
  test('a number in the organisation’s name is not the year', () =>
    expect(planOf(text).period.from).toBe('2026-01'))
  test('a range of months may name both years, and the place of signing is not a task', () =>
    expect(itemsOf(text)).toEqual(['9,10,11,12,1,2,3 Second round of visits September 2026 – March 2027']))
  test('reads the figures', () =>
    expect(planOf(text).goals.map(({ comparator, value }) => [comparator, value])).toEqual([
      ['>=', 1],
      ['=', 1200],
    ]))
})

describe('an English planner', () => {
  const text = `Parents' Association – Year Planner 2025/26
Sept: AGM
Jun: Summer fair; sports day
Targets for the year
1. Recruit at least 10 new volunteers.`
  test('reads goals after the last month', () => {
    expect(itemsOf(text)).toEqual(['9 AGM', '6 Summer fair', '6 sports day'])
    expect(planOf(text).goals).toHaveLength(1)
  })
  test('reads the school year', () =>
    expect(planOf(text).period).toMatchObject({ from: '2025-09', to: '2026-06' }))
})

describe('the plan of a school’s union', () => {
  const plan = planOf(`2025 Annual Work Plan of the Lakeside Primary School Union Committee

I. Goals
1. Raise membership to at least 95% of staff by the end of June.
2. Increase the welfare fund to $12,000.

II. Monthly schedule
September: Reception for new members. Owner: Ms. Chen
Q4: Annual review`)

  test('the title gives the organisation, and a section heading is not a title', () => {
    expect(plan).toMatchObject({
      title: '2025 Annual Work Plan of the Lakeside Primary School Union Committee',
      organisation: 'Lakeside Primary School Union Committee',
      period: { from: '2025-01', to: '2025-12' },
    })
    expect(planOf('Staff Union Committee Work Plan 2026\n\n1. Goals\nAll is well.').organisation).toBe(null)
  })
  test('reads increases, including amounts of money', () =>
    expect(plan.goals.map(({ metric, value, unit }) => [metric, value, unit])).toEqual([
      ['Raise membership', 95, '%'],
      ['Increase the welfare fund', 12_000, '$'],
    ]))
  test('quarters head their tasks, and an honorific is part of a name', () => {
    expect(plan.monthly.map(({ months, task }) => `${months.join()} ${task}`)).toEqual([
      '9 Reception for new members. Owner: Ms. Chen',
      '10,11,12 Annual review',
    ])
    expect(plan.monthly[0]?.owner).toBe('Ms. Chen')
  })
})

describe('a plan with amounts and recurring work', () => {
  const plan = planOf(`Lakeside Staff Union Plan 2026

Goals
1. Raise $2,000–$3,000 for the hardship fund.
2. Hold 6 training evenings with 150–200 participants in total.

Calendar
September: Welcome
Every month: committee meeting`)
  test('a range of amounts is one goal, and a metric is what is counted, or else the clause', () =>
    expect(plan.goals.map(({ value, valueMax, metric }) => [value, valueMax, metric])).toEqual([
      [2000, 3000, 'Raise $2,000–$3,000 for the hardship fund'],
      [6, null, 'training evenings'],
      [150, 200, 'participants in total'],
    ]))
  test('recurring work ends the last month', () =>
    expect(plan.monthly.map(({ months, recurrence }) => [months, recurrence?.every ?? null])).toEqual([
      [[9], null],
      [[], 'month'],
    ]))
})

test('reads a table of jobs whose title follows a club’s name', () => {
  const plan = planOf(
    'Mill Lane Garden Club: events calendar 2026\n\nMonth | Job | Who |\nMarch | Sow beans | Ann |\nOil the tools | Ben |\nMay | Plant sale | Ann |',
  )
  expect([plan.title, plan.organisation, plan.period?.from]).toEqual([
    'Mill Lane Garden Club: events calendar 2026',
    'Mill Lane Garden Club',
    '2026-01',
  ])
  expect(plan.monthly.map(({ months, task, owner }) => `${months.join()} ${task}: ${owner}`)).toEqual([
    '3 Sow beans: Ann',
    '3 Oil the tools: Ben',
    '5 Plant sale: Ann',
  ])
})

describe('a plan whose headings have no numbers', () => {
  const text = `Poplar School Union work plan 2027
Guiding idea
Make the union everyone’s home.
Goals
1. Hold 2 skills contests.
2. Answer 100% of the proposals.
Measures
Meet every quarter.
Schedule
March:
1. Spring walk, Li Ming is responsible
2. Staff congress`
  test('has its standard headings recognised, and new ones stay unnumbered', () => {
    expect(headingsOf(text)).toEqual(['Guiding idea', 'Goals', 'Measures', 'Schedule'])
    const { front, blocks } = readSource(text, testId)
    const added = [...blocks, { id: testId(), kind: 'heading', level: 1, text: 'Budget' } as const]
    expect(blockLabels(front, added).at(-1)?.number).toBe('')
  })
  test('gives its goals and owners', () => {
    const { goals, monthly } = planOf(text)
    expect(goals.map(({ value, unit, metric }) => [value, unit, metric])).toEqual([
      [2, 'contests', 'skills contests'],
      [100, '%', 'Answer proposals'],
    ])
    expect(monthly.map(({ owner }) => owner)).toEqual([null, 'Li Ming', null])
  })
})
