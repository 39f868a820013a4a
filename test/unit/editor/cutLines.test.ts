import type { Slice } from '@tiptap/pm/model'
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { writeIcs } from '#shared/documents/export/calendar/ics.ts'
import { planRange } from '#shared/plan/calendar/spans.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { BODY } from '#shared/text/schema.ts'
import { mergeBacklog } from '../../../client/sync/merge/backlog.ts'
import { cell, docOfNodes, item, node, paragraph, row } from '../../fixtures/formattedPlan.ts'
import { answerSum, apart, retype, roleOf, textOf } from '../../harness/answers.ts'
import { commentedWords, commentOn } from '../../harness/commentsOn.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { fork } from '../../harness/merge/replicas.ts'

const PLAN = [
  '2027年工会工作计划',
  '一、月程安排',
  '三月份：',
  '1、组织登山，经费500元。',
  '2、3月中旬举办棋赛。',
  '3、走访老职工。',
  '五月份：',
  '1、检查食堂。',
  '2、慰问一线。',
  '二、其他',
  '场地费：210元',
  '把阅览室收拾出来。',
  '请大家踊跃参加。',
  '感谢大家。',
].join('\n')

/** How much is selected besides the words: nothing, the line end after them, or the one before. */
type Extent = 'words' | 'after' | 'before'

function cut(page: HeadlessEditor, extent: Extent, first: string, last = first): Slice {
  const [start, end] = [first, last].map((words) => {
    page.selectAfter(words)
    return page.editor.state.selection.$from
  })
  page.editor.commands.setTextSelection({
    from: (start?.start() ?? 0) - (extent === 'before' ? 2 : 0),
    to: (end?.end() ?? 0) + (extent === 'after' ? 2 : 0),
  })
  const slice = page.cut()
  page.leave()
  return slice
}

function pasteBelow(page: HeadlessEditor, words: string, pasted: Slice | string): void {
  page.selectAfter(words)
  page.press('Enter')
  page.paste(pasted)
  page.leave()
}

const idsOf = ({ doc }: HeadlessEditor, words: string): string[] =>
  blocksOfDoc(doc).blocks.flatMap(({ id, text }) => (text.includes(words) ? id : []))

const WORDS = ['登山', '棋赛', '走访', '食堂', '慰问', '场地费', '阅览室', '踊跃', '感谢']

/** The ids of each line. It also checks that no block is there twice. */
function allIds(page: HeadlessEditor): string[][] {
  const ids = idsOf(page, '')
  expect(new Set(ids).size).toBe(ids.length)
  return WORDS.map((words) => idsOf(page, words))
}

const elementWith = ({ doc }: HeadlessEditor, words: string): unknown =>
  doc
    .getXmlFragment(BODY)
    .toArray()
    .find((element) => element.toJSON().includes(words))

describe.each<Extent>(['words', 'after', 'before'])('[T4] lines that are cut with %s', (extent) => {
  test.each([
    ['举办棋赛', '举办棋赛', '慰问一线。', '走访 食堂 慰问'],
    ['举办棋赛', '走访', '检查食堂。', '登山 食堂 慰问'],
    ['阅览室', '阅览室', '感谢大家。', '场地费 踊跃 感谢'],
    ['阅览室', '踊跃', '走访老职工。', '食堂 慰问 场地费'],
  ])('from %s to %s keep their ids below %s, through undo and redo', (first, last, above, others) => {
    const page = new HeadlessEditor(PLAN)
    const [ids, lines] = [allIds(page), page.lines()]
    const slice = cut(page, extent, first, last)
    // A colleague's concurrent edit stays with its element, so no line may be written into another's.
    const elements = () => others.split(' ').map((words) => elementWith(page, words))
    const before = elements()
    pasteBelow(page, above, slice)
    expect(allIds(page)).toEqual(ids)
    expect(elements().map((one, at) => one === before[at])).toEqual([true, true, true])
    while (page.editor.can().undo()) page.editor.commands.undo()
    expect([page.lines(), allIds(page)]).toEqual([lines, ids])
    while (page.editor.can().redo()) page.editor.commands.redo()
    expect(allIds(page)).toEqual(ids)
  })

  test.each([
    ['举办棋赛', '检查食堂'],
    ['阅览室', '感谢大家'],
  ])('%s is found again at the start of %s, unless it becomes part of that line', (words, host) => {
    const page = new HeadlessEditor(PLAN)
    const [own, other] = [idsOf(page, words), idsOf(page, host)]
    const slice = cut(page, extent, words)
    page.selectAfter('', host)
    page.editor.commands.setTextSelection(page.editor.state.selection.from)
    page.paste(slice)
    const isJoined = page.lines().some((line) => line.includes(words) && line.includes(host))
    expect([idsOf(page, words), idsOf(page, host)]).toEqual([isJoined ? other : own, other])
  })

  test('keep them where they were, and as plain text', () => {
    const page = new HeadlessEditor(PLAN)
    const ids = allIds(page)
    page.paste(cut(page, extent, '举办棋赛', '走访'))
    expect(allIds(page)).toEqual(ids)
    cut(page, extent, '阅览室', '踊跃')
    pasteBelow(page, '感谢大家。', '把阅览室收拾出来。\n请大家踊跃参加。')
    expect(allIds(page)).toEqual(ids)
  })

  test('give new ids to a second paste, also of a line that was reworded since', () => {
    const page = new HeadlessEditor(PLAN)
    const own = idsOf(page, '走访')
    const slice = cut(page, extent, '走访')
    pasteBelow(page, '检查食堂。', slice)
    retype(page, '老职工', '劳模')
    pasteBelow(page, '慰问一线。', slice)
    expect(idsOf(page, '劳模')).toEqual(own)
    expect(idsOf(page, '老职工')).not.toEqual(own)
  })

  test('are copied once the cut is undone, and moved again once the paste is', () => {
    const page = new HeadlessEditor(PLAN)
    const own = idsOf(page, '走访')
    const slice = cut(page, extent, '走访')
    pasteBelow(page, '检查食堂。', slice)
    page.editor.commands.undo()
    pasteBelow(page, '慰问一线。', slice)
    expect(idsOf(page, '走访')).toEqual(own)
    while (page.editor.can().undo()) page.editor.commands.undo()
    retype(page, '老职工', '劳模')
    pasteBelow(page, '慰问一线。', slice)
    expect(idsOf(page, '劳模')).toEqual(own)
    expect(idsOf(page, '老职工')).not.toEqual(own)
  })

  test('keep their ids, comment and answer while a colleague edits', () => {
    const page = new HeadlessEditor(PLAN)
    answerSum(page, 210, 'cost')
    const [ids, comment, colleague] = [allIds(page), commentOn(page, '210元'), page.colleague()]
    const slice = cut(page, extent, '场地费')
    colleague.selectAfter('组织登山，经费500元。')
    colleague.type('', '清点器材。')
    pasteBelow(page, '踊跃参加。', slice)
    expect([allIds(page), allIds(colleague)]).toEqual([ids, ids])
    expect(commentedWords(page, comment)).toMatchObject({ words: '210元', line: '场地费：210元' })
    retype(colleague, '210', '235')
    expect(roleOf(textOf(colleague), 235)).toBe('cost')
  })

  test('take a colleague’s edit and answer along in a merge', () => {
    const page = new HeadlessEditor(PLAN)
    const ids = allIds(page)
    const conflicts = apart(
      page,
      (own) => {
        pasteBelow(own, '检查食堂。', cut(own, extent, '走访'))
        pasteBelow(own, '踊跃参加。', cut(own, extent, '场地费'))
      },
      () => {
        retype(page, '老职工', '退休职工')
        answerSum(page, 210, 'cost')
      },
    )
    expect([conflicts, allIds(page), roleOf(textOf(page), 210)]).toEqual([[], ids, 'cost'])
    expect(textOf(page).plan.monthly.at(-2)).toMatchObject({ quote: '走访退休职工。', months: [5] })
  })

  test('are there once after two people have moved them, one of them offline', () => {
    const page = new HeadlessEditor(PLAN)
    const [ids, base, away] = [allIds(page), fork(1, page.doc), page.reopened()]
    pasteBelow(away, '检查食堂。', cut(away, extent, '走访'))
    pasteBelow(page, '慰问一线。', cut(page, extent, '走访'))
    const { repair } = mergeBacklog(base, away.doc, [Y.encodeStateAsUpdate(page.doc)], 9)
    for (const update of [Y.encodeStateAsUpdate(away.doc), repair])
      if (update) Y.applyUpdate(page.doc, update, 'remote')
    expect(allIds(page)).toEqual(ids)
  })
})

test('[T4] a moved task keeps its calendar event, and the task that was typed in its line gets another', () => {
  const page = new HeadlessEditor(PLAN)
  const uidOf = (words: string): string | undefined =>
    writeIcs(textOf(page).plan, planRange(textOf(page).plan) ?? expect.fail(), 'plan', new Date(0))
      .text.split('BEGIN:VEVENT')
      .find((event) => event.includes(words))
      ?.match(/^UID:.*/mu)?.[0]
  const uid = uidOf('棋赛') ?? expect.fail('the task has no event')
  const slice = cut(page, 'words', '举办棋赛')
  page.type('植树。')
  pasteBelow(page, '检查食堂。', slice)
  expect(page.listing()).toContain('monthlyItem5 2、5月中旬举办棋赛。')
  expect(uidOf('棋赛')).toBe(uid)
  expect([uid, undefined]).not.toContain(uidOf('植树'))
})

test('[T4] a part of a line, and a line in another plan with the same ids, are new blocks', () => {
  const page = new HeadlessEditor(PLAN)
  const [own, other] = [idsOf(page, '走访'), page.reopened()]
  other.selectAfter('', '走访老职工。')
  other.editor.commands.deleteSelection()
  pasteBelow(other, '检查食堂。', cut(page, 'words', '走访'))
  expect(idsOf(other, '走访')).not.toEqual(own)
  const line = idsOf(page, '阅览室')
  page.selectAfter('', '把阅览室收拾出来')
  pasteBelow(page, '感谢大家。', page.cut())
  expect(idsOf(page, '阅览室')).not.toEqual(line)
})

test('[T4] a list item keeps its id, and a cell whose words move keeps its place in the table', () => {
  const page = new HeadlessEditor(
    docOfNodes([
      node('bulletList', {}, item('登山'), item('棋赛'), item('走访')),
      node('table', {}, row(cell('食堂'), cell('慰问'))),
      paragraph('感谢'),
    ]),
  )
  const [own, other] = [idsOf(page, '登山'), idsOf(page, '食堂')]
  pasteBelow(page, '走访', cut(page, 'words', '登山'))
  pasteBelow(page, '感谢', cut(page, 'words', '食堂'))
  expect(idsOf(page, '登山')).toEqual(own)
  expect(blocksOfDoc(page.doc).blocks.find(({ id }) => id === other[0])).toMatchObject({
    kind: 'cell',
    text: '',
  })
})
