import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { compareTexts } from '../../../client/features/history/compareTexts.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { writeChanges } from '../../harness/merge/replicas.ts'
import { restoringChanges } from '#shared/text/merge/applying/restore.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import {
  addBlock,
  addColumn,
  addRow,
  all,
  command,
  convert,
  cutAndPaste,
  deleteBlock,
  edited,
  enterBefore,
  insertAfter,
  joinUp,
  moveBefore,
  outline,
  planDoc,
  replace,
  sectionDown,
  toMonth,
} from './plan.ts'

/** Restores the changed block that had these words. */
function restore(base: Y.Doc, doc: Y.Doc, words: string, outcome = 'applied'): void {
  const changes = compareTexts(blocksWithImages(base), blocksWithImages(doc), doc, Y.encodeStateVector(base))
  const chosen = changes.filter(
    (change) =>
      (change.kind === 'removed' || change.kind === 'changed') && change.before.text.includes(words),
  )
  expect(chosen).toHaveLength(1)
  const restoring = restoringChanges(readTree(base).body, readTree(doc).body, chosen)
  expect(writeChanges(doc, restoring).outcome).toBe(outcome)
}

const typing = insertAfter('技能培训', '班')
const deleteRow = command('职工体检', (commands) => commands.deleteRow())

test.each<[string, string, Edit, Edit]>([
  ['deleted words', '依靠基层', replace('依靠基层力量', ''), typing],
  ['a deleted paragraph', '加强队伍', deleteBlock('加强队伍'), typing],
  ['a paragraph whose neighbour is gone too', '加强队伍', deleteBlock('加强队伍'), deleteBlock('坚持服务')],
  ['a converted paragraph', '加强队伍', convert('加强队伍', 'goal'), typing],
  ['a moved paragraph', '加强队伍', moveBefore('加强队伍', '分工'), addBlock('总体要求', '新的一段。')],
  ['one of two swapped paragraphs', '坚持服务', moveBefore('坚持服务', '工作目标'), typing],
  ['a month’s first item', '女职工讲座', deleteBlock('女职工讲座'), typing],
  ['an item that changed its month', '女职工讲座', toMonth('女职工讲座', 4), typing],
  ['a month’s only item', '健步走', toMonth('健步走', 3), typing],
  ['a cell’s words', '王强', replace('王强', '赵敏'), replace('陈静', '刘洋')],
  ['a deleted row', '职工体检', deleteRow, addRow('金秋助学', '10月', '重阳慰问', '赵敏')],
  ['a row of a table that has a new column', '职工体检', deleteRow, addColumn('负责人', '经费')],
  ['a deleted column', '王强', command('王强', (commands) => commands.deleteColumn()), replace('9月', '8月')],
  [
    'a section’s last paragraph after the section was moved',
    '加强队伍',
    deleteBlock('加强队伍'),
    sectionDown('总体要求'),
  ],
  ['a split paragraph', '依靠基层', enterBefore('依靠基层'), typing],
  [
    'a split paragraph whose second half was edited',
    '依靠基层',
    enterBefore('依靠基层'),
    insertAfter('办好', '十件'),
  ],
  ['a paragraph that was joined to the one above', '加强队伍', joinUp('加强队伍'), replace('服务', '关爱')],
  ['the paragraph that the next was joined to', '坚持服务', joinUp('加强队伍'), typing],
  [
    'a cell whose row and column were deleted',
    '王强',
    all(
      command('王强', (commands) => commands.deleteColumn()),
      deleteRow,
    ),
    typing,
  ],
  ['a deleted table', '王强', deleteBlock('王强'), typing],
])('restores %s and keeps the other edit', (_, words, change, other) => {
  const base = edited(
    planDoc(),
    2,
    command('队伍', (commands) => commands.toggleBold()),
  )
  const doc = edited(base, 3, all(change, other))
  restore(base, doc, words)
  expect(outline(doc)).toEqual(outline(edited(base, 3, other)))
})

test('a restored item follows the other items of its month', () => {
  const base = edited(planDoc(), 2, addBlock('健步走', '举办读书会。'))
  const doc = edited(base, 3, deleteBlock('读书会'), toMonth('健步走', 5))
  restore(base, doc, '读书会')
  expect(outline(doc)).toEqual(outline(edited(base, 3, toMonth('健步走', 5), toMonth('读书会', 5))))
})

test('a restored section leaves a later paragraph in the section above', () => {
  const later = addBlock('加强队伍', '新的一段。')
  const base = planDoc()
  const doc = edited(base, 3, ...['工作目标', '新建', '技能培训'].map(deleteBlock), later)
  for (const words of ['工作目标', '技能培训', '新建']) restore(base, doc, words)
  expect(outline(doc)).toEqual(outline(edited(base, 3, later)))
})

test('restoring the source of a paste leaves its words there once', () => {
  const base = planDoc()
  const doc = edited(base, 3, cutAndPaste('依靠基层力量办好实事。', '走访困难职工。'))
  restore(base, doc, '依靠基层')
  expect(outline(doc)).toEqual(outline(base))
})

test('restoring the target of a paste keeps another edit of its source', () => {
  const base = planDoc()
  const doc = edited(
    base,
    3,
    cutAndPaste('依靠基层力量办好实事。', '走访困难职工。'),
    replace('服务', '关爱'),
  )
  restore(base, doc, '走访')
  expect(outline(doc).join()).toContain('坚持关爱职工。')
  expect(outline(doc).join()).not.toContain('困难职工。依靠')
})

test('a deleted paragraph whose ending survives in the one above is not restored unasked', () => {
  const base = planDoc()
  const doc = edited(base, 3, joinUp('加强队伍'), replace('办好实事。加强队伍', '推进'))
  const before = outline(doc)
  restore(base, doc, '加强队伍', 'changed')
  expect(outline(doc)).toEqual(before)
})

test.each([
  [
    '按照区总工会的统一部署，更换活动室的照明灯具。',
    '按照区总工会的统一部署，选派两名选手参加演讲比赛。',
    'applied',
  ],
  [
    'As agreed at the last meeting, replace all broken chairs.',
    'As agreed at the last meeting, invite two guest speakers.',
    'applied',
  ],
  [
    '按照区总工会的统一部署，更换活动室的照明灯具。',
    '按照区总工会的部署，更换活动室的灯具，并请电工定期检查线路。',
    'changed',
  ],
  ['Replace all broken chairs in the hall.', 'REPLACE ALL BROKEN CHAIRS IN THE HALL.', 'changed'],
] as const)('restoring “%s” after “%s” was added elsewhere: %s', (deleted, added, outcome) => {
  const base = edited(planDoc(), 2, addBlock('加强队伍', deleted))
  const doc = edited(base, 3, deleteBlock(deleted), addBlock('分工', added))
  restore(base, doc, deleted, outcome)
  expect(outline(doc).join().includes(deleted)).toBe(outcome === 'applied')
})
