import { expect, test } from 'vitest'
import type { FormChanges } from '../../../client/features/fieldEditor/draft.ts'
import { renamedOwner, saveEntries } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { rowsOf, rowWith } from '../../harness/taskRows.ts'

const SCHEDULE = '2027年工作计划\n一、月程安排\n三月份：\n1、走访职工\n2、春游\n五月份：\n1、体检'

test('one undo takes back an owner and a month for several items', () => {
  const author = new HeadlessEditor(SCHEDULE)
  const before = author.listing()
  const refs = rowsOf(author).slice(0, 2)
  expect(saveEntries(author.editor, refs, () => ({ owners: '王芳', due: '6' }))).toEqual({
    written: refs,
    unwritten: [],
  })
  expect(author.lines().slice(2)).toEqual(['体检', '走访职工（负责人：王芳）', '春游（负责人：王芳）'])
  author.editor.commands.undo()
  expect(author.listing()).toEqual(before)
})

test('an entry that is gone is unwritten, and the others are written', () => {
  const author = new HeadlessEditor(SCHEDULE)
  const refs = [rowWith(author, '春游'), { ...rowWith(author, '走访'), index: 1 }]
  expect(saveEntries(author.editor, refs, () => ({ owners: '王芳' })).unwritten).toEqual(refs.slice(1))
  expect(author.lines().slice(2)).toEqual(['走访职工', '春游（负责人：王芳）', '体检'])
})

test.each([
  ['李红/小王，陈静', '李红/王芳，陈静'],
  ['小王、王芳', '王芳'],
  ['王芳和小王', '王芳'],
  ['小王芳、李红', '小王芳、李红'],
])('renaming 小王 to 王芳 in %s gives %s', (before, after) => {
  const author = new HeadlessEditor(SCHEDULE.replace('春游', `春游（负责人：${before}）`))
  saveEntries(author.editor, rowsOf(author), (opened) => renamedOwner(opened, '小王', '王芳'))
  expect(author.lines().slice(2)).toEqual(['走访职工', `春游（负责人：${after}）`, '体检'])
})

test('undo restores a moved item whose words were undone, redone and edited before', () => {
  const author = new HeadlessEditor(SCHEDULE)
  const set = (changes: FormChanges): unknown =>
    saveEntries(author.editor, [rowWith(author, '春游')], () => changes)
  set({ owners: '王芳' })
  author.editor.commands.undo()
  author.editor.commands.redo()
  set({ owners: '李红' })
  author.selectAfter('李红）')
  author.type('和踏青')
  const before = author.listing()
  set({ due: '9' })
  author.editor.commands.undo()
  expect(author.listing()).toEqual(before)
})
