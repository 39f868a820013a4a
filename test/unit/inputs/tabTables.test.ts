import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { blockLabels } from '#shared/plan/numbering/numbering.ts'
import { withTabTables } from '#shared/reading/inputs/formats/tabTables.ts'
import { proofread } from '#shared/reading/proofreading/proofread.ts'
import { TABLE } from '#shared/reading/reader/text/lines.ts'
import { readPastedText } from '../../../client/editor/paste/readPastedText.ts'
import { importOf } from '../../harness/importing.ts'

const TITLE = '云岭中学工会2027年工作计划\n'
const bold = (from: number, to: number) => [{ name: 'bold' as const, from, to }]
const tabbed = (...lines: string[]): string => lines.join('\n').replaceAll('⇥', '\t')
const itemsOf = async (...lines: string[]): Promise<string[]> =>
  (await importOf(TITLE + tabbed(...lines))).items

test.each(
  Object.entries({
    'an unknown header': ['比什么⇥啥时候⇥负责人', '象棋⇥4月⇥林芳', '跳绳⇥4月⇥周平'],
    'no header': ['4月⇥象棋⇥林芳', '4月⇥跳绳⇥周平'],
    'an empty time cell': ['月份⇥事项⇥负责人', '4月⇥象棋⇥林芳', '⇥跳绳⇥周平'],
    'a lost time cell': ['月份⇥事项⇥负责人', '4月⇥象棋⇥林芳', '跳绳⇥周平'],
    'a lost time cell after the number': ['序号⇥月份⇥事项⇥负责人', '1⇥4月⇥象棋⇥林芳', '2⇥跳绳⇥周平'],
    'a lost time cell after the task': ['事项⇥月份⇥负责人', '象棋⇥4月⇥林芳', '跳绳⇥周平'],
    'a lost last cell': ['月份⇥事项⇥负责人⇥备注', '4月⇥象棋⇥林芳', '4月⇥跳绳⇥周平'],
    'a list number before a day': ['日期⇥事项⇥负责人', '4月2日-20日⇥象棋⇥林芳', '1.跳绳；⇥周平'],
    'blank lines': ['月份⇥事项⇥负责人', '', '4月⇥象棋⇥林芳', '⇥⇥', '4月⇥跳绳⇥周平'],
    'tabs that line it up': ['月份⇥⇥事项⇥负责人', '4月⇥象棋⇥⇥⇥林芳', '4月⇥跳绳⇥周平'],
    'bars instead, and a lost time cell': [
      '| 月份 | 事项 | 负责人 |',
      '| 4月 | 象棋 | 林芳 |',
      '| 跳绳 | 周平 |',
    ],
    'numbers with full stops': ['序号⇥事项⇥月份⇥负责人', '1.⇥象棋⇥4月⇥林芳', '2.⇥跳绳⇥⇥周平'],
    quotes: ['"月份"⇥"事项"⇥"负责人"', '"4月"⇥"象棋"⇥"林芳"', '4月⇥"跳绳⇥"⇥周平'],
    'a month as a row': ['序号⇥事项⇥负责人', '四月份', '1⇥象棋⇥林芳', '2⇥跳绳⇥周平'],
  }),
)('reads tab-separated rows with %s', async (_, lines) =>
  expect(await itemsOf(...lines)).toEqual(['4 象棋 林芳', '4 跳绳 周平']),
)

test.each([
  ['月份⇥事项⇥负责人', '4月⇥1.举办棋赛', '2.组织春游⇥林芳', '5月⇥1.清点图书⇥林芳'],
  ['月份⇥事项⇥负责人', '4月⇥举办棋赛', '组织春游⇥林芳', '5月⇥清点图书⇥林芳'],
  ['事项⇥月份⇥负责人', '"举办棋赛', '组织春游"⇥4月⇥林芳', '清点图书⇥5月⇥林芳'],
  ['负责人⇥月份⇥事项', '林芳⇥4月⇥举办棋赛', '组织春游', '林芳⇥5月⇥清点图书'],
])('reads a cell of several lines in %j, %j, %j', async (...lines) =>
  expect(await itemsOf(...lines)).toEqual(['4 举办棋赛 林芳', '4 组织春游 林芳', '5 清点图书 林芳']),
)

test('reads only the schedule column of a table whose cells have several lines', async () =>
  expect(
    await itemsOf(
      '工作任务⇥任务分解⇥考核要点',
      '开好职代会⇥3月：',
      '1.征集提案；',
      '2.培训代表⇥1.提案有答复；',
      '2.代表都参加',
      '5月：召开大会',
      '丰富文体生活⇥4月：举办拔河比赛⇥秩序良好',
      '9月：举办运动会',
      '关爱职工⇥7月：慰问一线职工⇥不漏一人',
      '以上安排由各小组落实。',
    ),
  ).toEqual(['3 征集提案', '3 培训代表', '5 召开大会', '4 举办拔河比赛', '9 举办运动会', '7 慰问一线职工']))

test('undated rows below a month heading keep that month', async () => {
  const { plan } = await importOf(
    TITLE + tabbed('三月份：', '1、棋赛⇥林芳', '2、春游⇥周平', '四月份：', '1、体检⇥林芳'),
  )
  expect(plan.monthly.map(({ months }) => months.join())).toEqual(['3', '3', '4'])
})

test('a heading below a cell of several lines is no task', async () =>
  expect(
    await itemsOf('三月⇥1.棋赛', '2.春游', '四月⇥1.体检', '2.讲座', '工作要求', '认真落实。'),
  ).toHaveLength(4))

test('[R7] a cell does not take in all the lines below it', async () => {
  const { blocks } = await importOf(`月份\t事项\n4月\t棋赛\n${'春游\n'.repeat(100)}`)
  expect(blocks[3]?.text.split('\n')).toHaveLength(30)
})

test('reads months side by side', async () =>
  expect(await itemsOf('一月    二月', '召开年会    慰问职工', '三月    四月', '学雷锋    春游')).toEqual([
    '1 召开年会',
    '2 慰问职工',
    '3 学雷锋',
    '4 春游',
  ]))

test('months side by side raise no question', async () =>
  expect((await importOf(tabbed('一月⇥二月', '棋赛⇥灯会', '三月⇥四月', '植树⇥春游'))).questions).toEqual([]))

test('reads month columns with bars and a label column', async () =>
  expect(await itemsOf('部门｜1月｜2月', '组织部｜换届｜培训')).toEqual(['1 换届', '2 培训']))

test.each([
  ['一、⇥指导思想', '二、⇥主要工作'],
  ['1.⇥办好食堂', '2.⇥走访职工'],
  ['（1）⇥办好食堂', '（2）⇥走访职工'],
  ['•⇥办好食堂', '•⇥走访职工'],
  ['1⇥主要工作', '1.1⇥办好食堂'],
  ['⇥办好食堂。', '⇥走访职工。'],
  ['主席⇥林芳', '办好食堂。'],
])('%j and %j stay lines', async (...lines) =>
  expect((await importOf(tabbed(...lines))).blocks.filter(({ cell }) => cell)).toEqual([]),
)

const cellsIn = async (text: string): Promise<string[]> =>
  (await importOf(text)).blocks.flatMap(({ cell, text: own }) => (cell ? own : []))

describe('a list whose items have tabs', () => {
  test.each([
    ['• 三月：⇥举办棋赛', '• 四月：⇥组织春游'],
    ['•⇥3月⇥举办棋赛', '•⇥4月⇥组织春游'],
    ['1、3月⇥举办棋赛', '', '2、4月⇥组织春游'],
    ['1.⇥三月：⇥举办棋赛', '2.⇥四月：⇥组织春游'],
    ['（1）三月⇥⇥举办棋赛', '（2）四月⇥⇥组织春游'],
  ])('%j and %j stay items', async (...lines) => {
    expect(await cellsIn(tabbed(...lines))).toEqual([])
    expect(await itemsOf('一、时间安排', ...lines)).toEqual(['3 举办棋赛', '4 组织春游'])
  })

  test.each([
    ['1.⇥办好食堂', '2.⇥走访职工⇥不漏一人', '3.⇥清点图书⇥做到有账'],
    ['1.办好食堂⇥每天⇥留样', '2.走访职工', '3.清点图书⇥做到⇥有账', '4.修缮活动室'],
    ['1.办好食堂⇥听取意见', '- 早餐⇥增加品种', '- 午餐⇥保证质量', '2.走访职工⇥不漏一人'],
    ['时间安排⇥（暂定）', '• 三月：⇥举办棋赛', '• 四月：⇥组织春游'],
  ])('%j, %j and %j stay lines', async (...lines) => expect(await cellsIn(tabbed(...lines))).toEqual([]))

  const QUIZ = [
    '**May:** Hold the quiz.',
    '**June - July:**⇥Run the club.',
    '**August:** Visit the branches.',
    '**September:**⇥Hold the fair.',
  ]
  test.each([
    ['plan.md', tabbed('# Plan 2027', '## Timeline', ...QUIZ.map((line) => `- ${line}`))],
    ['plan.txt', tabbed('Plan 2027', 'Timeline', ...QUIZ.map((line) => `• ${line.replaceAll('*', '')}`))],
  ])('keeps each item of %s', async (name, text) => {
    const items = ['5 Hold the quiz', '6,7 Run the club', '8 Visit the branches', '9 Hold the fair']
    expect((await importOf(text, name)).items).toEqual(items)
    const { blocks, plan } = readPastedText(text)
    expect([blocks.filter(({ cell }) => cell), plan.monthly.length]).toEqual([[], 4])
  })

  test('stays out of the tables above and below it', async () => {
    const table = ['月份⇥事项⇥负责人', '4月⇥棋赛⇥林芳']
    const cells = table.flatMap((row) => row.split('⇥'))
    expect(await cellsIn(tabbed(...table, '• 说明：⇥雨天顺延', '• 报名：⇥找组长'))).toEqual(cells)
    expect(await cellsIn(tabbed('1、办好食堂⇥听取意见', ...table))).toEqual(cells)
  })

  test('stays out of the table below it in a .doc file', async () => {
    const { blocks } = await importOf(
      readFileSync(join(import.meta.dirname, '../../fixtures/inputs/tabList.doc')),
    )
    expect(blocks.flatMap(({ cell, text }) => (cell ? text : []))).toEqual(['用途', '金额', '奖品', '500'])
  })

  test.each([
    ['序号⇥事项⇥月份', '1.⇥象棋⇥4月', '2.⇥跳绳⇥5月'],
    ['1.⇥象棋⇥4月', '2.⇥跳绳⇥5月', '3.⇥拔河⇥6月'],
    ['1.象棋⇥4月⇥林芳', '2.跳绳⇥5月⇥周平', '3.拔河⇥6月⇥林芳'],
    ['事项⇥负责人', '1、象棋：⇥林芳', '2、跳绳：⇥周平'],
    ['1、奖品⇥500', '2、图书⇥300', '合计⇥800'],
    ['一、活动⇥800', '1、奖品⇥500', '2、图书⇥300'],
    ['1、2月⇥慰问', '3、4月⇥棋赛', '5月⇥春游'],
    ['*姓名⇥*电话', '林芳⇥8001', '周平⇥8002'],
  ])('the rows %j, %j and %j are a table', async (...lines) =>
    expect(await cellsIn(tabbed(...lines))).toEqual(lines.flatMap((row) => row.split('⇥'))),
  )
})

test.each(['二、⇥工作要求', '注：可以调整。⇥⇥', '⇥以上安排由各小组落实。', '⇥⇥云岭中学工会', '云岭中学工会'])(
  '%j is not part of the table above',
  async (line) => {
    const { blocks } = await importOf(tabbed('月份⇥事项⇥负责人', '4月⇥举办棋赛⇥林芳', line))
    expect(blocks.map(({ kind }) => kind === 'cell').join()).toBe(`${'true,'.repeat(6)}false`)
  },
)

test('keeps formats, and the order of the tables that a document has', () => {
  const { text, tables, marks } = withTabTables({
    text: tabbed('奖品⇥500', '合计⇥500', TABLE, '说明'),
    tables: [[[{ words: '名单' }]]],
    marked: new Map(),
    marks: new Map([
      [1, bold(3, 6)],
      [3, bold(0, 2)],
    ]),
  })
  expect([text, marks]).toEqual([`${TABLE}\n${TABLE}\n说明`, new Map([[2, bold(0, 2)]])])
  expect(tables).toMatchObject([
    [
      [{}, {}],
      [{ words: '合计' }, { words: '500', marks: bold(0, 3) }],
    ],
    [[{ words: '名单' }]],
  ])
})

test('a short total row keeps its figure under the amounts', async () => {
  const { blocks } = await importOf(
    tabbed('用途⇥说明⇥金额', '奖品⇥棋赛用⇥500', '图书⇥书屋用⇥300', '合计⇥900'),
  )
  expect(blocks.at(-1)).toMatchObject({ text: '900', cell: { row: 3, column: 2 } })
})

test('a wrong total is found in a budget of tab-separated lines', async () => {
  const read = await importOf(
    TITLE + tabbed('二、经费', '开支⇥金额（元）', '奖品⇥500', '图书⇥300', '总计⇥900'),
  )
  const findings = proofread({ ...read, labels: blockLabels(read.front, read.blocks) })
  expect(findings.flatMap(({ places }) => places.map(({ text }) => text))).toEqual(['900'])
})

test('refuses more columns than a table can have', async () => {
  await expect(importOf(`${'甲\t'.repeat(101)}\n乙\t丙`)).rejects.toThrow('too-many-cells')
})

const shapeOf = async (text: string, name = ''): Promise<{ rows: number[]; signedOn: string | null }> => {
  const { blocks, plan } = await importOf(text, name)
  const tables = Map.groupBy(
    blocks.flatMap(({ cell }) => cell ?? []),
    ({ table }) => table,
  )
  return {
    rows: [...tables.values()].map((cells) => (cells.at(-1)?.row ?? 0) + 1),
    signedOn: plan.signedOn,
  }
}

describe('where a table ends', () => {
  test.each(['Item\tSupplier', 'Name\tPhone'])(
    'a blank line and the header %j start another',
    async (header) =>
      expect(
        await shapeOf(`Event\tDate\nQuiz\t4 May\nFair\t9 June\n\n${header}\nChairs\tAcme`),
      ).toMatchObject({ rows: [3, 2] }),
  )
  test.each([
    ['时间,事项\n2027年10月,棋赛\n2027年11月,\n2027年12月,', 4, null],
    ['时间,事项\n2027年10月,棋赛\n2027年11月,\n2027年1月,', 3, '2027-01'],
    ['Month,Task\nMay 2027,Quiz\nJune 2027,\n3 January 2027,', 3, '2027-01-03'],
    ['Task,Cost\nQuiz,40\nPrizes,', 3, null],
  ])('last rows with only a first cell: %j', async (text, rows, signedOn) =>
    expect(await shapeOf(text, 'plan.csv')).toEqual({ rows: [rows], signedOn }),
  )
})
