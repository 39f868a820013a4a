/** Undo and redo of a table edit after a colleague's edit, or a merge's repair, has rewritten its words. */
import { describe, expect, test } from 'vitest'
import * as Y from 'yjs'
import type { Operation, SetFields } from '#shared/writing/operations.ts'
import { taskAndCostRows } from '#shared/writing/change/rowValues.ts'
import type { ReadText } from '#shared/writing/change/workingCopy.ts'
import { decisionsOf } from '#shared/plan/decisions/decisions.ts'
import { rowDecision } from '#shared/plan/decisions/parts.ts'
import { mergeBacklog } from '../../../client/sync/merge/backlog.ts'
import { testId } from '../../harness/ids.ts'
import { applyToEditor, runOperations } from '../../harness/merge/clientModules.ts'
import { HeadlessEditor } from '../../harness/merge/headlessEditor.ts'
import { fork } from '../../harness/merge/replicas.ts'
import { entryWith } from '../../harness/operations.ts'
import { docOf, typedOf } from '../../harness/taskRows.ts'

type Edit = (text: ReadText) => Operation
const set =
  (words: string, changes: SetFields['changes']): Edit =>
  (text) => ({ type: 'set', entry: entryWith(text, words), changes })

function run(author: HeadlessEditor, ...edits: Edit[]): void {
  const operations = edits.map((edit) => edit(typedOf(author)))
  expect([...runOperations(author.editor, operations)]).toEqual([])
}

/** The author makes one undo step. The colleague edits after it, or apart from it if `clients` orders their edits. */
function afterBoth(
  source: string,
  mine: Edit[] | ((author: HeadlessEditor) => void),
  theirs: Edit[],
  clients?: readonly [number, number],
) {
  const base = docOf(`# 2027年工会工作计划\n${source}`)
  const [own, other] = [fork(clients?.[0] ?? 1, base), fork(clients?.[1] ?? 2, base)]
  const [author, colleague] = [new HeadlessEditor(own), new HeadlessEditor(other)]
  if (Array.isArray(mine)) run(author, ...mine)
  else mine(author)
  if (!clients) Y.applyUpdate(other, Y.encodeStateAsUpdate(own), 'remote')
  run(colleague, ...theirs)
  const update = Y.encodeStateAsUpdate(other, Y.encodeStateVector(base))
  const repair = clients && mergeBacklog(fork(8, base), own, [update], 9).repair
  Y.applyUpdate(own, Y.mergeUpdates(repair ? [update, repair] : [update]), 'remote')
  const notices: (readonly string[])[] = []
  author.editor.on('undoSkipped', (names) => notices.push(names))
  const rows = (): string[] =>
    taskAndCostRows(typedOf(author)).map(({ cells }) =>
      [cells.title, cells.owners, cells.budget].filter(Boolean).join('|'),
    )
  return { author, notices, rows }
}

const OWNERS = [
  set('慰问', { owners: '王芳' }),
  set('植树', { owners: '李红' }),
  set('体检', { owners: '陈静' }),
]

describe.each(
  Object.entries({
    items: '## 一、月程安排\n三月份：\n1、开展节日慰问。\n2、组织义务植树。\n3、组织职工体检。',
    'one sentence': '## 一、主要措施\n3月开展节日慰问，4月组织义务植树，5月组织职工体检。',
    'a table':
      '\n|月份|工作内容|负责人|经费|\n|---|---|---|---|\n|3月|开展节日慰问|||\n|3月|组织义务植树|||\n|3月|组织职工体检|||',
  }),
)('[T5] three pasted owners in %s', (_name, source) => {
  test.each([
    ['after them', undefined],
    ['apart', [1, 2]],
    ['apart, with the earlier client id', [2, 1]],
  ] as const)('are undone and redone around a budget that a colleague gave %s', (_when, clients) => {
    const { author, notices, rows } = afterBoth(source, OWNERS, [set('植树', { budget: '700元' })], clients)
    for (let round = 0; round < 2; round++) {
      expect(rows()).toEqual(['开展节日慰问|王芳', '组织义务植树|李红|700元', '组织职工体检|陈静'])
      author.editor.commands.undo()
      expect(rows()).toEqual(['开展节日慰问', '组织义务植树|700元', '组织职工体检'])
      author.editor.commands.redo()
    }
    expect(notices).toEqual([])
  })

  test('do not take an owner from a colleague who gave the same one apart', () => {
    for (const clients of [
      [1, 2],
      [2, 1],
    ] as const) {
      const { author, notices, rows } = afterBoth(source, OWNERS, [set('植树', { owners: '李红' })], clients)
      author.editor.commands.undo()
      expect([rows()[1], notices.length]).toEqual(['组织义务植树|李红', 1])
    }
  })

  test('are undone in a row that a colleague has moved', () => {
    const { author, notices, rows } = afterBoth(source, OWNERS, [set('植树', { due: '9月' })])
    author.editor.commands.undo()
    expect([rows().toSorted(), notices]).toEqual([
      ['开展节日慰问', '组织义务植树', '组织职工体检'].toSorted(),
      [],
    ])
  })

  test('leave the one that a colleague has replaced, and the notice names its row', () => {
    const { author, notices, rows } = afterBoth(source, OWNERS, [set('植树', { owners: '赵敏' })])
    author.editor.commands.undo()
    expect(rows()).toEqual(['开展节日慰问', '组织义务植树|赵敏', '组织职工体检'])
    expect(notices).toEqual([['组织义务植树']])
  })
})

const add: Edit = () => ({
  type: 'add',
  id: testId(),
  kind: 'monthlyItem',
  months: [3],
  changes: { what: '举办棋赛' },
})

test('[T5] a new row stays whole once a colleague has given it a budget', () => {
  const source = '## 一、月程安排\n三月份：\n1、开展节日慰问。'
  const { author, notices, rows } = afterBoth(source, [add], [set('棋赛', { budget: '700元' })])
  author.editor.commands.undo()
  expect([rows(), notices]).toEqual([['开展节日慰问', '举办棋赛|700元'], [['举办棋赛']]])
})

const cost =
  (title: string, budget: string): Edit =>
  (text) => {
    const row = taskAndCostRows(text).find(({ cells }) => cells.title === title)
    if (row === undefined) throw new Error(`no cost ${title}`)
    return { type: 'set', entry: row, changes: { budget } }
  }

test('[T5] undoing a cost keeps a colleague’s other cost, and the total follows', () => {
  const source = '## 一、经费预算\n奖品：1000元\n饮用水：500元\n合计：1500元'
  const { author, notices } = afterBoth(source, [cost('奖品', '1200元')], [cost('饮用水', '700元')])
  author.editor.commands.undo()
  expect([author.lines().slice(2), notices]).toEqual([['奖品：1000元', '饮用水：700元', '合计：1700元'], []])
})

function stopCountingFirst(author: HeadlessEditor): void {
  const dropped = typedOf(author)
    .plan.monthly.slice(0, 1)
    .map((item) => rowDecision(item, 'dropped'))
  applyToEditor(author.editor, { steps: [], decisions: decisionsOf(dropped) })
}

test('[T5] the notice names a row that stays uncounted, because the merge has stored that under its new words', () => {
  const source = '## 一、主要措施\n3月开展节日慰问。5月组织职工体检。'
  const { author, notices, rows } = afterBoth(
    source,
    stopCountingFirst,
    [set('慰问', { due: '4月' })],
    [1, 2],
  )
  expect(rows()).toEqual(['组织职工体检'])
  author.editor.commands.undo()
  expect([rows(), notices]).toEqual([['组织职工体检'], [['开展节日慰问']]])
})
