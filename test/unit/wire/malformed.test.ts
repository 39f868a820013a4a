import { beforeEach, expect, test } from 'vitest'
import { z } from 'zod'
import type { PlanId } from '#shared/plan/ids.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import { firstFault } from '#shared/wire/firstFault.ts'
import { ROUTE_TABLE } from '#shared/wire/routeTable.ts'
import { ANCHOR, type Answer, newId, TestApp, type Visitor } from '../../harness/testApp.ts'

let chair: Visitor
let plan: PlanId
beforeEach(async () => {
  chair = await new TestApp().chair()
  plan = await chair.plan()
})

const explained = (answer: Answer): string => {
  const { invalid } = answer.as(RefusalBody)
  return `${answer.said}, ${invalid?.in} ${invalid?.field}: ${invalid?.reason}`
}
const post = async (path: string, body: unknown): Promise<string> =>
  explained(await chair.send('POST', path.replace('ID', plan), body))
const postRaw = async (raw: string): Promise<string> =>
  explained(await chair.send('POST', '/search', undefined, { raw }))
const event = (body: object): object => ({ id: newId(), body })
const comment = (fields: object): object => event({ kind: 'comment', anchor: ANCHOR, text: '好', ...fields })

const node = (fields: object): object => ({ type: 'paragraph', attrs: {}, runs: [], children: [], ...fields })
const patchTo = (...to: object[]): object =>
  comment({ patch: { version: 1, cell: null, after: [], move: [], from: [], to } })

const EVENTS = '/plans/ID/events'
const DOWNLOADS = '/plans/ID/downloads'

test.for<[string, string, unknown, string, RegExp]>([
  ['a wrong type', '/search', { query: 3 }, 'query', /expected string, received number/u],
  ['a missing field', EVENTS, event({ kind: 'comment', text: '好' }), 'body.anchor', /expected object/u],
  ['no object at all', '/search', [], '', /expected object/u],
  ['a wrong format', EVENTS, { ...comment({}), id: '1' }, 'id', /\{22\}/u],
  ['an unknown kind', EVENTS, event({ kind: 'remark' }), 'body.kind', /'comment' \|.*'$/u],
  ['an item of an array', '/roster', { names: ['李文', 7] }, 'names.1', /expected string/u],
  [
    'nested arrays',
    EVENTS,
    patchTo(node({}), node({ children: [node({ runs: [{ text: 1 }] })] })),
    'body.patch.to.1.children.0.runs.0.text',
    /expected string/u,
  ],
  [
    'a union of values',
    EVENTS,
    patchTo(node({ attrs: { level: null } })),
    'body.patch.to.0.attrs.level',
    /expected string.*; or .*expected number/u,
  ],
  ['no record', EVENTS, patchTo(node({ attrs: [] })), 'body.patch.to.0.attrs', /expected object/u],
  ['the first option of a union', DOWNLOADS, { format: 'pdf' }, 'format', /"docx"/u],
  ['the second option', DOWNLOADS, { materials: {} }, 'materials.today', /expected string/u],
  ['a refinement', EVENTS, comment({ text: ' ' }), 'body.text', /empty only with/u],
  [
    'a rule of the record',
    EVENTS,
    event({ kind: 'content-erased', item: newId(), fields: [], files: [] }),
    'body.fields',
    /at least one/u,
  ],
  ['an invisible name', '/roster', { names: ['李文', '\u200b'] }, 'names.1', /visible/u],
  ['no Yjs update', '/plans', { id: newId(), first: '////' }, 'first', /Yjs update/u],
  ['no export', '/templates', { name: '模板', content: '{}' }, 'content', /JSON export/u],
  ['no file', '/plans/ID/files', 'words', '', /image, PDF or Office/u],
])('a malformed body names its field and the reason: %s', async ([, path, body, field, reason]) => {
  const [where, ...why] = (await post(path, body)).split(': ')
  expect(where).toBe(`400 malformed, body ${field}`)
  expect(why.join(': ')).toMatch(reason)
})

test('so does a query, and a path parameter, which is still not found', async () => {
  const get = async (path: string): Promise<string> => explained(await chair.send('GET', path))
  expect(await get(`/plans/${plan}/events?after=-1`)).toMatch(/^400 malformed, query after: .*>=0/u)
  expect(await get(`/plans/${plan}/export/md?group=owner`)).toMatch(/^400 malformed, query group: .*`tasks`/u)
  expect(await get(`/plans/${plan}/export/pdf`)).toMatch(/^404 not-found, path format: .*"docx"/u)
  expect(await get('/plans/1/plan')).toMatch(/^404 not-found, path plan: .*\{22\}/u)
  expect((await chair.send('GET', `/plans/${newId()}/plan`)).body).toEqual({ refusal: 'not-found' })
})

test('invalid JSON is named with its position, if the parser gives one, and is not quoted', async () => {
  expect(await postRaw('{"query":"a",}')).toBe('400 malformed, body : Invalid JSON at position 13')
  expect(await postRaw('{"query":secret}')).toBe('400 malformed, body : Invalid JSON')
  expect(await postRaw('['.repeat(501))).toBe('400 malformed, body : Nested more than 500 deep')
})

test('an answer is short, and repeats no value, long key or deep path', async () => {
  const secret = newId()
  const long = secret.repeat(10_000)
  const deep = Array.from({ length: 60 }).reduce<object>((child) => node({ children: [child] }), {
    type: long,
  })
  const bodies = [
    { id: long },
    event({ kind: long }),
    comment({ text: long }),
    patchTo(node({ attrs: { [secret]: null } })),
    patchTo(node({ attrs: { [long]: null } })),
    patchTo(deep),
  ]
  for (const body of bodies) {
    const answer = await chair.send('POST', `/plans/${plan}/events`, body)
    expect(answer.as(RefusalBody).invalid?.field).toBeTruthy()
    expect(JSON.stringify(answer.body)).not.toContain(secret)
    expect(JSON.stringify(answer.body).length).toBeLessThan(2_000)
  }
  const extra = { [secret]: 1 }
  const issues = z.strictObject({}).safeParse(extra).error?.issues ?? []
  expect(firstFault(issues, extra)).toEqual({ field: '*', reason: 'Unknown field' })
})

/** The refinements that a schema reaches. Lazy schemas repeat their parents. */
function refinementsIn(part: unknown): z.core.$ZodCheckDef[] {
  if (Array.isArray(part)) return part.flatMap(refinementsIn)
  if (!(part instanceof z.ZodType)) return []
  const { def } = part._zod
  const own = (def.checks ?? []).map(({ _zod }) => _zod.def).filter(({ check }) => check === 'custom')
  return [...own, ...refinementsIn(Object.values(part instanceof z.ZodObject ? part.shape : def))]
}

test('every refinement of a request has its own reason', () => {
  const routes = Object.values(ROUTE_TABLE).flatMap((group) => Object.values(group))
  const found = routes.flatMap(({ path, query, body }) =>
    refinementsIn([query, body]).map(({ error }) => ({ path, error })),
  )
  expect(found.length).toBeGreaterThan(5)
  expect(found.filter(({ error }) => error === undefined)).toEqual([])
})
