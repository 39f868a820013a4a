/** Plain text that is pasted as a plan. test/component/paste.test.ts has the clipboard and HTML. */
import { expect, test } from 'vitest'
import { insertBlocks, readPastedText } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const MARKDOWN = `# 云杉小学工会2026年工作计划

## 一、工作目标

1. 新建**社团**3个

## 二、月程安排

| 月份 | 工作内容 |
| --- | --- |
| 三月 | 庆祝“三八”节 |
`

test('[T13] pasted Markdown is read like a Markdown file, and undone in one step', () => {
  const text = new HeadlessEditor()
  const { editor } = text
  insertBlocks(editor, readPastedText(MARKDOWN))
  expect(text.listing()).toEqual([
    'heading0 云杉小学工会2026年工作计划',
    'heading1 一、工作目标',
    'goal 1.新建社团3个',
    'heading1 二、月程安排',
    ...['月份', '工作内容', '三月', '庆祝“三八”节'].map((cell) => `cell ${cell}`),
  ])
  expect(editor.state.doc.toString()).toContain('bold("社团")')
  editor.commands.undo()
  expect(text.lines()).toEqual([''])
})

test('[T12] an edited title is kept, and the pasted title becomes a heading', () => {
  const text = new HeadlessEditor('2027年工会工作计划')
  text.selectAfter('工作计划')
  text.type('（草稿）', '')
  insertBlocks(text.editor, readPastedText('柳荫小学工会2026年活动方案\n一、目标\n1、新发展会员20名。'))
  expect(text.listing().slice(0, 3)).toEqual([
    'heading0 2027年工会工作计划（草稿）',
    'heading1 柳荫小学工会2026年活动方案',
    'heading1 一、目标',
  ])
})

test('pasted lines that begin with a dash are the list that typing gives', () => {
  const text = new HeadlessEditor()
  insertBlocks(
    text.editor,
    readPastedText('Please bring:\n- a folding chair\n- warm socks\n-5 degrees is likely.'),
  )
  text.selectAfter('chair')
  text.type('', 'a flask')
  expect(text.lines().join('¶')).toBe(
    'Please bring:¶- a folding chair¶- a flask¶- warm socks¶-5 degrees is likely.',
  )
})
