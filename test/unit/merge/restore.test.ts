import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { compareTexts } from '../../../client/features/history/compareTexts.ts'
import { blocksWithImages } from '#shared/text/blocksWithImages.ts'
import { restoreBlocks } from '#shared/text/merge/restore.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import {
  addBlock,
  addColumn,
  addRow,
  all,
  command,
  convert,
  deleteBlock,
  edited,
  insertAfter,
  moveBefore,
  outline,
  planDoc,
  replace,
  toMonth,
} from './plan.ts'

/** Restores the changed block that had these words. */
function restore(base: Y.Doc, doc: Y.Doc, words: string): void {
  const changes = compareTexts(blocksWithImages(base), blocksWithImages(doc), doc, Y.encodeStateVector(base))
  const restores = changes.flatMap((change) =>
    (change.kind === 'removed' || change.kind === 'changed') && change.before.text.includes(words)
      ? {
          before: change.before.id,
          after: change.kind === 'removed' ? null : change.after.id,
          moved: change.kind === 'changed' && change.moved,
        }
      : [],
  )
  expect(restores).toHaveLength(1)
  const tree = readTree(doc)
  writeTree(doc, { ...tree, body: restoreBlocks(readTree(base).body, tree.body, restores) ?? [] })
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
