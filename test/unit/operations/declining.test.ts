/** A program declines suggestions that were accepted. */
import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { submitUpdate } from '../../../server/relay/transport/submitUpdate.ts'
import { readRecordState } from '../../../server/store/record/recordState.ts'
import type { EventId } from '#shared/plan/ids.ts'
import { RawEvent } from '#shared/record/events.ts'
import { CommentFields } from '#shared/record/threads.ts'
import { applySuggestion } from '#shared/writing/merge/accept.ts'
import { createPlan, programOf, rowWith, storedLines } from '../../harness/program.ts'
import { newId, TestApp } from '../../harness/testApp.ts'

async function setUp() {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await createPlan(chair, '## Schedule\nMarch:\n1. Spring walk (Budget: £20)')
  const program = await programOf(chair, plan, 'member')
  const entry = rowWith((await program.read()).plan, 'walk')
  const post = (body: object, id = newId(), sender = program) => sender.send('POST', '/events', { id, body })

  /** The program suggests a wording, and the chair accepts it as her page does. */
  async function accept(quote: string, suggestion: string): Promise<EventId> {
    const comment = { kind: 'comment', anchor: { block: entry.block, quote }, suggestion }
    const { id, body } = (await post(comment)).as(RawEvent)
    const { doc, seq } = await app.store.texts.load(plan)
    const before = Y.encodeStateVector(doc)
    applySuggestion(doc, CommentFields.parse(body))
    const by = await app.store.sessions.find(chair.cookie.split('=')[1] ?? '', app.clock)
    if (by === null) throw new Error('the chair is signed out')
    const edit = { seq, update: Y.encodeStateAsUpdate(doc, before), vector: Y.encodeStateVector(doc) }
    await submitUpdate(app.relay, plan, { session: by.session, user: { id: by.user, name: by.name } }, edit)
    await chair.event(plan, { kind: 'suggestion-accepted', thread: id })
    return id
  }

  return {
    chair,
    plan,
    post,
    accept,
    line: async () => (await storedLines(app, plan)).at(-1),
    stateOf: async (id: EventId) => (await readRecordState(app.store, plan)).threads.byId.get(id),
  }
}

const rejection = (...threads: EventId[]) => ({
  kind: 'comments-answered',
  threads,
  decision: 'rejected',
  text: 'Too dear',
})

test('[J15] a rejection takes back two wordings of which one replaced the other, and its repeat nothing', async () => {
  const { post, accept, line, stateOf } = await setUp()
  const [first, second] = [await accept('£20', '£60'), await accept('£60', '£95')]
  const id = newId()
  expect((await post(rejection(first, second), id)).said).toBe('201')
  expect(await line()).toBe('1. Spring walk (Budget: £20)')
  expect(await stateOf(first)).toMatchObject({ resolved: true, outcome: 'answered' })
  expect(await stateOf(first)).not.toHaveProperty('applied')
  await post({ kind: 'suggestion-accepted', thread: first })
  await accept('£20', '£60')
  expect([(await post(rejection(first, second), id)).said, await line()]).toEqual([
    '200',
    '1. Spring walk (Budget: £60)',
  ])
})

test('resolving takes a wording back once its thread is open again', async () => {
  const { post, accept, line, stateOf } = await setUp()
  const thread = await accept('Spring', 'Easter')
  await post({ kind: 'resolve', thread })
  expect(await line()).toContain('Easter')
  await post({ kind: 'reopen', thread })
  await post({ kind: 'resolve', thread })
  expect([await line(), (await stateOf(thread))?.outcome]).toEqual([
    '1. Spring walk (Budget: £20)',
    'declined',
  ])
})

test('a wording that was edited since stays, and a refused event takes none back', async () => {
  const { chair, plan, post, accept, line, stateOf } = await setUp()
  const [first, second] = [await accept('£20', '£60'), await accept('£60', '£95')]
  const delegate = await programOf(chair, plan, 'delegate')
  expect((await post(rejection(second), newId(), delegate)).status).toBe(403)
  expect((await post(rejection(second, newId() as EventId))).status).toBe(404)
  expect((await post(rejection(first))).said).toBe('201')
  expect([await line(), (await stateOf(first))?.applied]).toEqual(['1. Spring walk (Budget: £95)', true])
})
