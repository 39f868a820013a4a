import { expect, test } from 'vitest'
import type * as Y from 'yjs'
import { locateThreads } from '#shared/documents/export/comments.ts'
import { buildReport, marginThreads } from '#shared/documents/export/discussion.ts'
import { unchangedPassages } from '#shared/documents/lastLook/unchangedPassages.ts'
import { EventId, UserId } from '#shared/plan/ids.ts'
import { renderDocument } from '#shared/reading/paper/render.ts'
import type { Thread } from '#shared/record/threads.ts'
import { Anchor } from '#shared/text/anchorSchema.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { anchorOnMonth, monthWith } from '#shared/text/monthSections.ts'
import { importDoc } from '../../harness/exporting.ts'
import type { Edit } from '../../harness/merge/editor.ts'
import { addBlock, all, deleteBlock, edited, moveBefore, planDoc, replace, toMonth } from '../merge/plan.ts'
import { placeOf } from './text.ts'

const author = UserId.parse('u'.repeat(22))
const byline = () => ({ author: '李老师', date: new Date(0) })

const idOf = (doc: Y.Doc, words: string): string | undefined =>
  blocksOfDoc(doc).blocks.find(({ text }) => text.startsWith(words))?.id

/** A comment on the month that has this item, as the server stores it. */
function commentOnMonth(doc: Y.Doc, item: string): Thread & { anchor: Anchor } {
  const month = monthWith(doc, idOf(doc, item))
  if (month === undefined) throw new Error(`${item} is in no month`)
  const anchor = Anchor.parse(anchorOnMonth(month))
  return {
    id: EventId.parse('t'.repeat(22)),
    author,
    at: 0,
    text: '太满',
    anchor,
    replies: [],
    resolved: false,
  }
}

/** The first characters of the first and the last item that a comment covers. */
function covered(doc: Y.Doc, thread: Thread): string[] {
  const range = locateThreads(doc, [thread], byline)[0]?.range
  const { blocks } = blocksOfDoc(doc)
  return range
    ? [range.from, range.to].map(({ block }) => blocks.find(({ id }) => id === block)?.text.slice(0, 4) ?? '')
    : []
}

test.each<[string, Edit, string[]]>([
  ['its first item is reworded', replace('举办女', '开办女'), ['开办女职', '走访困难']],
  ['its first item is deleted', deleteBlock('举办女'), ['走访困难', '走访困难']],
  ['its first item moves to another month', toMonth('举办女', 4), ['走访困难', '走访困难']],
  ['its items change places', moveBefore('走访困难', '举办女'), ['走访困难', '举办女职']],
  [
    'all its items are replaced',
    all(addBlock('走访困难', '植树活动'), deleteBlock('举办女'), deleteBlock('走访困难')),
    ['植树活动', '植树活动'],
  ],
  ['its heading is retyped', all(toMonth('举办女', 2), toMonth('走访困难', 2)), ['举办女职', '走访困难']],
  ['the month is emptied', all(toMonth('举办女', 4), deleteBlock('走访困难')), []],
])('[J7] a comment on a month stays with that month, or has no place, when %s', (_, edit, items) => {
  const doc = planDoc()
  expect(covered(edited(doc, 2, edit), commentOnMonth(doc, '走访困难'))).toEqual(items)
})

test('of two headings for one month, a comment keeps its own', () => {
  const doc = importDoc(
    '工会2027年计划\n一、校本部\n三月份：\n1、春季植树\n2、健康讲座\n二、分校\n三月份：\n1、教工棋赛\n2、走访慰问',
  )
  const thread = commentOnMonth(doc, '教工棋赛')
  expect(covered(edited(doc, 2, deleteBlock('教工棋赛')), thread)).toEqual(['走访慰问', '走访慰问'])
})

test('the report and a Word file’s margin name the month, also once it is gone', () => {
  const doc = planDoc()
  const discussion = { threads: [commentOnMonth(doc, '举办女')], byline }
  const passage = (text: Y.Doc): unknown => buildReport(text, renderDocument(text), discussion).rows[0]?.[1]
  expect(passage(doc)).toBe('三、月度安排\n“三月份”')
  expect(marginThreads(doc, discussion, 'zh-Hans')[0]?.comments[0]?.text).toBe('三月份\n太满')
  const emptied = edited(doc, 2, deleteBlock('举办女'), deleteBlock('走访困难'))
  expect(passage(emptied)).toBe('“三月份”')
  expect(marginThreads(emptied, discussion, 'zh-Hans')).toMatchObject([{ range: null, quote: '三月份' }])
})

test('a comment on the month that opens a text is not about the whole text', () => {
  const doc = importDoc('March:\n1. Quiz night\n2. Plant sale\nMay:\n1. Summer fair\n2. Sports day')
  const { entries } = buildReport(doc, renderDocument(doc), {
    threads: [commentOnMonth(doc, 'Quiz')],
    byline,
  })
  expect(entries).toMatchObject([{ section: '', quote: 'March' }])
})

test('an accepted comment on a month is listed in the last look until any of its items changes', () => {
  const doc = planDoc()
  const thread = commentOnMonth(doc, '举办女')
  const answers = new Map([[thread.id, { decision: 'accepted', text: '', author, at: 0 } as const]])
  const listed = (edit: Edit): unknown => unchangedPassages(edited(doc, 2, edit), [thread], answers)
  expect(listed(replace('健步走', '登山'))).toMatchObject([{ scope: 'section', quote: '三月份' }])
  expect(listed(replace('困难', '退休'))).toEqual([])
})

test('code that does not know months shows the comment at the first item, with the month as its quote', () => {
  const doc = planDoc()
  const anchor = Anchor.omit({ month: true }).parse(commentOnMonth(doc, '走访困难').anchor)
  expect(anchor.quote).toBe('三月份')
  expect(placeOf(doc, anchor)).toMatchObject({ kind: 'section', block: idOf(doc, '举办女') })
})
