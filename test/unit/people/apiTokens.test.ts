import { describe, expect, it } from 'vitest'
import { createApiToken, revokeApiToken } from '../../../server/features/people/apiTokens.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { Role } from '#shared/record/roles.ts'
import { MemberRow, PlanRow } from '#shared/wire/api.ts'
import { ANCHOR, type Answer, firstOf, TestApp, newId } from '../../harness/testApp.ts'

type Headers = Record<string, string>

/** A committee, and a script with a token for its plan. */
async function withToken(role: Role) {
  const app = new TestApp()
  const { chair, plan } = await app.committee()
  const committee = (await app.store.committees.list())[0]?.id ?? null
  if (committee === null) throw new Error('no committee')
  const { id, token, user } = await createApiToken(app.store, committee, role, app.clock)
  await app.store.apiTokens.bind(id, plan)
  const send = (method: string, path: string, body?: unknown, headers: Headers = {}): Promise<Answer> =>
    chair.send(method, path, body, {
      headers: { origin: '', cookie: '', authorization: `Bearer ${token}`, ...headers },
    })
  return { app, chair, plan, id, token, user, send }
}

const commentOn = (send: (...args: [string, string, unknown]) => Promise<Answer>, plan: PlanId) =>
  send('POST', `/plans/${plan}/events`, {
    id: newId(),
    body: { kind: 'comment', anchor: ANCHOR, text: '好' },
  })

describe('a script with a token', () => {
  it('[H8] reads its plan and comments as its role allows, without an Origin', async () => {
    const { app, chair, plan, user, send } = await withToken('delegate')
    const other = await chair.plan()
    expect((await send('GET', '/plans')).as(PlanRow.array()).map(({ id }) => id)).toEqual([plan])
    for (const path of ['', '/plan', '/events'])
      expect((await send('GET', `/plans/${plan}${path}`)).status).toBe(200)
    expect((await commentOn(send, plan)).body).toMatchObject({ author: user })
    for (const path of ['', '/plan', '/events'])
      expect((await send('GET', `/plans/${other}${path}`)).said).toBe('404 not-found')
    expect((await commentOn(send, other)).said).toBe('404 not-found')
    expect((await send('DELETE', `/plans/${plan}`)).said).toBe('403 not-allowed')
    const names = (await chair.send('GET', '/members')).as(MemberRow.array())
    expect(names.some((member) => member.id === user)).toBe(false)
    expect(app.faults).toEqual([])
  })

  it('[H8] cannot manage members or invitations, or create plans, whatever its role', async () => {
    const { send } = await withToken('chair')
    const first = firstOf('一、工作目标\n')
    for (const [method, path, body] of [
      ['GET', '/members'],
      ['GET', '/invites'],
      ['POST', '/invites', { role: 'member', days: 7, plan: null }],
      ['POST', '/roster', { names: ['张三'] }],
      ['POST', '/me/logins'],
      ['POST', '/logout'],
      ['POST', '/plans', { id: newId(), first }],
    ] as const)
      expect([path, (await send(method, path, body)).said]).toEqual([path, '403 not-allowed'])
  })

  it('[H8] overrides a cookie, and an invalid token does not fall back to the cookie', async () => {
    const { chair, plan, user, send } = await withToken('reader')
    const { cookie } = chair
    expect((await send('GET', '/me', undefined, { cookie })).body).toMatchObject({
      user: { id: user },
      role: 'reader',
    })
    expect((await commentOn((...args) => send(...args), plan)).said).toBe('403 not-allowed')
    const authorization = `Bearer ${newId()}`
    expect((await send('GET', '/me', undefined, { cookie, authorization })).said).toBe('401 signed-out')
    expect((await send('POST', '/invites', {}, { cookie, authorization })).said).toBe('401 signed-out')
  })

  it('[W12] a cookie request still needs the Origin header', async () => {
    const { chair, send } = await withToken('reader')
    const { cookie } = chair
    expect((await send('POST', '/logout', undefined, { cookie, authorization: '' })).said).toBe(
      '403 foreign-origin',
    )
  })

  it('[H8] is refused once the token is revoked; the token is stored only as a hash', async () => {
    const { app, id, token, send } = await withToken('member')
    expect(await app.store.apiTokens.list()).toMatchObject([{ id, role: 'member', plans: 1 }])
    const rows = app.db.sqlite.prepare('SELECT * FROM api_tokens').all()
    expect(JSON.stringify(rows)).not.toContain(token)
    expect(await revokeApiToken(app.store, id, app.clock)).toBe(true)
    expect(await revokeApiToken(app.store, id, app.clock)).toBe(false)
    expect((await send('GET', '/me')).said).toBe('401 signed-out')
    expect(await app.store.apiTokens.list()).toEqual([])
  })
})
