import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { readSource } from '#shared/reading/reader/source.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import { at } from '#shared/text/merge/node.ts'
import { listChanges } from '#shared/writing/merge/pending.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { splitTokens } from '#shared/text/merge/tokens.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { FRONT } from '#shared/text/schema.ts'
import { testId } from '../../harness/ids.ts'
import { insertBlocks } from '../../harness/merge/clientModules.ts'
import { edit, type Edit, shown } from '../../harness/merge/editor.ts'
import { fork, plainYjs, threeWay } from '../../harness/merge/replicas.ts'
import {
  addBlock,
  addColumn,
  addRow,
  all,
  command,
  deleteBlock,
  edited,
  enterBefore,
  find,
  insertAfter,
  sequential,
  joinUp,
  merge,
  outline,
  PLAN,
  planDoc,
  replace,
  sectionDown,
  toMonth,
} from './plan.ts'

test.each([
  '3,000.5万元',
  '２０家',
  '三千五百元',
  '百分之八十',
  '95%',
  '2027年3月8日',
  '三月中旬',
  '3-5月',
  '周五下午4:20-5:00',
  'March 8, 2027',
  '$5 million',
  'committee',
  '𠮷',
  '👩‍🏫',
])('%s is one token', (token) => {
  expect(splitTokens(`约${token}。`)).toEqual(['约', token, '。'])
})

const intoTable: Edit = (editor) => {
  const { parent } = find(editor, '加强')
  all(deleteBlock('加强'), deleteBlock('时间'))(editor)
  const cell = {
    type: 'tableCell',
    attrs: { id: parent.attrs['id'] },
    content: [{ type: 'paragraph', content: parent.content.toJSON() }],
  }
  editor.commands.insertContentAt(0, { type: 'table', content: [{ type: 'tableRow', content: [cell] }] })
}

describe('conflicts', () => {
  test('show whole figures in context, and the other edits in the block still merge', () => {
    const { doc, conflicts } = merge(
      replace('20家', '25家'),
      all(replace('20家', '30家'), replace('300', '500')),
    )
    expect(conflicts).toMatchObject([
      { kind: 'text', base: '20家', theirs: '25家', ours: '30家', before: '新建工会组织' },
    ])
    expect(shown(doc).textContent).toContain('25家，发展会员500人')
  })

  test('in one block are decided separately, even after it was split and moved', () => {
    const ours = all(replace('20家', '30家'), replace('300', '500'))
    const later = all(enterBefore('发展'), sectionDown('工作目标'), replace('新建', '成立'))
    const { doc, conflicts } = merge(all(replace('20家', '25家'), replace('300', '400')), ours)
    edit(doc, later)
    expect(conflicts.map((conflict) => applyChoice(doc, conflict, 'ours'))).toEqual(['applied', 'applied'])
    expect(outline(doc)).toEqual(sequential(ours, later))
  })

  test.each([
    ['edited', replace('6场', '8场')],
    ['deleted', deleteBlock('6场')],
  ])('overwrite text that was later %s only when forced', (_, later) => {
    const { doc, conflicts } = merge(replace('4场', '6场'), replace('4场', '7场'))
    edit(doc, later)
    const before = outline(doc)
    expect(applyChoice(doc, at(conflicts, 0), 'ours')).toBe('changed')
    expect(outline(doc)).toEqual(before)
    expect(applyChoice(doc, at(conflicts, 0), 'ours', { force: true })).toBe('applied')
    expect(outline(doc)).toEqual(sequential(replace('4场', '7场')))
  })

  test('cannot be applied once their cell is gone', () => {
    const { doc, conflicts } = merge(replace('王强', '赵敏'), replace('王强', '李文'))
    edit(
      doc,
      command('赵敏', (c) => c.deleteRow()),
    )
    expect(applyChoice(doc, at(conflicts, 0), 'ours')).toBe('missing')
  })

  test('keep an edit out of a new item that resembles the deleted one', () => {
    const theirs = all(deleteBlock('女职工'), addBlock('健步走', '举办青年职工讲座，经费3000元。'))
    const { doc, conflicts } = merge(theirs, replace('3000', '5000'))
    expect(outline(doc)).toEqual(sequential(theirs))
    expect(conflicts).toMatchObject([{ ours: '举办女职工讲座，经费5000元。' }])
  })

  test('keep an edit to a block that became part of a table', () => {
    const { doc, conflicts } = merge(intoTable, insertAfter('加强', '干部'))
    expect(outline(doc)).toEqual(sequential(intoTable))
    expect(applyChoice(doc, at(conflicts, 0), 'ours')).toBe('applied')
    expect(outline(doc)).toContain('paragraph("加强干部队伍建设。") []')
    expect(outline(doc)).toEqual(expect.arrayContaining(sequential(intoTable)))
  })

  test('arise per front matter field', () => {
    const base = planDoc()
    const [ours, theirs] = [fork(3, base), fork(2, base)]
    theirs.getMap(FRONT).set('title', '甲')
    ours.getMap(FRONT).set('title', '乙')
    ours.getMap(FRONT).set('organisation', '柳湾')
    const { doc, conflicts } = threeWay(base, ours, theirs)
    expect(frontOf(doc)).toMatchObject({ title: '甲', organisation: '柳湾' })
    expect(conflicts).toMatchObject([{ kind: 'front', field: 'title', ours: '乙' }])
    applyChoice(doc, at(conflicts, 0), 'ours')
    expect(frontOf(doc).title).toBe('乙')
  })
})

const importPlan: Edit = (editor) => insertBlocks(editor, readSource(PLAN, testId))
const blankPlan = (): Y.Doc =>
  edited(planDoc(), 9, ({ commands }) => commands.setContent({ type: 'paragraph' }))

describe('the same file imported twice', () => {
  test.each([
    ['a blank plan', blankPlan],
    ['a written plan', planDoc],
  ])('appears once in %s', (_, create) => {
    const base = create()
    const { doc, conflicts } = merge(importPlan, importPlan, base)
    expect(outline(doc)).toEqual(outline(edited(base, 2, importPlan)))
    expect(conflicts).toEqual([])
  })

  test('keeps a block added to one copy, and flags a block that differs', () => {
    const base = blankPlan()
    const added = all(importPlan, addBlock('加强', '完善制度。'))
    const { doc, conflicts } = merge(importPlan, all(added, replace('4场', '6场')), base)
    expect(outline(doc)).toEqual(outline(edited(base, 2, added)))
    expect(conflicts).toMatchObject([{ theirs: '举办技能培训4场。', ours: '举办技能培训6场。' }])
    applyChoice(doc, at(conflicts, 0), 'ours')
    expect(outline(doc)).toEqual(outline(edited(base, 2, added, replace('4场', '6场'))))
  })
})

test('no repair is written where Yjs is already right', () => {
  const base = planDoc()
  const ours = edited(
    base,
    3,
    replace('20家', '30家'),
    addRow('9月', '10月'),
    command('加强', (c) => c.toggleOrderedList()),
  )
  const theirs = edited(
    base,
    2,
    replace('300', '500'),
    replace('王强', '赵敏'),
    command('基层', (c) => c.setBold()),
  )
  expect(Y.encodeStateAsUpdate(threeWay(base, ours, theirs).doc)).toEqual(
    Y.encodeStateAsUpdate(plainYjs(base, ours, theirs).doc),
  )
})

describe('set-aside edits', () => {
  const ours = all(
    insertAfter('加强', '干部'),
    addBlock('4场', '建成驿站。'),
    addBlock('驿站', '办好夜校。'),
    toMonth('走访', 5),
    replace('王强', '赵敏'),
    deleteBlock('新建'),
    sectionDown('总体要求'),
  )
  const theirs = all(joinUp('加强'), addColumn('时间', '地点'))

  test.each(['at once', 'one by one', 'in reverse order'])(
    'are applied %s to a text with no common Yjs history',
    (how) => {
      const base = planDoc()
      const doc = fork(7)
      writeTree(doc, readTree(edited(base, 2, theirs)))
      const trees = [readTree(base), readTree(edited(base, 3, ours))] as const
      const changes = listChanges(...trees, readTree(doc))
      if (how === 'at once') writeTree(doc, mergeTrees(...trees, readTree(doc)).tree)
      else
        for (const change of how === 'one by one' ? changes : changes.reverse())
          applyChoice(doc, change, 'ours')
      expect(outline(doc)).toEqual(sequential(ours, theirs))
      expect(listChanges(...trees, readTree(doc))).toEqual([])
    },
  )
})
