/** The same wanted text from each source, accepted after the chair has edited the plan. */
import { describe, expect, test } from 'vitest'
import { suggestedText } from '#shared/record/threads.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import { createNode, type Node, ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import type * as Y from 'yjs'
import { planDoc } from '../../fixtures/review/plan.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { SOURCES } from '../../harness/suggesting.ts'
import type { ReviewedPlan } from '../../harness/wordReview.ts'

const PLAN = `# 工会工作计划
## 一、职工关爱
开展教职工生日慰问活动

办好职工书屋。

## 二、制度建设
1、修订工会章程。

2、完善经费制度。

3、落实提案制度。

4、健全走访制度。

5、建立会员档案。

## 三、月程安排
三月份：
1、召开教代会
2、举办棋赛，经费3000元
3、开展教职工生日慰问活动
四月份：
1、组织春游
2、评选先进
六月份：
1、清点图书
2、期末总结

## 四、经费预算
| 项目 | 金额 |
|---|---|
| 慰问品 | 8000元 |
| 旧器材维修 | 600元 |
| 健康讲座 | 1500元 |`

type Edit = (body: readonly Node[]) => readonly Node[]

const indexOf = (body: readonly Node[], words: string): number =>
  body.findLastIndex((node) => ownText(node).includes(words))
const block = (type: string, text: string, attrs = {}): Node =>
  nodeWithText(createNode(type, { id: `new${text.codePointAt(2)}`, ...attrs }), text)
const reword =
  (from: string, to: string): Edit =>
  (body) =>
    body.map((node, index) =>
      index === indexOf(body, from) ? nodeWithText(node, ownText(node).replace(from, to)) : node,
    )
const add =
  (above: string, ...nodes: Node[]): Edit =>
  (body) =>
    body.toSpliced(indexOf(body, above) + 1, 0, ...nodes)
const remove =
  (words: string): Edit =>
  (body) =>
    body.toSpliced(indexOf(body, words), 1)

function edit(doc: Y.Doc, ...edits: Edit[]): Y.Doc {
  const tree = readTree(doc)
  writeTree(doc, { ...tree, body: edits.reduce((body, one) => one(body), tree.body) })
  return doc
}

describe.each(Object.entries(SOURCES))('from %s', (_, source) => {
  async function suggest(...edits: Edit[]): Promise<ReviewedPlan> {
    const doc = planDoc(PLAN)
    return source(doc, edit(fork(7, doc), ...edits))
  }

  test('a deleted item’s wording is not written to its look-alike', async () => {
    const plan = await suggest(reword('生日', '退休'))
    edit(plan.doc, remove('生日'))
    const before = plan.text
    expect(plan.acceptAll()).toEqual(['missing'])
    expect(plan.text).toBe(before)
  })

  test('deleting the first of two equal lines is one suggestion, on that line', async () => {
    const plan = await suggest((body) => body.toSpliced(2, 1))
    expect(plan.acceptAll()).toEqual(['applied'])
    expect(plan.text).toMatch(/职工关爱\n办好.*3、开展教职工生日/su)
  })

  test('a move is one suggestion, and takes a later figure along', async () => {
    const plan = await suggest((body) => {
      const item = body[indexOf(body, '棋赛')] ?? createNode('')
      return add('春游', { ...item, attrs: { ...item.attrs, months: '4' } })(remove('棋赛')(body))
    })
    expect(plan.suggestions.map(suggestedText)).toMatchObject([
      { after: '举办棋赛，经费3000元', movesBelow: '组织春游' },
    ])
    plan.type('3000', '5000')
    expect(plan.acceptAll()).toEqual(['applied'])
    expect(plan.text).toMatch(/教代会\n2、开展.*春游\n2、举办棋赛，经费5000元\n3、评选/su)
    expect(plan.text).not.toContain('3000')
  })

  test('a new section leaves the chair’s paragraph in the section above', async () => {
    const plan = await suggest(
      add('书屋', block('heading', '组织保障'), block('paragraph', '专人负责，按月检查。')),
    )
    edit(plan.doc, add('书屋', block('paragraph', '增设母婴室。')))
    expect(plan.acceptAll()).toEqual(['applied'])
    expect(plan.text).toContain('书屋。\n增设母婴室。\n二、组织保障\n专人负责，按月检查。\n三、制度建设')
  })

  test('a new April item follows April to May', async () => {
    const plan = await suggest(add('春游', block('monthlyItem', '女职工体检', { months: '4' })))
    edit(plan.doc, (body) =>
      body.map((node) =>
        node.attrs['months'] === '4' ? { ...node, attrs: { id: node.attrs['id'], months: '5' } } : node,
      ),
    )
    expect(plan.acceptAll()).toEqual(['applied'])
    expect(plan.text).toMatch(/五月份：\n1、组织春游\n2、女职工体检\n3、评选先进\n六月份/u)
  })

  test('a corrected word and a new item below it are two suggestions', async () => {
    const plan = await suggest(
      reword('春游', '秋游'),
      add('秋游', block('monthlyItem', '女职工体检', { months: '4' })),
    )
    expect(plan.suggestions.map(suggestedText)).toEqual([
      { before: '组织春游', after: '组织秋游' },
      { before: '', after: '女职工体检' },
    ])
  })

  test('a month’s only item gets no typed number when a second one is added', async () => {
    const doc = edit(planDoc(PLAN), remove('期末'))
    const added = add('清点', block('monthlyItem', '走访劳模', { months: '6' }))
    const plan = await source(doc, edit(fork(7, doc), added))
    expect(plan.suggestions.map(suggestedText)).toEqual([{ before: '', after: '走访劳模' }])
  })

  test('an edited cell and another row that is deleted are two suggestions', async () => {
    const plan = await suggest(
      (body) =>
        body.map((node) =>
          node.type === 'table' ? { ...node, children: node.children.toSpliced(2, 1) } : node,
        ),
      (body) => JSON.parse(JSON.stringify(body).replace('8000元', '9000元')) as Node[],
    )
    expect(plan.suggestions).toHaveLength(2)
    plan.acceptAll(plan.suggestions.filter(({ patch }) => patch))
    expect(plan.text).toMatch(/8000元\n健康讲座/u)
    plan.acceptAll()
    expect(plan.text).toMatch(/9000元\n健康讲座/u)
  })

  test('typed numbers count from 1, whichever suggestion is accepted first', async () => {
    const plan = await suggest(
      reword('5、建立', '6、更新'),
      reword('4、', '5、'),
      reword('3、落实', '4、落实'),
      add('经费制度', block('paragraph', '3、公开校务信息。')),
    )
    expect(plan.suggestions).toHaveLength(2)
    plan.acceptAll(plan.suggestions.slice(1))
    expect(plan.text).toContain('4、健全走访制度。\n5、更新会员档案。')
    plan.acceptAll(plan.suggestions.slice(0, 1))
    expect(plan.text).toContain('3、公开校务信息。\n4、落实提案制度。\n5、健全走访制度。\n6、更新会员档案。')
  })

  test('a new list item and a join of two others give the same numbers in either order', async () => {
    const edits = [
      reword('落实提案制度。', '落实提案制度。5、健全走访制度。'),
      remove('4、健全'),
      reword('3、落实', '4、落实'),
      add('经费制度', block('paragraph', '3、公开校务信息。')),
    ]
    const [plan, other] = [await suggest(...edits), await suggest(...edits)]
    plan.acceptAll()
    other.acceptAll(other.suggestions.toReversed())
    expect(plan.text).toContain('3、公开校务信息。\n4、落实提案制度。5、健全走访制度。\n5、建立')
    expect(other.text).toBe(plan.text)
  })
})

test('a new block of an earlier release is shown first if the block above it is gone', () => {
  const doc = planDoc(PLAN)
  const after = readTree(doc)
    .body.slice(0, 4)
    .map(({ attrs }) => String(attrs['id']))
    .reverse()
  const to = [block('paragraph', '增设母婴室。')]
  const stored = { anchor: null, patch: { version: 1 as const, cell: null, after, move: [], from: [], to } }
  const result = applySuggestion(edit(doc, remove('书屋')), stored)
  expect(result).toEqual({
    outcome: 'uncertain',
    before: '',
    after: '增设母婴室。',
    place: ['职工关爱', '开展教职工生日慰问活动'],
  })
  expect(indexOf(readTree(doc).body, '母婴室')).toBe(-1)
  if (result.outcome === 'uncertain') applySuggestion(doc, stored, result)
  expect(indexOf(readTree(doc).body, '母婴室')).toBe(3)
})
