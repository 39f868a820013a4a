import { expect, test } from 'vitest'
import writeExcelFile from 'write-excel-file/universal'
import { importOf } from '../../../harness/importing.ts'

type Rows = (string | number | null)[][]

const csv = (...rows: string[]) => importOf(rows.join('\n'), 'a.csv')
const sheet = async (rows: Rows) =>
  importOf(new Uint8Array(await (await writeExcelFile(rows).toBlob()).arrayBuffer()))

test('the text beside the dates is the work', async () =>
  expect(await csv('联系点,何时,牵头人', '东区锅炉房,4月,林芳', '传达室,9月,周平')).toMatchObject({
    items: ['4 东区锅炉房 林芳', '9 传达室 周平'],
  }))

test.each([
  ['姓名,何时', '林芳,4月', '周平,9月'],
  ['何时,人数', '4月,30', '9月,45'],
])('a table of %s has dates and no items', async (...rows) =>
  expect(await csv(...rows)).toMatchObject({ items: [] }),
)

test.each(['序号,时间,事项,负责人', '序号,何时,做啥,负责人'])(
  'finds the header %s under form fields',
  async (header) => {
    const fields = [
      '项目名称,书香校园,起止时间,全年',
      '填报单位,云岭中学,填表日期,2027年1月5日',
      '联系人,周平,电话,8012',
    ]
    const { items } = await csv(...fields, header, '1,4月,举办棋赛,林芳', '2,9月,组织秋游,周平')
    expect(items).toEqual(['4 举办棋赛 林芳', '9 组织秋游 周平'])
  },
)

test('empty numbered rows stay in their table', async () => {
  const { blocks, items, questions } = await sheet([
    ['序号', '时间', '事项'],
    [1, '4月', '举办棋赛'],
    [2],
    [3],
  ])
  expect([blocks.filter(({ cell }) => !cell), items, questions]).toEqual([[], ['4 举办棋赛'], []])
})

test.each<[string, Rows]>([
  [
    'years and months as numbers',
    [
      [2029.4, '象棋'],
      [2029.9, '跳绳'],
    ],
  ],
  [
    'ranges of days',
    [
      ['4.12-4.16', '象棋'],
      ['9.6-9.10', '跳绳'],
    ],
  ],
  [
    'serial numbers under a time header',
    [
      ['事项', '完成时间'],
      ['象棋', 46_496],
      ['跳绳', 46_640],
    ],
  ],
  [
    'serial numbers without a header',
    [
      [46_496, '象棋'],
      [46_640, '跳绳'],
    ],
  ],
  [
    'a serial number among dates',
    [
      ['4月', '象棋'],
      [46_640, '跳绳'],
    ],
  ],
])('reads a sheet with %s', async (_, rows) =>
  expect((await sheet(rows)).items).toEqual(['4 象棋', '9 跳绳']),
)

test('a serial number becomes its day', async () =>
  expect(
    (
      await sheet([
        ['事项', '时间'],
        ['象棋', 46_496],
      ])
    ).blocks.at(-1)?.text,
  ).toBe('2027年4月19日'))

test.each(['金额', '会员号', '用度'])('numbers under %s are not dates', async (name) => {
  const { blocks } = await sheet([
    ['时间', '事项', name],
    ['4月', '象棋', 46_496],
    ['9月', '跳绳', 46_640],
  ])
  expect(blocks.at(-1)?.text).toBe('46640')
})

test.each(['', '一、活动安排\n'])('a range of days before a task dates it under %j', async (heading) => {
  const text = `云岭中学工会工作计划\n${heading}5.10-5.14 举办棋赛\n9.27—10.8清点图书\n1.5-2.5万元用于慰问`
  expect((await importOf(text)).items).toEqual(['5 举办棋赛', '9,10 清点图书'])
})

test.each([
  ['时间,事项', '04/05/2027', '11.09.2027'],
  ['何时,做啥', '04-05-2027', '11/09/2027'],
  ['时间,事项', '04/05', '25/09'],
])('under %s, gives no month to %s, whose day may come first', async (header, first, second) => {
  const { items } = await csv(header, `${first},举办棋赛`, `${second},组织秋游`)
  expect(items).toEqual(['举办棋赛', '组织秋游'])
})
