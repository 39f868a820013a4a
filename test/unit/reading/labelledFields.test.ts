import { describe, expect, it } from 'vitest'
import { dueDay } from '#shared/plan/calendar/spans.ts'
import { isoDate, monthIndex } from '#shared/plan/calendar/days.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { namesIn } from '#shared/reading/reader/values/people.ts'
import { fixOf } from '../../harness/correcting.ts'
import { testId } from '../../harness/ids.ts'
import { planOf } from '../../harness/reading.ts'

const yuan = (value: number, unit = '元') => ({ comparator: '=', value, valueMax: null, unit })
const chinese = (lines: string) => planOf(`2027年工作计划\n一、工作目标\n${lines}`)
const english = (lines: string) => planOf(`Work plan 2027\nGoals\n${lines}`)

describe('labelled fields', () => {
  it.each([
    '发展新会员（目标：不少于30人；完成时限：6月底；负责人：王芳；经费：500元）',
    '1、发展新会员。指标：30人以上。截止时间：6月底前。责任人：王芳。预算：500元。',
    '发展新会员(预算金额:500元,牵头人:王芳,期限:6月下旬,目标值:至少30人)。',
    '1、发展新会员\n目标：不少于30人\n完成时间：6月底\n负责人：王芳\n经费：500元',
    '發展新會員（目標：不少於30人；完成時限：6月底；負責人：王芳；經費：500元）',
  ])('give one goal and no task: %s', (text) => {
    const { goals, monthly } = chinese(text)
    expect(goals).toMatchObject([
      {
        comparator: '>=',
        value: 30,
        unit: '人',
        deadline: { month: 6, part: 'late' },
        owners: ['王芳'],
        amount: yuan(500),
        doubt: null,
      },
    ])
    expect(goals[0]?.quote).toMatch(/^(?:1、)?[发發]展新[会會][员員]$/u)
    expect(monthly).toEqual([])
  })

  it.each([
    'Grow membership (Target: at least 150 members; Due: 15 June; Owner: Dr. Tom Baker, Anne Wright; Budget: £1,500)',
    'Grow membership. KPI: no fewer than 150 members. Deadline: 15 June. Lead: Dr. Tom Baker and Anne Wright. Cost: £1,500.',
    'Grow membership\nTarget: at least 150 members\nDue by: 15 June\nResponsible: Dr. Tom Baker & Anne Wright\nBudget: £1,500',
    'Grow membership to at least 150 members by 15 June. Owner: Dr. Tom Baker, Anne Wright. Budget: £1,500.',
  ])('are read in English, with the day: %s', (text) => {
    const { goals, monthly } = english(text)
    expect(goals).toMatchObject([
      { comparator: '>=', value: 150, owners: ['Dr. Tom Baker', 'Anne Wright'], amount: yuan(1500, '£') },
    ])
    const range = { from: monthIndex(2027, 1), to: monthIndex(2027, 12) }
    expect(goals.flatMap((goal) => dueDay(goal, range) ?? []).map(isoDate)).toEqual(['2027-06-15'])
    expect(monthly).toEqual([])
  })

  it.each([
    ['2台冰箱以上', '>=', 2, '台'],
    ['3万', '=', 30_000, null],
    ['95%', '=', 95, '%'],
    ['全覆盖', 'all', null, null],
    ['零事故', 'zero', 0, null],
    ['1 sofa', '=', 1, 'sofa'],
    ['at least 2000 visitors', '>=', 2000, 'visitors'],
    ['£8,000', '=', 8000, '£'],
  ])('take any figure as a target: %s', (words, comparator, value, unit) => {
    expect(chinese(`改善休息室（目标：${words}）`).goals).toMatchObject([{ comparator, value, unit }])
  })

  it('come before what the sentence suggests, and make a goal in any section', () => {
    const { goals } = planOf(
      '2027年工作计划\n一、主要措施\n3月由宣传部负责办讲座4场（目标：120人次；负责人：李红；期限：9月）',
    )
    expect(goals).toMatchObject([{ value: 120, owners: ['李红'], deadline: { month: 9 } }])
  })

  it('belong to the task of a month, in a tail or below it', () => {
    const { monthly } = planOf(
      '2027年工作计划\n一、月程安排\n三月份：\n慰问女职工（时间：3月8日；负责人：张和平、王芳；经费：约2000元）。\n四月份：\n检查食堂\n频次：每周五\n经费：300元',
    )
    expect(monthly).toMatchObject([
      {
        task: expect.stringMatching(/^慰问女职工（.*王芳/u),
        months: [3],
        time: '3月8日',
        owners: ['张和平', '王芳'],
        amount: { value: 2000 },
      },
      { task: '检查食堂', months: [4], recurrence: { every: 'week', text: '每周五' }, amount: yuan(300) },
    ])
  })

  it('ask about a field that is given twice, and give each clause its own tail', () => {
    expect(chinese('办讲座（目标：4场；目标：6场）').goals).toMatchObject([
      { value: 4, doubt: { reason: 'two-values', readings: ['4场', '6场'] } },
    ])
    const { goals } = chinese('新建小家3个（责任人：王芳）。发展会员20名（责任人：李红）。')
    expect(goals.map(({ owners }) => owners)).toEqual([['王芳'], ['李红']])
  })

  it('keep a correction that a released reader’s joined names were the subject of', () => {
    const { front, blocks } = readSource(
      '2027年工作计划\n一、月程安排\n三月份：\n春游（责任人：督查组 周强）',
      testId,
    )
    const fix = fixOf({ owners: ['李红'] }, [{ owners: ['督查组 周强'] }])
    const { monthly } = readPlan(
      front,
      blocks.map((block) => ({ ...block, fix })),
    )
    expect(monthly).toMatchObject([{ owners: ['李红'] }])
  })

  it('add no key to a goal that has no budget or day', () => {
    expect(Object.keys(chinese('6月底前发展会员20名。').goals[0] ?? {})).not.toEqual(
      expect.arrayContaining([expect.stringMatching(/^(?:amount|time)$/u)]),
    )
  })
})

const items = (lines: string) => planOf(`2027年工作计划\n一、活动安排\n${lines}`).monthly

describe('a labelled value', () => {
  it.each([
    '郊游（经费：工会700元，行政200元；地点：西山）',
    '郊游（地点：西山；对象：会员；经费：工会700元；行政200元）',
    '郊游（经费：场地：700元，奖品：200元）',
    '1、郊游。经费：工会700元；行政200元。',
    '1、郊游\n口号：走出去\n经费：每人30元，共900元',
  ])('runs to the next label or the end of its tail: %s', (text) => {
    expect(items(`三月：\n${text}`)).toMatchObject([{ title: '郊游', amount: yuan(900), doubt: null }])
  })

  it('is kept as words, with no part of it read', () => {
    const words = { target: '市级示范', due: '2月动员，8月验收', budget: '比去年少600元' }
    const { goals, monthly } = chinese(
      `创建小家（目标：${words.target}；期限：${words.due}；经费：${words.budget}）`,
    )
    expect(goals).toMatchObject([{ title: '创建小家', value: null, deadline: null, doubt: null, words }])
    expect([goals[0]?.amount, monthly]).toEqual([undefined, []])
  })

  it.each([
    ['时间：一、三季度', { months: [1, 2, 3, 7, 8, 9] }],
    ['时间：2-3季度', { months: [4, 5, 6, 7, 8, 9] }],
    ['时间：十一', { months: [], words: { due: '十一' } }],
    ['频次：每半个月', { expected: 24 }],
    ['时间：5月；经费：—', { amount: null, words: { budget: '—' } }],
  ])('means what it says: %s', (field, values) => {
    expect(items(`1、巡查（${field}）`)).toMatchObject([values])
  })

  it('leaves prose about another field to the rules', () => {
    expect(chinese('新建驿站2个（负责人：何静，8月底前完成）').goals).toMatchObject([
      { owners: ['何静'], deadline: { month: 8 } },
    ])
    expect(items('举办讲座。时间：3月8日，全体职工参加。')).toMatchObject([{ months: [3] }])
  })

  it.each(['1、接待日（时间：3-6月；频次：每月两次）', '（一）接待日(时间:3-6月;频率:每月两次;负责人:何静)'])(
    'makes a task of its sentence: %s',
    (text) => expect(items(text)).toMatchObject([{ title: '接待日', months: [3, 4, 5, 6], expected: 8 }]),
  )

  it.each([
    '1.棋赛\n自愿报名，分组循环。\n时间：5月\n负责人：何静\n经费：600元',
    '1.棋赛\n主题：以棋会友\n开赛日：5月9日\n赛制：循环\n负责人：何静\n经费：600元',
  ])('is read whatever stands between the fields: %s', (text) => {
    expect(items(text)).toMatchObject([{ task: '棋赛', months: [5], owner: '何静', amount: yuan(600) }])
  })
})

const summary = (text: string) =>
  chinese(text).goals.map(({ deadline, owners, amount }) =>
    [deadline?.month, ...owners, amount?.value].filter(Boolean).join(' '),
  )

describe('goals that share a paragraph', () => {
  it.each([
    ['新建球场2个（期限：5月；经费：800元），新建浴室3间。', ['5 800', '']],
    ['新建球场2个（经费：800元），新建浴室3间（经费：900元）。', ['800', '900']],
    ['新建球场2个，经费800元；新建浴室3间，经费900元。', ['800', '900']],
    ['新建球场2个，9月前新建浴室3间（期限：5月；负责人：何静）。', ['5 何静', '9 何静']],
    ['新建球场2个（负责人：罗斌），新建浴室3间（负责人：何静）。', ['罗斌', '何静']],
    // As released: a shared budget is on the first goal.
    ['新建球场2个，新建浴室3间（经费：900元）。', ['900', '']],
    ['新建球场2个，新建浴室3间（本项经费：900元）。', ['', '900']],
  ])('%s', (text, expected) => expect(summary(text)).toEqual(expected))
})

it.each([
  ['民政和退役军人事务科', ['民政和退役军人事务科']],
  ['何静和罗斌', ['何静', '罗斌']],
  ['女工委及各分会', ['女工委', '各分会']],
  ['财务组（何静，罗斌）、团委', ['财务组（何静，罗斌）', '团委']],
  ['何 静 罗 斌', ['何静', '罗斌']],
  ['宣传部牵头，各分会配合', ['宣传部', '各分会']],
  ['Health and Safety Committee', ['Health and Safety Committee']],
  ['Jo, Comms (Li and Sam), and the Chair', ['Jo', 'Comms (Li and Sam)', 'the Chair']],
  ['陳雅婷與林俊宏', ['陳雅婷', '林俊宏']],
  ['闻笛与罗斌', ['闻笛', '罗斌']],
  ['何静（牵头）、罗斌（配合）', ['何静', '罗斌']],
  ['责任人：何静、罗斌等', ['何静', '罗斌']],
  ['Jo (lead), Sam', ['Jo', 'Sam']],
  ['承办：团委，各分会参与', ['团委', '各分会']],
  ['尚未确定', []],
  ['开会后商定', []],
  ['待定', []],
])('the people in %s', (words, names) => expect(namesIn(words)).toEqual(names))
