import { describe, expect, it } from 'vitest'
import { readPlan } from '#shared/reading/reader/read.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { type Grouping, groupRows } from '#shared/reading/table/groups.ts'
import { whatIsLeft } from '#shared/reading/budget/remainder.ts'
import { type TaskTable, taskTableOf } from '#shared/reading/table/table.ts'
import { groupName } from '#shared/reading/table/words.ts'
import { testId } from '../../harness/ids.ts'

function tableOf(...lines: string[]): TaskTable {
  const { front, blocks } = readSource(lines.join('\n'), testId)
  return taskTableOf(readPlan(front, blocks), blocks)
}
const schedule = (...lines: string[]): TaskTable => tableOf('2027年工会工作计划', '一、月度安排', ...lines)

/** Each group with rows, as its name, its titles and its sums. */
const grouped = (table: TaskTable, grouping: Grouping, people?: string[]): string[] =>
  groupRows(table, grouping, people)
    .filter(({ rows, kind }) => rows.length > 0 || kind === 'owner')
    .map((group) =>
      [
        groupName(group, table, table.lang),
        ...group.rows.map(({ cells }) => cells.title),
        ...group.sums.map(({ value }) => value),
      ].join(' '),
    )

describe('rows', () => {
  it('are the goals and items of blocks and sentences, in text order', () => {
    const { rows } = tableOf(
      '2027年工会工作计划',
      '一、工作目标',
      '1、发展新会员（目标：不少于30人；完成时限：6月底；负责人：王芳、李明；经费：500元）',
      '二、主要措施',
      '每月召开一次委员例会。全年举办培训班4期。',
      '三、月度安排',
      '三月份：',
      '1、3月8日慰问女职工（经费：100元×40人）',
    )
    expect(rows.map(({ kind, cost }) => [kind, cost?.value])).toEqual([
      ['goal', 500],
      ['monthlyItem', undefined],
      ['goal', undefined],
      ['monthlyItem', 4000],
    ])
    expect(rows[0]?.cells).toEqual({
      title: '发展新会员',
      target: '不少于30人',
      time: '6月底',
      frequency: '',
      owners: '王芳、李明',
      budget: '500元',
    })
    expect(rows[3]?.cells).toMatchObject({ title: '慰问女职工', time: '3月8日', budget: '100元×40人' })
  })

  it.each([
    ['春游', '4月'],
    ['春游（时间：4月中旬）', '4月中旬'],
    ['春游（时间：下午3点）', '4月 下午3点'],
    ['春游（时间：4月底）', '4月底'],
  ])('show the time of %s as %s', (item, time) => {
    expect(schedule('四月份：', `1、${item}`).rows[0]?.cells.time).toBe(time)
  })

  it('have the months that recurring work is due in', () => {
    const { rows } = tableOf('2027年工会工作计划', '一、措施', '召开例会（频次：每月，7、8月除外）')
    expect(rows[0]?.months).toEqual([1, 2, 3, 4, 5, 6, 9, 10, 11, 12])
  })

  it('say why a budget is in no total', () => {
    const table = schedule(
      '三月份：',
      '1、慰问（经费：300元/人）',
      '2、体检（经费：见附件）',
      '3、春游（经费：800元）',
    )
    expect(table.rows.map(({ leftOut }) => leftOut)).toEqual(['rate', 'words', null])
    expect(table.totals).toMatchObject([{ value: 800, unit: '元' }])
  })
})

describe('by month', () => {
  it('an item of two months is in both groups, and only in the first one’s sum', () => {
    const table = schedule('七——八月份：', '1、疗养（经费：900元）', '八月份：', '1、送清凉（经费：100元）')
    expect(grouped(table, 'month')).toEqual(['7月 疗养 900', '8月 疗养 送清凉 100'])
    expect(groupRows(table, 'month').flatMap(({ shared }) => shared || [])).toEqual([1])
    expect(table.totals).toMatchObject([{ value: 1000 }])
  })

  it('a month lists its early work first', () => {
    const table = schedule('三月份：', '1、例会', '2、体检（时间：3月下旬）', '3、慰问（时间：3月上旬）')
    expect(grouped(table, 'month')).toEqual(['3月 慰问 体检 例会'])
  })

  it('January of the next year is a month of its own, outside the period', () => {
    const table = schedule('一月份：', '1、慰问', '2、总结（时间：2028年1月）', '三月份：', '1、春游')
    expect(grouped(table, 'month')).toEqual(['1月 慰问', '3月 春游', '2028年1月 总结'])
    expect(groupRows(table, 'month').filter((one) => one.kind === 'month' && one.isOutside)).toHaveLength(1)
  })

  it('goals and recurring work come first, and work without a month last', () => {
    const table = tableOf(
      '2027年工会工作计划',
      '一、措施',
      '整理档案（时间：学期末）',
      '做操（频次：每周五）',
      '二、工作目标',
      '1、发展会员30人',
    )
    expect(grouped(table, 'month')).toEqual(['目标 发展会员30人', '全年或定期 做操', '未定月份 整理档案'])
  })
})

describe('by owner', () => {
  const table = tableOf(
    'Union work plan 2027',
    'Schedule',
    'March:',
    '1. Quiz (Owner: Tom Baker, Joanna; Budget: £100)',
    '2. Fair (Owner: Baker; Budget: £50)',
    '3. Picnic (Owner: Tom)',
    '4. Survey (Owner: Ann)',
    '5. Audit',
  )

  it('a short name stands beside the full one, and a member without work has a group', () => {
    expect(grouped(table, 'owner', ['Priya Shah'])).toEqual([
      'Ann Survey',
      'Joanna Quiz',
      'Priya Shah',
      'Tom Picnic',
      'Baker Fair 50',
      'Tom Baker Quiz 100',
      'No owner Audit',
    ])
    expect(table.totals).toMatchObject([{ value: 150, unit: '£' }])
  })

  it.each([
    ['小王', '王建国', true],
    ['张主席', '张秀兰', true],
    ['秀兰', '张秀兰', true],
    ['J. Patel', 'Jaya Patel', true],
    ['Mr Okafor', 'Daniel Okafor', true],
    ['王芳', '王建国', false],
    ['李老师', '李主席', false],
  ])('%s may be short for %s: %s', (short, full, isShort) => {
    const own = groupRows(table, 'owner', [short, full]).find(({ key }) => key === `owner ${short}`)
    expect(own).toMatchObject({ fuller: isShort ? [full] : [] })
  })

  it('only whole words make one name short for another', () => {
    const fuller = groupRows(table, 'owner').flatMap((one) =>
      one.kind === 'owner' ? one.fuller.map((name) => `${one.name} → ${name}`) : [],
    )
    expect(fuller).toEqual(['Tom → Tom Baker', 'Baker → Tom Baker'])
  })
})

it('by section, rows are under their heading of the first two levels', () => {
  const table = tableOf(
    '2027年工会工作计划',
    '一、主要工作：',
    '（一）民主管理',
    '3月召开职工大会。',
    '（二）文体活动',
    '5月举办运动会。',
    '二、月度安排',
    '三月份：',
    '1、春游',
  )
  expect(grouped(table, 'section')).toEqual([
    '（一）民主管理 召开职工大会',
    '（二）文体活动 举办运动会',
    '二、月度安排 春游',
  ])
})

const withTotal = (line: string, budget = '4000元'): TaskTable =>
  schedule('三月份：', `1、春游（经费：${budget}）`, '二、经费', line)

describe('the stated budget', () => {
  it.each([
    ['全年总预算3万元。', '4000元', 'left', 26_000],
    ['经费合计3500元。', '4000元', 'over', 500],
    ['全年总预算5000元。', '4000—6000元', 'over', 1000],
  ])('%s is compared with %s', (line, budget, state, value) => {
    expect(whatIsLeft(withTotal(line, budget))).toMatchObject({ state, amount: { value } })
  })

  it.each([
    ['本年度拟安排活动经费3.5万元，专款专用。', 35_000],
    ['2027年经费总计1.2万元（2026年总计1.5万元）。', 12_000],
    ['经测算，以上各项共需经费8000元。', 8000],
    ['全年開支控制在2萬元以內。', 20_000],
    ['The annual budget is £2,500, including a reserve.', 2500],
    ['2026年全年总预算为8万元。', undefined],
    ['去年支出4万元，今年总预算3万元。', 30_000],
    ['去年，全年总预算8万元。', undefined],
    ['运动会总预算45000元。', undefined],
    ['举办运动会，总预算45000元。', undefined],
    ['女工委全年预算1.5万元。', undefined],
    ['原申报全年预算2.5万元，后有调整。', undefined],
    ['全年经费收入合计9万元。', undefined],
  ])('%s states %s', (line, total) => {
    expect(withTotal(line).stated?.value).toBe(total)
  })

  it('is no work’s budget where it follows the schedule without a heading', () => {
    const table = schedule(
      '三月份：',
      '1、运动会，总预算500元',
      '2、总预算200元，举办棋赛',
      '全年总预算3万元。',
    )
    expect([table.stated?.value, table.totals[0]?.value]).toEqual([30_000, 700])
  })

  it('is not compared if the text gives two, or the rows have another currency', () => {
    expect(whatIsLeft(withTotal('总预算3万元。年度预算2万元。'))).toBeNull()
    expect(whatIsLeft(withTotal('全年总预算3万元。', '500美元'))).toBeNull()
  })
})
