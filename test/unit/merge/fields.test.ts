import { expect, test } from 'vitest'
import { mergeTrees } from '#shared/text/merge/merging/merge.ts'
import type { Tree } from '#shared/text/merge/tree.ts'

const treeOf = (text: string): Tree => ({
  front: {},
  body: [{ type: 'paragraph', attrs: { id: 'block-1' }, runs: [{ text, marks: '' }], children: [] }],
})

function merged(theirs: string, ours: string) {
  const [base, ...sides] = ['', theirs, ours].map((tail) => treeOf(`5月组织体检，参检率达到95%${tail}。`))
  const { tree, conflicts } = mergeTrees(base as Tree, ...(sides as [Tree, Tree]))
  return { text: tree.body[0]?.runs.map(({ text }) => text).join(''), conflicts: conflicts.length }
}

test('a goal’s budget and that of the task in the same words are two fields', () => {
  const { text, conflicts } = merged('（本目标经费：300元）', '（本事项经费：700元）')
  expect([text, conflicts]).toEqual([
    '5月组织体检，参检率达到95%（本事项经费：700元；本目标经费：300元）。',
    0,
  ])
})

test('two budgets of one goal are a conflict', () => {
  expect(merged('（本目标经费：300元）', '（本目标经费：700元）').conflicts).toBe(1)
})
