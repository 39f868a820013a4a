import * as Y from 'yjs'
import { expect, test } from 'vitest'
import type { SetAsideRecord } from '../../../client/sync/storage/setAsideRecord.ts'
import { setAsideEdits } from '../../../client/sync/merge/setAsideEdits.ts'
import { docOf } from '../../../client/sync/yjs/updates.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applyChoice } from '#shared/writing/merge/resolve.ts'
import { releasedSetAside } from '../../harness/upgrade/samples/setAside.ts'
import { stateWith, type, words } from './device.ts'

const base = stateWith('一', '二', '三')

/** A later state of the base text. */
function after(change: (doc: Y.Doc) => void): Uint8Array {
  const doc = docOf(base)
  change(doc)
  return Y.encodeStateAsUpdate(doc)
}
const record = (mine: Uint8Array, from: Uint8Array | null = base): SetAsideRecord => ({
  id: 'r',
  at: 0,
  reason: 'not-allowed',
  base: from,
  mine,
  keys: [],
  done: [],
})
const applyAll = (aside: SetAsideRecord, now: Y.Doc): void => {
  for (const edit of setAsideEdits(aside, now)) expect(applyChoice(now, edit, 'ours')).toBe('applied')
}
const body = (doc: Y.Doc): Y.XmlFragment => doc.getXmlFragment('body')
const firstText = (doc: Y.Doc): Y.XmlText => (body(doc).get(0) as Y.XmlElement).get(0) as Y.XmlText
const addBlock = (doc: Y.Doc, at: number, id: string, text: string): void => {
  const element = new Y.XmlElement('paragraph')
  element.setAttribute('id', id)
  element.insert(0, [new Y.XmlText(text)])
  body(doc).insert(at, [element])
}
const texts = (doc: Y.Doc): string[] =>
  body(doc)
    .toArray()
    .map((_, index) => words(doc, index))

test('lists only my changed blocks, each with the colleague’s current text', () => {
  const mine = after((doc) => type(doc, '甲'))
  const now = docOf(after((doc) => (type(doc, '乙'), type(doc, '丙', 1))))
  expect(setAsideEdits(record(mine), now)).toMatchObject([
    { place: 'p1', before: '一', base: '', ours: '甲', theirs: '乙' },
  ])
})

test('edits already in the text are not listed', () => {
  const mine = after((doc) => type(doc, '甲'))
  expect(setAsideEdits(record(mine), docOf(mine))).toMatchObject([])
})

test('words that have arrived since another tab replaced the copy are not offered against later ones', () => {
  const mine = after((doc) => type(doc, '甲'))
  const now = docOf(mine)
  type(now, '乙')
  expect(setAsideEdits({ ...record(mine), reason: 'conflict' }, now)).toEqual([])
})

test.for([
  {
    title: 'is offered against a colleague’s rewording',
    isRestored: false,
    typed: '乙',
    offers: [['乙', '']],
  },
  {
    title: 'leaves the words that were typed there after a restore',
    isRestored: true,
    typed: '乙',
    offers: [],
  },
  {
    title: 'is offered if its words came back after a restore',
    isRestored: true,
    typed: '甲',
    offers: [['一甲', '一']],
  },
])('a refused deletion $title', ({ isRestored, typed, offers }) => {
  const synced = after((doc) => type(doc, '甲'))
  const withoutWord = () => {
    const doc = docOf(synced)
    firstText(doc).delete(1, 1)
    return doc
  }
  const now = isRestored ? docOf(base) : withoutWord()
  type(now, typed)
  const edits = setAsideEdits(record(Y.encodeStateAsUpdate(withoutWord()), synced), now)
  expect(edits.map(({ theirs, ours }) => [theirs, ours])).toEqual(offers)
})

test('a refused deletion of a figure leaves the one that was typed before its unit after a restore', () => {
  const backup = stateWith('奖品元。')
  const [mine, now] = [docOf(backup), docOf(backup)]
  firstText(mine).insert(2, '400')
  const synced = Y.encodeStateAsUpdate(mine)
  firstText(mine).delete(2, 3)
  firstText(now).insert(2, '650')
  expect(setAsideEdits(record(Y.encodeStateAsUpdate(mine), synced), now)).toEqual([])
})

test('a new block is listed and reapplied after its predecessor', () => {
  const mine = after((doc) => addBlock(doc, 1, 'new', '新的一段'))
  const now = docOf(after((doc) => body(doc).delete(2, 1)))
  expect(setAsideEdits(record(mine), now)).toMatchObject([
    { place: 'new', base: '', ours: '新的一段', theirs: '' },
  ])
  applyAll(record(mine), now)
  expect(texts(now)).toEqual(['一', '新的一段', '二'])
})

test('a deletion is listed and reapplied to that block only', () => {
  const mine = after((doc) => body(doc).delete(1, 1))
  const now = docOf(base)
  expect(setAsideEdits(record(mine), now)).toMatchObject([
    { place: 'p2', base: '二', ours: '', theirs: '二' },
  ])
  applyAll(record(mine), now)
  expect(texts(now)).toEqual(['一', '三'])
})

test('a goal’s correction is listed and reapplied', () => {
  const goal = (fix?: string): Uint8Array => {
    const doc = docOf(base)
    const element = new Y.XmlElement('goal')
    element.setAttribute('id', 'g1')
    if (fix !== undefined) element.setAttribute('fix', fix)
    element.insert(0, [new Y.XmlText('建家不少于20家')])
    body(doc).insert(0, [element])
    return Y.encodeStateAsUpdate(doc)
  }
  const mine = goal('{"value":20}')
  const now = docOf(goal())
  expect(setAsideEdits(record(mine, goal()), now).map((one) => one.block)).toMatchObject(['g1'])
  applyAll(record(mine, goal()), now)
  const element = body(now).get(0)
  expect(element instanceof Y.XmlElement && element.getAttribute('fix')).toBe('{"value":20}')
})

test('reapplying edits the existing text node instead of replacing it', () => {
  const mine = after((doc) => type(doc, '甲'))
  const now = docOf(base)
  const element = body(now).get(0)
  const before = element instanceof Y.XmlElement ? element.get(0) : null
  applyAll(record(mine), now)
  expect(words(now)).toBe('一甲')
  expect(element instanceof Y.XmlElement && element.get(0)).toBe(before)
})

/** The document after reapplying my edit from `before` to `mine` onto `present`. */
function reapply(present: Y.XmlElement, before: string, mine: string): string {
  const now = new Y.Doc()
  body(now).insert(0, [present])
  applyAll(record(stateWith(mine), stateWith(before)), now)
  return body(now).toJSON()
}
function element(name: string, id: string | null, ...inside: (Y.XmlElement | string)[]): Y.XmlElement {
  const made = new Y.XmlElement(name)
  if (id !== null) made.setAttribute('id', id)
  made.insert(
    0,
    inside.map((one) => (typeof one === 'string' ? new Y.XmlText(one) : one)),
  )
  return made
}

test.each([
  ['组织春游（50人）', '组织春游', '集体组织春游', '集体组织春游（50人）'],
  ['组织春游，乙', '组织春游', '组织春游，甲', '组织春游，乙，甲'],
  ['建家不少于30家', '建家不少于20家', '建家不少于25家', '建家不少于25家'],
  ['春游，甲', '春游', '春游，甲', '春游，甲'],
  ['春游😁，乙', '春游😁', '春游😀', '春游😀，乙'],
])('[L7] reapplying an edit keeps a colleague’s concurrent text: %s', (now, was, mine, then) => {
  expect(reapply(element('paragraph', 'p1', now), was, mine)).toBe(`<paragraph id="p1">${then}</paragraph>`)
})

test('[L7] an edit to a list item is reapplied inside its paragraph', () => {
  const list = element('bulletList', null, element('listItem', 'p1', element('paragraph', null, '春游')))
  expect(reapply(list, '春游', '春游，甲')).toBe(
    '<bulletlist><listitem id="p1"><paragraph>春游，甲</paragraph></listitem></bulletlist>',
  )
})

test('a title change is listed and reapplied', () => {
  const mine = after((doc) => doc.getMap('front').set('title', '新标题'))
  const now = docOf(base)
  const proposed = [{ place: 'front:title', base: '', ours: '新标题', theirs: '' }]
  expect(setAsideEdits(record(mine), now)).toMatchObject(proposed)
  applyAll(record(mine), now)
  expect(now.getMap('front').get('title')).toBe('新标题')
})

test('without a common base, differences from the current text are listed and nothing is deleted', () => {
  const mine = stateWith('一', '二改')
  expect(setAsideEdits(record(mine, null), docOf(base))).toMatchObject([
    { place: 'p2', ours: '二改', theirs: '二' },
  ])
})

test('an edit marked as done is not listed', () => {
  const mine = after((doc) => type(doc, '甲'))
  expect(setAsideEdits({ ...record(mine), done: ['p1'] }, docOf(base))).toMatchObject([])
})

/** The state in a 'merged-away' record: the lost block, after an empty placeholder for its predecessor. */
function kept(text: string): Uint8Array {
  const doc = new Y.Doc()
  body(doc).insert(0, [element('paragraph', 'p1'), element('paragraph', 'p2', text)])
  return Y.encodeStateAsUpdate(doc)
}

test('[P3] text that the first release kept from a deleted block is restored after its neighbour', () => {
  const now = docOf(after((doc) => body(doc).delete(1, 1)))
  applyAll({ ...record(kept('二，甲'), kept('二')), reason: 'merged-away' }, now)
  expect(texts(now)).toEqual(['一', '二，甲', '三'])
})

test('[P3] a block that the first release kept goes back without touching its edited neighbour', () => {
  const now = docOf(after((doc) => (body(doc).delete(1, 1), type(doc, '，乙'))))
  const aside: SetAsideRecord = { ...record(kept('二，甲'), kept('')), reason: 'merged-away' }
  expect(setAsideEdits(aside, now)).toMatchObject([{ place: 'p2', ours: '二，甲', theirs: '' }])
  applyAll(aside, now)
  expect(texts(now)).toEqual(['一，乙', '二，甲', '三'])
})

test('[P3] text that the first release kept from a cell of a moved table goes back into that cell', () => {
  const now = docOf(stateWith('一'))
  const cell = element('tableCell', 'p2', element('paragraph', null, '春游'))
  body(now).insert(0, [element('table', null, element('tableRow', null, cell))])
  const expected = body(now).toJSON().replace('春游', '春游，甲')
  applyAll({ ...record(kept('春游，甲'), kept('春游')), reason: 'merged-away' }, now)
  expect(body(now).toJSON()).toBe(expected)
})

test.each([
  ['block', ['全年工作安排', '走访职工，请王芳安排', '四月', '组织春游', '其他事项']],
  ['cell', ['工作安排', '走访职工', '其他事项', '四月', '组织春游，请王芳安排']],
  ['stray', ['全年工作安排', '走访职工', '四月', '组织春游', '其他事项', '每季一次']],
] as const)('[O5] the set-aside %s that 0.1 wrote is applied once, in its place', (name, expected) => {
  const { record: aside, current } = releasedSetAside(name)
  expect(setAsideEdits(aside, current)).toHaveLength(1)
  applyAll(aside, current)
  expect(blocksOfDoc(current).blocks.map(({ text }) => text)).toEqual(expected)
})

test('after a restore, an edit that would undo a colleague’s is applied only on insisting', () => {
  const mine = after((doc) => (type(doc, '甲'), type(doc, '丙', 1), doc.getMap('front').set('title', '甲')))
  const now = docOf(after((doc) => (type(doc, '乙'), doc.getMap('front').set('title', '乙'))))
  const edits = setAsideEdits({ ...record(mine, null), reason: 'restored' }, now)
  expect(edits.map((edit) => applyChoice(now, edit, 'ours'))).toEqual(['applied', 'changed', 'changed'])
  expect([texts(now), now.getMap('front').get('title')]).toEqual([['一乙', '二丙', '三'], '乙'])
  for (const edit of edits) applyChoice(now, edit, 'ours', { force: true })
  expect([texts(now), now.getMap('front').get('title')]).toEqual([['一甲', '二丙', '三'], '甲'])
})

test.each([
  ['春游', '春游和秋游', []],
  ['人数', '人数不限', []],
  ['人数30', '人数300', ['一人数30']],
  ['春游', '秋游', ['春游']],
])(
  'after a restore, the insertion %s beside the server’s %s leaves the offers %j',
  (ours, theirs, offers) => {
    const mine = after((doc) => type(doc, ours))
    const now = docOf(after((doc) => type(doc, theirs)))
    const edits = setAsideEdits({ ...record(mine, null), reason: 'restored' }, now)
    expect(edits.map((edit) => edit.ours)).toEqual(offers)
  },
)
