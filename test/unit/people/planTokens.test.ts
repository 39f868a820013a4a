import { expect, test } from 'vitest'
import { createApiToken } from '../../../server/features/people/apiTokens.ts'
import { loadText } from '../../../server/features/export/loadPlan.ts'
import { committeeScope } from '../../../server/store/record/journal.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import { OPERATOR } from '#shared/record/visibility.ts'
import { memberApi } from '#shared/wire/routes/members.ts'
import { tokenApi, TokenMade, type TokenRole } from '#shared/wire/routes/tokens.ts'
import { ANCHOR, type Answer, newId, TestApp, type Visitor } from '../../harness/testApp.ts'

const COMMENT = { kind: 'comment', anchor: ANCHOR, text: '请明确负责人' }

async function makeToken(chair: Visitor, plan: PlanId, name: string, role: TokenRole) {
  const made = (await chair.send('POST', `/plans/${plan}/tokens`, { name, role })).as(TokenMade)
  const send = (method: string, path: string, body?: unknown): Promise<Answer> =>
    chair.send(method, `/plans/${plan}${path}`, body, { headers: { authorization: `Bearer ${made.token}` } })
  return { ...made, send }
}

const programsFor = async (person: Visitor, plan: PlanId): Promise<string[]> =>
  (await person.send('GET', `/plans/${plan}/names`))
    .as(memberApi.names.response)
    .flatMap(({ name, program }) => (program ? name : []))

test('[H8] the chair makes, lists and revokes a plan’s token, and the journal says who did', async () => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  const other = await chair.plan()
  const list = async (id: PlanId) =>
    (await chair.send('GET', `/plans/${id}/tokens`)).as(tokenApi.list.response)
  const { id, token, send } = await makeToken(chair, plan, '  预算\u200b助手 ', 'member')
  const row = { id, name: '预算助手 (API)', role: 'member', createdAt: app.clock }
  expect(await list(plan)).toEqual({ url: app.url, tokens: [row] })
  expect(JSON.stringify((await chair.send('GET', `/plans/${plan}/tokens`)).body)).not.toContain(token)
  expect((await list(other)).tokens).toEqual([])

  expect((await chair.send('DELETE', `/plans/${other}/tokens/${id}`)).said).toBe('404 not-found')
  expect((await send('GET', '/plan')).said).toBe('200')
  expect((await chair.send('DELETE', `/plans/${plan}/tokens/${id}`)).said).toBe('200')
  expect((await send('GET', '/plan')).said).toBe('401 signed-out')
  expect((await chair.send('DELETE', `/plans/${plan}/tokens/${id}`)).said).toBe('404 not-found')
  expect((await list(plan)).tokens).toEqual([])

  const { user, committee } = await chair.me()
  const events = await app.store.journal.all(committeeScope(committee.id), ['token-made', 'token-revoked'])
  expect(events).toMatchObject([{ body: { by: user.id } }, { body: { by: user.id } }])
})

test('[H5] removing a chair revokes the tokens that they made, and no others', async () => {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  const { user } = await member.me()
  await chair.send('PATCH', `/members/${user.id}`, { role: 'chair' })
  const kept = await makeToken(chair, plan, '预算助手', 'member')
  const { token } = await makeToken(member, plan, '私人助手', 'member')
  const read = (): Promise<Answer> =>
    chair.send('GET', `/plans/${plan}/plan`, undefined, { headers: { authorization: `Bearer ${token}` } })
  expect((await read()).said).toBe('200')
  await chair.send('DELETE', `/members/${user.id}`)
  expect((await read()).said).toBe('401 signed-out')
  expect((await kept.send('GET', '/plan')).said).toBe('200')
})

/** A committee whose member is a second chair, with a token of each. */
async function twoChairs() {
  const app = new TestApp()
  const { chair, member, plan } = await app.committee()
  const path = `/members/${(await member.me()).user.id}`
  await chair.send('PATCH', path, { role: 'chair' })
  const tokens = [
    await makeToken(chair, plan, '预算助手', 'member'),
    await makeToken(member, plan, '私人助手', 'member'),
  ]
  const answers = (): Promise<string[]> =>
    Promise.all(tokens.map(async (token) => (await token.send('GET', '/events')).said))
  return { app, chair, member, path, answers }
}

test.each(['member', 'delegate', 'reader'])(
  '[H5] making a chair a %s revokes her tokens for good, and no others',
  async (role) => {
    const { app, chair, path, answers } = await twoChairs()
    await chair.send('PATCH', path, { role: 'chair' })
    expect(await answers()).toEqual(['200', '200'])
    await chair.send('PATCH', path, { role })
    await chair.send('PATCH', path, { role: 'chair' })
    expect(await answers()).toEqual(['200', '401 signed-out'])
    const { committee, user } = await chair.me()
    expect(await app.store.journal.all(committeeScope(committee.id), ['token-revoked'])).toMatchObject([
      { body: { by: user.id } },
    ])
  },
)

test('[H5] handing over the chair revokes one’s own tokens, and a refused demotion revokes none', async () => {
  const { chair, member, path, answers } = await twoChairs()
  await chair.send('POST', `${path}/handover`)
  expect((await member.send('PATCH', path, { role: 'reader' })).said).toBe('403 not-allowed')
  expect(await answers()).toEqual(['401 signed-out', '200'])
})

test('[H5] a token that outlasted a demotion in an earlier release ends with the next one', async () => {
  const { app, chair, member, path, answers } = await twoChairs()
  const { committee, user } = await member.me()
  await app.store.members.setRole(committee.id, user.id, 'member')
  await chair.send('PATCH', path, { role: 'delegate' })
  expect(await answers()).toEqual(['200', '401 signed-out'])
})

test.each([
  [{ name: '李 文', role: 'delegate' }, '409 name-taken'],
  [{ name: ' \u200b', role: 'delegate' }, '400 malformed'],
  [{ name: '长'.repeat(51), role: 'delegate' }, '400 malformed'],
  [{ name: '助手', role: 'chair' }, '400 malformed'],
])('[H8] %j makes no token', async (body: object, said: string) => {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  expect((await chair.send('POST', `/plans/${plan}/tokens`, body)).said).toBe(said)
  expect(await app.store.apiTokens.list()).toEqual([])
})

test('[H8] a token without a name is called after its id', async () => {
  const app = new TestApp()
  const { committee } = await (await app.chair()).me()
  const { id, name } = await createApiToken(app.store, committee.id, 'reader', app.clock)
  expect(name).toBe(`API ${id.slice(0, 6)}`)
})

test('[H8] comments, papers and history keep a revoked token’s name, and no roster has it', async () => {
  const app = new TestApp()
  const { chair, member, delegate, plan } = await app.committee()
  const { id, name, send } = await makeToken(chair, plan, 'Helper', 'member')
  await makeToken(chair, plan, 'Silent', 'reader')
  await send('POST', '/events', { id: newId(), body: COMMENT })
  await send('POST', '/versions', { kind: 'named', name: '初稿' })
  await chair.send('DELETE', `/plans/${plan}/tokens/${id}`)
  await member.comment(plan, '同意')
  await chair.send('DELETE', `/members/${(await member.me()).user.id}`)

  expect(await programsFor(delegate, plan)).toEqual([name])
  expect([...(await loadText(app.store, plan, OPERATOR)).names.values()]).toContain(name)
  expect((await chair.send('GET', `/plans/${plan}/versions`)).body).toMatchObject([{ author: name }])
  expect(JSON.stringify((await chair.send('GET', '/members')).body)).not.toContain('Helper')
})

test.each([
  ['reader', { internal: false, open: true, history: '403 not-allowed', comment: '403 not-allowed' }],
  ['delegate', { internal: false, open: true, history: '403 not-allowed', comment: '201' }],
  ['member', { internal: true, open: true, history: '200', comment: '201' }],
] as const)(
  '[H8] a %s’s token discloses and allows what the dialog says',
  async (role: TokenRole, expected: object) => {
    const { chair, plan } = await new TestApp().committee()
    await chair.comment(plan, '公开的')
    await chair.event(plan, { kind: 'comment', anchor: ANCHOR, text: '内部的', internal: true })
    const { send } = await makeToken(chair, plan, '助手', role)
    const events = JSON.stringify((await send('GET', '/events')).body)
    expect({
      internal: events.includes('内部的'),
      open: events.includes('公开的'),
      history: (await send('GET', '/versions')).said,
      comment: (await send('POST', '/events', { id: newId(), body: COMMENT })).said,
    }).toEqual(expected)
  },
)
