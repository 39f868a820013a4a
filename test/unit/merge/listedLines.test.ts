/** New lines in a merge. A line that is put into a list is one too, because it gets its list item's id. */
import { expect, test } from 'vitest'
import { at, type Node, textOf, withoutSource } from '#shared/text/merge/node.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { mergePlans } from '#shared/writing/merge/mergePlans.ts'
import { revert } from '#shared/writing/merge/revert.ts'
import { shared } from './apart.ts'

const base = readTree(
  shared('## 一、工作目标\n发展会员30人。\n举办讲座4场。\n慰问职工20人。\n征集提案15件。').doc,
)
const lineWith = (words: string): Node =>
  at(
    base.body.filter((node) => textOf(node).includes(words)),
    0,
  )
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
  const { body } = readTree(shared('组织培训2期。').doc)
  const added = { ...withoutSource(at(body, body.length - 1)), attrs: { id: 'added' } }
  const before = (node: Node): Tree =>
    withBody(base.body.filter((one) => one !== node).flatMap((one) => (one === first ? [node, one] : one)))
  const [adding, moving] = [before(added), before(last)]
  for (const { tree, conflicts } of [mergePlans(base, adding, moving), mergePlans(base, moving, adding)]) {
    const lines = tree.body.slice(-5).map(textOf)
    expect(conflicts).toEqual([])
    expect(lines.slice(0, 2).toSorted()).toEqual(['征集提案15件。', '组织培训2期。'])
    expect(lines.slice(2)).toEqual(['发展会员30人。', '举办讲座4场。', '慰问职工20人。'])
  }
})
