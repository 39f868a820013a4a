import { describe, expect, it } from 'vitest'
import { dueDay } from '#shared/plan/calendar/spans.ts'
import { isoDate, monthIndex } from '#shared/plan/calendar/days.ts'
import { applyEdit } from '#shared/plan/fields.ts'
import { langOf } from '#shared/plan/lang.ts'
import { rewriteEntry } from '#shared/reading/reader/fields/writeFields.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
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

  it('ask about a field that is given twice, and leave a tail for each clause to the rules', () => {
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
    const fix = '{"owners":["李红"],"was":{"owners":["督查组 周强"]}}'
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

describe('setting a field', () => {
  type Changes = Parameters<typeof rewriteEntry>[1]
  const written = (text: string, changes: Changes, months?: number[], index = 0): string => {
    const entry = { kind: months ? 'monthlyItem' : 'goal', text, index, months: months ?? [] } as const
    const edits = rewriteEntry(entry, changes, langOf([text]))
    return Array.isArray(edits) ? edits.reduce(applyEdit, text) : `refused: ${edits}`
  }

  it.each<[string, Changes, string]>([
    ['发展新会员。', { budget: '500元', target: '30人' }, '发展新会员（目标：30人；经费：500元）。'],
    [
      '发展新会员（责任人：王芳）',
      { due: '年底', owners: '李红' },
      '发展新会员（完成时限：年底；责任人：李红）',
    ],
    ['发展新会员（目标：30人；负责人：王芳）。', { target: '' }, '发展新会员（负责人：王芳）。'],
    ['发展新会员（负责人：王芳）。', { owners: '' }, '发展新会员。'],
    ['6月底前慰问职工不少于12人次。', { target: '约20人次', due: '9月底前' }, '9月底前慰问职工约20人次。'],
    [
      '6月底前由王芳负责慰问职工12人次。',
      { owners: '李红、张明' },
      '6月底前由李红、张明负责慰问职工12人次。',
    ],
    ['6月底前由王芳负责慰问职工12人次。', { owners: '', due: '' }, '慰问职工12人次。'],
    [
      '办讲座4场，由宣传部负责，各科室配合。',
      { owners: '王芳、各科室' },
      '办讲座4场，由王芳负责，各科室配合。',
    ],
    ['慰问职工12人次，经费3000元。', { budget: '约2万元' }, '慰问职工12人次，经费约2万元。'],
    // In the sentence, a limit would be a second goal.
    ['慰问职工12人次，经费3000元。', { budget: '不超过2万元' }, '慰问职工12人次（经费：不超过2万元）。'],
    ['发展会员', { what: '发展会员，办讲座4场', target: '30人' }, '发展会员，办讲座4场（目标：30人）'],
    ['Improve the staff room.', { target: '2 sofas' }, 'Improve the staff room (Target: 2 sofas).'],
    [
      'Recruit at least 20 new members by 30 June.',
      { target: '25 members', due: 'by 1 May' },
      'Recruit 25 members by 1 May.',
    ],
    ['Recruit 20 members by 30 June.', { due: '' }, 'Recruit 20 members.'],
    ['Recruit 20 members. Owner: Tom. Budget: £5.', { owners: '' }, 'Recruit 20 members. Budget: £5.'],
    ['Recruit 20 members. Owner: Tom. Budget: £5.', { budget: '' }, 'Recruit 20 members. Owner: Tom.'],
    ['发展新会员', { target: '很多' }, 'refused: target'],
    ['发展新会员', { budget: '500元；负责人：王芳' }, 'refused: budget'],
  ])('%s with %o', (text, changes, expected) => {
    expect(written(text, changes)).toBe(expected)
  })

  it('changes only its own figure among several', () => {
    expect(written('举办培训4期，编印简报4期。', { target: '6期' }, undefined, 1)).toBe(
      '举办培训4期，编印简报6期。',
    )
  })

  it.each<[string, Changes, string]>([
    ['春游', { due: '5月' }, '春游'],
    ['春游', { due: '5月中旬', status: '待定' }, '春游（时间：5月中旬；状态：待定）'],
    ['双周五下午4:20-5:00打太极拳', { frequency: '每天' }, '每天打太极拳'],
    ['3月8日慰问女职工', { due: '4月2日' }, '4月2日慰问女职工'],
    ['每周检查食堂（待定）', { frequency: '每月', status: '' }, '每月检查食堂'],
  ])('of an item under 三月份: %s with %o', (text, changes, expected) => {
    expect(written(text, changes, [3])).toBe(expected)
  })
})
