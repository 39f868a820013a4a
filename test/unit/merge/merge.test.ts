import { CellSelection } from '@tiptap/pm/tables'
import { describe, expect, test } from 'vitest'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import { fork, threeWay } from '../../harness/merge/replicas.ts'
import {
  addBlock,
  addColumn,
  addRow,
  all,
  command,
  convert,
  deleteBlock,
  edited,
  enterBefore,
  find,
  insertAfter,
  sequential,
  joinUp,
  merge,
  moveBefore,
  outline,
  planDoc,
  replace,
  sectionDown,
  setAttribute,
  toMonth,
} from './plan.ts'

const bold = (text: string): Edit => command(text, (c) => c.setBold())
const link = (href: string): Edit => command('基层', (c) => c.setLink({ href }))
const list = (text: string): Edit => command(text, (c) => c.toggleBulletList())
const deleteRow = command('职工体检', (c) => c.deleteRow())
const deleteColumn = command('负责人', (c) => c.deleteColumn())
const owner = (name: string): Edit => setAttribute('走访', 'fixOwners', `{"owners":["${name}"]}`)
const moveSentence: Edit = (editor) => {
  const sentence = find(editor, '依靠').nodeAfter?.text ?? ''
  all(replace(sentence, ''), insertAfter('4场。', sentence))(editor)
}
const mergeCells: Edit = (editor) => {
  const cells = CellSelection.create(
    editor.state.doc,
    find(editor, '王强').before(-1),
    find(editor, '陈静').before(-1),
  )
  editor.view.dispatch(editor.state.tr.setSelection(cells))
  editor.commands.mergeCells()
}

describe('independent edits merge as if made in turn, whoever is first', () => {
  test.each<[string, Edit, Edit]>([
    ['two figures in one block', replace('20家', '25家'), replace('300人', '500人')],
    ['a figure and the word before it', replace('3000', '5000'), replace('经费', '预算')],
    ['neighbouring words', replace('加强', '推进'), replace('队伍', '班子')],
    ['a highlight and a split', command('基层', (c) => c.setHighlight()), enterBefore('依靠')],
    [
      'an indent and a conversion',
      command('举办技能', (c) => c.updateAttributes('goal', { indent: 2 })),
      convert('举办技能', 'paragraph'),
    ],
    ['a conversion', replace('4场', '6场'), convert('举办技能', 'paragraph')],
    ['Enter at the start', replace('4场', '6场'), enterBefore('举办技能')],
    ['a split', replace('300人', '500人'), enterBefore('发展会员')],
    ['a split and a deletion', replace('基层', ''), enterBefore('依靠')],
    ['a short split', replace('4场', '6场'), enterBefore('训')],
    ['two splits', enterBefore('依靠'), enterBefore('办好')],
    ['a join', insertAfter('加强', '干部'), joinUp('加强')],
    ['a join and a split', enterBefore('依靠'), joinUp('加强')],
    ['a move and then a join', replace('基层', '社区'), all(moveBefore('加强', '坚持'), joinUp('坚持'))],
    ['a sentence cut and pasted', replace('基层', '社区'), moveSentence],
    [
      'a deletion across blocks',
      replace('队伍', '班子'),
      (editor) => editor.commands.deleteRange({ from: find(editor, '依靠').pos, to: find(editor, '强').pos }),
    ],
    ['a new row and an edited cell', replace('王强', '赵敏'), addRow('时间', '4月')],
    ['a moved section', insertAfter('基层', '工会'), sectionDown('总体要求')],
    ['a new block in a moved section', addBlock('加强', '完善制度。'), sectionDown('总体要求')],
    ['a deletion in a moved section', deleteBlock('加强'), sectionDown('总体要求')],
    ['a move inside a moved section', moveBefore('加强', '坚持'), sectionDown('总体要求')],
    ['a new block after a split one', addBlock('坚持', '完善制度。'), enterBefore('依靠')],
    ['a new month', replace('3000', '5000'), toMonth('女职工', 4)],
    ['a new month and a split', toMonth('女职工', 5), enterBefore('经费')],
    ['a new month and a new item', addBlock('走访', '植树。'), toMonth('走访', 5)],
    ['a new month and a correction', owner('赵敏'), toMonth('走访', 5)],
    ['new months for neighbours', toMonth('女职工', 4), toMonth('走访', 5)],
    ['alignment and a conversion', convert('加强', 'goal'), setAttribute('加强', 'textAlign', 'center')],
    ['a mark and a split', bold('基层力量'), enterBefore('依靠')],
    ['a mark on a changed figure', bold('会员300人'), replace('300人', '500人')],
    ['two marks', bold('基层力量'), link('https://example.org/')],
    ['a list', insertAfter('加强', '干部'), list('加强')],
    ['a hard break', replace('办好', '做成'), command('依靠', (c) => c.setHardBreak())],
    ['a row and a column', addRow('9月', '6月', '开展安全检查', '赵敏'), addColumn('时间', '地点')],
    ['a cell and a column', replace('王强', '赵敏'), addColumn('时间', '地点')],
    ['a cell and a deleted row', replace('陈静', '赵敏'), deleteRow],
    ['a deleted row and column', deleteColumn, deleteRow],
    ['a cell in a moved table', replace('王强', '赵敏'), moveBefore('时间', '加强')],
    ['merged cells and a column', addColumn('时间', '地点'), mergeCells],
  ])('%s', (_, one, other) => {
    for (const { doc, conflicts } of [merge(one, other), merge(other, one)]) {
      expect(outline(doc)).toEqual(sequential(one, other))
      expect(conflicts).toEqual([])
    }
  })
})

test('a phrase in brackets stays whole when a colleague’s arrives at any point of typing it', () => {
  const [own, other] = ['（由李老师负责）', '（主席负责）']
  for (let sent = 1; sent < own.length; sent++) {
    const typed = `困难职工${own.slice(0, sent)}`
    const base = edited(planDoc(), 4, replace('困难职工', typed))
    const [rest, whole] = [insertAfter(typed, own.slice(sent)), insertAfter(typed, other)]
    for (const { doc, conflicts } of [merge(whole, rest, base), merge(rest, whole, base)]) {
      expect(outline(doc)).toEqual(sequential(insertAfter('困难职工', own + other)))
      expect(conflicts).toEqual([])
    }
  }
  const { doc } = merge(insertAfter('困难职工', other), insertAfter('困难职工', '（'))
  expect(outline(doc)).toEqual(sequential(insertAfter('困难职工', `${other}（`)))
})

test('two sentences behind an item’s full stop both hold, since neither renames it', () => {
  const sentences = ['名单另行通知。', '各班组自愿参加。'] as const
  const [one, other] = [insertAfter('困难职工。', sentences[0]), insertAfter('困难职工。', sentences[1])]
  const { doc, conflicts } = merge(one, other)
  for (const words of sentences) expect(outline(doc).join()).toContain(words)
  expect(conflicts).toEqual([])
})

describe('the same change made twice takes effect once', () => {
  test.each<[string, Edit]>([
    ['a figure', replace('3000元', '5000元')],
    ['an insertion', insertAfter('加强', '干部')],
    ['a deletion', replace('基层', '')],
    ['a split', enterBefore('依靠')],
    ['Enter at the start', enterBefore('举办技能')],
    ['a join', joinUp('加强')],
    ['a conversion', convert('举办技能', 'paragraph')],
    ['a list', list('加强')],
    ['a move', sectionDown('总体要求')],
    ['a month', toMonth('女职工', 4)],
    ['a new item', addBlock('走访', '植树。')],
    ['a row', addRow('9月', '6月', '检查', '赵敏')],
    ['a column', addColumn('时间', '地点')],
    ['merged cells', mergeCells],
  ])('%s', (_, change) => {
    const { doc, conflicts } = merge(change, change)
    expect(outline(doc)).toEqual(sequential(change))
    expect(conflicts).toEqual([])
  })
})

describe('of two incompatible edits the first stays, and the second can be chosen', () => {
  test.each<[string, Edit, Edit]>([
    ['a figure', replace('20家', '25家'), replace('20家', '30家')],
    ['a figure and its unit', replace('3000', '5000'), replace('元', '万元')],
    ['a date', replace('5月', '6月'), replace('8日', '9日')],
    ['a name', replace('王强', '李强'), replace('王强', '王刚')],
    ['a phrase', replace('加强队伍建设', '配齐专职干部'), replace('加强队伍建设', '暂不增加人员')],
    ['two words at one place', insertAfter('加强', '干部'), insertAfter('加强', '人才')],
    ['two sums at one place', insertAfter('困难职工', '，经费200元'), insertAfter('困难职工', '，经费500元')],
    ['a deleted clause', replace('，发展会员300人', ''), insertAfter('300人', '以上')],
    ['a deleted block', deleteBlock('举办技能'), replace('4场', '6场')],
    ['text appended to a deleted block', deleteBlock('加强'), insertAfter('建设。', '年内完成。')],
    ['a correction of a deleted block', deleteBlock('走访'), owner('赵敏')],
    ['a correction of a converted block', convert('走访', 'paragraph'), owner('赵敏')],
    ['a correction', owner('王强'), owner('赵敏')],
    ['a month', toMonth('走访', 2), toMonth('走访', 5)],
    ['alignment', setAttribute('加强', 'textAlign', 'center'), setAttribute('加强', 'textAlign', 'right')],
    ['a month and a join', toMonth('女职工', 5), joinUp('走访')],
    ['a block type', convert('加强', 'goal'), convert('加强', 'heading')],
    ['a position', moveBefore('加强', '月度安排'), moveBefore('加强', '分工')],
    ['a link', link('https://example.org/a'), link('https://example.org/b')],
    ['a deleted row', deleteRow, replace('王强', '赵敏')],
    ['a deleted column', deleteColumn, replace('王强', '赵敏')],
    ['a deleted table', deleteBlock('时间'), replace('王强', '赵敏')],
    ['a merged cell', mergeCells, replace('陈静', '赵敏')],
  ])('%s', (_, one, other) => {
    for (const [a, b] of [
      [one, other],
      [other, one],
    ] as const) {
      const { doc, conflicts } = merge(a, b)
      expect(outline(doc)).toEqual(sequential(a))
      expect(conflicts).toHaveLength(1)
      for (const conflict of conflicts) {
        expect(blocksOfDoc(doc).blocks.map(({ id }) => id)).toContain(conflict.block)
        const [here, there] = [fork(4, doc), fork(5, doc)]
        expect(applyChoice(here, conflict, 'theirs')).toBe('unchanged')
        expect(applyChoice(here, conflict, 'ours')).toBe('applied')
        expect(outline(here)).toEqual(sequential(b))
        expect(applyChoice(here, conflict, 'ours')).toBe('unchanged')

        applyChoice(there, conflict, 'ours')
        const chosenTwice = threeWay(doc, here, there)
        expect(outline(chosenTwice.doc)).toEqual(sequential(b))
        expect(chosenTwice.conflicts).toEqual([])
      }
    }
  })
})
