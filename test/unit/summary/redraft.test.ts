import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { redraftItems } from '#shared/documents/review/revision.ts'
import type { OutlineChoices } from '#shared/record/summaryAnswers.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { redrafts } from '#shared/year/summary/redraft.ts'
import { draft, type Entry, keyOf, themed } from '../../harness/summary.ts'
import { ReviewedPlan } from '../../harness/wordReview.ts'

const BEFORE: Entry[] = [
  ['教代会', { participants: 58 }],
  ['跳绳', {}],
  ['篮球', {}],
]

/** Drafts, lets the chair edit, and offers what the later reports bring. */
function reopen(later: Entry[], edit: (text: string) => string = (text) => text, outline?: OutlineChoices) {
  const first = draft(BEFORE)
  const doc = new Y.Doc()
  writeBlocks(
    doc,
    first.front,
    first.blocks.map((block) => ({ ...block, marks: [], text: edit(block.text) })),
  )
  const plan = new ReviewedPlan(doc, false)
  const sections = redrafts(
    blocksOfDoc(plan.doc).blocks,
    draft([...BEFORE, ...later], { answers: { outline } }).blocks,
    new Set(first.drafted),
    outline && first.blocks,
  )
  const acceptAll = (): string => {
    for (const { ids, revised } of sections.filter(({ isChanged }) => isChanged))
      for (const event of redraftItems(plan.doc, plan.state, ids, revised).flatMap(({ events }) => events))
        plan.post(event)
    plan.acceptAll()
    return blocksOfDoc(plan.doc)
      .blocks.map(({ text }) => text)
      .join('\n')
  }
  return {
    sections,
    offered: sections.filter(({ news }) => news.length > 0).map(({ heading }) => heading),
    acceptAll,
  }
}

test('a fresh draft has nothing to suggest', () => {
  expect(reopen([]).sections.filter(({ isChanged }) => isChanged)).toEqual([])
})

test('late work is offered for its section, and what the chair wrote or changed is kept', () => {
  const { offered, acceptAll } = reopen(
    [
      ['摄影', {}],
      ['春节', { sentence: '春节前慰问了12户。' }],
    ],
    (text) => text.replace('召开', '隆重召开').replace('篮球赛。', '篮球赛。大家都说好。'),
  )
  expect(offered).toEqual(['月度工作情况'])
  const text = acceptAll()
  expect(text).toContain(
    '\n春节前慰问了12户。隆重召开三届二次教代会，58人参加。此外，完成的工作还有：跳绳比赛、举办摄影展、教职工篮球赛。大家都说好。\n',
  )
})

test('a theme that had no work gets its heading in the plan’s order, and the table follows', () => {
  const { offered, acceptAll } = reopen([['书法', {}]])
  expect(offered).toEqual(['丰富文体生活', '附件'])
  expect(acceptAll()).toMatch(/如下。\n丰富文体生活\n.*书法兴趣小组。\n月度工作情况.*完成1项/su)
})

test('a sentence that the chair deleted is not offered again, but comes back on request', () => {
  const { offered, acceptAll } = reopen([], (text) => text.replace(/^召开.*?。/u, '民主管理有新气象。'))
  expect(offered).toEqual([])
  expect(acceptAll()).toContain('58人参加。民主管理有新气象。')
})

test('a renamed theme keeps its place, and a starred row moves up', () => {
  const outline = {
    themes: [{ id: 'schedule', name: '各项活动' }],
    rows: [{ key: keyOf(themed, '篮球'), starred: true }],
  }
  const text = reopen([], undefined, outline).acceptAll()
  expect(text).toMatch(/如下。\n各项活动\n[^。]*篮球赛。召开/u)
  expect(text).not.toContain('月度工作情况')
})

test('rows that were moved are told once, and their empty theme goes', () => {
  const rows = BEFORE.map(([words]) => ({ key: keyOf(themed, words), theme: 'recreation' }))
  const text = reopen([], undefined, { themes: [{ id: 'recreation' }], rows }).acceptAll()
  expect(text).toMatch(/如下。\n文体活动\n召开[^\n]*篮球赛。\n附件/u)
})
