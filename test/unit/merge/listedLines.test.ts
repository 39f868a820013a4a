/** A line that is put into a list with the toolbar gets a second id, its list item's. */
import { expect, test } from 'vitest'
import { type Node, textOf } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { revert } from '#shared/writing/merge/revert.ts'
import { shared } from './apart.ts'

const base = readTree(
  shared('## 一、工作目标\n发展会员30人。\n举办讲座4场。\n慰问职工20人。\n征集提案15件。').doc,
)
const lineWith = (words: string): Node => base.body.find((node) => textOf(node).includes(words))!
const list = JSON.stringify([{ type: 'bulletList', attrs: {} }])
const listed = (node: Node): Node => ({ ...node, attrs: { ...node.attrs, list, listItem: 'item' } })
const withBody = (body: Tree['body']): Tree => ({ ...base, body })

test('taking back a list item brings its paragraph back, and the other way round', () => {
  const line = lineWith('讲座')
  const body = base.body.map((node) => (node === line ? listed(node) : node))
  expect(revert(body, base.body, new Set(['item']))).toEqual(base.body)
  expect(revert(base.body, body, new Set(['item']))).toEqual(body)
})

test('a new line and a line that was moved to the same place both stay, without a question', () => {
  const [first, last] = [lineWith('会员'), lineWith('提案')]
  const added = readTree(shared('组织培训2期。').doc).body.at(-1)
  const before = (node: Node): Tree =>
    withBody(base.body.filter((one) => one !== node).flatMap((one) => (one === first ? [node, one] : one)))
  const sides = [before({ ...added!, attrs: { id: 'added' }, source: undefined }), before(last)]
  for (const [ours, theirs] of [sides, sides.toReversed()]) {
    const { tree, conflicts } = mergePlans(base, ours!, theirs!)
    const lines = tree.body.slice(-5).map(textOf)
    expect(conflicts).toEqual([])
    expect(lines.slice(0, 2).toSorted()).toEqual(['征集提案15件。', '组织培训2期。'])
    expect(lines.slice(2)).toEqual(['发展会员30人。', '举办讲座4场。', '慰问职工20人。'])
  }
})
