/** The writer's operations in an editor. test/unit/writing has what they write. */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import { heldSpan } from '#shared/text/anchorPositions.ts'
import { anchorOn } from '#shared/text/anchors.ts'
import { EXCLUSIVE } from '#shared/text/exclusive.ts'
import { blocksOfDoc, frontOf } from '#shared/text/fromDoc.ts'
import { passagesOfDoc, wordsOfSpan } from '#shared/text/passages.ts'
import { BODY } from '#shared/text/schema.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { applyToText } from '#shared/writing/change/change.ts'
import type { Operation, SetFields } from '#shared/writing/operations.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { readText, write } from '#shared/writing/write.ts'
import { rowState } from '#shared/plan/decisions/parts.ts'
import { asOneUndo } from '../../../client/editor/yjs/undo.ts'
import { testId } from '../../harness/ids.ts'
import { applyToEditor, runOperations, selectedPassages } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { entryWith, linesIn, rowsIn, textOf } from '../../harness/operations.ts'
import { SuggestedPlan } from '../../harness/suggesting.ts'
import { docOf, rowsOf, typedOf } from '../../harness/taskRows.ts'

const TITLE = '# 2027年工会工作计划\n'
const BLOCKS = `${TITLE}## 一、月程安排\n三月份：\n1、组织春游\n2、职工体检\n五月份：\n1、读书活动`
const MONTHS = `${TITLE}\n|月份|主要工作|\n|---|---|\n|三月|1.组织春游¶2.**职工**体检|\n|五月|1.读书活动¶2.插花讲座|`
const MERGED = `${TITLE}\n|月份|工作内容|负责人|\n|---|---|---|\n|3月|组织春游|王芳|\n|^|职工体检|李红|\n|5月|读书活动||`

/** A ¶ is a line break in a cell, and a cell with ^ is merged with the month above it. */
function docWithCells(source: string): Y.Doc {
  const { front, blocks } = textOf(source)
  const doc = new Y.Doc()
  const cells = blocks.flatMap(({ cell, ...block }) => {
    const isMerged = source.includes('^') && block.text === '3月'
    const own = cell && { cell: isMerged ? { ...cell, rows: 2 } : cell }
    return block.text === '^' ? [] : { ...block, ...own, text: block.text.replaceAll('¶', '\n') }
  })
  writeBlocks(doc, front, cells)
  return doc
}

const OPERATIONS: Record<string, (text: ReadText) => Operation> = {
  'a new owner and month': (text) => ({
    type: 'set',
    entry: entryWith(text, '体检'),
    changes: { due: '5月', owners: '陈静' },
  }),
  'a move to a new month': (text) => ({ type: 'move', entry: entryWith(text, '春游'), months: [4] }),
  'a new item': () => ({
    type: 'add',
    id: testId(),
    kind: 'monthlyItem',
    months: [3],
    changes: { what: '举办棋赛' },
  }),
  'a new order': (text) => ({
    type: 'reorder',
    entry: entryWith(text, '体检'),
    place: 'before',
    other: entryWith(text, '春游'),
  }),
  'the deletion of a month’s first item': (text) => ({ type: 'delete', entry: entryWith(text, '春游') }),
  'a deletion': (text) => ({ type: 'delete', entry: entryWith(text, '体检') }),
}

describe.each(
  Object.entries({ 'item blocks': BLOCKS, 'a row for each month': MONTHS, 'merged cells': MERGED }),
)('with %s', (_name, source) => {
  test.each(Object.entries(OPERATIONS))(
    '%s is one undo step, and the same change by suggestions',
    (_title, operationOn) => {
      const plan = new SuggestedPlan(docWithCells(source))
      const { doc } = plan.draft
      const { editor } = new HeadlessEditor(doc)
      const text = readText(blocksOfDoc(doc))
      const { change } = write(text, [operationOn(text)], testId)
      const wanted = readText(applyToText(text, change))
      expect(linesIn(wanted)).not.toEqual(linesIn(text))

      applyToEditor(editor, change)
      expect(blocksOfDoc(doc).blocks).toEqual(wanted.blocks)
      plan.submit()
      expect(new Set(plan.acceptAll())).toEqual(new Set(['applied']))
      expect(linesIn(readText(blocksOfDoc(plan.doc)))).toEqual(linesIn(wanted))
      editor.commands.undo()
      expect(blocksOfDoc(doc).blocks).toEqual(text.blocks)
    },
  )
})

const rowsAt = (doc: Y.Doc): string[] =>
  rowsIn(readText(blocksOfDoc(doc))).map(({ cells }) => Object.values(cells).filter(Boolean).join('|'))

function rename(doc: Y.Doc, what: string, isWordsOnly: boolean): HeadlessEditor {
  const author = new HeadlessEditor(doc, { isWordsOnly })
  const entry = entryWith(readText(blocksOfDoc(doc)), '革新')
  runOperations(author.editor, [{ type: 'set', entry, changes: { what } }])
  return author
}

describe('a new title in prose', () => {
  const GOALS = '提高素质。每人提建议3条，每班完成革新5项（本项经费：900元）。'

  test('marks its words if the rules find no entry in them, in one undo step', () => {
    const doc = docWithCells(`${TITLE}## 一、主要措施\n${GOALS}`)
    const { blocks } = blocksOfDoc(doc)
    const { editor } = rename(doc, '搞好革新', false)
    expect(rowsAt(doc)).toEqual(['每人提建议3条|3条', '搞好革新|5项|900元'])
    editor.commands.undo()
    expect(blocksOfDoc(doc).blocks).toEqual(blocks)
  })

  test.each([
    [GOALS, '搞好革新', ['每人提建议3条|3条']],
    [GOALS, '每班完成小革新5项', ['每人提建议3条|3条', '每班完成小革新5项|5项|900元']],
    [
      '9月9日召开革新表彰会，奖品5000元，孙丽主持筹备（负责人：马建国）。',
      '革新庆功会',
      ['革新庆功会，孙丽主持筹备|9月9日|马建国|5000元'],
    ],
    [
      '10月底前建成革新工作室2间，使参与率达到60%，由何伟负责。每季度开一次会。',
      '搞好革新',
      ['使参与率达到60%|60%|10月底前|何伟', '每季度开一次会|每季度'],
    ],
    ['提高素质。6月5日前完成革新（经费：900元）。', '搞好革新', ['搞好革新|6月5日前|900元']],
  ])(
    'in 建议模式, %s with %s is one suggestion, and has the same rows once it is accepted',
    (lines, what, rows) => {
      const plan = new SuggestedPlan(docWithCells(`${TITLE}## 一、主要措施\n${lines}`))
      rename(plan.draft.doc, what, true)
      plan.submit()
      expect(plan.acceptAll()).toEqual(['applied'])
      expect([rowsAt(plan.draft.doc), rowsAt(plan.doc)]).toEqual([rows, rows])
    },
  )
})

test('words that move to another month’s row keep their formats', () => {
  const author = new HeadlessEditor(docWithCells(MONTHS))
  runOperations(author.editor, [{ type: 'move', entry: entryWith(typedOf(author), '体检'), months: [5] }])
  expect(author.editor.state.doc.toString()).toContain('paragraph("3.", bold("职工"), "体检")')
})

test('a comment between two edits of a sentence keeps its words, and the cursor its place', () => {
  const doc = docOf(`${TITLE}## 一、主要措施\n5月在礼堂举办棋赛，经费500元。`)
  const author = new HeadlessEditor(doc)
  const anchor = anchorOn(passagesOfDoc(doc), {
    from: { passage: 2, offset: 3 },
    to: { passage: 2, offset: 5 },
  })
  author.selectAfter('举办')
  const changes = { due: '11月', budget: '800元' }
  runOperations(author.editor, [{ type: 'set', entry: entryWith(typedOf(author), '棋赛'), changes }])
  author.type('象')
  expect(author.lines()[2]).toBe('11月在礼堂举办象棋赛，经费800元。')
  const now = passagesOfDoc(doc)
  const held = anchor && heldSpan(doc, now, anchor)
  expect(held && wordsOfSpan(now.passages, held)).toBe('礼堂')
})

test('a comment keeps its words when a task before it that has the same words is deleted', () => {
  const doc = docOf(`${TITLE}## 一、主要措施\n4月开展春季职工培训，7月开展职工体检。`)
  const author = new HeadlessEditor(doc)
  const anchor = anchorOn(passagesOfDoc(doc), {
    from: { passage: 2, offset: 13 },
    to: { passage: 2, offset: 19 },
  })
  runOperations(author.editor, [{ type: 'delete', entry: entryWith(typedOf(author), '培训') }])
  const now = passagesOfDoc(doc)
  const held = anchor && heldSpan(doc, now, anchor)
  expect([author.lines()[2], held && wordsOfSpan(now.passages, held)]).toEqual([
    '7月开展职工体检。',
    '开展职工体检',
  ])
})

describe('the cursor', () => {
  test.each(Object.entries({ 'an item block': BLOCKS, 'a row': MERGED.replace('^', '3月') }))(
    'goes with %s that moves',
    (_name, source) => {
      const author = new HeadlessEditor(docWithCells(source))
      author.selectAfter('组织')
      const changes = { due: '6月', owners: '陈静' }
      runOperations(author.editor, [{ type: 'set', entry: entryWith(typedOf(author), '春游'), changes }])
      author.type('家属')
      expect(rowsOf(author).at(-1)?.cells).toMatchObject({ title: '组织家属春游', owners: '陈静' })
    },
  )

  test('goes to the end of a new item, and undo brings it back', () => {
    const author = new HeadlessEditor(docOf(BLOCKS))
    author.selectAfter('读书')
    runOperations(author.editor, [
      { type: 'add', id: testId(), kind: 'monthlyItem', months: [3], changes: { what: '举办棋赛' } },
    ])
    const { parent, parentOffset } = author.editor.state.selection.$head
    expect([parent.textContent, parentOffset]).toEqual(['举办棋赛', 4])
    author.editor.commands.undo()
    author.type('分享')
    expect(author.lines().at(-1)).toBe('读书分享活动')
  })
})

const PRICED = `${TITLE}\n|月份|工作内容|负责人|经费（元）|\n|---|---|---|---|\n|3月|组织春游|王芳|900|\n|3月|职工体检|李红|1200|\n|5月|读书活动|||`
const setOn =
  (words: string, changes: SetFields['changes']) =>
  (text: ReadText): Operation => ({ type: 'set', entry: entryWith(text, words), changes })

test.each<[string, string, (text: ReadText) => Operation]>([
  ['another budget', PRICED, setOn('体检', { budget: '1500元' })],
  ['a cleared budget', PRICED, setOn('体检', { budget: '' })],
  ['a row’s new month', PRICED, setOn('春游', { due: '6月' })],
  ['an item’s new month', BLOCKS, setOn('春游', { due: '6月' })],
  ['a deleted row', PRICED, (text) => ({ type: 'delete', entry: entryWith(text, '读书') })],
  ['a first budget', PRICED, setOn('读书', { budget: '300元' })],
  ['another owner', PRICED, setOn('体检', { owners: '陈静' })],
  ['a cleared owner', PRICED, setOn('体检', { owners: '' })],
  ['an item’s first owner', BLOCKS, setOn('体检', { owners: '陈静' })],
])('%s is one exclusive update, and so is its undo', (_name, source, operationOn) => {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(docWithCells(source)))
  const author = new HeadlessEditor(doc)
  const updates: boolean[] = []
  doc.on('afterTransaction', (transaction) => {
    if (transaction.changed.size > 0) updates.push(transaction.meta.has(EXCLUSIVE))
  })
  runOperations(author.editor, [operationOn(typedOf(author))])
  author.editor.commands.undo()
  expect(updates).toEqual([true, true])
})

test.each([
  ['item blocks', BLOCKS],
  ['rows', MERGED.replace('^', '3月')],
])('a colleague’s typing stays in its entry while %s around it come and go', (_name, source) => {
  const [doc, theirs] = [docWithCells(source), new Y.Doc()]
  Y.applyUpdate(theirs, Y.encodeStateAsUpdate(doc))
  const [author, colleague] = [new HeadlessEditor(doc), new HeadlessEditor(theirs)]
  colleague.selectAfter('职工')
  colleague.type('健康')
  const text = typedOf(author)
  runOperations(author.editor, [
    { type: 'delete', entry: entryWith(text, '春游') },
    { type: 'set', entry: entryWith(text, '体检'), changes: { owners: '陈静' } },
    { type: 'move', entry: entryWith(text, '读书'), months: [1] },
    { type: 'add', id: testId(), kind: 'monthlyItem', months: [2], changes: { what: '举办棋赛' } },
  ])
  Y.applyUpdate(doc, Y.encodeStateAsUpdate(theirs), 'remote')
  expect(rowsOf(author).map(({ entry, months }) => [entry.title, months, entry.owners].join())).toEqual([
    '读书活动,1,',
    '举办棋赛,2,',
    '职工健康体检,3,陈静',
  ])
})

test('a row that leaves a merged month leaves the table whole', () => {
  const author = new HeadlessEditor(docWithCells(MERGED))
  const text = typedOf(author)
  runOperations(author.editor, [{ type: 'move', entry: entryWith(text, '体检'), months: [4] }])
  expect(linesIn(typedOf(author)).slice(1)).toEqual([
    '3月|组织春游|王芳',
    '4月|职工体检|李红',
    '5月|读书活动|',
  ])
})

test('blocks that a program wrote without ids can be moved', () => {
  const doc = docOf(BLOCKS)
  for (const element of doc.getXmlFragment(BODY).toArray())
    if (element instanceof Y.XmlElement) element.removeAttribute('id')
  const author = new HeadlessEditor(doc)
  runOperations(author.editor, [
    { type: 'set', entry: entryWith(typedOf(author), '春游'), changes: { due: '4月', owners: '王芳' } },
  ])
  expect(author.lines().slice(2)).toEqual(['职工体检', '组织春游（负责人：王芳）', '读书活动'])
})

test('operations inside a larger change are part of its undo step', () => {
  const author = new HeadlessEditor(docOf(BLOCKS))
  const before = author.listing()
  asOneUndo(author.editor, () => {
    for (const words of ['春游', '体检'])
      runOperations(author.editor, [{ type: 'delete', entry: entryWith(typedOf(author), words) }])
  })
  expect(author.lines().slice(2)).toEqual(['读书活动'])
  author.editor.commands.undo()
  expect(author.listing()).toEqual(before)
})

test('[R11] one undo takes back a value and the confirmation that it gave', () => {
  const doc = docOf(`${TITLE}## 一、主要措施\n5月举办棋赛。`)
  const author = new HeadlessEditor(doc)
  runOperations(author.editor, [{ type: 'move', entry: entryWith(typedOf(author), '棋赛'), months: [6] }])
  expect(typedOf(author).plan.monthly.map((item) => rowState(item, frontOf(doc).decisions))).toEqual(['kept'])
  author.editor.commands.undo()
  expect([author.lines()[2], frontOf(doc).decisions]).toEqual(['5月举办棋赛。', undefined])
})

test('[R13] selected words on a cell’s second line become a goal in place of their item', () => {
  const author = new HeadlessEditor(docWithCells(MONTHS))
  author.selectAfter('2.', '插花讲座')
  const passages = selectedPassages(author.editor.state)
  runOperations(
    author.editor,
    passages.map((of) => ({ type: 'kind', of, kind: 'goal' })),
  )
  expect(rowsOf(author).slice(2)).toMatchObject([
    { kind: 'monthlyItem', entry: { quote: '读书活动' } },
    { kind: 'goal', entry: { quote: '插花讲座' }, months: [5] },
  ])
})

test('[R4] an item that is dragged under another month takes it as its time, with no correction', () => {
  const author = new HeadlessEditor(docOf(BLOCKS.replace('职工体检', '3月职工体检')))
  author.selectAfter('职工体检')
  author.press('Alt+ArrowDown', 'Alt+ArrowDown')
  expect(typedOf(author).plan.monthly.at(-1)).toMatchObject({ quote: '5月职工体检', months: [5], fixed: [] })
})
