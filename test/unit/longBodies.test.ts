/** What keeps a long body cheap. `npm run bench -- bodies` measures it. */
import { expect, test } from 'vitest'
import { z } from 'zod'
import { failFast } from '#shared/plan/validation/failFast.ts'
import { MAX_JSON_BYTES, MAX_STRUCTURE_BYTES } from '#shared/plan/validation/limits.ts'
import { exceededLimit } from '#shared/wire/exceededLimit.ts'
import { structureOf } from '../../server/lib/jsonStructure.ts'
import { parseRequestPart } from '../../server/http/routes/body.ts'
import { bodyWith, invalidItems, JSON_ROUTES, positionsIn, sampleOf } from '../harness/longBodies.ts'
import { ANCHOR, newId, TestApp } from '../harness/testApp.ts'
import { upload } from './recovery/firstRun.ts'

const ROUTES = JSON_ROUTES.map((route) => ({ ...route, positions: positionsIn(route.body) })).filter(
  ({ positions }) => positions.length > 0,
)

test('the walk reaches nested arrays, records and routes with larger limits', () => {
  expect(ROUTES.flatMap(({ positions }) => positions.map(({ path }) => path))).toEqual(
    expect.arrayContaining(['.body(comment).patch.to[].children[].attrs', '.events[].body(reply).mentions']),
  )
})

test.for(ROUTES)('$method $path parses valid items as its schema does', ({ body, positions }) => {
  for (const position of positions) {
    const value = bodyWith(position, [sampleOf(position.item), sampleOf(position.item)])
    expect(body.safeParse(value).error?.issues, position.path).toBeUndefined()
    expect(JSON.stringify(parseRequestPart(body, value, 'body'))).toBe(JSON.stringify(body.parse(value)))
  }
})

test.for(ROUTES)(
  '$method $path stops at the first invalid item, and names its limit',
  ({ body, positions }) => {
    for (const position of positions)
      for (const item of invalidItems(position)) {
        const issuesOf = (schema: z.ZodType, items: unknown[]) =>
          schema.safeParse(bodyWith(position, items)).error?.issues
        const issues = issuesOf(failFast(body), [item, item, item])
        expect(issues?.length, position.path).toBeGreaterThan(0)
        expect(issues, position.path).toEqual(issuesOf(failFast(body), [item]))
        expect(exceededLimit(issues), position.path).toEqual(exceededLimit(issuesOf(body, [item])))
      }
  },
)

test('a refinement sees parsed items, a default is not shared, and keys are checked', () => {
  const names = z.array(z.string().trim()).refine((all) => new Set(all).size === all.length)
  const schema = failFast(names.default([]))
  expect([schema.parse([' a']), schema.safeParse(['a', ' a']).success]).toEqual([['a'], false])
  expect(schema.parse(undefined)).not.toBe(schema.parse(undefined))
  const record = failFast(z.record(z.string().max(1), z.int()))
  expect([null, [], 'a'].filter((one) => z.validate(record, one))).toEqual([])
  expect(record.parse(JSON.parse('{"__proto__":{"b":2},"a":1}'))).toStrictEqual({ a: 1 })
  expect(record.safeParse({ a: 1, bb: 2, cc: 3 }).error?.issues).toMatchObject([{ path: ['bb'] }])
})

test('a suggestion of 300,000 empty objects is refused', async () => {
  const chair = await new TestApp().chair()
  const to = Array.from({ length: 300_000 }, () => ({}))
  const patch = { version: 1, cell: null, after: [], move: [], from: [], to }
  const event = { id: newId(), body: { kind: 'comment', anchor: ANCHOR, text: '', patch } }
  expect((await chair.send('POST', `/plans/${await chair.plan()}/events`, event)).said).toBe('400 malformed')
})

test('too many values are refused before parsing, and those in a string do not count', async () => {
  const chair = await new TestApp().chair()
  const path = `/plans/${await chair.plan()}/lost-events/review`
  const many = Array.from({ length: MAX_STRUCTURE_BYTES / 2 }, () => 0)
  const send = async (note: unknown) => (await chair.send('POST', path, { events: [], note })).said
  expect([await send(many), await send(JSON.stringify(many))]).toEqual(['413 too-large', '200'])
})

test('so are too many in a template’s content, and in a recovery upload', async () => {
  const app = new TestApp()
  const files = Array.from({ length: 20_000 }, () => ({ name: '', bytes: new Uint8Array() }))
  expect((await upload(app, await app.store.startLinks.create(app.clock), files)).status).toBe(400)
  const template = { name: '模板', content: `[${'{},'.repeat(1_000_000)}{}]` }
  expect((await (await app.chair()).send('POST', '/templates', template)).said).toBe('413 too-large')
})

test('the structure of JSON is all but its white space and the text of its strings', () => {
  const json = JSON.stringify({ key: ['中文', '":[', '\\', 12, null] }, null, 2)
  expect(structureOf(Buffer.from(json)).bytes).toBe('{"key":["","","",12,null]}'.length)
})

test('an event as long as its route allows can be offered again after a restore', async () => {
  const chair = await new TestApp().chair()
  const after = Array.from({ length: (MAX_JSON_BYTES - 300) / 3 }, () => '')
  const patch = { version: 1, cell: null, after, move: [], from: [], to: [] }
  const body = { kind: 'comment', anchor: ANCHOR, text: '', patch }
  const event = { id: newId(), author: (await chair.me()).user.id, at: 1, body }
  const answer = await chair.send('POST', `/plans/${await chair.plan()}/lost-events`, { events: [event] })
  expect(answer.body).toMatchObject({ settled: [event.id] })
})

test('an offer of megabytes is settled over several requests', async () => {
  const chair = await new TestApp().chair()
  const patch = { version: 1, cell: null, after: ['x'.repeat(900_000)], move: [], from: [], to: [] }
  const body = { kind: 'comment', anchor: ANCHOR, text: '', patch }
  const [author, ids] = [(await chair.me()).user.id, [newId(), newId(), newId()]]
  const path = `/plans/${await chair.plan()}/lost-events`
  const offer = { events: ids.map((id) => ({ id, author, at: 1, body })) }
  expect((await chair.send('POST', path, offer)).body).toMatchObject({ settled: ids.slice(0, 2) })
  expect((await chair.send('POST', path, offer)).body).toMatchObject({ settled: ids })
  expect((await chair.send('GET', '/lost-events')).body).toEqual([])
})

test('deep nesting is refused also where a schema takes any value', async () => {
  const chair = await new TestApp().chair()
  const [author, path] = [(await chair.me()).user.id, `/plans/${await chair.plan()}/lost-events`]
  const offer = async (depth: number) => {
    const note = JSON.parse('['.repeat(depth) + ']'.repeat(depth))
    const body = { kind: 'remainder', events: [{ id: newId(), body: { kind: 'comment', note } }] }
    return (await chair.send('POST', path, { events: [{ id: newId(), author, at: 1, body }] })).said
  }
  expect([await offer(400), await offer(2_000)]).toEqual(['200', '400 malformed'])
})
