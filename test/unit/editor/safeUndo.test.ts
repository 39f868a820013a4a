import { defaultDeleteFilter, defaultProtectedNodes } from '@tiptap/y-tiptap'
import { array, assert, nat, property, tuple } from 'fast-check'
import { expect, test, vi } from 'vitest'
import * as Y from 'yjs'
import { guardUndo } from '../../../client/editor/yjs/safeUndo.ts'
import { mergeBacklog } from '../../../client/sync/merge/backlog.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { BODY } from '#shared/text/schema.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { docWith, elementAt, move, split, textAt } from '../comments/text.ts'

type Edit = (doc: Y.Doc) => void
const textsOf = (doc: Y.Doc): string[] => passagesOfDoc(doc).passages.map(({ text }) => text)

/** Two connected replicas; the first has the guarded undo manager. */
function connect(...texts: string[]) {
  const [a, b] = [docWith(...texts), new Y.Doc()]
  Y.applyUpdate(b, Y.encodeStateAsUpdate(a))
  a.on('update', (update: Uint8Array) => Y.applyUpdate(b, update, 'remote'))
  b.on('update', (update: Uint8Array, origin) => origin === 'remote' || Y.applyUpdate(a, update, 'remote'))
  const manager = new Y.UndoManager(a.getXmlFragment(BODY), {
    captureTimeout: 0,
    deleteFilter: (item) => defaultDeleteFilter(item, defaultProtectedNodes),
  })
  const skipped = vi.fn<() => void>()
  guardUndo(manager, skipped)
  return { a, b, manager, skipped, edit: (doc: Y.Doc, edit: Edit) => doc.transact(() => edit(doc)) }
}

/** Replaces `old` after `prefix`. */
const replace =
  (prefix: string, old: string, typed: string): Edit =>
  (doc) => {
    const text = textAt(
      doc,
      textsOf(doc).findIndex((words) => words.includes(prefix + old)),
    )
    const at = text.toJSON().indexOf(prefix + old) + prefix.length
    text.delete(at, old.length)
    text.insert(at, typed)
  }
const splitGoal: Edit = (doc) => split(doc, 0, 6, 'new')

function element(name: string, ...children: (Y.XmlElement | Y.XmlText)[]): Y.XmlElement {
  const made = new Y.XmlElement(name)
  made.insert(0, children)
  return made
}

const GOAL = '新建20家，发展会员300人。'

test.each<[string, Edit[], Edit]>([
  ['replaced my figure', [replace('', '20', '45')], replace('', '45', '30')],
  [
    'replaced a figure I typed slowly',
    [replace('', '20', ''), replace('新建', '', '45')],
    replace('', '45', '30'),
  ],
  ['changed another digit', [replace('', '3', '5')], replace('5', '0', '5')],
  ['added a digit', [replace('。', '', '共12')], replace('12', '', '5')],
  ['changed a Chinese numeral', [replace('。', '', '三十场')], replace('三十', '', '五')],
  ['replaced my phrase', [replace('', '发展', '吸收')], replace('', '吸收', '新增')],
  ['wrote in the half I split off', [splitGoal], replace('发展', '', '女')],
  ['deleted from the half I split off', [splitGoal], replace('', '发展', '')],
  ['moved the half I left', [splitGoal], (doc) => move(doc, 0, 2)],
  ['wrote in the block I moved', [(doc) => move(doc, 0, 1)], replace('发展', '', '女')],
  ['split before my figure', [replace('', '3', '5')], splitGoal],
  ['split before my deletion', [replace('', '会员', '')], splitGoal],
])('[T5] undo is skipped when a colleague %s', (_name, mine, theirs) => {
  const { a, b, manager, skipped, edit } = connect(GOAL, '其他')
  for (const one of mine) edit(a, one)
  edit(b, theirs)
  const expected = textsOf(b)
  while (manager.canUndo()) manager.undo()
  expect(textsOf(b)).toEqual(expected)
  expect(skipped).toHaveBeenCalledTimes(mine.length)
})

test('[T5] undo and redo work beside a colleague’s edit of another figure', () => {
  const { a, b, manager, edit } = connect(GOAL)
  edit(a, replace('', '20', '45'))
  edit(b, replace('', '300', '500'))
  manager.undo()
  expect(textsOf(b)).toEqual(['新建20家，发展会员500人。'])
  manager.redo()
  expect(textsOf(b)).toEqual(['新建45家，发展会员500人。'])
  manager.undo()
  edit(b, replace('', '20', '30'))
  manager.redo()
  expect(textsOf(b)).toEqual(['新建30家，发展会员500人。'])
})

test.each(['monthlyItem', 'goal', 'heading', 'paragraph'])(
  '[T5] undoing a new %s keeps a colleague’s text in it, and its attributes',
  (name) => {
    const { a, b, manager, edit } = connect(GOAL)
    const block = element(name, new Y.XmlText('安全检查'))
    block.setAttribute('id', 'new')
    a.getXmlFragment(BODY).push([block])
    edit(b, replace('检查', '', '，由赵敏负责'))
    manager.undo()
    expect(textsOf(b)).toEqual([GOAL, '，由赵敏负责'])
    expect(elementAt(b, 1).getAttribute('id')).toBe('new')
  },
)

test('[T5] a new table keeps all its cells once a colleague has written in one', () => {
  const { a, b, manager } = connect(GOAL)
  const cell = () => element('tableCell', element('paragraph', new Y.XmlText()))
  a.getXmlFragment(BODY).push([element('table', element('tableRow', cell(), cell()))])
  Array.from(passagesOfDoc(b).pieces.keys()).at(-1)?.insert(0, '赵敏')
  manager.undo()
  expect(textsOf(b)).toEqual([GOAL, '', '赵敏'])
})

test('[T5] a colleague’s edits in another block never cost an undo step', async () => {
  await assert(
    property(array(tuple(nat(3), nat(40), nat(40)), { maxLength: 8 }), (steps) => {
      const { a, b, manager, skipped, edit } = connect(GOAL, '经费3000元。', '其他')
      for (const [index, [kind, x, y]] of steps.entries()) {
        const count = textsOf(a).length - 1
        if (textsOf(a)[x % count] === '') continue
        const text = textAt(a, x % count)
        const at = y % (text.length + 1)
        edit(a, () => {
          if (kind === 0) split(a, x % count, at, `new${index}`)
          else if (kind === 1) move(a, x % count, y % count)
          else text.delete(at, Math.min(2, text.length - at))
          if (kind === 3) text.insert(at, `${x}次`)
        })
      }
      edit(b, replace('其他', '', '事项'))
      while (manager.canUndo()) manager.undo()
      expect(skipped).not.toHaveBeenCalled()
      expect(textsOf(b)).toEqual([GOAL, '经费3000元。', '其他事项'])
    }),
    { seed: 16, numRuns: 300 },
  )
})

/** Both sides make their edits apart. Returns each side after the merge, with its undo manager. */
function mergeApart(clients: readonly [number, number], ours: Edit[], theirs: Edit[]) {
  const base = docWith(GOAL)
  const side = (client: number, edits: Edit[]) => {
    const doc = fork(client, base)
    const manager = new Y.UndoManager(doc.getXmlFragment(BODY), { captureTimeout: 0 })
    guardUndo(manager, () => undefined)
    for (const edit of edits) doc.transact(() => edit(doc))
    return { doc, manager, update: Y.encodeStateAsUpdate(doc, Y.encodeStateVector(base)) }
  }
  const [a, b] = [side(clients[0], ours), side(clients[1], theirs)]
  const { repair } = mergeBacklog(fork(8, base), a.doc, [b.update], 9)
  const repairs = repair === null ? [] : [repair]
  Y.applyUpdate(a.doc, Y.mergeUpdates([b.update, ...repairs]), 'remote')
  Y.applyUpdate(b.doc, Y.mergeUpdates([a.update, ...repairs]), 'remote')
  return [a, b]
}

const CLIENT_ORDERS = [
  [1, 2],
  [2, 1],
] as const

test.each<[string, Edit[]]>([
  ['changed a digit', [replace('', '3', '5')]],
  ['retyped a figure', [replace('', '300', '500')]],
  ['added a zero', [replace('3', '', '0')]],
  ['replaced a word', [replace('', '发展', '吸收')]],
  ['added words key by key', [replace('发展', '', '青'), replace('青', '', '年'), replace('年', '', '女')]],
  [
    'added a paragraph',
    [(doc) => doc.getXmlFragment(BODY).push([element('paragraph', new Y.XmlText('另行通知。'))])],
  ],
  ['set an attribute', [(doc) => elementAt(doc, 0).setAttribute('textAlign', 'center')]],
])('[T5] when both %s, neither side’s undo takes it from the other', (_name, edits) => {
  for (const clients of CLIENT_ORDERS)
    for (const { doc, manager } of mergeApart(clients, edits, edits)) {
      const merged = doc.getXmlFragment(BODY).toJSON()
      while (manager.canUndo()) manager.undo()
      expect(doc.getXmlFragment(BODY).toJSON()).toBe(merged)
    }
})

test('[T5] after a merge, undo still takes back what only one side wrote', () => {
  const both = replace('', '3', '5')
  for (const clients of CLIENT_ORDERS)
    for (const { doc, manager } of mergeApart(clients, [both, replace('。', '', '另定')], [both]).slice(
      0,
      1,
    )) {
      while (manager.canUndo()) manager.undo()
      expect(textsOf(doc)).toEqual(['新建20家，发展会员500人。'])
    }
})
