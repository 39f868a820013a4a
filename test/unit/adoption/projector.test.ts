import { expect, test } from 'vitest'
import { meetingSectionsOf, splitSections } from '../../../client/features/meeting/sections.ts'
import { randomId } from '../../../server/store/secrets.ts'
import { locateThreads } from '#shared/documents/export/comments.ts'
import { blocksToHtml } from '#shared/documents/export/html.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import type { Thread } from '#shared/record/threads.ts'
import { anchorOn } from '#shared/text/anchors.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { importDoc } from '../../harness/exporting.ts'

const doc = importDoc(
  '青杨路小学工会2026年工作计划\n一、工作目标\n1、新建兴趣小组6个。\n2、走访教职工20户。\n二、经费\n| 项目 | 金额 |\n| --- | --- |\n| 合计 | 45000元 |',
)

/** A comment from the first words to the last. */
function comment(first: string, last: string, suggestion?: string): Thread {
  const source = passagesOfDoc(doc)
  const spot = (words: string, shift: number) => {
    const passage = source.passages.findIndex(({ text }) => text.includes(words))
    return { passage, offset: (source.passages[passage]?.text.indexOf(words) ?? 0) + shift }
  }
  const anchor = anchorOn(source, { from: spot(first, 0), to: spot(last, last.length) })
  const remark = { id: EventId.parse(randomId()), author: UserId.parse(randomId()), at: 1, text: '请核对' }
  return { ...remark, anchor, replies: [], resolved: false, ...(suggestion !== undefined && { suggestion }) }
}

function shown(...threads: Thread[]) {
  const places = locateThreads(doc, threads, () => ({ author: '', date: new Date(0) }))
  const open = threads.map((thread, index) => ({ thread, range: places[index]?.range ?? null }))
  return meetingSectionsOf(renderDocument(doc).blocks, open).map(({ blocks, threads }) => ({
    html: blocksToHtml(blocks),
    threads,
  }))
}

test('sections begin at the main headings, or else at the months, and leave nothing out', () => {
  const { blocks } = renderDocument(doc)
  expect(splitSections(blocks)).toHaveLength(3)
  expect(splitSections(blocks).flat()).toEqual(blocks)
  const months = renderDocument(
    importDoc('2026年工作计划\n九月份：\n庆祝教师节\n十月份：\n教工书画展'),
  ).blocks
  expect(splitSections(months).map(([first]) => first?.type)).toEqual([
    'heading',
    'monthHeading',
    'monthHeading',
  ])
  expect(meetingSectionsOf([], [])).toEqual([{ blocks: [], threads: [] }])
})

test('a suggestion is drawn on its own words, also in a cell, and stays text', () => {
  const thread = comment('45000', '45000', '<b>')
  const [, goals, funds] = shown(thread)
  expect(goals?.html).not.toContain('<mark>')
  expect(funds?.html).toContain(
    '<s><mark>45000</mark></s><s><mark>元</mark></s><u><mark>&lt;b&gt;元</mark></u>',
  )
  expect(funds?.threads).toEqual([thread])
})

test('a comment across paragraphs marks both, and of two overlapping suggestions the older is drawn', () => {
  const html = shown(comment('6个', '走访'))[1]?.html
  expect(html).toContain('小组<mark>6个。</mark>')
  expect(html).toContain('<mark>走访</mark>教职工')
  const rivals = shown(comment('20户', '20户', '30户'), comment('20户', '20户', '40户'))[1]
  expect(rivals?.html).toContain('<s><mark>20户</mark></s><u><mark>30户</mark></u>')
  expect(rivals?.html).not.toContain('40')
  expect(rivals?.threads).toHaveLength(2)
})

test('a comment whose words are gone is decided with the last section', () => {
  const thread = { ...comment('走访', '走访'), anchor: null }
  expect(shown(thread).map(({ threads }) => threads)).toEqual([[], [], [thread]])
})
