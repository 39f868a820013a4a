import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { bindingOf } from '../../../client/editor/yjs/binding.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'

const PLAN = '2027年工作计划\n一、总体要求\n服务职工。'

function docOf({ editor }: HeadlessEditor): Y.Doc {
  const binding = bindingOf(editor.state)
  if (binding === undefined) throw new Error('the editor has no binding')
  return binding.doc
}

const send = (from: HeadlessEditor, to: Y.Doc): void => Y.applyUpdate(to, Y.encodeStateAsUpdate(docOf(from)))

/** Whether an editor has written anything, once a move of its cursor has made it write what it shows. */
function hasWritten(text: HeadlessEditor): boolean {
  text.selectAfter('总体')
  const doc = docOf(text)
  return Y.decodeStateVector(Y.encodeStateVector(doc)).has(doc.clientID)
}

test('[T3] an editor that watches an address being typed makes no link of it', () => {
  const text = new HeadlessEditor(PLAN)
  text.selectAfter('服务职工。')
  text.type('', '- 报名', '缴费')
  const watcher = text.colleague()
  text.selectAfter('报名')
  for (const character of ' https://example.com/signup ') {
    text.type(character)
    expect(hasWritten(watcher)).toBe(false)
  }
  expect(JSON.stringify(watcher.editor.getJSON()).match(/"href":"[^"]*"/gu)).toEqual([
    '"href":"https://example.com/signup"',
  ])
})

test('[T3] a listener cannot answer a colleague’s edit with its own', () => {
  const text = new HeadlessEditor(PLAN)
  const watcher = text.colleague()
  watcher.editor.once('update', ({ editor }) => editor.view.dispatch(editor.state.tr.insertText('回声', 1)))
  text.selectAfter('服务')
  text.type('好')
  expect(hasWritten(watcher)).toBe(false)
  expect(watcher.lines()).toEqual(['2027年工作计划', '总体要求', '服务好职工。'])
})

test('[T3] the cell that a concurrent row and column leave out is added by whoever next works in the table', () => {
  const text = new HeadlessEditor(PLAN)
  text.selectAfter('服务职工。')
  text.editor.commands.insertTable({ rows: 2, cols: 2 })
  text.editor.commands.setTextSelection(text.editor.state.doc.resolve(0).posAtIndex(3) + 4)
  text.type('项目')
  const copy = new Y.Doc()
  send(text, copy)
  const [away, watcher] = [new HeadlessEditor(copy), text.colleague()]
  const widths = () =>
    watcher.editor.state.doc.children
      .find(({ type }) => type.name === 'table')
      ?.children.map(({ childCount }) => childCount)
  away.selectAfter('项目')
  away.editor.commands.addColumnAfter()
  text.editor.commands.addRowAfter()
  send(away, docOf(text))
  expect(hasWritten(watcher)).toBe(false)
  expect(widths()).toEqual([3, 2, 3])

  text.press('Tab')
  expect(widths()).toEqual([3, 3, 3])
})
