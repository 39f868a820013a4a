import { expect, test } from 'vitest'
import { revokeApiToken } from '../../../../server/features/people/apiTokens.ts'
import type { Role } from '#shared/record/roles.ts'
import { adopt } from '../../../harness/adoption.ts'
import { createPlan, programOf, rowWith, storedLines } from '../../../harness/program.ts'
import { ANCHOR, TestApp } from '../../../harness/testApp.ts'
import { connect, Table } from '../client.ts'

const TEXT = `## Goals
1. Recruit 25 volunteers by June (Owner: Tom)
## Schedule
March:
1. Spring walk (Budget: £20)
2. Quiz on 30 February`

async function setUp() {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await createPlan(chair, TEXT)
  const fetch = async (url: string | URL, init?: RequestInit): Promise<Response> =>
    app.hono.request(url, init, {})
  const assistant = async (role: Role, isModern?: boolean) => {
    const program = await programOf(chair, plan, role, `Assistant of a ${role}`)
    return { program, ...(await connect(app.url, program.token, { fetch, isModern })) }
  }
  return { app, chair, plan, assistant }
}

test.for([
  ['the current protocol', true],
  ['the protocol of 2025', false],
] as const)('an assistant reads the text, the table and the findings over %s', async ([, isModern]) => {
  const { call, client, program } = await (await setUp()).assistant('reader', isModern)
  const walk = { ...rowWith((await program.read()).plan, 'walk'), index: 0 }
  expect(client.getInstructions()).toMatch(/until a member accepts/u)
  expect(await call('read_text')).toMatchObject({
    seq: 1,
    stage: 'draft',
    blocks: expect.arrayContaining([
      {
        block: walk.block,
        kind: 'monthlyItem',
        month: 'March:',
        number: '1.',
        text: 'Spring walk (Budget: £20)',
      },
    ]),
  })
  expect(await call('read_table')).toMatchObject({
    language: 'en',
    rows: [
      { target: '25 volunteers', due: 'June', owners: 'Tom', budget: '' },
      { entry: walk, what: 'Spring walk', due: 'March', owners: '', budget: '£20' },
      {},
    ],
    budget: { stated: null, counted: ['£20'] },
  })
  expect(JSON.stringify(await call('read_findings'))).toContain('30 February')
})

test('even a chair’s token can only comment and suggest, and a repeated call adds nothing', async () => {
  const { app, plan, assistant } = await setUp()
  const { call, client, program } = await assistant('chair')
  const before = await storedLines(app, plan)
  const { seq, plan: typed } = await program.read()
  const entry = rowWith(typed, 'walk')
  const calls = {
    comment: { block: typed.sections[0]?.block, text: 'Is 25 enough?' },
    suggest_wording: { block: entry.block, quote: 'Spring', wording: 'Easter' },
    suggest_fields: {
      seq,
      operations: [{ type: 'set', entry, changes: { budget: '£35' } }],
      comment: 'Prices rose',
    },
  }
  const { tools } = await client.listTools()
  expect(tools.filter(({ annotations }) => !annotations?.readOnlyHint).map(({ name }) => name)).toEqual(
    Object.keys(calls),
  )
  for (const [name, input] of [...Object.entries(calls), ...Object.entries(calls)]) await call(name, input)
  await expect(call('suggest_fields', { ...calls.suggest_fields, suggest: false })).rejects.toThrow(
    /suggest/u,
  )
  expect(await storedLines(app, plan)).toEqual(before)
  expect(await call('read_comments')).toMatchObject({
    comments: [
      { author: program.name, quote: 'Goals', text: 'Is 25 enough?', status: 'open' },
      { quote: 'Spring', suggests: { before: 'Spring', after: 'Easter' } },
      { text: 'Prices rose', suggests: { after: expect.stringContaining('£35') } },
    ],
  })
})

test('a delegate’s token sees no internal comment, and a revoked one nothing', async () => {
  const { app, chair, plan, assistant } = await setUp()
  await chair.event(plan, { kind: 'comment', anchor: ANCHOR, text: 'Between us', internal: true })
  await chair.event(plan, { kind: 'comment', anchor: ANCHOR, text: 'For all', guests: true })
  const [member, delegate] = [await assistant('member'), await assistant('delegate')]
  expect(await member.call('read_comments')).toMatchObject({
    comments: [{ text: 'Between us' }, { text: 'For all' }],
  })
  expect(await delegate.call('read_comments')).toMatchObject({
    comments: [{ author: '王敏', text: 'For all' }],
  })
  await revokeApiToken(app.store, delegate.program.id, app.clock)
  for (const name of ['read_text', 'read_table', 'read_findings', 'read_comments'])
    await expect(delegate.call(name)).rejects.toThrow(/401|signed-out|[Uu]nauthorized/u)
})

test('a refusal says why, and an adopted plan’s table can still be read', async () => {
  const { chair, plan, assistant } = await setUp()
  const [reader, member] = [await assistant('reader'), await assistant('member')]
  const entry = rowWith((await member.program.read()).plan, 'walk')
  const comment = { block: entry.block, text: 'Where to?' }
  await expect(reader.call('comment', comment)).rejects.toThrow(/may only read/u)
  await expect(member.call('comment', { ...comment, quote: 'Autumn' })).rejects.toThrow(
    /"field":"quote".*does not have these words/u,
  )
  const operations = [{ type: 'set', entry, changes: { target: '3' } }]
  await expect(member.call('suggest_fields', { seq: 1, operations })).rejects.toThrow(
    /"index":0.*Only a goal has/u,
  )
  const { rows } = Table.parse(await member.call('read_table'))
  await adopt(chair, plan)
  await expect(member.call('comment', comment)).rejects.toThrow(/takes no more comments/u)
  expect(await member.call('read_table')).toMatchObject({ stage: 'adopted', rows })
})

test('a browser’s session is no way in, and nothing can be subscribed to', async () => {
  const { app, chair, assistant } = await setUp()
  const headers = { cookie: chair.cookie, origin: app.url, 'content-type': 'application/json' }
  const body = JSON.stringify({ jsonrpc: '2.0', id: 1, method: 'tools/list' })
  expect((await app.hono.request('/mcp', { method: 'POST', headers, body })).status).toBe(401)
  const { program, client } = await assistant('member')
  expect((await app.hono.request('/mcp', { headers: program.headers })).status).toBe(405)
  await expect(client.listen({ toolsListChanged: true })).rejects.toThrow(/limit/u)
})

test('a client without a valid token is asked for one, and finds no OAuth settings', async () => {
  const { app, assistant } = await setUp()
  const { token } = (await assistant('reader')).program
  const post = async (path: string, headers: Record<string, string> = {}) => {
    const answer = await app.hono.request(path, { method: 'POST', headers, body: '{}' })
    return [answer.status, answer.headers.get('www-authenticate')]
  }
  const asked = [401, 'Bearer realm="gongni"']
  expect(await post('/mcp')).toEqual(asked)
  for (const authorization of [token, 'Bearer wrong'])
    expect(await post('/mcp', { authorization })).toEqual(asked)
  expect(await post('/mcp', { origin: 'https://elsewhere.example' })).toEqual([403, null])
  expect(await post('/api/search')).toEqual([403, null])
  for (const path of [
    '/.well-known/oauth-protected-resource/mcp',
    '/.well-known/oauth-authorization-server',
    '/mcp/.well-known/openid-configuration',
  ]) {
    const answer = await app.hono.request(path)
    expect([answer.status, await answer.json()]).toEqual([404, { refusal: 'not-found' }])
  }
})

test('the tools are listed with flat schemas, and each operation is still checked by its own', async () => {
  const { call, client, program } = await (await setUp()).assistant('member')
  const { tools } = await client.listTools()
  expect(JSON.stringify(tools)).not.toMatch(/"(?:oneOf|anyOf|allOf|const|\$ref)"|"type":\[/u)
  expect(
    tools.find(({ name }) => name === 'suggest_fields')?.inputSchema.properties?.['operations'],
  ).toMatchObject({
    items: {
      description: expect.stringContaining('{type: set, entry, changes, keepsSentence?} Sets fields.'),
      required: ['type'],
      properties: {
        type: { enum: ['set', 'add', 'delete', 'move', 'reorder', 'budget'] },
        entry: { required: ['block'], properties: { index: { type: 'integer' }, quote: { type: 'string' } } },
        words: { type: 'string' },
      },
    },
  })
  const entry = rowWith((await program.read()).plan, 'walk')
  const suggest = (operation: object) => call('suggest_fields', { seq: 1, operations: [operation] })
  expect(await suggest({ type: 'move', entry, months: [5], part: null })).toMatchObject({
    suggestions: [{ months: [5] }],
  })
  await expect(suggest({ type: 'move', entry })).rejects.toThrow(/months/u)
})

test.for([
  [' walk', ' hike', 'walk', 'hike'],
  ['Spring ', 'Easter ', 'Spring', 'Easter'],
  [' walk ', ' hike ', 'walk', 'hike'],
  [' walk', '', 'Spring walk', 'Spring'],
  ['Spring ', '', 'Spring walk', 'walk'],
  [' walk', 'time', 'Spring walk', 'Springtime'],
  [' walk ', ' ', 'walk (', '('],
])('the quote "%s" takes a comment, and the wording "%s"', async ([quote, wording, before, after]) => {
  const { call, program } = await (await setUp()).assistant('member')
  const { block } = rowWith((await program.read()).plan, 'walk')
  await call('suggest_wording', { block, quote, wording })
  await call('comment', { block, quote, text: 'Why?' })
  expect(await call('read_comments')).toMatchObject({
    comments: [{ suggests: { before, after } }, { quote: quote?.trim() }],
  })
})

test('each call of a batch counts against the rate limit', async () => {
  const { app, assistant } = await setUp()
  const { headers } = (await assistant('reader')).program
  const calls = Array.from({ length: 100 }, (_, id) => ({ jsonrpc: '2.0', id, method: 'ping' }))
  const accept = 'application/json, text/event-stream'
  const init = { method: 'POST', headers: { ...headers, accept, 'content-type': 'application/json' } }
  const post = async () =>
    (await app.hono.request('/mcp', { ...init, body: JSON.stringify(calls) }, {})).status
  expect([await post(), await post(), await post()]).toEqual([200, 200, 429])
})
