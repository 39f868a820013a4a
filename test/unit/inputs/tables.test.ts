import { expect, test } from 'vitest'
import { totalBudget } from '#shared/reading/budget/total.ts'
import * as Y from 'yjs'
import { layoutOf } from '#shared/reading/reader/tables/tableLayout.ts'
import { withColumnRole } from '../../../client/editor/format/withColumnRole.ts'
import { makeReader, readPlan } from '#shared/reading/reader/read.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { importOf } from '../../harness/importing.ts'

const ITEMS = ['4 举办棋赛 林芳', '12 清点图书 周平']
const CSV = '序号,时间,事项,负责人\n1,4月,举办棋赛,林芳\n2,12月,清点图书,周平\n'

test.each([',', ';', '\t', '，', '|', '｜'])(
  'a table delimited by %j reads the same as CSV and as text',
  async (delimiter) => {
    const text = `云岭中学工会工作计划\n\n${CSV.replace('\n2', '\n,,,\n\n2')}`.replaceAll(',', delimiter)
    for (const name of ['a.csv', 'a.txt'])
      expect(await importOf(text, name)).toMatchObject({
        items: ITEMS,
        plan: { title: '云岭中学工会工作计划' },
      })
  },
)

test.each(
  Object.entries({
    'a row above the header': `单位：云岭中学,,制表：林芳,\n${CSV}`,
    'a delimiter hint': `sep=|\n${CSV.replaceAll(',', '|')}`,
    'a repeated header': CSV.replace('\n2', '\n序号,时间,事项,负责人\n2'),
    'numeric dates': '事项,负 责 人,完成时间\n举办棋赛,林芳,2027.4\n清点图书,周平,2027.12',
    ...Object.fromEntries(
      ['完成期限', '时间节点', '截止日期', '拟开展时间', '计划完成时间', '时间（月）'].map((name) => [
        `the header ${name}`,
        CSV.replace('时间', name),
      ]),
    ),
    'a row that heads a group': CSV.replace('\n2', '\n二,,图书管理,\n2'),
    'vertical months': CSV.replace('12月', '"十\n二\n月"'),
    'two halves': '月份,项目,负责人,月份,项目,负责人\n4月,举办棋赛,林芳,12月,清点图书,周平',
    ticks: '序号,事项,4月,8月,12月,负责人\n1,举办棋赛,●,,,林芳\n2,清点图书,,,✓,周平',
  }),
)('reads a table with %s', async (_, csv) => {
  expect(await importOf(csv, 'a.csv')).toMatchObject({
    items: ITEMS,
    questions: [],
    plan: { signedOn: null },
  })
})

test('a table typed with bars at both ends has no empty columns, and keeps its unit of money', async () => {
  const text = '| 时间 | 事项 | 预算（万元） |\n| 4月 | 举办棋赛 | 1.5 |'
  const { plan, blocks } = await importOf(text, 'a.txt')
  expect(plan.monthly).toMatchObject([{ months: [4], amount: { value: 15_000 } }])
  expect(blocks.map((block) => block.text)).toEqual([
    '时间',
    '事项',
    '预算（万元）',
    '4月',
    '举办棋赛',
    '1.5',
  ])
})

test('a pasted cell of two lines gives two tasks, and the text after the table stays', async () => {
  const { items, blocks } = await importOf('月份\t事项\n4月\t"1、举办棋赛\n2、清点图书"\n以上安排,请周知。')
  expect(items).toEqual(['4 举办棋赛', '4 清点图书'])
  expect(blocks.at(-1)?.text).toBe('以上安排,请周知。')
})

test.each(['04/05/2027', '第7周'])('a row dated %s stays an item', async (time) => {
  expect(await importOf(CSV.replace('4月', time), 'a.csv')).toMatchObject({
    items: ['举办棋赛 林芳', ITEMS[1]],
  })
})

test('a row dated by a serial number has its month', async () => {
  expect(await importOf(CSV.replace('4月', '46496'), 'a.csv')).toMatchObject({ items: ITEMS })
})

test.each([
  ['1,800.5', 1800.5],
  ['12 000', 12_000],
  ['１８００．５', 1800.5],
  ['约1800', 1800],
  ['1800-2000', 1800],
  ['0.18万', 1800],
  ['1800,5', 1800.5],
  ['12.000', undefined],
  ['200元/人', undefined],
  ['人均200', undefined],
])('the amount %s is %s', async (cell, value) => {
  const { plan } = await importOf(`时间;事项;经费\n4月;举办棋赛;${cell}`, 'a.csv')
  expect(plan.monthly.map(({ amount }) => amount?.value)).toEqual([value])
  expect(totalBudget(plan).notes).toHaveLength(value === undefined ? 1 : 0)
})

test.each([
  ['时间,事项,预算（万元）\n4月,举办棋赛,0.125', 1250],
  ['时间,事项,預算(千元)\n4月,举办棋赛,3', 3000],
  ['时间,事项,预算（万元）\n4月,举办棋赛,800元', 800],
  ['单位：万元\n时间,事项,预算\n4月,举办棋赛,1.5', 15_000],
  ['制表：林芳,,单位：万元\n时间,事项,预算\n4月,举办棋赛,1.5', 15_000],
  ['单位：万元\n时间,事项,预算（元）\n4月,举办棋赛,800', 800],
  ['事项,4月,5月,预算（万元）\n举办棋赛,√,,1.5', 15_000],
  ['时间,事项,经费来源,预算\n4月,举办棋赛,行政拨款,800', 800],
])('the amount in %j is %d yuan', async (csv, value) => {
  expect(await importOf(csv, 'a.csv')).toMatchObject({
    plan: { monthly: [{ amount: { value, unit: '元' } }] },
    questions: [],
  })
})

test('editing the unit above a table changes its amounts', async () => {
  const { front, blocks } = await importOf('棋赛安排\n单位：元\n时间,事项,预算\n4月,举办棋赛,2', 'a.csv')
  const read = makeReader()
  read(front, blocks)
  const edited = blocks.map((block) => (block.text === '单位：元' ? { ...block, text: '单位：万元' } : block))
  expect(read(front, edited).plan.monthly[0]?.amount?.value).toBe(20_000)
})

test('an amount shared by several tasks is asked about, and a slash is not an owner', async () => {
  expect(
    await importOf('时间,事项,负责人,经费\n4月,"1、举办棋赛\n2、清点图书",/,900', 'a.csv'),
  ).toMatchObject({
    items: ['4 举办棋赛', '4 清点图书'],
    questions: [expect.stringMatching(/^sum .*900$/u)],
  })
})

test('dates under an unknown header are read, and so is a goal in a task', async () => {
  const { items, plan } = await importOf('事项,何时\n举办棋赛,4月\n全年培训不少于4次,7月', 'a.csv')
  expect(items).toEqual(['4 举办棋赛', '7 全年培训不少于4次'])
  expect(plan.goals).toMatchObject([{ value: 4 }])
})

test.each(['何时,做啥,谁,多少\n', ''])(
  'column roles chosen under the header %j are stored',
  async (header) => {
    const { front, blocks, plan } = await importOf(
      `${header}4月,举办棋赛,林芳,800\n12月,清点图书,周平,`,
      'a.csv',
    )
    expect(plan.monthly.map(({ amount }) => amount)).toEqual([null, null])
    const doc = new Y.Doc()
    const chosen = (['month', 'task', 'owner', 'amount'] as const).reduce(
      (cells, role, column) => withColumnRole(cells, layoutOf(cells), column, role),
      blocks,
    )
    writeBlocks(doc, front, chosen)
    expect(readPlan(front, blocksOfDoc(doc).blocks).monthly).toMatchObject([
      { months: [4], task: '举办棋赛', owner: '林芳', amount: { value: 800 } },
      { months: [12], task: '清点图书', owner: '周平', amount: null },
    ])
  },
)

test.each([
  ['invalid-csv', `${CSV}3,"5月`],
  ['too-many-cells', '甲,'.repeat(101)],
  ['empty', ',,\n,,'],
])('refuses a CSV file as %s', async (why, csv) => {
  await expect(importOf(csv, 'a.csv')).rejects.toThrow(why)
})
