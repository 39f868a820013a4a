/** Reordering, deleting and dropping rows, and the places and numbers of a table's rows. */
import { describe, expect, test } from 'vitest'
import { openQuestions } from '#shared/questions/questions.ts'
import type { Operation } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { isInRunningText, readText, write } from '#shared/writing/write.ts'
import { testId } from '../../harness/ids.ts'
import { costWith, entryWith, linesIn, planOf, rowsIn, tableOf, written } from '../../harness/operations.ts'
import { oldRejections } from '../../harness/verdicts.ts'

const reorder = (text: ReadText, words: string, place: 'before' | 'after', other: string): Operation => ({
  type: 'reorder',
  entry: entryWith(text, words),
  place,
  other: entryWith(text, other),
})
const bodyOf = (text: ReadText): string => linesIn(text).slice(1).join('/').replaceAll('\n', '¶')
const valuesOf = (text: ReadText): string[] =>
  rowsIn(text)
    .map(({ entry, months }) => [entry.title, months, entry.owners, entry.amount?.value].join())
    .toSorted()

const schedule = (...lines: string[]): string => ['## 一、月程安排', ...lines].join('\n')
const HEADER = '序号|月份|工作内容|负责人'

describe('reordering', () => {
  test.each([
    [
      'item blocks',
      schedule('三月：', '（1）组织春游', '（2）走访职工', '（3）职工体检', '五月：', '（1）读书活动'),
      '三月：/（1）职工体检/（2）组织春游/（3）走访职工/五月：/（1）读书活动',
    ],
    [
      'numbered paragraphs',
      '## 一、主要措施\n1、加强领导。\n2、我们将在3月组织春游。\n3、做好宣传。\n4、我们将在3月开展职工体检。',
      '1、加强领导。/2、我们将在3月开展职工体检。/3、我们将在3月组织春游。/4、做好宣传。',
    ],
    [
      'list items',
      '## 一、主要措施\n\n- 我们将在3月组织春游\n- 加强领导\n- 我们将在3月开展职工体检',
      '我们将在3月开展职工体检/我们将在3月组织春游/加强领导',
    ],
    [
      'sentences',
      '## 一、主要措施\n提高素质。3月组织春游，由李红负责。3月开展职工体检。',
      '提高素质。3月开展职工体检。3月组织春游，由李红负责。',
    ],
    [
      'tasks in a cell',
      tableOf('月份|主要工作', '三月|1.组织春游¶2.走访职工（负责人：王芳）¶3.职工体检', '五月|读书活动'),
      '三月|1.职工体检¶2.组织春游¶3.走访职工（负责人：王芳）/五月|读书活动',
    ],
    [
      'rows',
      tableOf(HEADER, '1|3月|组织春游|王芳', '2|3月8日|职工体检|李红', '3|5月|读书活动|'),
      '1|3月8日|职工体检|李红/2|3月|组织春游|王芳/3|5月|读书活动|',
    ],
    [
      'rows that repeat a time',
      tableOf(HEADER, '1|2月|读书活动|', '2|3月|组织春游|王芳', '3||职工体检|李红'),
      '1|2月|读书活动|/2|3月|职工体检|李红/3||组织春游|王芳',
    ],
    [
      'rows with a merged month',
      tableOf(HEADER, '1|3月|组织春游|王芳', '2|^|职工体检|', '3|5月|读书活动|李红'),
      '1|3月|职工体检|/2|组织春游|王芳/3|5月|读书活动|李红',
    ],
  ])('%s change places, and back', (_name, source, expected) => {
    const text = planOf(source)
    const after = written(text, reorder(text, '体检', 'before', '春游'))
    expect(bodyOf(after)).toBe(expected)
    expect(valuesOf(after)).toEqual(valuesOf(text))
    const back = written(after, reorder(after, '体检', 'after', '春游'))
    expect(bodyOf(back)).toMatch(/春游.*体检/u)
    expect(valuesOf(back)).toEqual(valuesOf(text))
  })

  test('an item takes its field lines along', () => {
    const { front, blocks } = planOf(schedule('三月份：', '1、组织春游', '2、走访职工', '3、职工体检'))
    const text = readText({
      front,
      blocks: [...blocks, { id: testId(), kind: 'paragraph', text: '负责人：王芳' }],
    })
    const after = written(text, reorder(text, '体检', 'before', '春游'))
    expect(bodyOf(after)).toBe('三月份：/1、职工体检/负责人：王芳/2、组织春游/3、走访职工')
    expect(valuesOf(after)).toEqual(valuesOf(text))
  })

  test.each([
    ['in different sections', '## 一、文体活动\n3月组织春游。\n## 二、职工福利\n3月开展职工体检。'],
    ['of different months', schedule('三月份：', '1、组织春游', '五月份：', '1、职工体检')],
    ['of different thirds of a month', schedule('三月份：', '1、3月上旬组织春游', '2、3月下旬职工体检')],
    ['inside other paragraphs', '## 一、主要措施\n3月组织春游。\n关心职工。3月开展职工体检。'],
  ])('items %s are refused, and nothing changes', (_name, source) => {
    const text = planOf(source)
    const { change, refused } = write(text, [reorder(text, '体检', 'before', '春游')], testId)
    expect([change, [...refused.values()]]).toEqual([{ steps: [], decisions: {} }, ['fixedOrder']])
  })
})

test.each([
  ['九月：\n1、教师节慰问', '8月', '教师节慰问'],
  ['十二月：\n1、年终聚餐', '8月', '年终聚餐'],
  ['December:\n1. Year-end party', 'August', 'Year-end party'],
])('the occasion of %s stays in its name when it moves to %s', (lines, due, title) => {
  const text = planOf(`## ${due === '8月' ? '一、月程安排' : 'Schedule'}\n${lines}`)
  const after = written(text, { type: 'set', entry: entryWith(text, title), changes: { due } })
  expect(after.plan.monthly).toMatchObject([{ title, months: [8] }])
})

describe('a row whose month changes', () => {
  test.each([
    [
      ['1|3月|组织春游|王芳', '2|4月|职工体检|李红', '3|9月|读书活动|'],
      '1|4月|职工体检|李红/2|5月|组织春游|王芳/3|9月|读书活动|',
    ],
    [
      ['1|3月|组织春游|王芳', '2||职工体检|李红', '3|5月|读书活动|'],
      '1|3月|职工体检|李红/2|5月|读书活动|/3||组织春游|王芳',
    ],
    [
      ['1|3月|组织春游|王芳', '2|^|职工体检|李红', '3|4月|读书活动|'],
      '1|3月|职工体检|李红/2|4月|读书活动|/3|5月|组织春游|王芳',
    ],
    [
      ['1|9月|组织春游|王芳', '2|11月|职工体检|李红', '3|2月|读书活动|', '4|10月|登山比赛|'],
      '1|5月|组织春游|王芳/2|11月|职工体检|李红/3|2月|读书活动|/4|10月|登山比赛|',
    ],
  ])('goes to its place among %j, if they go by month', (rows, expected) => {
    const text = planOf(tableOf(HEADER, ...rows))
    expect(bodyOf(written(text, { type: 'move', entry: entryWith(text, '春游'), months: [5] }))).toBe(
      expected,
    )
  })

  test('goes under that month’s subheading, and takes its emptied one along', () => {
    const text = planOf(tableOf('工作内容|负责人', '三月|', '组织春游|王芳', '五月|', '读书活动|李红'))
    const after = written(text, { type: 'move', entry: entryWith(text, '春游'), months: [5] })
    expect(bodyOf(after)).toBe('五月|/读书活动|李红/组织春游|王芳')
  })
})

test.each([
  ['1', '2', '1 2 3'],
  ['01', '02', '01 02 03'],
  ['4', '9', '4 10 9'],
])('a new row between the numbers %s and %s makes them %s', (first, second, expected) => {
  const text = planOf(tableOf(HEADER, `${first}|3月|组织春游|王芳`, `${second}|5月|读书活动|李红`))
  const changes = { what: '举办棋赛' }
  const after = written(text, { type: 'add', id: testId(), kind: 'monthlyItem', months: [4], changes })
  expect(
    bodyOf(after)
      .replace(/\|[^/]*\/?/gu, ' ')
      .trim(),
  ).toBe(expected)
})

test('a long table takes many operations without a reading for each', () => {
  const names = Array.from('东南西北中新老大小').flatMap((a) =>
    Array.from('甲乙丙丁戊己庚辛壬', (b) => `走访${a}${b}分会`),
  )
  const rows = names.map((name, at) => `${at + 1}|${at % 9 === 0 ? `${at / 9 + 1}月` : ''}|${name}|王芳`)
  const plain = planOf(tableOf(HEADER, ...rows))
  let readings = 0
  const text: ReadText = {
    ...plain,
    reread: (front, blocks) => {
      readings += 1
      return plain.reread(front, blocks)
    },
  }
  const refs = rowsIn(text)
  const after = written(
    text,
    ...refs.slice(9, 20).map((entry): Operation => ({ type: 'move', entry, months: [7] })),
    ...refs.slice(20, 30).map((entry): Operation => ({ type: 'set', entry, changes: { owners: '李红' } })),
    ...refs.slice(30, 40).map((entry): Operation => ({ type: 'delete', entry })),
    ...['举办棋赛', '举办球赛'].map((what): Operation => ({
      type: 'add',
      id: testId(),
      kind: 'monthlyItem',
      months: [8],
      changes: { what, owners: '陈静' },
    })),
  )
  const kept = names.flatMap((name, at) =>
    at >= 30 && at < 40
      ? []
      : `${name},${at >= 9 && at < 20 ? 7 : Math.floor(at / 9) + 1},${at >= 20 && at < 30 ? '李红' : '王芳'},`,
  )
  expect(valuesOf(after)).toEqual([...kept, '举办棋赛,8,陈静,', '举办球赛,8,陈静,'].toSorted())
  expect(rowsIn(after).map(({ months }) => months[0])).toEqual(
    rowsIn(after)
      .flatMap(({ months }) => months)
      .toSorted((a, b) => a - b),
  )
  expect(
    linesIn(after)
      .slice(1)
      .map((line) => Number.parseInt(line)),
  ).toEqual(rowsIn(after).map((_, at) => at + 1))
  expect(readings).toBeLessThan(4)
})

describe('deleting the last item of a month', () => {
  test.each([
    [schedule('三月：', '1、组织春游', '五月：', '1、读书活动'), '五月：/1、读书活动'],
    [tableOf('工作内容|负责人', '三月|', '组织春游|王芳', '五月|', '读书活动|李红'), '五月|/读书活动|李红'],
    [tableOf(HEADER, '1|3月|组织春游|王芳', '2|^|春游总结|', '3|5月|读书活动|李红'), '1|5月|读书活动|李红'],
  ])('leaves no heading of it in %s', (source, expected) => {
    const text = planOf(source)
    const rows = rowsIn(text).filter(({ months }) => months.includes(3))
    const after = written(text, ...rows.map((entry) => ({ type: 'delete', entry }) as const))
    expect([bodyOf(after), valuesOf(after).length]).toEqual([expected, 1])
  })

  test('removes a line of prose that only names the month', () => {
    const { front, blocks } = planOf('## 一、主要措施\n甲\n3月组织春游。\n## 二、其他')
    const text = readText({
      front,
      blocks: blocks.map((one) => ({ ...one, text: one.text.replace('甲', '三月：') })),
    })
    expect(bodyOf(written(text, { type: 'delete', entry: entryWith(text, '春游') }))).toBe('二、其他')
  })
})

const PLACES = {
  'an item block': [schedule('三月份：', '1、组织春游，经费500元', '2、职工体检'), false],
  'a goal block': ['## 一、工作目标\n1、组织春游2次（经费：500元）。\n2、发展会员40名。', false],
  'a row': [tableOf('月份|工作内容|经费', '3月|组织春游|500元', '5月|读书活动|300元'), false],
  'a task of a cell': [tableOf('月份|主要工作', '三月|职工体检；组织春游', '五月|读书活动'), true],
  'a paragraph': ['## 一、主要措施\n3月组织春游，经费500元。', true],
  'a goal in a numbered line of prose': ['## 一、主要措施\n1、全年组织春游不少于2次。\n2、关心职工。', true],
  'a sentence': ['## 一、主要措施\n关心职工生活。3月组织春游，经费500元。', true],
  'a goal inside an item': [schedule('三月份：', '1、办好活动，春游参与率达到90%', '2、职工体检'), true],
} as const

test('a goal that shares its line with a cost is deleted after a question, and both can go at once', () => {
  const text = planOf('## 一、经费预算\n1、培训会员不少于50人：300元\n2、奖品：200元')
  const [goal, cost] = [entryWith(text, '培训'), costWith(text, '培训')]
  expect([goal, cost].map((row) => isInRunningText(text, row))).toEqual([true, true])
  const after = written(text, { type: 'delete', entry: goal }, { type: 'delete', entry: cost })
  expect(bodyOf(after)).toBe('1、奖品：200元')
})

describe.each(Object.entries(PLACES))('%s', (_name, [source, isAsked]) => {
  const text = planOf(source)
  const entry = entryWith(text, '春游')

  test(`is deleted ${isAsked ? 'after' : 'without'} a question`, () => {
    expect(isInRunningText(text, entry)).toBe(isAsked)
  })

  test('keeps its words when it is dropped, and is not asked about', () => {
    const after = written(text, { type: 'drop', entry })
    expect(after.blocks).toEqual(text.blocks)
    expect(rowsIn(after).map(({ entry: one }) => one.quote)).toEqual(
      rowsIn(text).flatMap((row) =>
        row.block === entry.block && row.kind === entry.kind && row.index === entry.index
          ? []
          : row.entry.quote,
      ),
    )
    expect(openQuestions(after)).toEqual([])
  })

  test('cannot be dropped by a suggestion', () => {
    const { refused } = write({ ...text, isWordsOnly: true }, [{ type: 'drop', entry }], testId)
    expect([...refused.values()]).toEqual(['notSuggestible'])
  })
})

test('a dropped item counts again once its words are made an item', () => {
  const text = planOf(PLACES['an item block'][0])
  const { block } = entryWith(text, '春游')
  const dropped = written(text, { type: 'drop', entry: entryWith(text, '春游') })
  const after = written(dropped, { type: 'kind', of: { block, start: 0, end: 11 }, kind: 'monthlyItem' })
  expect(valuesOf(after)).toEqual(valuesOf(text))
})

test('a released verdict against prose does not drop an item block with the same words', () => {
  const { front, blocks, plan } = planOf(PLACES['an item block'][0])
  const decisions = oldRejections(plan.monthly)
  expect(readText({ front: { ...front, decisions }, blocks }).plan.monthly).toHaveLength(2)
})
