import { expect, test } from 'vitest'
import type { FormChanges } from '../../../client/features/fieldEditor/draft.ts'
import { saveEntries } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { rowsOf, setCell } from '../../harness/taskRows.ts'

const CHINESE = '2027年工作计划\n一、月程安排\n三月份：\n1、走访职工。\n2、组织义务植树。\n3、体检。'
const ENGLISH = 'Work plan 2027\nCalendar\nMarch:\n1. Visit members.\n2. Plant trees.\n3. Health checks.'

function twoAuthors(source: string) {
  const author = new HeadlessEditor(source)
  const colleague = author.colleague()
  return { author, colleague, line: () => colleague.lines()[3] }
}

/** Replaces the words of the second item in one step, which Yjs stores as their difference. */
function rewrite(author: HeadlessEditor, words: string): void {
  author.selectAfter('', author.lines()[3])
  author.editor.view.dispatch(author.editor.state.tr.insertText(words))
}

test.each<[string, string, FormChanges, FormChanges, string]>([
  ['组织义务植树（经费：700元）。', '植树', { owners: '王芳' }, { budget: '700元' }, CHINESE],
  ['组织义务植树（负责人：王芳）。', '植树', { budget: '700元' }, { owners: '王芳' }, CHINESE],
  ['Plant trees (Budget: £70).', 'trees', { owners: 'Jo' }, { budget: '£70' }, ENGLISH],
  ['Plant trees (Owner: Jo).', 'trees', { budget: '£70' }, { owners: 'Jo' }, ENGLISH],
])('[T5] undoing a field of three rows leaves a colleague’s: %s', async (left, row, mine, theirs, source) => {
  const { author, colleague } = twoAuthors(source)
  const before = author.lines()
  saveEntries(author.editor, rowsOf(author), () => mine)
  await setCell(colleague, row, theirs)
  const both = author.lines()
  for (let round = 0; round < 2; round++) {
    author.editor.commands.undo()
    expect(colleague.lines()).toEqual(before.with(3, left))
    author.editor.commands.redo()
    expect(colleague.lines()).toEqual(both)
  }
  author.editor.commands.undo()
  colleague.editor.commands.undo()
  expect(author.lines()).toEqual(before)
})

test.each([
  [
    'on both sides',
    '负责人：王芳',
    ['频次：每月；负责人：王芳', '频次：每月；负责人：王芳；经费：7元'],
    '频次：每月；经费：7元',
  ],
  ['between two of mine', '频次：每月；经费：7元', ['频次：每月；负责人：𠮷田；经费：7元'], '负责人：𠮷田'],
  [
    'with a label that begins like mine',
    '本项经费：7元',
    ['本项负责人：王芳；本项经费：7元'],
    '本项负责人：王芳',
  ],
  ['under another label', '负责人：王芳', ['负责人：王芳，地点：后山'], '地点：后山'],
  [
    'a value with a separator',
    '负责人：王芳',
    ['负责人：王芳；经费：场地5元；树苗2元'],
    '经费：场地5元；树苗2元',
  ],
  ['another value in my field', '负责人：王芳；经费：7元', ['负责人：李明；经费：7元'], '负责人：李明'],
])('[T5] undo and redo keep the bracket whole when a colleague wrote %s', (_name, mine, theirs, left) => {
  const { author, colleague, line } = twoAuthors(CHINESE)
  rewrite(author, `组织义务植树（${mine}）。`)
  for (const words of theirs) rewrite(colleague, `组织义务植树（${words}）。`)
  const both = line()
  author.editor.commands.undo()
  expect(line()).toBe(`组织义务植树（${left}）。`)
  author.editor.commands.redo()
  expect(line()).toBe(both)
})

test('[T5] the brackets go with the last field, whoever wrote them', () => {
  const { author, colleague, line } = twoAuthors(CHINESE.replace('植树', '植树（负责人：王芳）'))
  rewrite(author, '组织义务植树（负责人：王芳；经费：700元）。')
  rewrite(colleague, '组织义务植树（经费：700元）。')
  author.editor.commands.undo()
  expect(line()).toBe('组织义务植树。')
  author.editor.commands.redo()
  expect(line()).toBe('组织义务植树（经费：700元）。')
})

test('[T5] redoing the removal of a field leaves the one that a colleague has added since', () => {
  const { author, colleague, line } = twoAuthors(CHINESE.replace('植树', '植树（负责人：王芳）'))
  rewrite(author, '组织义务植树。')
  author.editor.commands.undo()
  rewrite(colleague, '组织义务植树（负责人：王芳；经费：700元）。')
  author.editor.commands.redo()
  expect(line()).toBe('组织义务植树（经费：700元）。')
})

test('[T5] a field that was removed and restored is still undone whole', async () => {
  const { author, colleague, line } = twoAuthors(CHINESE)
  await setCell(author, '植树', { owners: '王芳' })
  rewrite(author, '组织义务植树。')
  author.editor.commands.undo()
  rewrite(colleague, '组织义务植树（负责人：王芳；经费：700元）。')
  author.editor.commands.undo()
  expect(line()).toBe('组织义务植树（经费：700元）。')
})
