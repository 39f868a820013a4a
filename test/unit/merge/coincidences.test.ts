/** One side deletes a row that the other edits, and happens to type some of its words elsewhere. */
import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { readSource } from '#shared/reading/reader/source.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { testId } from '../../harness/ids.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { addBlock, all, deleteBlock, edited, insertAfter, merge, outline, replace } from './plan.ts'

function budgetPlan(): Y.Doc {
  const doc = fork(1)
  const text = `2027年工会工作计划
一、每月安排
四月：
1、春季健步走（负责人：周敏；经费：2600元）
2、职工篮球赛（负责人：何建平；经费：1800元）
3、观影活动
九月：
1、金秋助学（负责人：陈静；经费：900元）
2、整理档案
3、走访劳模
二、经费预算
1、购买图书：800元
2、制作横幅：700元
小计：1500元`
  const { front, blocks } = readSource(text, testId)
  writeBlocks(doc, front, blocks)
  return doc
}

const raise = replace('1800', '2100')

test.each<[string, Edit]>([
  ['a subtotal', all(replace('700', '1000'), replace('1500', '1800'))],
  ['a cost', replace('700', '1800')],
  ['the budget of another row', replace('900', '1800')],
  ['the owner of another row', replace('陈静', '何建平')],
  ['the owner of the row above', replace('周敏', '何建平')],
  ['the budget of the row above', replace('2600', '1800')],
  ['a new row', addBlock('整理档案', '棋类比赛（负责人：何建平；经费：1800元）')],
  ['a new budget', insertAfter('整理档案', '（经费：1800元）')],
  ['new fields', insertAfter('整理档案', '（负责人：何建平；经费：1800元）')],
])('a deleted row is a conflict of its own when its value turns up as %s', (_, edit) => {
  const base = budgetPlan()
  const { doc, conflicts } = merge(all(deleteBlock('篮球赛'), edit), raise, base)
  expect(conflicts.map(({ patch }) => [patch.from.length, patch.to.length])).toEqual([[0, 1]])
  for (const conflict of conflicts) expect(applyChoice(doc, conflict, 'ours')).toBe('applied')
  expect(outline(doc)).toEqual(outline(edited(base, 2, raise, edit)))
})

test('a subtotal that both sides changed is no conflict beside the deleted row', () => {
  const base = budgetPlan()
  const costs = all(replace('700', '1000'), replace('1500', '1800'))
  const ours = all(raise, deleteBlock('购买图书'), replace('1500', '700'))
  const { doc, conflicts } = merge(all(deleteBlock('篮球赛'), costs), ours, base)
  expect(conflicts.map(({ theirs }) => theirs)).toEqual([''])
  for (const conflict of conflicts.slice(0, 1)) applyChoice(doc, conflict, 'ours')
  expect(outline(doc).slice(0, 5)).toEqual(outline(edited(base, 2, raise)).slice(0, 5))
})

test('a row that is in one conflict with a distant block returns to its own place', () => {
  const base = budgetPlan()
  const theirs = all(deleteBlock('篮球赛'), insertAfter('小计：1500元', '，不含职工篮球赛'))
  const { doc, conflicts } = merge(theirs, raise, base)
  for (const conflict of conflicts) expect(applyChoice(doc, conflict, 'ours')).toBe('applied')
  expect(outline(doc).slice(0, -1)).toEqual(outline(edited(base, 2, raise)).slice(0, -1))
})
