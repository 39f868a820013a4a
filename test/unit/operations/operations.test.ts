/** POST /plans/:plan/operations. */
import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { revokeApiToken } from '../../../server/features/people/apiTokens.ts'
import { submitUpdate } from '../../../server/relay/transport/submitUpdate.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { RawEvent } from '#shared/record/events.ts'
import { CommentFields } from '#shared/record/threads.ts'
import { blocksOfDoc } from '#shared/text/fromDoc.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { BODY } from '#shared/text/schema.ts'
import { OperationsResult } from '#shared/wire/routes/operations.ts'
import { readText } from '#shared/writing/write.ts'
import { adopt } from '../../harness/adoption.ts'
import { tableOf } from '../../harness/operations.ts'
import { createPlan, programOf, rowWith, storedLines } from '../../harness/program.ts'
import { TestApp, type Visitor } from '../../harness/testApp.ts'

const BODY_TEXT = `## Goals
1. Recruit 25 volunteers. Plant 40 trees.
## Actions
Parents will repaint the fence.
## Schedule
March:
1. Visit the depots (Owner: Tom)
2. Spring walk
May:
1. Health checks (Budget: £50)`

async function setUp(text = BODY_TEXT) {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await createPlan(chair, text)
  const [program, colleague] = [
    await programOf(chair, plan, 'member'),
    await programOf(chair, plan, 'member'),
  ]
  const { seq, plan: typed } = await program.read()
  const set = (words: string, changes: object) => ({ type: 'set', entry: rowWith(typed, words), changes })
  const blockWith = (words: string) =>
    app.store.texts.read(
      plan,
      undefined,
      (doc) => blocksOfDoc(doc).blocks.find((one) => one.text.includes(words))?.id,
    )
  return {
    app,
    chair,
    plan,
    program,
    colleague,
    seq,
    typed,
    set,
    blockWith,
    lines: () => storedLines(app, plan),
  }
}

/** The chair changes the stored text directly. */
async function editAs(chair: Visitor, plan: PlanId, edit: (doc: Y.Doc) => void): Promise<void> {
  const { store, relay, clock } = chair.app
  const { doc, seq } = await store.texts.load(plan)
  const before = Y.encodeStateVector(doc)
  edit(doc)
  const session = await store.sessions.find(chair.cookie.split('=')[1] ?? '', clock)
  if (session === null) throw new Error('the chair is signed out')
  const person = { session: session.session, user: { id: session.user, name: session.name } }
  const update = Y.encodeStateAsUpdate(doc, before)
  const result = await submitUpdate(relay, plan, person, { seq, update, vector: Y.encodeStateVector(doc) })
  expect(result).toEqual({ seq: seq + 1 })
}

function textWith(doc: Y.Doc, words: string): Y.XmlText {
  const text = [...passagesOfDoc(doc).pieces.keys()].find((one) => one.toJSON().includes(words))
  if (text === undefined) throw new Error(`the text lacks ${words}`)
  return text
}

test('`holds` changes nothing, and another unknown field is refused', async () => {
  const { program, seq, typed } = await setUp()
  const drop = { type: 'drop', entry: rowWith(typed, 'walk') }
  expect((await program.operate(seq, [{ ...drop, hold: true }])).body).toMatchObject({
    invalid: { field: 'operations.0.hold', reason: 'Unknown field' },
  })
  expect((await program.operate(seq, [{ ...drop, holds: false }])).said).toBe('200')
  expect((await program.read()).plan.monthly).toHaveLength(typed.monthly.length - 1)
})

test('a list of operations is written as one update of the token’s user', async () => {
  const { app, plan, program, seq, typed, set, lines } = await setUp()
  const answer = await program.operate(seq, [
    set('Spring walk', { owners: 'Anne', budget: '£20' }),
    { type: 'move', entry: rowWith(typed, 'depots'), months: [5] },
    { type: 'add', kind: 'monthlyItem', changes: { what: 'Summer fair', due: 'June' } },
  ])
  expect(answer.body).toEqual({ seq: seq + 1, changed: true })
  expect((await lines()).slice(5)).toEqual([
    'March:',
    'Spring walk (Owner: Anne; Budget: £20)',
    'May:',
    '1. Health checks (Budget: £50)',
    '2. Visit the depots (Owner: Tom)',
    'June:',
    '1. Summer fair',
  ])
  expect(await app.store.log.authorsOf(plan, seq, seq + 1)).toEqual([program.user])
})

test('prose becomes a row by its words, and a sum is named as the typed plan gives it', async () => {
  const { program, seq, blockWith } = await setUp(`${BODY_TEXT}\n## Notes\nThe hall took £300 last year.`)
  const entry = { block: await blockWith('fence'), quote: 'Parents will repaint the fence' }
  expect((await program.operate(seq, [{ type: 'set', entry, changes: { owners: 'Raj' } }])).said).toBe('200')
  const read = await program.read()
  expect(read.plan.monthly.find(({ quote }) => quote.includes('fence'))?.owners).toEqual(['Raj'])
  const sum = read.plan.budget?.leftOut[0]
  expect((await program.operate(read.seq, [{ type: 'sum', sum, as: 'cost' }])).said).toBe('200')
  expect((await program.read()).plan.costs?.map(({ amount }) => amount.value)).toEqual([300])
})

test('formats, images and blocks without an id survive', async () => {
  const { app, chair, plan, program } = await setUp()
  await editAs(chair, plan, (doc) => {
    textWith(doc, 'depots').format(0, 5, { bold: {} })
    const [image, unnamed] = [new Y.XmlElement('image'), new Y.XmlElement('goal')]
    image.setAttribute('id', 'photo')
    unnamed.insert(0, [new Y.XmlText('Train 4 stewards')])
    doc.getXmlFragment(BODY).insert(3, [unnamed, image])
  })
  const { seq, plan: typed } = await program.read()
  await program.operate(seq, [
    { type: 'set', entry: rowWith(typed, 'depots'), changes: { due: 'May', owners: 'Anne' } },
    { type: 'set', entry: rowWith(typed, 'stewards'), changes: { owners: 'Raj' } },
  ])
  const { doc } = await app.store.texts.load(plan)
  expect(textWith(doc, 'depots').toJSON()).toBe('<bold>Visit</bold> the depots (Owner: Anne)')
  expect(readTree(doc).body[4]?.attrs['id']).toBe('photo')
  expect(readText(blocksOfDoc(doc)).plan.goals.at(-1)).toMatchObject({
    owners: ['Raj'],
    block: expect.not.stringMatching(/^at-/u),
  })
})

test.for([
  ['in sentences', BODY_TEXT, '2. Long Spring walk (Owner: Anne; Budget: £20)'],
  [
    'in a table',
    `## Schedule${tableOf('Month|Task|Owner|Cost', 'March|Spring walk||')}`,
    'March|Long Spring walk|Anne|£20',
  ],
])('a colleague’s later edits of the same row are kept, %s', async ([, text, line]) => {
  const { chair, plan, program, colleague, seq, set, lines } = await setUp(text)
  await colleague.operate(seq, [set('Spring walk', { budget: '£20' })])
  await editAs(chair, plan, (doc) => textWith(doc, 'Spring').insert(0, 'Long '))
  expect((await program.operate(seq, [set('Spring walk', { owners: 'Anne' })])).said).toBe('200')
  expect(await lines()).toContain(line)
})

test('[W19] a clash is answered with both values, and none of the list is applied', async () => {
  const { program, colleague, seq, typed, set, lines } = await setUp()
  await colleague.operate(seq, [set('Health', { budget: '£60' })])
  const before = await lines()
  const answer = await program.operate(seq, [
    set('Spring', { owners: 'Anne' }),
    set('Health', { budget: '£75' }),
  ])
  expect(answer.said).toBe('409 conflict')
  expect(answer.body).toMatchObject({
    clashes: [{ block: rowWith(typed, 'Health').block, original: '£50', current: '£60', wanted: '£75' }],
  })
  expect(await lines()).toEqual(before)
})

test('a field of a row that a colleague deleted is a clash', async () => {
  const { program, colleague, seq, typed, set } = await setUp()
  await colleague.operate(seq, [{ type: 'delete', entry: rowWith(typed, 'Spring') }])
  expect((await program.operate(seq, [set('Spring', { owners: 'Anne' })])).body).toMatchObject({
    clashes: [{ current: '', wanted: expect.stringContaining('Anne') }],
  })
})

test('requests that arrive together all take effect, and twins once', async () => {
  const { program, colleague, seq, set, lines } = await setUp()
  const add = [{ type: 'add', kind: 'monthlyItem', months: [6], changes: { what: 'Summer fair' } }]
  const answers = await Promise.all([
    program.operate(seq, add),
    colleague.operate(seq, [set('Spring', { owners: 'Anne' })]),
    program.operate(seq, add),
  ])
  expect(answers.map(({ said }) => said)).toEqual(['200', '200', '200'])
  expect((await lines()).filter((line) => /fair|Anne/u.test(line))).toEqual([
    '2. Spring walk (Owner: Anne)',
    '1. Summer fair',
  ])
})

test('[W19] a repeated request does not undo what a colleague did to its result', async () => {
  const { program, colleague, seq, set, lines } = await setUp()
  const request = [
    set('Spring', { owners: 'Anne' }),
    { type: 'add', kind: 'monthlyItem', months: [6], changes: { what: 'Summer fair' } },
  ]
  await program.operate(seq, request)
  const read = await colleague.read()
  await colleague.operate(read.seq, [
    { type: 'delete', entry: rowWith(read.plan, 'fair') },
    set('Spring', { owners: 'Raj' }),
  ])
  const before = await lines()
  expect((await program.operate(seq, request)).body).toEqual({ seq: seq + 2, changed: false })
  expect(await lines()).toEqual(before)
})

test('a repeated deletion leaves words that a colleague has put back', async () => {
  const { chair, plan, program, seq, set, lines } = await setUp()
  const request = [set('Health', { what: 'Health' })]
  await program.operate(seq, request)
  expect(await lines()).toContain('1. Health (Budget: £50)')
  await editAs(chair, plan, (doc) => textWith(doc, 'Health').insert(6, ' checks'))
  expect((await program.operate(seq, request)).body).toMatchObject({ changed: false })
  expect(await lines()).toContain('1. Health checks (Budget: £50)')
})

test('each wrong operation is named with its reason, and nothing changes', async () => {
  const { program, seq, typed, set, blockWith } = await setUp()
  const fence = await blockWith('fence')
  const cases: [object, string, RegExp][] = [
    [set('Spring', { target: '5 walks' }), '', /Only a goal has/u],
    [{ type: 'add', kind: 'goal', changes: { what: 'Win', status: 'TBC' } }, '', /goal has no `status`/u],
    [set('Spring', { what: '' }), '', /no words/u],
    [set('Spring', { owner: 'Anne' }), '.changes.owner', /Unknown field/u],
    [set('Spring', { owners: 'A\nB' }), '.changes.owners', /one line/u],
    [set('Spring', {}), '.changes', /at least one/u],
    [set('volunteers', { owners: 'Anne' }), '', /2 rows of this kind, so `index`/u],
    [{ type: 'delete', entry: { block: 'nowhere', kind: 'goal' } }, '', /no block/u],
    [{ type: 'delete', entry: { ...rowWith(typed, 'Spring'), index: 1 } }, '', /has 1 rows/u],
    [{ type: 'delete', entry: { block: fence, quote: 'the gate' } }, '', /does not have the words/u],
    [{ type: 'delete', entry: { block: fence, quote: 'e' } }, '', /twice/u],
    [{ type: 'add', kind: 'cost', changes: { what: 'Paint', budget: 'lots' } }, '', /sum of money/u],
    [{ type: 'add', kind: 'goal', id: fence, changes: { what: 'Win 2 cups' } }, '', /in use/u],
    [{ type: 'rename' }, '.type', /./u],
  ]
  for (const [operation, path, reason] of cases) {
    const answer = await program.operate(seq, [set('depots', { owners: 'Raj' }), operation])
    expect([answer.said, answer.body], JSON.stringify(operation)).toMatchObject([
      '400 malformed',
      { invalid: { field: `operations.1${path}`, reason: expect.stringMatching(reason) } },
    ])
  }
  expect((await program.operate(seq + 1, [set('depots', { owners: 'Raj' })])).body).toMatchObject({
    invalid: { field: 'seq' },
  })
  const many = Array.from({ length: 1_001 }, () => set('depots', { owners: 'Raj' }))
  expect((await program.operate(seq, many)).body).toMatchObject({
    limit: { field: 'operations', max: 1_000 },
  })
  expect((await program.read()).seq).toBe(seq)
})

test('roles and stages hold as on the screen', async () => {
  const { app, chair, plan, program, seq, set } = await setUp()
  const [delegate, reader] = [
    await programOf(chair, plan, 'delegate'),
    await programOf(chair, plan, 'reader'),
  ]
  const tryAll = async (owners: string): Promise<string[]> => {
    const said = []
    for (const one of [program, delegate, reader])
      for (const suggest of [true, false])
        said.push(
          (await one.operate(seq, [set(suggest ? 'Spring' : 'Health', { owners })], { suggest })).said,
        )
    return said
  }
  const denied = ['403 not-allowed', '403 not-allowed', '403 not-allowed']
  expect(await tryAll('Anne')).toEqual(['200', '200', '200', ...denied])
  for (const { id } of (await chair.send('GET', `/plans/${plan}/events`)).as(RawEvent.array()))
    await chair.event(plan, { kind: 'suggestion-accepted', thread: id })
  await adopt(chair, plan)
  expect(await tryAll('Raj')).toEqual(['409 plan-frozen', '409 plan-frozen', '409 plan-frozen', ...denied])
  await revokeApiToken(app.store, program.id, app.clock)
  expect((await program.operate(seq, [set('Spring', { owners: 'Raj' })])).said).toBe('401 signed-out')
})

async function commentsOf(chair: Visitor, plan: PlanId) {
  const events = (await chair.send('GET', `/plans/${plan}/events`)).as(RawEvent.array())
  return events.map(({ body }) => CommentFields.parse(body))
}

test('suggestions leave the text, are made once, and give the same text when they are accepted', async () => {
  const { app, chair, plan, program, seq, typed, set, lines } = await setUp()
  const before = await lines()
  const request = [
    set('Spring', { owners: 'Anne' }),
    { type: 'add', kind: 'monthlyItem', months: [6], changes: { what: 'Summer fair' } },
    { type: 'move', entry: rowWith(typed, 'depots'), months: [5] },
  ]
  const suggest = async (operations: unknown[], comment = 'As agreed') =>
    (await program.operate(seq, operations, { suggest: true, comment })).as(OperationsResult)
  const first = await suggest(request)
  expect(first.suggestions).toContainEqual({
    id: expect.any(String),
    before: 'Spring walk',
    after: 'Spring walk (Owner: Anne)',
  })
  expect(first.suggestions?.flatMap(({ months }) => months ?? [])).toEqual([5, 6])
  expect(await suggest(request)).toEqual({ ...first, changed: false })
  expect(await suggest(request.slice(0, 1), 'Again')).toMatchObject({ changed: false, suggestions: [] })
  expect(await lines()).toEqual(before)

  const comments = await commentsOf(chair, plan)
  expect(comments.map(({ text, internal }) => [text, internal])).toEqual(
    request.map(() => ['As agreed', true]),
  )
  expect(await app.store.journal.firstBroken(`plan:${plan}`)).toBeNull()
  await editAs(chair, plan, (doc) => {
    for (const comment of comments) expect(applySuggestion(doc, comment)).toEqual({ outcome: 'applied' })
  })
  const direct = await setUp()
  const [, add] = request
  await direct.program.operate(direct.seq, [
    direct.set('Spring', { owners: 'Anne' }),
    add,
    { type: 'move', entry: rowWith(direct.typed, 'depots'), months: [5] },
  ])
  expect(await lines()).toEqual(await direct.lines())
})

test('an operation that needs more than words makes no suggestion of the list', async () => {
  const { chair, plan, program, seq, typed, set } = await setUp()
  const operations = [set('Spring', { owners: 'Anne' }), { type: 'drop', entry: rowWith(typed, 'Health') }]
  expect((await program.operate(seq, operations, { suggest: true })).body).toMatchObject({
    faults: [{ index: 1, reason: expect.stringMatching(/only words/u) }],
  })
  expect(await commentsOf(chair, plan)).toEqual([])
})

test('a suggested value follows a row that has changed places', async () => {
  const { chair, plan, program, colleague, seq, typed } = await setUp(
    '## Goals\nHold 4 socials; recruit 20 members.',
  )
  const [entry, other] = [0, 1].map((index) => ({ ...rowWith(typed, 'socials'), index }))
  await colleague.operate(seq, [{ type: 'reorder', entry, place: 'after', other }])
  const answer = await program.operate(seq, [{ type: 'set', entry, changes: { budget: '£900' } }], {
    suggest: true,
  })
  expect([answer.said, await commentsOf(chair, plan)]).toMatchObject([
    '200',
    [{ anchor: { quote: 'Hold 4 socials.' }, suggestion: 'Hold 4 socials (Own budget: £900).' }],
  ])
})

test('a member’s suggestion on a changed value is marked, and a delegate’s shows no earlier text', async () => {
  const { chair, plan, program, colleague, seq, typed, set } = await setUp()
  await colleague.operate(seq, [set('Health', { budget: '£60' })])
  const delegate = await programOf(chair, plan, 'delegate')
  const late = [set('Health', { budget: '£75' })]
  expect((await delegate.operate(seq, late, { suggest: true })).body).toEqual({
    refusal: 'text-changed',
    blocks: [rowWith(typed, 'Health').block],
  })
  await delegate.operate(
    seq,
    [{ type: 'add', kind: 'monthlyItem', months: [5], changes: { what: 'Quiz' } }],
    {
      suggest: true,
    },
  )
  const seen = JSON.stringify((await delegate.send('GET', '/events')).body)
  expect([seen.includes('Quiz'), seen.includes('£50')]).toEqual([true, false])
  await program.operate(seq, late, { suggest: true })
  expect((await commentsOf(chair, plan)).at(-1)?.fromDraft).toEqual({ contested: true })
})
