import { describe, expect, test } from 'vitest'
import type { ChangedWords } from '#shared/writing/fields/rewrite.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { previewRowMove, readText } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { entryWith, linesIn, rowsIn, textOf, written } from '../../harness/operations.ts'

/** A ¶ is a line break in a cell. */
function tableOf(header: string, ...rows: string[]): ReadText {
  const title = /\p{Script=Han}/u.test(header) ? '2027年工会工作计划' : 'Work plan 2027'
  const lines = [header, header.replace(/[^|]+/gu, '---'), ...rows].map((row) => `|${row}|`)
  const { front, blocks } = textOf([`# ${title}`, '', ...lines].join('\n'))
  return readText({
    front,
    blocks: blocks.map((block) => ({ ...block, text: block.text.replaceAll('¶', '\n') })),
  })
}
const rowsOf = (text: ReadText): string[] =>
  linesIn(text)
    .slice(1)
    .map((row) => row.replaceAll('\n', '¶'))
const set = (text: ReadText, words: string, changes: ChangedWords): ReadText =>
  written(text, { type: 'set', entry: entryWith(text, words), changes })
const add = (text: ReadText, months: number[], changes: ChangedWords = {}): ReadText =>
  written(text, {
    type: 'add',
    id: testId(),
    kind: 'monthlyItem',
    months,
    changes: { what: '举办棋赛', ...changes },
  })

const monthly = (march: string, april: string): ReadText =>
  tableOf('月份|主要工作', `三月|${march}`, `四月|${april}`, '六月|年中总结')

describe('a table with a row for each month', () => {
  test.each([
    [
      '1.组织春游¶2.职工体检¶3.走访职工',
      '1.读书活动¶2.插花讲座',
      '1.职工体检¶2.走访职工',
      '1.读书活动¶2.插花讲座¶3.组织春游',
    ],
    ['1、职工体检；2、组织春游。', '1、读书活动。', '1、职工体检。', '1、读书活动；2、组织春游。'],
    [
      '职工体检；组织春游（负责人：王芳）；走访职工',
      '读书活动',
      '职工体检；走访职工',
      '读书活动；组织春游（负责人：王芳）',
    ],
    ['组织春游，经费500元', '读书活动', '', '读书活动¶组织春游，经费500元'],
    ['3月组织春游¶职工体检', '', '职工体检', '4月组织春游'],
  ])('an item of %s moves to the row with %s', (march, april, left, joined) => {
    const after = set(monthly(march, april), '春游', { due: '4月' })
    expect(rowsOf(after)).toEqual([`三月|${left}`, `四月|${joined}`, '六月|年中总结'])
  })

  test('a day is kept in a field, and the row keeps its month', () => {
    expect(rowsOf(set(monthly('组织春游；职工体检', ''), '春游', { due: '4月17日' }))[1]).toBe(
      '四月|组织春游（时间：4月17日）',
    )
  })

  test('a month without a row gets one like the others', () => {
    const text = monthly('组织春游；职工体检', '读书活动')
    const after = written(
      text,
      ...['春游', '体检'].map(
        (words) => ({ type: 'move', entry: entryWith(text, words), months: [5] }) as const,
      ),
    )
    expect(rowsOf(after).map((row) => row.replace('¶', '；'))).toEqual([
      '三月|',
      '四月|读书活动',
      '五月|组织春游；职工体检',
      '六月|年中总结',
    ])
  })

  test('a moved item keeps its formats and its old row’s owner, and the others their values', () => {
    const plain = tableOf(
      '月份|主要工作|负责人|经费',
      '三月|**组织**春游；职工体检|王芳|',
      '四月|读书活动|李红|500',
    )
    const after = set(plain, '春游', { due: '4月' })
    expect(rowsIn(after).map(({ cells }) => [cells.title, cells.owners, cells.budget].join())).toEqual([
      '职工体检,王芳,',
      '读书活动,李红,500元',
      '组织春游,王芳,',
    ])
    const cell = after.blocks.find(({ text }) => text.includes('春游'))
    expect(cell?.marks?.map(({ name, from, to }) => [name, cell.text.slice(from, to)])).toEqual([
      ['bold', '组织'],
    ])
  })

  test('in English, sentences move whole', () => {
    const text = tableOf('Month|Task', 'March|Hold a quiz. Visit the depots.', 'April|Run the book club.')
    expect(rowsOf(set(text, 'quiz', { due: 'April' }))).toEqual([
      'March|Visit the depots.',
      'April|Run the book club. Hold a quiz.',
    ])
  })

  test('the preview shows both rows as they will be', () => {
    const text = monthly('组织春游；职工体检', '读书活动')
    expect(
      previewRowMove(text, { type: 'set', entry: entryWith(text, '春游'), changes: { due: '4月' } }),
    ).toMatchObject([
      { row: '三月', before: '组织春游；职工体检', text: '职工体检' },
      { row: '四月', before: '读书活动', text: '读书活动；组织春游' },
    ])
  })

  test('a new item joins its month’s row', () => {
    const after = add(monthly('组织春游', '1.读书活动¶2.插花讲座'), [4], { owners: '王芳' })
    expect(rowsOf(after)).toEqual([
      '三月|组织春游',
      '四月|1.读书活动¶2.插花讲座¶3.举办棋赛（负责人：王芳）',
      '六月|年中总结',
    ])
  })

  test('a deleted item leaves its month’s row', () => {
    const text = monthly('1.组织春游¶2.职工体检', '读书活动')
    const after = written(
      text,
      ...['春游', '读书'].map((words) => ({ type: 'delete', entry: entryWith(text, words) }) as const),
    )
    expect(rowsOf(after)).toEqual(['三月|1.职工体检', '四月|', '六月|年中总结'])
  })
})

describe('a table with a row for each task', () => {
  const HEADER = '月份|工作内容|负责人|经费（万元）'
  const ROWS = ['3月|组织春游|王芳|0.3', '4月|职工体检||', '5月|读书活动|待定|0.1']

  test.each<[number[], ChangedWords, number, string]>([
    [[4], { owners: '李红', budget: '500元' }, 2, '4月|举办棋赛|李红|0.05'],
    [[1], {}, 0, '1月|举办棋赛||'],
    [[], { due: '3月8日' }, 1, '3月8日|举办棋赛||'],
    [[], {}, 3, '待定|举办棋赛||'],
  ])('a new item of months %j with %j is row %i', (months, changes, index, row) => {
    expect(rowsOf(add(tableOf(HEADER, ...ROWS), months, changes))).toEqual(ROWS.toSpliced(index, 0, row))
  })

  test('a new row does not come between a time and the row that repeats it', () => {
    const text = tableOf(HEADER, '4月|组织春游（时间：11月）|王芳|', '|职工体检|李红|', '9月|读书活动|李红|')
    expect(rowsOf(add(text, [11]))[3]).toBe('11月|举办棋赛||')
  })

  test('a new time replaces the row’s, which goes to the end of that month', () => {
    expect(rowsOf(set(tableOf(HEADER, ...ROWS), '春游', { due: '4月' }))).toEqual(
      ROWS.slice(1).toSpliced(1, 0, '4月|组织春游|王芳|0.3'),
    )
  })

  test('a deleted item takes its row along, and hands its time to the row that repeats it', () => {
    const text = tableOf(HEADER, '3月|组织春游|王芳|0.3', '|职工体检|李红|', '5月|读书活动||')
    expect(rowsOf(written(text, { type: 'delete', entry: entryWith(text, '春游') }))).toEqual([
      '3月|职工体检|李红|',
      '5月|读书活动||',
    ])
  })
})

describe('a value that the sentence and its row both state', () => {
  const table = tableOf(
    'Month|Activity|Who|Cost',
    'January|Pay survey, closing on 29 January|Denise|£90',
    'February|Branch AGM on 24 February, with £200 for sandwiches|Owen|£200',
    'February|Pensions briefing|Owen|£55',
  )

  test.each<[string, ChangedWords, number, string]>([
    ['AGM', { budget: '£240' }, 1, 'February|Branch AGM on 24 February, with £240 for sandwiches|Owen|£240'],
    ['survey', { due: '5 February' }, 2, 'February|Pay survey, closing on 5 February|Denise|£90'],
    ['survey', { due: '5 January' }, 0, 'January|Pay survey, closing on 5 January|Denise|£90'],
    ['Pensions', { budget: '100*3' }, 2, 'February|Pensions briefing|Owen|£300 (£100×3)'],
  ])('changes in both: %s with %j', (words, changes, row, expected) => {
    const after = set(table, words, changes)
    expect(rowsOf(after)[row]).toBe(expected)
    expect(rowsIn(after).map(({ leftOut }) => leftOut)).toEqual([null, null, null])
  })
})

const costed = (heading: string, figure: string): ReadText =>
  tableOf(`月份|活动内容|${heading}`, `二月|元宵灯会|${figure}`, '五月|职工体检|')

test.each([
  ['春游，5月9日出发|5月9日', '5月16日', '春游，5月16日出发|5月16日'],
  ['春游，5月9日出发|5月9日', '6月6日', '春游，6月6日出发|6月6日'],
  ['年终春游|12月18日', '12月11日', '年终春游|12月11日'],
])('a day in the time column of %s is replaced by %s', (row, due, expected) => {
  expect(rowsOf(set(tableOf('工作内容|时间', row, '体检|9月1日'), '春游', { due }))[0]).toBe(expected)
})

test('a frequency that the task and its time cell both state changes in both', () => {
  const text = tableOf('工作内容|时间', '急救讲座，每季度一次|每季度', '体检|9月1日')
  expect(rowsOf(set(text, '急救', { frequency: '每半年一次' }))[0]).toBe('急救讲座，每半年一次|每半年一次')
})

describe('a value is written like the others of its column', () => {
  test.each([
    ['4月', '四月'],
    ['4月17日', '4月17日'],
  ])('the time %s is %s', (due, cell) => {
    expect(rowsOf(set(costed('经费', '900'), '灯会', { due }))[0]).toBe(`${cell}|元宵灯会|900`)
  })

  test.each([
    ['经费', '900', '300元×80人', '24000（300元×80人）'],
    ['经费', '900', '24000元', '24000'],
    ['经费（万元）', '0.09', '300元×80人', '2.4（300元×80人）'],
  ])('under %s beside %s, the budget %s is %s', (heading, figure, budget, cell) => {
    const after = set(costed(heading, figure), '体检', { budget })
    expect(rowsOf(after)[1]).toBe(`五月|职工体检|${cell}`)
    expect(rowsIn(after)[1]?.cost).toMatchObject({ value: 24000, unit: '元' })
  })
})

test('a numeric date in a time column is shown once, as it was written', () => {
  const text = tableOf('Activity|When', 'Rally|4/15/2027', 'Ratification vote|11/5/2027')
  expect(rowsIn(text).map(({ cells }) => cells.time)).toEqual(['4/15/2027', '11/5/2027'])
})
