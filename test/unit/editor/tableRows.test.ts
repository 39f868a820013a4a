import { describe, expect, test } from 'vitest'
import { contradictionsOf } from '#shared/reading/proofreading/contradictions/contradictions.ts'
import { BlockId } from '#shared/plan/ids.ts'
import type { FormChanges } from '../../../client/features/fieldEditor/draft.ts'
import {
  entryDraftOf,
  openEntry,
  renamedOwner,
  runOperations,
  saveEntries,
  saveFields,
} from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { addRow, editorOf, rowsOf, rowWith, setCell, typedOf } from '../../harness/taskRows.ts'

const HEADER = '月份 | 工作内容 | 负责人 | 经费（万元）'
const withTable = (...rows: string[]): HeadlessEditor =>
  editorOf(
    [
      '# 2027年工会工作计划',
      '',
      ...[HEADER, '--- | --- | --- | ---', ...rows].map((row) => `| ${row} |`),
    ].join('\n'),
  )

/** The table's rows below its header. */
const cellsOf = (author: HeadlessEditor): string[] =>
  [
    ...Map.groupBy(
      typedOf(author).blocks.filter(({ cell }) => cell?.row),
      ({ cell }) => cell?.row,
    ).values(),
  ].map((cells) => cells.map(({ text }) => text).join('|'))

describe('an entry in a table', () => {
  const ROWS = ['3月 | 组织春游 | 王芳 | 0.3', '4月 | 职工体检 | | ', '5月 | 读书活动 | 待定 | 0.1']

  test.each<[string, FormChanges, string]>([
    ['春游', { owners: '李红' }, '3月|组织春游|李红|0.3'],
    ['春游', { owners: '', budget: '' }, '3月|组织春游||'],
    ['春游', { budget: '4200' }, '3月|组织春游|王芳|0.42'],
    ['春游', { budget: '约5000元' }, '3月|组织春游|王芳|约5000元'],
    ['春游', { due: '6月20日' }, '6月20日|组织春游|王芳|0.3'],
    ['春游', { frequency: '每月' }, '3月|组织春游（频次：每月）|王芳|0.3'],
    ['体检', { owners: '李红', budget: '1万', due: '7' }, '7月|职工体检|李红|1'],
    ['读书', { owners: '李红' }, '5月|读书活动|李红|0.1'],
  ])('%s with %j is the row %s', async (title, changes, row) => {
    const author = withTable(...ROWS)
    const before = cellsOf(author)
    expect(await setCell(author, title, changes)).toBeNull()
    expect(cellsOf(author).filter((one) => !before.includes(one))).toEqual([row])
    author.editor.commands.undo()
    expect(cellsOf(author)).toEqual(before)
  })

  test('a cell that other tasks share stays, and the task gets a tail', async () => {
    const author = withTable('3月 | 组织春游；职工体检 | 王芳 | ', ' | 读书活动 | 李红 | ')
    await setCell(author, '体检', { owners: '陈静', budget: '500元', due: '4月' })
    expect(cellsOf(author)[0]).toBe('3月|组织春游；职工体检（时间：4月；负责人：陈静；经费：500元）|王芳|')
    expect(
      rowsOf(author).map(({ cells }) => [cells.title, cells.time, cells.owners, cells.budget].join()),
    ).toEqual(['组织春游,3月,王芳,', '职工体检,4月,陈静,500元', '读书活动,3月,李红,'])
  })

  test('a shared cell is written once if all of its tasks change alike', () => {
    const author = withTable('3月 | 组织春游；职工体检 | 小王/李红 | ', '4月 | 读书活动 | 李红 | ')
    saveEntries(author.editor, rowsOf(author), (opened) => renamedOwner(opened, '小王', '王芳'))
    expect(cellsOf(author)).toEqual(['3月|组织春游；职工体检|王芳/李红|', '4月|读书活动|李红|'])
  })

  test('a tail whose budget differs from the row’s holds, and the cell contradicts it', () => {
    const author = withTable('3月 | 组织春游（经费：500元） | 王芳 | 0.3', ...ROWS)
    expect(rowsOf(author)[0]).toMatchObject({ cost: { value: 500 }, entry: { doubt: null } })
    expect(contradictionsOf(typedOf(author))).toMatchObject([{ stated: ['0.3万元'], value: '500元' }])
  })

  test('a colleague’s change of the same cell is a conflict', async () => {
    const author = withTable(...ROWS)
    const opened = openEntry(typedOf(author), rowWith(author, '春游'))
    const draft = opened && entryDraftOf(opened, { owners: '李红' })
    await setCell(author.colleague(), '春游', { owners: '陈静' })
    expect(draft && (await saveFields(author.editor, draft))).toEqual({ reason: 'conflict', theirs: '陈静' })
    expect(draft && (await saveFields(author.editor, draft, { overrides: '陈静' }))).toBeNull()
    expect(cellsOf(author)[0]).toBe('3月|组织春游|李红|0.3')
  })

  test('the other rows keep their entries', async () => {
    const author = withTable(...ROWS)
    const before = rowsOf(author)
    await setCell(author, '体检', { owners: '李红' })
    expect(rowsOf(author).map(({ entry }, at) => entry === before[at]?.entry)).toEqual([true, false, true])
  })

  test('a new row is one undo step, and its task has the id that was asked for', async () => {
    const author = withTable(...ROWS)
    const before = cellsOf(author)
    const block = await addRow(author, { months: [4] }, { what: '举办棋赛', owners: '李红', budget: '500' })
    expect(cellsOf(author)).toEqual(before.toSpliced(2, 0, '4月|举办棋赛|李红|0.05'))
    expect(rowWith(author, '棋赛').block).toBe(block)
    author.editor.commands.undo()
    expect(cellsOf(author)).toEqual(before)
  })
})

test.each<[string, FormChanges, string]>([
  ['体检', { owners: '李红', budget: '500' }, '职工体检\t李红\t500元'],
  ['读书', { owners: '李红', budget: '800' }, '读书活动\t李红\t800元'],
])('in a row of plain text, %s with %j fills its cells', async (title, changes, line) => {
  const author = new HeadlessEditor(
    '2027年工作计划\n一、月程安排\n月份\t工作内容\t负责人\t经费\n3月\t组织春游\t王芳\t300元\n4月\t职工体检\t\t\n5月\t读书活动\t\t500',
  )
  await setCell(author, title, changes)
  expect(author.lines()).toContain(line)
})

test.each<[string, FormChanges, string]>([
  ['建成书屋2个，建成驿站3个。', { owners: '王芳' }, '建成书屋2个，建成驿站3个（本项负责人：王芳）。'],
  ['建成书屋2个，建成驿站3个。', { due: '6' }, '建成书屋2个，建成驿站3个（本项时限：6月）。'],
  [
    '建成书屋2个，建成驿站3个（负责人：李红）。',
    { owners: '王芳' },
    '建成书屋2个（负责人：李红），建成驿站3个（负责人：王芳）。',
  ],
])('in %s only the last goal takes %j', async (text, changes, written) => {
  const author = new HeadlessEditor(`2027年工作计划\n一、工作目标\n1、${text}`)
  const first = rowsOf(author)[0]?.cells
  await setCell(author, '驿站', changes)
  expect(author.lines()[2]).toBe(written)
  expect(rowsOf(author)[0]?.cells).toEqual(first)
})

describe('prose without an entry', () => {
  const PROSE = '一是建成书屋2个。二是完善厂务公开制度。畅通职工意见渠道。'
  const span = { start: PROSE.indexOf('二是'), end: PROSE.length }

  /** Sets fields on words of the third block, as a program does. */
  function setProse(author: HeadlessEditor, words: typeof span, changes: FormChanges): void {
    const block = typedOf(author).blocks[2]?.id ?? BlockId.parse('none')
    const entry = { block, kind: 'monthlyItem' as const, index: 0, span: words }
    expect(runOperations(author.editor, [{ type: 'set', entry, changes }]).size).toBe(0)
  }

  test.each<[FormChanges, string, object]>([
    [{ owners: '王芳' }, '（本项负责人：王芳）', { owners: ['王芳'], months: [], pending: false }],
    [{ budget: '500元' }, '（本项经费：500元）', { amount: { value: 500 } }],
    [{ due: '6月', owners: '王芳' }, '（时间：6月；负责人：王芳）', { months: [6], owners: ['王芳'] }],
  ])('becomes one item with %j', (changes, tail, item) => {
    const author = new HeadlessEditor(`2027年工作计划\n一、主要措施\n${PROSE}`)
    const [goal] = rowsOf(author)
    setProse(author, span, changes)
    expect(author.lines()[2]).toBe(PROSE.replace('制度', `制度${tail}`))
    expect(rowsOf(author)).toMatchObject([
      { cells: goal?.cells },
      { entry: { title: '完善厂务公开制度', ...item } },
    ])
  })

  test('leaves a goal in its sentence alone', () => {
    const text = '完善职代会制度，力争新建书屋2个。'
    const author = new HeadlessEditor(`2027年工作计划\n一、主要措施\n${text}`)
    setProse(author, { start: 0, end: text.length }, { owners: '王芳' })
    expect(rowsOf(author).map(({ kind, cells }) => [kind, cells.owners])).toEqual([
      ['monthlyItem', '王芳'],
      ['goal', ''],
    ])
  })

  test('is prose again without its only field', async () => {
    const author = new HeadlessEditor(
      `2027年工作计划\n一、主要措施\n${PROSE.replace('制度', '制度（本项负责人：王芳）')}`,
    )
    expect(await setCell(author, '厂务', { owners: '' })).toBeNull()
    expect(author.lines()[2]).toBe(PROSE)
  })

  test.each([
    '# 2027年工作计划\n## 一、主要措施\n### （一）完善厂务公开制度\n### （二）其他',
    '# 2027年工作计划\n## 一、主要措施\n- 完善厂务公开制度\n- 其他',
    '# 2027年工作计划\n## 一、主要措施\n\n| 完善厂务公开制度 | 公开 |\n| --- | --- |\n| 其他 | 公开 |',
    'Work plan 2027\nActions\nWe will improve the notice boards.',
  ])('takes an owner and a month in %j', (source) => {
    for (const changes of [{ owners: 'Jo' }, { due: source.startsWith('#') ? '6月' : 'June' }]) {
      const author = editorOf(source)
      setProse(author, { start: 0, end: typedOf(author).blocks[2]?.text.length ?? 0 }, changes)
      expect(rowsOf(author)).toMatchObject([{ entry: changes.due ? { months: [6] } : { owners: ['Jo'] } }])
    }
  })
})
