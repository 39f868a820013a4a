import { expect, test } from 'vitest'
import { commentedWords, commentOn } from '../../harness/commentsOn.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

test('[J7] a comment is on its words on a colleague’s page, until they are deleted', () => {
  const page = new HeadlessEditor('工作计划\n组织春游，人人参加。')
  const colleague = page.colleague()
  const anchor = commentOn(page, '春游')
  expect(commentedWords(colleague, anchor)).toMatchObject({ words: '春游', line: '组织春游，人人参加。' })
  page.selectAfter('组织', '春游')
  page.editor.commands.deleteSelection()
  expect(commentedWords(colleague, anchor)).toBeNull()
})
