/** Values that only their place in a sentence, a list or a table identifies. */
import { describe, expect, test } from 'vitest'
import { statedPeopleIn } from '#shared/reading/reader/phrases/people.ts'
import { rawDatesIn } from '#shared/reading/reader/phrases/dates.ts'
import { printedRows } from '#shared/reading/table/printedRows.ts'
import { taskTableOf } from '#shared/reading/table/table.ts'
import { rowsIn, textOf } from '../../harness/operations.ts'
import { goalsOf, planOf } from '../../harness/reading.ts'

const rowsOf = (source: string): string[] =>
  rowsIn(textOf(source)).map(({ cells }) => Object.values(cells).filter(Boolean).join('|'))
const table = (...rows: string[]): string =>
  `# Plan 2027\n\n${[rows[0], rows[0]?.replace(/[^|]+/gu, '---'), ...rows.slice(1)].map((row) => `|${row}|`).join('\n')}`

describe('owners', () => {
  test.each([
    ['5月8日前，文体委员负责制定赛程。', ['文体委员']],
    ['9月后勤处牵头检修宿舍。', ['后勤处']],
    ['7月底前周敏和何平具体负责整理档案。', ['周敏', '何平']],
    ['10月办棋赛，请女工委承办决赛。', ['女工委']],
    ['8月开展自查，对会员大会负责。', []],
    ['9月各部门负责人参加培训。', []],
    ['6月高度负责地做好慰问。', []],
    ['4月落实分会负责制。', []],
    ['3 March: Wash the pots [Ruth]', ['Ruth']],
    ['3 March: Coach trip [Ruth, Omar]', ['Ruth', 'Omar']],
    ['3 March: Wash the pots [Done]', []],
    ['3 March: Coach trip (Bath and Wells)', []],
    ['3 March: Open gardens (Bath, Wells)', []],
    ['3 March: Coach trip (Ruth Adler)', ['Ruth Adler']],
    ['3 March: Quiz night (Ruth and Omar)', ['Ruth', 'Omar']],
  ])('of %s', (line, owners) =>
    expect(planOf(`2027年工作计划\n${line}`).monthly.map((item) => item.owners)).toEqual([owners]),
  )

  test('the measures of adopted plans get no new owner', () =>
    expect(statedPeopleIn('文体委员负责制定赛程').owners).toEqual([]))

  test.each([
    ['Undertaken by', '|Ruth'],
    ['Action taken by', '|Ruth'],
    ['Assigned to', '|Ruth'],
    ['经办人', '|Ruth'],
    ['Approved by', ''],
    ['Funded by', ''],
  ])('in a column headed %s', (name, owner) =>
    expect(rowsOf(table(`Task|${name}|Date`, 'Wash the pots|Ruth|May'))).toEqual([
      `Wash the pots|May${owner}`,
    ]),
  )
})

describe('goals', () => {
  test.each([
    '各组依次上场（其中正式队员5人、替补队员2人）',
    '按年龄分组，含退休人员12人',
    '目前已36人登记',
    '现已18家响应',
    '2.4.1 Hold the seed swap',
    '2.4 Hold the seed swap',
  ])('none is in %s', (text) => expect(goalsOf(text)).toEqual([]))

  test('the parts of a goal are goals', () =>
    expect(goalsOf('吸收会员60名，其中青年职工25名')).toHaveLength(2))

  test('an outline number in a cell is no part of its task', () =>
    expect(rowsOf(table('Task|Date', '2.4.1 Hold the seed swap|May'))).toEqual(['Hold the seed swap|May']))
})

describe('times', () => {
  test.each([
    ['1、2月6日前，印好请柬。', '印好请柬|2月6日前'],
    ['5、6月12日举行决赛。', '举行决赛|6月12日'],
    ['7、8月组织疗养。', '组织疗养|7、8月'],
    ['3月6日上午，举行开幕式。', '举行开幕式|3月6日上午'],
    ['3月6日（周六）下午2点30分举行决赛。', '举行决赛|3月6日（周六）下午2点30分'],
    ['3月6日下午茶话会。', '下午茶话会|3月6日下午'],
  ])('in %s', (line, row) => expect(rowsOf(`2027年工作计划\n一、措施\n${line}`)).toEqual([row]))

  test('the rows of adopted plans keep their days', () =>
    expect(rawDatesIn('1、2月6日')).toMatchObject([{ time: '1、2月6日' }]))

  test.each([
    [
      'Club plan 2027\nJUNE 5\n- Wash the pots\n- Mend the gate',
      ['Wash the pots|JUNE 5', 'Mend the gate|JUNE 5'],
    ],
    ['# Club plan 2027\n## Saturday 5 June\n- Wash the pots', ['Wash the pots|Saturday 5 June']],
    ['2027年工作计划\n一、措施\n6月5日：\n1、布置会场\n二、要求\n1、服从安排', ['布置会场|6月5日']],
    ['Club plan\n5 January 2027\n- Wash the pots', []],
  ])('a day heads its list: %j', (source, rows) => expect(rowsOf(source)).toEqual(rows))

  test.each([
    '2027年工作计划\n一、月度安排\n3月：植树\n4月：春游\n全年\n慰问职工',
    table('月份|工作内容', '3月|植树', '4月|春游<br>全年<br>慰问职工'),
  ])('a line that is only 全年 is no task, and ends the month: %j', (source) =>
    expect(
      rowsIn(textOf(source)).map(({ cells, entry }) => [cells.title, 'months' in entry && entry.months]),
    ).toEqual([
      ['植树', [3]],
      ['春游', [4]],
      ['慰问职工', []],
    ]),
  )

  test.each([
    table('日期|工作内容', '2027-03-08|植树'),
    table('Date|Task', '2027-03-08|Wash the pots'),
    '2027年工作计划\n一、月度安排\n三月份：\n1、植树（时间：2027-03-08）',
  ])('an ISO date is printed once: %j', (source) =>
    expect(printedRows(rowsIn(textOf(source)), 'zh-Hans').map(({ time }) => time)).toEqual(['2027-03-08']),
  )
})

const tasksAndTotal = (cell: string) => {
  const { plan, blocks } = textOf(table('月份|工作内容|经费（元）', `3月|${cell}|600`, '4月|春游|400'))
  const { rows, totals } = taskTableOf(plan, blocks)
  return [rows.length - 1, totals[0]?.value]
}

describe('a line break in a task’s cell', () => {
  test.each([
    ['慰问一线职工<br>（含外包人员）', 1],
    ['慰问一线职工，<br>发放防暑用品', 1],
    ['Wash the pots<br>before the sale', 1],
    ['慰问一线职工<br>发放防暑用品', 2],
  ])('leaves its budget in the total once: %s', (cell, tasks) =>
    expect(tasksAndTotal(cell)).toEqual([tasks, 1000]),
  )
})
