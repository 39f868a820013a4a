/** An item's move and its new date are one suggestion. That must not cost the draft's other edits of the item. */
import { expect, test } from 'vitest'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { divideByRows } from '#shared/writing/merge/divideByRows.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { all, convert, edited, moveBefore, outline, planDoc, replace, setAttribute } from './plan.ts'

test.each([
  ['its alignment', setAttribute('组织春季', 'textAlign', 'center')],
  ['its new type', convert('组织春季', 'paragraph')],
])('an item that is moved and dated keeps %s', (_, edit) => {
  const base = planDoc()
  const draft = edited(
    base,
    2,
    all(moveBefore('组织春季', '举办女职工'), replace('组织春季', '3月8日组织春季'), edit),
  )
  const tree = readTree(base)
  const result = applyChanges(divideByRows(tree.body, readTree(draft).body), tree.body)
  const accepted = fork(3, base)
  if ('body' in result) writeTree(accepted, { ...tree, body: result.body })
  expect(outline(accepted)).toEqual(outline(draft))
})
