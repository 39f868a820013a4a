/** GET /plans/:plan/head. */
import { expect, test } from 'vitest'
import { revokeApiToken } from '../../../server/features/people/apiTokens.ts'
import { createPlan, programOf, rowWith } from '../../harness/program.ts'
import { TestApp } from '../../harness/testApp.ts'

async function setUp() {
  const app = new TestApp()
  const chair = await app.chair()
  const plan = await createPlan(chair, '## Schedule\nMarch:\n1. Spring walk')
  const reader = await programOf(chair, plan, 'reader')
  /** The answer is in an object, so that awaiting this waits only until the request listens. */
  const wait = async (query: string) => {
    const answer = reader.send('GET', `/head?${query}`)
    await expect.poll(() => app.relay.usersIn(plan).has(reader.user)).toBe(true)
    return { answer }
  }
  return { app, chair, plan, reader, wait }
}

test('a waiting caller hears of the next edit, and of the next event', async () => {
  const { chair, plan, wait } = await setUp()
  const member = await programOf(chair, plan, 'member')
  const read = await member.read()
  const edit = await wait('seq=1&events=0')
  await member.operate(read.seq, [
    { type: 'set', entry: rowWith(read.plan, 'walk'), changes: { owners: 'Tom' } },
  ])
  expect((await edit.answer).body).toEqual({ seq: 2, events: 0 })
  const event = await wait('seq=2&events=0')
  await chair.comment(plan, 'Where to?')
  expect((await event.answer).body).toEqual({ seq: 2, events: 1 })
})

test('the answer comes at once if the caller is behind or ahead, and unchanged when the time is up', async () => {
  const { app, plan, reader } = await setUp()
  for (const query of ['seq=0', 'seq=9', 'events=3', 'wait=0', 'seq=1&events=0&wait=0.05'])
    expect((await reader.send('GET', `/head?${query}`)).body, query).toEqual({ seq: 1, events: 0 })
  expect((await reader.send('GET', '/head?wait=56')).said).toBe('400 malformed')
  expect(app.relay.usersIn(plan).size).toBe(0)
})

test('revoking the token ends the wait with a refusal', async () => {
  const { app, reader, wait } = await setUp()
  const { answer } = await wait('seq=1')
  await revokeApiToken(app.store, reader.id, app.clock)
  app.relay.refresh()
  expect((await answer).said).toBe('403 not-allowed')
})
