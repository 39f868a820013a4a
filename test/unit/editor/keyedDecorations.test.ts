import { Schema } from '@tiptap/pm/model'
import { Transform } from '@tiptap/pm/transform'
import { DecorationSet } from '@tiptap/pm/view'
import { expect, test } from 'vitest'
import {
  keyedInline,
  mapByStep,
  updateDecorations,
} from '../../../client/editor/comments/keyedDecorations.ts'

const schema = new Schema({
  nodes: {
    doc: { content: 'block+' },
    line: { group: 'block', content: 'text*' },
    quote: { group: 'block', content: 'block+' },
    text: {},
  },
})
const line = (words: string) => schema.node('line', null, schema.text(words))
const doc = schema.node('doc', null, [line('举办培训4期'), line('发展会员20人')])
const mark = (from: number, to: number, name = 'open') => keyedInline(from, to, { class: name })
const drawn = () => updateDecorations(DecorationSet.empty, doc, [mark(1, 5), mark(9, 13)])
const marked = (set: DecorationSet) =>
  set.find().map(({ from, to, spec }) => `${doc.textBetween(from, to)} ${JSON.parse(spec.key).class}`)

test('highlights that moved with the typing are not drawn again', () => {
  const typing = new Transform(doc).insert(3, schema.text('业务'))
  const moved = mapByStep(drawn(), typing)
  expect(updateDecorations(moved, typing.doc, [mark(1, 7), mark(11, 15)])).toBe(moved)
})

test('a highlight changes its words or its look, and the other block keeps its decorations', () => {
  const before = drawn()
  for (const [changed, expected] of [
    [mark(3, 7), '培训4期 open'],
    [mark(1, 5, 'active'), '举办培训 active'],
  ] as const) {
    const after = updateDecorations(before, doc, [changed, mark(9, 13)])
    expect(marked(after)).toEqual([expected, '发展会员 open'])
    expect(after.forChild(8, doc.child(1))).toBe(before.forChild(8, doc.child(1)))
  }
})

test('highlights that are no longer wanted go', () => {
  expect(marked(updateDecorations(drawn(), doc, [mark(9, 13)]))).toEqual(['发展会员 open'])
  expect(updateDecorations(drawn(), doc, [])).toBe(DecorationSet.empty)
})

test('after an edit of several steps, a nested block has its own highlights', () => {
  const quote = schema.node('quote', null, [line('走访困难教职工'), line('评选先进')])
  const nested = schema.node('doc', null, [line('本年度工作计划'), line('指导思想'), quote, line('校工会印')])
  const edit = new Transform(nested).insert(32, line('附则')).delete(15, 20)
  const before = updateDecorations(DecorationSet.empty, nested, [mark(26, 27), mark(29, 30)])
  const wanted = () => [mark(23, 24), mark(26, 27)]
  expect(edit.doc.textBetween(23, 27)).toBe('评选先进')
  const after = updateDecorations(mapByStep(before, edit), edit.doc, wanted())
  expect(after).toEqual(DecorationSet.create(edit.doc, wanted()))
})
