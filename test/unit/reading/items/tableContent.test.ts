import { expect, test } from 'vitest'
import type { Plan } from '#shared/plan/plan.ts'
import type { ImportedCell } from '#shared/reading/inputs/docx/cell.ts'
import { blocksOfDocument } from '#shared/reading/inputs/textToBlocks.ts'
import { TABLE } from '#shared/reading/reader/text/lines.ts'
import { ownersInCell } from '#shared/reading/reader/phrases/people.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { testId } from '../../../harness/ids.ts'
import { importOf } from '../../../harness/importing.ts'

const cellOf = (written: string): ImportedCell => {
  const [, words = '', sign, count = 1] = /^(.*?)(?:([\^>])(\d))?$/su.exec(written) ?? []
  return { words, rows: sign === '^' ? Number(count) : 1, columns: sign === '>' ? Number(count) : 1 }
}

/** Cells are separated by bars. `^2` after one merges it over two rows, and `>2` over two columns. */
function planOfTable(...rows: string[]): Plan {
  const tables = [rows.map((row) => row.split('|').map(cellOf))]
  const { front, blocks } = blocksOfDocument({ text: TABLE, tables, marked: new Map() }, testId)
  return readPlan(front, blocks)
}

const itemsOf = (...rows: string[]): string[] =>
  planOfTable(...rows).monthly.map(({ months, task, owner }) =>
    `${months.join()} ${task} ${owner ?? ''}`.trim(),
  )

const BOTH = ['4 举办棋赛', '10 清点图书']

test.each(
  Object.entries({
    'a label before a list': ['月份|主要任务|落实措施', '4月|文体|1、举办棋赛', '10月|书屋|1、清点图书'],
    'a label before an action': ['月份|重点工作|具体措施', '4月|文体|举办棋赛', '10月|书屋|清点图书'],
    'a merged group': ['任务|分项任务|时限', '办好小家^2|举办棋赛|4月', '清点图书|10月'],
    'dates under 周次': ['周次|事项', '第八周（4.7-4.11）|举办棋赛', '第六周\n10月9日|清点图书'],
    'dates under a task’s header': ['内容|进度安排', '举办棋赛|4月底前', '清点图书|10月'],
    'unknown headers': ['啥时候|干什么', '4月|举办棋赛', '10月|清点图书'],
    'no header': ['1|举办棋赛|2027.4', '2|清点图书|2027.10'],
    'no header and days in figures': ['4.18|举办棋赛', '10.9|清点图书'],
    'a title instead of a header': ['活动一览>2', '四月|举办棋赛', '十月|清点图书'],
    'months as rows': ['序号|事项', '四月份>2', '1|举办棋赛', '十月份>2', '2|清点图书'],
    'a week before the dates': ['时间|日期|事项', '第8周|4月7日|举办棋赛', '第6周|10月9日|清点图书'],
  }),
)('reads a table with %s', (_, rows) => expect(itemsOf(...rows)).toEqual(BOTH))

test.each(['月份|民主管理工作|文体活动', '月份|组织部|文体部'])('reads every task column of %s', (header) =>
  expect(itemsOf(header, '4月|征集提案|举办棋赛', '10月|召开职代会|')).toEqual([
    '4 征集提案',
    '4 举办棋赛',
    '10 召开职代会',
  ]),
)

test('a start and an end column are one range', () =>
  expect(itemsOf('事项|开始时间|结束时间', '征集提案|3月1日|4月20日', '读书|5月|7月', '春游|4月|')).toEqual([
    '3,4 征集提案',
    '5,6,7 读书',
    '4 春游',
  ]))

test('the time shows where the task ends in a row with too few or too many words', async () => {
  const text =
    '工会工作计划\n序号 活动名称 时间 地点 负责人\n1 棋赛 3月8日 下午 礼堂 林芳\n2 春游 4月中旬 南湖'
  expect((await importOf(text)).items).toEqual(['3 棋赛', '4 春游'])
})

test('a task merged over several times has all their months', () =>
  expect(itemsOf('事项|时间', '走访慰问^2|1月', '9月')).toEqual(['1,9 走访慰问']))

test('a row that was moved left under an unrecorded merge keeps its task and month', () =>
  expect(itemsOf('月份|事项|负责人', '4月|举办棋赛|林芳', '组织青年教师春游|周平|')).toEqual([
    '4 举办棋赛 林芳',
    '4 组织青年教师春游 周平',
  ]))

test('finds owners and amounts without a header, and takes no room for an owner', () =>
  expect(
    planOfTable('4月|举办棋赛|会议室|文体部|800元', '10月|清点图书|阅览室|周平|200元').monthly,
  ).toMatchObject([
    { owner: '文体部', amount: { value: 800 } },
    { owner: '周平', amount: { value: 200 } },
  ]))

test('a roster with dates is no schedule', () =>
  expect(itemsOf('姓名|所在分会|入会年月', '林芳|第一分会|2019.4', '周平|第二分会|2021.10')).toEqual([]))

test.each([
  ['9月10日|举办棋赛', '9月10日'],
  ['2027-09-10|举办棋赛', '9月10日'],
  ['20270910|举办棋赛', '9月10日'],
  ['19/09/2027|举办棋赛', '9月19日'],
  ['9/25/2027|举办棋赛', '9月25日'],
  ['9.10-9.12|举办棋赛', '9月10日—9月12日'],
  ['9月10日|下午3:00举办棋赛', '9月10日 下午3:00'],
  ['9月10日|9月12日颁奖', '9月12日'],
  ['9月|举办棋赛', null],
])('the row %s has the time %s', (row, time) =>
  expect(planOfTable('时间|事项', row).monthly).toMatchObject([{ months: [9], time }]),
)

test('a day takes the month of its own or a merged month cell', () =>
  expect(
    planOfTable('月份|日期|事项', '9月^2|10日|举办棋赛', '25日|清点图书').monthly.map(({ time }) => time),
  ).toEqual(['9月10日', '9月25日']))

test.each([
  ['林芳\n周平', ['林芳', '周平']],
  ['林芳\n林芳', ['林芳']],
  ['林\u3000芳', ['林芳']],
  ['林\n芳', ['林芳']],
  ['林 芳\n周 平', ['林芳', '周平']],
  ['林芳 周平、办 公 室', ['林芳', '周平', '办公室']],
  ['Ann Lee\nVice Chair', ['Ann Lee', 'Vice Chair']],
])('the owner cell %j names %j', (cell, owners) => {
  expect(ownersInCell(cell).owners).toEqual(owners)
  expect(planOfTable('时间|事项|负责人', `4月|举办棋赛|${cell}`).monthly).toMatchObject([{ owners }])
})

test('keeps a numeral that counts classes, and the details below a task', () =>
  expect(
    itemsOf('时间|事项', '4月|清点图书；五、六年级家访', '5月|举办棋赛\n地点：礼堂\n主办方：文体部'),
  ).toEqual(['4 清点图书', '4 五、六年级家访', '5 举办棋赛 文体部']))

test('a count in words is no goal in a task, and a goal column has its row’s deadline', () => {
  const rows = [
    '4月|高二家长会|',
    '5月|端午节放假3天|',
    '6月|完成学生两项测评|',
    '7月|办好五一节活动|',
    '9月|发展会员|新增20人',
  ]
  expect(planOfTable('时间|事项|目标', ...rows).goals).toMatchObject([{ value: 20, deadline: { month: 9 } }])
})

test('a header spread with spaces starts a table in plain text', async () => {
  const text = '云岭中学工会工作计划\n时 间\t活 动 主 要 内 容\n4月\t举办棋赛\n9、10月份\t清点图书；慰问劳模'
  expect((await importOf(text)).items).toEqual(['4 举办棋赛', '9,10 清点图书', '9,10 慰问劳模'])
})
