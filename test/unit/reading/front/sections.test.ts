import { describe, expect, test } from 'vitest'
import { sectionKind } from '#shared/reading/reader/front/sections.ts'
import { planOf } from '../../../harness/reading.ts'

describe('section kinds', () => {
  test.each([
    ['二、今年的硬任务', 'goals'],
    ['三、年内要办的几件实事', 'goals'],
    ['五、钱怎么花', 'budget'],
    ['（四）抓好自身，带好队伍', 'organisation'],
    ['七、需要说明的事项', 'other'],
    ['柒、本方案經會員大會通過後施行', 'closing'],
    ['三、做好困难职工帮扶', 'measures'],
    ['五、加强队伍建设，培养年轻工会干部', 'organisation'],
    ['What we want this year', 'goals'],
    ['Who does what', 'organisation'],
  ])('%s is a section of the kind %s', (heading, kind) => expect(sectionKind(heading)).toBe(kind))
  test.each([
    ['活动时间与地点', 'schedule'],
    ['疗休养对象。', 'other'],
    ['方法和步驟', 'schedule'],
    ['分组情况', 'other'],
    ['比赛规则', 'other'],
    ['几点要求', 'other'],
    ['工作方向：', 'guiding'],
    ['体检费用。', 'budget'],
    ['换届选举', 'organisation'],
    ['加强组织建设，提高服务水平', 'organisation'],
    ['加强工会组织建设和班组建设', 'measures'],
    ['办好线上活动，在各个时间节点推出摄影、厨艺等比拼', 'measures'],
  ])('%s', (heading, kind) =>
    expect(planOf(`工会工作计划\n一、概况\n无\n二、${heading}\n无`).sections.at(-1)?.kind).toBe(kind),
  )
  test('in a plan for a visit', () =>
    expect(
      planOf('一、慰问对象\n甲\n二、活动内容及安排\n乙\n三、资金筹措\n丙').sections.map(({ kind }) => kind),
    ).toEqual(['other', 'schedule', 'budget']))
  test('in a plan for a contest', () =>
    expect(
      planOf('一、活动主题：\n甲\n二、主办单位\n乙\n三、活动负责人\n丙').sections.map(({ kind }) => kind),
    ).toEqual(['guiding', 'organisation', 'organisation']))
  test('in a plan for an event', () =>
    expect(
      planOf('一、活动背景\n甲\n二、参加对象\n乙\n三、提高企业的经济效益，开展创新活动\n丙').sections.map(
        ({ kind }) => kind,
      ),
    ).toEqual(['other', 'other', 'measures']))
})

test('a section on methods is past in a report and future in a plan', () => {
  const text = '一、主要做法\n全年培训电工12名。'
  expect(planOf(`车间工会工作计划\n${text}`).goals).toHaveLength(1)
  expect(planOf(`车间工会工作总结\n${text}`).goals).toEqual([])
})

test('after a report, a goals heading starts the plan', () => {
  const { goals } = planOf(
    '街道工会2025年工作总结及2026年工作思路\n一、2025年工作回顾\n新建小组7个。\n二、总体要求和主要指标\n新建小组9个。\n三、重点任务\n新建书屋2间。',
  )
  expect(goals.map(({ value }) => value)).toEqual([9, 2])
})

test('a half-year report may precede the next half’s schedule', () => {
  const plan = planOf(
    '某局工会2026年下半年工作安排\n上半年，工会开了三次会。总的看，还算平稳。\n一、学习\n8月份请人讲课。\n二、竞赛\n评出标兵5名。',
  )
  expect(plan.sections.map(({ heading }) => heading)).toEqual(['一、学习', '二、竞赛'])
  expect([plan.monthly.map(({ months }) => months.join()), plan.goals.length]).toEqual([['8'], 1])
})

test('subsections of a goals section are goals sections', () =>
  expect(
    planOf(
      '工会计划\n一、工作目标\n（一）服务职工方面\n走访会员60户。\n二、措施\n（一）服务职工方面\n多走动。',
    ).sections.map(({ kind }) => kind),
  ).toEqual(['goals', 'goals', 'measures', 'measures']))

test('work listed under a "goals and tasks" heading is measures', () =>
  expect(
    planOf('工会计划\n一、目标任务\n（一）加强思想引领\n多读书。\n（二）深化劳动竞赛\n多比武。').sections.map(
      ({ kind }) => kind,
    ),
  ).toEqual(['goals', 'measures', 'measures']))

test('each half-year heading has its own tasks', () => {
  const { monthly } = planOf(
    '工会计划\n一、活动安排\n上半年，召开职代会，组织春游。\n下半年，举办运动会。组织秋游。',
  )
  expect(monthly.filter(({ task }) => /运动会|秋游/u.test(task)).map(({ months }) => months[0])).toEqual([
    7, 7,
  ])
})
