/** A change whose own blocks merge cleanly, after a colleague has taken their text somewhere else. */
import { expect, test } from 'vitest'
import { writeChanges } from '../../harness/merge/replicas.ts'
import { changesBetween } from '#shared/text/merge/applying/divide.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import {
  addBlock,
  all,
  convert,
  cutAndPaste,
  deleteBlock,
  edited,
  enterBefore,
  joinUp,
  moveBefore,
  outline,
  planDoc,
  replace,
  toMonth,
} from './plan.ts'

/** Applies `change`, `times` over, to the text that a colleague has edited. */
function apply(
  change: Edit,
  colleague: Edit,
  times = 1,
): { outcome: string; before: string[]; after: string[] } {
  const base = planDoc()
  const changes = changesBetween(readTree(base).body, readTree(edited(base, 2, change)).body)
  const doc = edited(base, 3, colleague)
  for (let time = 1; time < times; time++) writeChanges(doc, changes)
  const before = outline(doc)
  return { outcome: writeChanges(doc, changes).outcome, before, after: outline(doc) }
}

const SENTENCE = '依靠基层力量办好实事。'
const paste = cutAndPaste(SENTENCE, '走访困难职工。')
const moveAway = moveBefore('加强队伍', '新建')

test.each<[string, Edit, Edit]>([
  ['an edit of words that were pasted into another block', replace('基层', '群众'), paste],
  ['a deletion within words that were pasted', replace('基层', ''), paste],
  ['a deletion of just the words that were pasted', replace(SENTENCE, ''), paste],
  ['a deletion of a block from which words were pasted', deleteBlock('坚持服务'), paste],
  ['a join with a block that was moved to another section', joinUp('加强队伍'), moveAway],
  [
    'a paste from a block that was moved to another section',
    cutAndPaste('加强队伍建设', '坚持服务职工。'),
    moveAway,
  ],
  ['a move of a block that was moved to another section', moveBefore('加强队伍', '坚持服务'), moveAway],
  ['a move of a block that has become a heading', moveAway, convert('加强队伍', 'heading')],
])('%s is refused', (_, change, colleague) => {
  const { outcome, before, after } = apply(change, colleague)
  expect(outcome).toBe('changed')
  expect(after).toEqual(before)
})

test.each<[string, Edit, Edit]>([
  ['an edit beside words that were pasted elsewhere', replace('服务', '关爱'), paste],
  ['an edit of a block that was moved to another section', replace('队伍', '阵地'), moveAway],
  ['a deletion of words that a colleague has quoted', replace(SENTENCE, ''), addBlock('走访', SENTENCE)],
  ['a deletion of a heading’s word after a split', replace('要求', ''), enterBefore('要求')],
])('%s applies', (_, change, colleague) => {
  const { outcome, before, after } = apply(change, colleague)
  expect(outcome).toBe('applied')
  expect(after).not.toEqual(before)
  expect(after.join().split(SENTENCE)).toHaveLength(2)
})

test('an item that is moved within its month keeps it when the other item leaves', () => {
  const { after } = apply(moveBefore('走访', '女职工讲座'), toMonth('女职工讲座', 6))
  expect(after.find((line) => line.includes('走访'))).not.toContain('6')
})

test.each<[string, Edit, Edit]>([
  ['a move of a block that was split', moveBefore('坚持服务', '新建'), enterBefore('依靠')],
  [
    'a split around a new block',
    all(enterBefore('依靠'), addBlock('坚持服务', '新的一段。')),
    replace('3000', '5000'),
  ],
])('%s changes nothing the second time', (_, change, colleague) => {
  const { before, after } = apply(change, colleague, 2)
  expect(after).toEqual(before)
})
