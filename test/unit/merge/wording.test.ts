/** Edits as a committee makes them: figures, dates and names in their usual spellings, undo, cut and paste. */
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { BODY } from '#shared/text/schema.ts'
import { edit, type Edit, shown } from '../../harness/merge/editor.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import {
  addBlock,
  all,
  command,
  convert,
  deleteBlock,
  edited,
  enterBefore,
  insertAfter,
  sequential,
  joinUp,
  merge,
  outline,
  planDoc,
  replace,
  setAttribute,
  toMonth,
} from './plan.ts'

const planWith = (text: string): Y.Doc => edited(planDoc(), 7, replace('加强队伍建设', text))

function expectConflict(one: Edit, other: Edit, base = planDoc()): void {
  for (const [a, b] of [
    [one, other],
    [other, one],
  ] as const) {
    const { doc, conflicts } = merge(a, b, base)
    expect(outline(doc)).toEqual(outline(edited(base, 2, a)))
    expect(conflicts.map((conflict) => applyChoice(doc, conflict, 'ours'))).toEqual(['applied'])
    expect(outline(doc)).toEqual(outline(edited(base, 2, b)))
  }
}

test.each([
  ['预算三千元', '预算五千元', '预算三万元'],
  ['慰问劳模', '慰问劳模，每人两百元', '慰问劳模，每人五百元'],
  ['1.5万元', '2.5万元', '1.8万元'],
  ['3，000元', '5，000元', '3，500元'],
  ['3 000元', '5 000元', '3 500元'],
  ['预算 30 元', '预算 50 元', '预算 30 万元'],
  ['5 月 8 日', '6 月 8 日', '5 月 31 日'],
  ['5月第二周', '6月第二周', '5月第三周'],
  ['3月 - 6月', '5月 - 6月', '3月 - 4月'],
  ['3——6月', '5——6月', '3——4月'],
  ['周一至周五', '周四至周五', '周一至周二'],
  ['正月十五', '腊月十五', '正月二十'],
  ['晚上7点', '早上7点', '晚上9点'],
  ['每月2次', '每周2次', '每月8次'],
  ['300元/人', '900元/人', '300元/户'],
  ['大米20斤', '大米30斤', '大米20袋'],
  ['由王小明负责', '由李小明负责', '由王明负责'],
  ['由王强负责', '由李强负责', '由王强华负责'],
  ['由王　强负责', '由李　强负责', '由王　刚负责'],
  ['Ask John Smith', 'Ask Mary Smith', 'Ask John Brown'],
])('%s changed to %s and to %s is a conflict', (text, one, other) => {
  expectConflict(replace(text, one), replace(text, other), planWith(text))
})

test.each([
  ['三场共两百人', '五场共两百人', '三场共四百人', '五场共四百人'],
  ['20 家，300 人', '25 家，300 人', '20 家，500 人', '25 家，500 人'],
  ['王强、李明', '王刚、李明', '王强、赵明', '王刚、赵明'],
])('%s changed to %s and to %s gives %s', (text, one, other, both) => {
  const { doc, conflicts } = merge(replace(text, one), replace(text, other), planWith(text))
  expect(outline(doc)).toEqual(outline(planWith(both)))
  expect(conflicts).toEqual([])
})

test('an item deleted and typed anew conflicts with an edit of the old one', () => {
  const [added, edit] = [addBlock('技能', '开设夜校。'), replace('4场', '6场')]
  const base = planDoc()
  const retyped = edited(base, 2, added, deleteBlock('技能'))
  const { doc, conflicts } = threeWay(base, edited(base, 3, edit), retyped)
  expect(outline(doc)).toEqual(outline(retyped))
  expect(conflicts.map((conflict) => applyChoice(doc, conflict, 'ours'))).toEqual(['applied'])
  expect(outline(doc)).toEqual(outline(edited(base, 2, added, edit)))
})

describe('a split', () => {
  test('inside a rewritten phrase is a conflict', () => {
    expectConflict(replace('基层力量', '各个分会'), enterBefore('力量'))
  })

  test('at a deletion that could be one character further is a conflict', () => {
    expectConflict(replace('分会', ''), enterBefore('分会'), planWith('健全工会分会制度'))
  })

  test('leaves the month heading and corrections with the first half, and numbers the second', () => {
    const own = { monthHeading: '3月：', number: '（7）', fixOwners: '{"owners":["王强"]}' }
    const setOwn = Object.entries(own).map(([name, value]) => setAttribute('女职工', name, value))
    const { children } = shown(edited(planDoc(), 2, ...setOwn, enterBefore('经费')))
    expect(
      children.filter(({ textContent }) => /讲座|经费/u.test(textContent)).map(({ attrs }) => attrs),
    ).toMatchObject([
      { months: '3', ...own },
      { months: '3', monthHeading: null, number: '（8）', fixOwners: null },
    ])
  })
})

const move = (text: string, target: string): Edit => all(replace(text, ''), insertAfter(target, text))

describe('cut and paste', () => {
  test.each<[string, Edit]>([
    ['deleted', replace('基层', '')],
    ['replaced', replace('基层', '社区')],
    ['made bold', command('基层', (c) => c.setBold())],
  ])('of a word that the other side %s is a conflict', (_, other) => {
    expectConflict(move('基层', '坚持服务'), other)
  })

  test('of a clause carries the changed figure along', () => {
    const { doc, conflicts } = merge(move('发展会员300人', '技能培训4场。'), replace('300人', '500人'))
    expect(outline(doc)).toEqual(
      sequential(move('发展会员300人', '技能培训4场。'), replace('300人', '500人')),
    )
    expect(conflicts).toEqual([])
  })

  test('of a clause to two places is a conflict', () => {
    expectConflict(move('依靠基层力量办好实事。', '4场。'), move('依靠基层力量办好实事。', '困难职工。'))
  })
})

test.each<[string, Edit]>([
  ['a changed figure', replace('3000', '8000')],
  ['a deleted clause', replace('，经费3000元', '')],
  ['a deleted block', deleteBlock('女职工')],
  ['a split', enterBefore('经费')],
  ['a join', joinUp('走访')],
  ['a conversion', convert('女职工', 'paragraph')],
  ['a new month', toMonth('女职工', 5)],
])('%s that was undone offline leaves the other edit alone', (_, change) => {
  const base = planDoc()
  const [undone, other] = [fork(3, base), edited(base, 2, replace('3000', '5000'))]
  const history = new Y.UndoManager(undone.getXmlFragment(BODY), {
    trackedOrigins: new Set([ySyncPluginKey]),
  })
  edit(undone, change)
  expect(history.canUndo()).toBe(true)
  while (history.canUndo()) history.undo()
  for (const { doc, conflicts } of [threeWay(base, undone, other), threeWay(base, other, undone)]) {
    expect(outline(doc)).toEqual(outline(other))
    expect(conflicts).toEqual([])
  }
})
