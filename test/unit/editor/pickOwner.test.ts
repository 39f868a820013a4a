import { expect, test } from 'vitest'
import { applyWaitingPicks, pickOwner, typedPlanOf } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const ZH =
  '2027年工会工作计划\n一、工作目标\n1、发展会员20人\n二、月度安排\n四月份：\n1、拔河比赛\n2、棋赛（负责人：赵磊）'
const EN = 'Work plan 2027\nSchedule\nApril:\n1. Plant sale\n2. Quiz night'

/** Types these words, which end in `@` and a query, and picks the name. */
function pick(page: HeadlessEditor, typed: string, name: string): void {
  page.type(typed)
  pickOwner(page.editor, page.editor.state.selection.from - typed.length + typed.lastIndexOf('@'), name)
}

function rowWith(page: HeadlessEditor, words: string): [string | undefined, readonly string[] | undefined] {
  const { goals = [], monthly = [] } = typedPlanOf(page.editor.state)?.plan ?? {}
  const row = [...goals, ...monthly].find(({ quote }) => quote.includes(words))
  return [page.lines().find((line) => line.includes(words)), row?.owners]
}

test.each([
  [ZH, '拔河比赛', ' @', '孙丽', '拔河比赛 孙丽', ['孙丽']],
  [ZH, '拔河比赛', '@sl', '孙丽', '拔河比赛 孙丽', ['孙丽']],
  [ZH, '拔河比赛', '，请@孙', '孙丽', '拔河比赛，请孙丽', ['孙丽']],
  [ZH, '发展会员20人', ' @', '孙丽', '发展会员20人 孙丽', ['孙丽']],
  [ZH, '棋赛', ' @', '孙丽', '棋赛（负责人：赵磊、孙丽）', ['赵磊', '孙丽']],
  [EN, 'Plant sale', ' @ni', 'Nina Park', 'Plant sale Nina Park', ['Nina Park']],
])('%#: a picked member owns the row, and no @ stays', (plan, row, typed, name, line, owners) => {
  const page = new HeadlessEditor(plan)
  page.selectAfter(row)
  pick(page, typed, name)
  expect(rowWith(page.reopened(), row)).toEqual([line, owners])
})

test('a second pick adds an owner, typing goes on after it, and one undo takes a pick back', () => {
  const page = new HeadlessEditor(ZH)
  page.selectAfter('拔河比赛')
  pick(page, ' @', '孙丽')
  pick(page, '、@', '赵磊')
  page.editor.commands.undo()
  expect(rowWith(page, '拔河')).toEqual(['拔河比赛 孙丽、@', ['孙丽']])
  page.editor.commands.redo()
  page.selectAfter('孙丽、赵磊')
  page.type('，在操场')
  expect(rowWith(page, '拔河')).toEqual(['拔河比赛 孙丽、赵磊，在操场', ['孙丽', '赵磊']])
})

test('a suggestion carries only words, so it names her once, in a label', () => {
  const page = new HeadlessEditor(ZH, { isWordsOnly: true })
  page.selectAfter('拔河比赛')
  pick(page, ' @', '孙丽')
  expect(rowWith(page, '拔河')).toEqual(['拔河比赛（负责人：孙丽）', ['孙丽']])
})

test('a name that starts a task owns what is typed after it', () => {
  const page = new HeadlessEditor(EN)
  page.selectAfter('Quiz night')
  page.press('Enter')
  pick(page, '@', 'Nina Park')
  page.type(' books the hall', '')
  applyWaitingPicks(page.editor)
  expect(rowWith(page, 'the hall')).toEqual(['Nina Park books the hall', ['Nina Park']])
})

test('a line that is not yet a row gets its owner when it becomes one', () => {
  const page = new HeadlessEditor()
  page.type('2027年工会工作计划', '一、月度安排', '')
  pick(page, '5月：歌会 @', '孙丽')
  page.press('Enter')
  applyWaitingPicks(page.editor)
  expect(rowWith(page, '歌会')).toEqual(['歌会 孙丽', ['孙丽']])
})
