/** Replace-all, punctuation and renumbering against a colleague's offline edits. */
import { describe, expect, test } from 'vitest'
import type * as Y from 'yjs'
import { forEachTextBlock, inlineText, replaceText } from '../../../client/editor/commands/replaceText.ts'
import { DEFAULT_NUMBERING } from '#shared/plan/blocks/block.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { fullWidthEdits, type TextEdit } from '#shared/text/punctuation.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { testId } from '../../harness/ids.ts'
import { type Edit, shown } from '../../harness/merge/editor.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { addBlock, all, deleteBlock, enterBefore, insertAfter, merge, replace } from './plan.ts'

/** A line with tabs is a table row. */
function docOf(lines: string[]): Y.Doc {
  const doc = fork(1)
  const front = { title: null, organisation: null, period: null, kind: null, numbering: DEFAULT_NUMBERING }
  const blocks = lines.flatMap((line) =>
    line
      .split('\t')
      .map((text, column, cells) =>
        cells.length === 1
          ? { id: testId(), kind: 'paragraph' as const, text }
          : { id: testId(), kind: 'cell' as const, text, cell: { table: 0, row: 0, column, header: false } },
      ),
  )
  writeBlocks(doc, front, blocks)
  return doc
}

const linesOf = (doc: Y.Doc): string[] =>
  shown(doc).children.map((node) => node.textBetween(0, node.content.size, '\t'))

const everywhere =
  (editsIn: (text: string) => TextEdit[]): Edit =>
  (editor) => {
    const edits: TextEdit[] = []
    forEachTextBlock(editor.state.doc, (block, start) => {
      for (const one of editsIn(inlineText(block)))
        edits.push({ ...one, from: start + one.from, to: start + one.to })
    })
    replaceText(editor, edits)
  }

const replaceAll = (word: string, text: string): Edit =>
  everywhere((block) =>
    Array.from(block.matchAll(new RegExp(word, 'gu')), ({ index }) => ({
      from: index,
      to: index + word.length,
      text,
    })),
  )

function expectBoth(lines: string[], one: Edit, other: Edit, expected: string[]): void {
  for (const { doc, conflicts } of [merge(one, other, docOf(lines)), merge(other, one, docOf(lines))]) {
    expect(linesOf(doc)).toEqual(expected)
    expect(conflicts).toEqual([])
  }
}

describe('replace-all', () => {
  const PLAN = [
    '园区工会2026年工作要点',
    '2026年新建工会12家，服务职工，培训职工500人次。',
    '慰问\t走访困难职工',
  ]
  const rollOver = all(replaceAll('2026', '2027'), replaceAll('职工', '员工'))

  test('merges with edits that touch the replaced words', () => {
    const edits = all(
      replace('2026年新建', '2026年上半年新建'),
      insertAfter('服务', '全体'),
      replace('500', '600'),
      replace('困难', '患病'),
    )
    expectBoth(PLAN, rollOver, edits, [
      '园区工会2027年工作要点',
      '2027年上半年新建工会12家，服务全体员工，培训员工600人次。',
      '慰问\t走访患病员工',
    ])
  })

  test.each([
    ['老师', '教师', replace('青年', '骨干'), '骨干教师结对，退休教师体检。'],
    ['老师', '教职工', insertAfter('退休', '的'), '青年教职工结对，退休的教职工体检。'],
    ['老师', '女老师', replace('体检', '游园'), '青年女老师结对，退休女老师游园。'],
    ['老师', '教师', replace('，退休老师体检', ''), '青年教师结对。'],
    ['老师', '教师', replace('退休老师体检', '再办一次球赛'), '青年教师结对，再办一次球赛。'],
  ])('%s → %s keeps a neighbouring edit', (word, by, other, expected) => {
    expectBoth(['青年老师结对，退休老师体检。'], replaceAll(word, by), other, [expected])
  })

  test('follows text that was split off, and yields to a deleted block', () => {
    expectBoth(PLAN, rollOver, all(deleteBlock('要点'), enterBefore('服务')), [
      '2027年新建工会12家，',
      '服务员工，培训员工500人次。',
      '慰问\t走访困难员工',
    ])
  })

  test('leaves a year alone that the colleague typed', () => {
    const { doc } = merge(rollOver, insertAfter('500人次', '，比2026年翻一番'), docOf(PLAN))
    expect(linesOf(doc)[1]).toBe('2027年新建工会12家，服务员工，培训员工500人次，比2026年翻一番。')
  })

  test.each([
    ['2026年新建', '2028年新建', '2028年新建工会12家，服务员工，培训员工500人次。'],
    ['服务职工', '服务职员', '2027年新建工会12家，服务职员，培训员工500人次。'],
  ])('asks once when %s became %s, and the choice keeps the other replacements', (text, by, expected) => {
    const { doc, conflicts } = merge(rollOver, replace(text, by), docOf(PLAN))
    expect(conflicts.map((conflict) => applyChoice(doc, conflict, 'ours'))).toEqual(['applied'])
    expect(linesOf(doc)[1]).toBe(expected)
  })

  test('of a quantity still conflicts with a change of its period', () => {
    const { conflicts } = merge(
      replaceAll('2次', '8次'),
      replace('每月', '每周'),
      docOf(['每月2次例会。', '走访2次。']),
    )
    expect(conflicts).toHaveLength(1)
  })
})

test.each([
  [replace(',通报进展', ''), '每季度开一次会，听取意见。'],
  [replace(',听取', ';并听取'), '每季度开一次会，通报进展;并听取意见。'],
  [insertAfter('进展', '和难处'), '每季度开一次会，通报进展和难处，听取意见。'],
  [replace('通报进展,听取意见', '由各组汇报'), '每季度开一次会，由各组汇报。'],
])('full-width punctuation merges with edit %#', (other, expected) => {
  expectBoth(['每季度开一次会,通报进展,听取意见.'], everywhere(fullWidthEdits), other, [expected])
})

describe.each([
  ['1、', '2、', '3、', '4、', '5、'],
  ['（1）', '（2）', '（3）', '（4）', '（5）'],
])('a list typed as %s', (...numbers) => {
  const list = (...texts: string[]): string[] => texts.map((text, index) => `${numbers[index]}${text}`)
  const LIST = list('整理会员名册。', '修订慰问办法。', '公开经费收支。')

  test('is renumbered when each side inserts a paragraph', () => {
    expectBoth(
      LIST,
      addBlock('名册', '改选小组长。'),
      addBlock('办法', '检查食堂。'),
      list('整理会员名册。', '改选小组长。', '修订慰问办法。', '检查食堂。', '公开经费收支。'),
    )
  })

  test.each(['名册', '收支'])('keeps both paragraphs inserted behind %s', (word) => {
    const { doc, conflicts } = merge(
      addBlock(word, '改选小组长。'),
      addBlock(word, '检查食堂。'),
      docOf(LIST),
    )
    const texts = ['整理会员名册。', '修订慰问办法。', '公开经费收支。']
    expect(linesOf(doc)).toEqual(
      list(...texts.toSpliced(word === '名册' ? 1 : 3, 0, '改选小组长。', '检查食堂。')),
    )
    expect(conflicts).toEqual([])
  })

  test('merges an insertion with the deletion of a renumbered paragraph', () => {
    expectBoth(
      LIST,
      addBlock('名册', '改选小组长。'),
      deleteBlock('办法'),
      list('整理会员名册。', '改选小组长。', '公开经费收支。'),
    )
  })

  test('is renumbered when a choice restores a paragraph', () => {
    const { doc, conflicts } = merge(deleteBlock('办法'), replace('慰问', '帮扶'), docOf(LIST))
    expect(linesOf(doc)).toEqual(list('整理会员名册。', '公开经费收支。'))
    expect(conflicts.map((conflict) => applyChoice(doc, conflict, 'ours'))).toEqual(['applied'])
    expect(linesOf(doc)).toEqual(list('整理会员名册。', '修订帮扶办法。', '公开经费收支。'))
  })
})
