/** A small plan, and edits that locate their target by text. */
import type { Editor } from '@tiptap/core'
import type { ResolvedPos } from '@tiptap/pm/model'
import { expect } from 'vitest'
import type * as Y from 'yjs'
import { moveToMonth } from '../../harness/merge/moveToMonth.ts'
import { moveSection, moveSpan } from '../../../client/editor/commands/move.ts'
import { BlockId } from '#shared/plan/ids.ts'
import { readSource } from '#shared/reading/reader/source.ts'
import { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { testId } from '../../harness/ids.ts'
import { edit, type Edit, press, shown, type } from '../../harness/merge/editor.ts'
import { fork, type Merge, threeWay } from '../../harness/merge/replicas.ts'

export const PLAN = `柳湾街道总工会2027年工作计划
一、总体要求
坚持服务职工。依靠基层力量办好实事。
加强队伍建设。
二、工作目标
1.新建工会组织20家，发展会员300人。
2.举办技能培训4场。
三、月度安排
三月份：
1.举办女职工讲座，经费3000元。
2.走访困难职工。
四月份：
1.组织春季健步走，奖品3000元。
四、分工`

const TABLE = [
  ['时间', '工作内容', '负责人'],
  ['5月8日', '职工体检', '王强'],
  ['9月', '金秋助学', '陈静'],
]

export function planDoc(): Y.Doc {
  const doc = fork(1)
  const { front, blocks } = readSource(PLAN, testId)
  for (const [row, texts] of TABLE.entries())
    for (const [column, text] of texts.entries())
      blocks.push({ id: testId(), kind: 'cell', text, cell: { table: 0, row, column, header: row === 0 } })
  writeBlocks(doc, front, blocks)
  return doc
}

export function find({ state }: Editor, text: string): ResolvedPos {
  const found: number[] = []
  state.doc.descendants((node, position) => {
    const offset = node.isTextblock ? node.textBetween(0, node.content.size, '', '\n').indexOf(text) : -1
    if (offset >= 0) found.push(position + 1 + offset)
  })
  if (found[0] === undefined) throw new Error(`The plan has no "${text}"`)
  return state.doc.resolve(found[0])
}

const on =
  (text: string, run: (editor: Editor, at: ResolvedPos) => unknown): Edit =>
  (editor) =>
    run(editor, find(editor, text))

export const all =
  (...edits: Edit[]): Edit =>
  (editor) =>
    edits.forEach((run) => run(editor))
export const replace = (text: string, by: string): Edit =>
  on(text, (_, { pos }) => type(by, pos, pos + text.length))
export const insertAfter = (text: string, more: string): Edit =>
  on(text, (_, { pos }) => type(more, pos + text.length))
export const enterBefore = (text: string): Edit => on(text, (_, { pos }) => press('Enter', pos))
export const joinUp = (text: string): Edit => on(text, (_, at) => press('Backspace', at.start()))
export const addBlock = (text: string, more: string): Edit =>
  on(text, (editor, at) => {
    press('Enter', at.end())
    type(more, editor.state.selection.from)
  })
export const cutAndPaste = (text: string, behind: string): Edit =>
  all(replace(text, ''), insertAfter(behind, text))
export const deleteBlock = (text: string): Edit =>
  on(text, ({ view, state }, at) => view.dispatch(state.tr.delete(at.before(1), at.after(1))))
export const command = (text: string, run: (commands: Editor['commands']) => boolean): Edit =>
  on(text, (editor, { pos }) => {
    editor.commands.setTextSelection({ from: pos, to: pos + text.length })
    expect(run(editor.commands)).toBe(true)
  })
export const convert = (text: string, kind: string): Edit => command(text, (c) => c.setNode(kind))
export const setAttribute = (text: string, name: string, value: string): Edit =>
  on(text, ({ view, state }, at) => view.dispatch(state.tr.setNodeAttribute(at.before(), name, value)))
export const sectionDown = (text: string): Edit =>
  on(text, (editor, at) => moveSection(editor, at.index(0), 1))
export const moveBefore = (text: string, target: string): Edit =>
  on(text, (editor, at) => moveSpan(editor, { first: at.index(0), count: 1 }, find(editor, target).index(0)))
export const toMonth = (text: string, month: number): Edit =>
  on(text, (editor, at) => moveToMonth(editor, BlockId.parse(at.parent.attrs['id']), [month]))

/** Types into the empty cells, in reading order. */
export const fill =
  (...texts: string[]): Edit =>
  (editor) => {
    const empty: number[] = []
    editor.state.doc.descendants((node, position) => {
      if (node.isTextblock && node.content.size === 0) empty.push(position + 1)
    })
    for (const [index, position] of [...empty.entries()].reverse())
      if (texts[index]) type(texts[index], position)
  }
export const addRow = (text: string, ...cells: string[]): Edit =>
  all(
    command(text, (c) => c.addRowAfter()),
    fill(...cells),
  )
export const addColumn = (text: string, ...cells: string[]): Edit =>
  all(
    command(text, (c) => c.addColumnAfter()),
    fill(...cells),
  )

export function edited(base: Y.Doc, clientID: number, ...edits: Edit[]): Y.Doc {
  const doc = fork(clientID, base)
  edit(doc, ...edits)
  return doc
}

/** Each top-level block with its structure, marks and the attributes that a reader sees. */
export const outline = (doc: Y.Doc): string[] =>
  shown(doc).children.map((node) => {
    const attrs = Object.entries(node.attrs).filter(
      ([name, value]) => value !== null && /^(month|fix|textAlign|indent|level)/u.test(name),
    )
    return `${node.toString()} ${JSON.stringify(attrs)}`
  })

/** A reaches the server first, then B returns. Conflicts go through JSON, as they do in the record. */
export function merge(a: Edit, b: Edit, base = planDoc()): ReturnType<Merge> {
  const result = threeWay(base, edited(base, 3, b), edited(base, 2, a))
  return { ...result, conflicts: Conflict.array().parse(JSON.parse(JSON.stringify(result.conflicts))) }
}

/** The outline after one person makes these edits in sequence. */
export const sequential = (...edits: Edit[]): string[] => outline(edited(planDoc(), 2, ...edits))
