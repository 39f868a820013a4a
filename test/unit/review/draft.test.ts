import { describe, expect, test } from 'vitest'
import { CurrentText } from '#shared/documents/review/currentText.ts'
import { hasChanges } from '#shared/documents/review/draft.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { redlineMarks } from '#shared/documents/review/redlineMarks.ts'
import { suggestedText } from '#shared/record/threads.ts'
import type { Patch } from '#shared/text/merge/merging/conflict.ts'
import { createNode, type Node, ownText } from '#shared/text/merge/node.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { QUESTION } from '../../fixtures/review/plan.ts'
import { importDoc } from '../../harness/exporting.ts'
import { SuggestedPlan } from '../../harness/suggesting.ts'
import { ReviewedPlan } from '../../harness/wordReview.ts'

const SOURCE = `# 工会工作计划
## 一、职工关爱
走访困难职工12户，做好记录，年底汇总。

办好职工书屋。方便大家借阅。

| 项目 | 经费 |
|---|---|
| 文体活动 | 8000 |
| 培训 | 3000 |

## 二、月程安排
三月份：
1、组织植树
2、召开教代会
四月份：
1、举办比赛
2、慰问劳模`

const paragraph = (text: string): Node =>
  nodeWithText(createNode('paragraph', { id: `new${text.length}` }), text)
const BOLD = '{"bold":{}}'
const IMAGE = createNode('image', { id: 'photo', file: 'a'.repeat(64), width: 4, height: 3 })

function setUp() {
  const plan = new SuggestedPlan(importDoc(SOURCE))
  /** Replaces the draft's block that has these words. */
  const change = (words: string, into: (node: Node) => Node[]): void => {
    const tree = readTree(plan.draft.doc)
    const body = tree.body.flatMap((node) => (ownText(node).includes(words) ? into(node) : node))
    writeTree(plan.draft.doc, { ...tree, body })
  }
  const changes = () => plan.threads.map((thread) => Object.values(suggestedText(thread) ?? {}))
  return { plan, copy: new ReviewedPlan(plan.draft.doc, false), change, changes }
}

test('each changed clause and cell is a suggestion of its own, and any one can be accepted alone', () => {
  const { plan, copy, changes } = setUp()
  copy.type('12户', '20户')
  copy.type('年底', '年中')
  copy.type('8000', '9000')
  plan.submit()
  expect(changes()).toEqual([
    ['走访困难职工12户，', '走访困难职工20户，'],
    ['年底汇总。', '年中汇总。'],
    ['8000', '9000'],
  ])
  plan.acceptAll(plan.threads.slice(1, 2))
  expect(plan.text).toMatch(/12户，做好记录，年中汇总[^]*8000/u)
})

test('a split paragraph is one suggestion, and keeps the format of its words', () => {
  const { plan, change, changes } = setUp()
  const tree = readTree(plan.doc)
  change('书屋', (node) => [nodeWithText(node, '办好职工书屋。'), paragraph('方便大家借阅。')])
  const runs = [{ text: '办好职工书屋。方便大家借阅。', marks: BOLD }]
  const body = tree.body.map((node) => (ownText(node).includes('书屋') ? { ...node, runs } : node))
  writeTree(plan.doc, { ...tree, body })
  plan.submit()
  expect(changes()).toEqual([['办好职工书屋。方便大家借阅。', '办好职工书屋。\n方便大家借阅。']])
  plan.acceptAll()
  expect(readTree(plan.doc).body.flatMap((node) => node.runs)).toContainEqual({
    text: '方便大家借阅。',
    marks: BOLD,
  })
})

test('an item moved into the next month arrives there, although the words keep their order', () => {
  const { plan, change } = setUp()
  change('教代会', (node) => [{ ...node, attrs: { ...node.attrs, months: '4' } }])
  expect(hasChanges(plan.draft)).toBe(true)
  plan.submit()
  plan.acceptAll()
  expect(plan.text).toMatch(/植树\s*四月份：\s*1、召开教代会\s*2、举办比赛/u)
})

test('words that a colleague changed too are suggested against the current ones, and marked', () => {
  const { plan, copy, changes } = setUp()
  copy.type('8000', '9000')
  copy.type('植树', '春游')
  plan.type('8000', '10000')
  plan.submit()
  expect(changes()[0]).toEqual(['10000', '9000'])
  expect(plan.threads.map(({ fromDraft }) => fromDraft)).toEqual([{ contested: true }, {}])
})

test('formats, blank lines and new images make no suggestion, and submitting twice makes none twice', () => {
  const { plan, copy, change, changes } = setUp()
  change('书屋', (node) => [{ ...node, runs: [{ text: ownText(node), marks: BOLD }] }, paragraph('')])
  expect(hasChanges(plan.draft)).toBe(false)
  change('走访', (node) => [IMAGE, node])
  copy.type('植树', '春游')
  plan.submit()
  plan.submit()
  expect(changes()).toEqual([['组织植树', '组织春游']])
})

describe('a delegate’s patch may hold only what its redline shows', () => {
  const line = paragraph('新的一段')
  const post = (more: Partial<Patch>, fromDraft: object | null = {}): void => {
    const { plan } = setUp()
    const patch: Patch = { version: 1, cell: null, after: [], move: [], from: [], to: [line], ...more }
    const anchor = new CurrentText(plan.doc).anchorNear(0)
    const body = { kind: 'comment', text: '', anchor, patch, ...(fromDraft && { fromDraft }) } as const
    plan.post({ id: QUESTION.id, body }, 'delegate')
  }
  test('words, if they come from a draft', () => {
    expect(() => post({})).not.toThrow()
    expect(() => post({}, null)).toThrow('not-allowed')
  })
  test.each<[string, Partial<Patch>]>([
    ['a move', { move: ['block'] }],
    ['a move of a block that it does not show', { places: [{ blocks: ['block'], above: [], below: [] }] }],
    ['a link', { to: [{ ...line, runs: [{ text: '详情', marks: '{"link":{"href":"/x"}}' }] }] }],
    ['a correction', { to: [{ ...line, type: 'goal', attrs: { fixOwners: '{"owners":["王强"]}' } }] }],
    ['words in a number', { to: [{ ...line, type: 'goal', attrs: { number: '取消全部经费' } }] }],
    ['an image', { to: [IMAGE] }],
    ['an unknown node', { to: [{ ...line, type: 'constructor' }] }],
    ['a format that it removes', { from: [{ ...line, runs: [{ text: '新的一段', marks: BOLD }] }] }],
  ])('not %s', (_, patch) => expect(() => post(patch)).toThrow('not-allowed'))
})

test.each([
  ['a word', ['甲乙丙丁。'], ['甲戊丙丁。'], ['removed 0:1 乙', 'added 0:1 戊']],
  ['a split', ['走访职工，做好记录。'], ['走访职工，', '做好新记录。'], ['added 1:2 新']],
  ['a join', ['走访职工，', '做好记录。'], ['走访职工，做好记录。'], ['removed 0:5 ¶']],
  ['a new line', ['走访职工。'], ['走访职工。', '办好书屋。'], ['added 1:0 办好书屋。']],
  ['a deleted line', ['走访职工。', '办好书屋。'], ['办好书屋。'], ['removedLines 0:0 走访职工。']],
])('the author’s redline of %s marks only what changed', (_, before, after, expected) => {
  const marks = redlineMarks(before, after)
  expect(marks.map(({ kind, line, offset, text }) => `${kind} ${line}:${offset} ${text}`)).toEqual(expected)
})
