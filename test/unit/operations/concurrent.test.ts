/** Two requests on the same text, whose words merge but whose rows may not. */
import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { edit } from '../../../server/features/operations/operationJobs.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { writeBlocks } from '#shared/text/toDoc.ts'
import { OperationRequest } from '#shared/writing/requests/operationSchema.ts'
import { taskAndCostRows } from '#shared/writing/change/rowValues.ts'
import { readText } from '#shared/writing/write.ts'
import { linesIn, planOf, tableOf } from '../../harness/operations.ts'
import { newId } from '../../harness/testApp.ts'

/** An operation whose rows are named by their words. */
type Draft = Record<string, unknown>

const set = (entry: string, changes: object): Draft => ({ type: 'set', entry, changes })
const addCost = (what: string, budget: string): Draft => ({
  type: 'add',
  kind: 'cost',
  changes: { what, budget },
})

/** Sends each operation as a request of its own, all for the first text. */
function send(body: string, ...drafts: Draft[]) {
  const text = planOf(body)
  const doc = new Y.Doc()
  writeBlocks(doc, text.front, text.blocks)
  const encoded = () => ({ plan: PlanId.parse(newId()), updates: [Y.encodeStateAsUpdate(doc)] })
  const base = encoded()
  const refOf = (words: unknown) => {
    const { block, kind, index } =
      taskAndCostRows(text).find(({ cells }) => cells.title.includes(String(words))) ?? {}
    return { block, kind, index }
  }
  const results = drafts.map((draft, index) => {
    const refs = ['entry', 'other', 'of'].flatMap((name) =>
      name in draft ? [[name, refOf(draft[name])]] : [],
    )
    const operations = [OperationRequest.parse({ ...draft, ...Object.fromEntries(refs) })]
    const result = edit({ key: String(index), operations, base, current: index === 0 ? null : encoded() })
    if (result.kind === 'edited' && result.edit) Y.applyUpdate(doc, result.edit.update)
    return result
  })
  const after = readText(blocksOfDoc(doc))
  return { last: results.at(-1), lines: linesIn(after).slice(1), rows: taskAndCostRows(after) }
}

const TWO_GOALS = '## Goals\nHold 4 socials; recruit 20 members.'

test.for<[string, string, Draft, Draft, object]>([
  [
    'a row that was deleted from its sentence',
    TWO_GOALS,
    { type: 'delete', entry: 'recruit' },
    set('recruit', { budget: '£900' }),
    { current: '', wanted: expect.stringContaining('£900') },
  ],
  [
    'a day and another month',
    '## Calendar\nJune: Summer fair',
    set('fair', { due: '15 June' }),
    set('fair', { due: 'August' }),
    { field: 'due', current: '15 June', wanted: 'August' },
  ],
  [
    'a budget that was cleared',
    '## Calendar\nOctober: Disco, budget £300',
    set('Disco', { budget: '' }),
    set('Disco', { budget: '£350' }),
    { current: '', wanted: '£350' },
  ],
  [
    'a bound and a figure',
    '## Goals\nRecruit at least 30 volunteers.',
    set('Recruit', { target: 'at most 30 volunteers' }),
    set('Recruit', { target: 'at least 40 volunteers' }),
    { field: 'target' },
  ],
])('[W19] it is a clash: %s', ([, body, theirs, ours, clash]) => {
  expect(send(body, theirs, ours).last).toMatchObject({
    kind: 'clash',
    clashes: expect.arrayContaining([expect.objectContaining(clash)]),
  })
})

test('different fields and different rows of one sentence are no clash', () => {
  const { rows } = send(
    TWO_GOALS,
    set('Hold', { target: '6 socials' }),
    set('recruit', { owners: 'Tom' }),
    set('Hold', { budget: '£90' }),
  )
  expect(rows.map(({ cells }) => [cells.target, cells.owners, cells.budget])).toEqual([
    ['6 socials', '', '£90'],
    ['20 members', 'Tom', ''],
  ])
})

test('a value follows a row that changed places', () => {
  const moved = { type: 'reorder', entry: 'Hold', place: 'after', other: 'recruit' }
  const { rows } = send(TWO_GOALS, moved, set('Hold', { budget: '£900' }))
  expect(rows.map(({ cells }) => [cells.target, cells.budget])).toEqual([
    ['20 members', ''],
    ['4 socials', '£900'],
  ])
})

test('a row that was dropped stays so, and its words take the new budget', () => {
  const body = '## Calendar\nMarch: Quiz night (Budget: £120)'
  const { rows, lines } = send(body, { type: 'drop', entry: 'Quiz' }, set('Quiz', { budget: '£130' }))
  expect([rows, lines.at(-1)]).toEqual([[], expect.stringContaining('£130')])
})

const COSTS = {
  lines: '## Budget\n• Printing: £100\n• Insurance: £250\nTotal: £350',
  table: `## Budget${tableOf('No.|Item|Cost', '1|Printing|£100', '2|Insurance|£250', '|Total|£350')}`,
}

test.for(Object.entries(COSTS))('a total follows both sides’ costs, in %s', ([, body]) => {
  const total = (...drafts: Draft[]) =>
    send(body, ...drafts)
      .lines.at(-1)
      ?.match(/£\d+/u)?.[0]
  expect(total(set('Printing', { budget: '£110' }), set('Insurance', { budget: '£260' }))).toBe('£370')
  expect(total(set('Printing', { budget: '£110' }), set('Insurance', { budget: '£300' }))).toBe('£410')
  expect(total(addCost('Stamps', '£20'), addCost('Hall hire', '£20'))).toBe('£390')
  expect(total(addCost('Stamps', '£20'), { type: 'delete', entry: 'Printing' })).toBe('£270')
})

test('row numbers follow both sides’ rows', () => {
  const { lines } = send(COSTS.table, addCost('Stamps', '£20'), addCost('Hall hire', '£30'))
  expect(lines.slice(1, -1).map((line) => line.split('|')[0])).toEqual(['1', '2', '3', '4'])
})

test.for<[Draft]>([[{ type: 'delete', entry: 'Hold' }], [set('Hold', { what: 'Run quizzes' })]])(
  'an operation that would take another row along is refused: %j',
  ([draft]) => {
    expect(send('## Goals\nHold 4 socials and recruit 20 members.', draft).last).toMatchObject({
      faults: [{ index: 0, reason: expect.stringMatching(/also remove goal 1/u) }],
    })
  },
)

test('a goal’s target is not the budget of the item that it becomes', () => {
  const { rows } = send('## Goals\nRaise £2,000 for the library.', {
    type: 'kind',
    of: 'Raise',
    kind: 'monthlyItem',
  })
  expect(rows.map(({ kind, cost }) => [kind, cost])).toEqual([['monthlyItem', null]])
})
