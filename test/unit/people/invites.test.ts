import { describe, expect, it } from 'vitest'
import { InviteMade, InvitePeek, InviteRow, LoginMade, Me } from '#shared/wire/api.ts'
import { TestApp, newId, Visitor } from '../../harness/testApp.ts'

describe('an invitation', () => {
  it('can be previewed, and gives each person who joins their own account', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const plan = await chair.plan('青杨路小学工会2026年工作计划\n\n一、指导思想\n以教职工为本。\n')
    const { token, link, invite } = await app.invite(chair, 'member', plan)
    expect(link).toBe(`${app.url}/join#${token}`)
    const visitor = new Visitor(app)
    expect((await visitor.send('POST', '/invites/peek', { token })).as(InvitePeek)).toEqual({
      committee: '青杨路小学工会',
      role: 'member',
      plan: { id: plan, title: '青杨路小学工会2026年工作计划' },
      roster: [],
      here: null,
    })
    const answer = await visitor.send('POST', '/join', { token, name: ' 李　文 ' })
    expect(answer.status).toBe(201)
    expect(answer.as(Me)).toMatchObject({ user: { name: '李 文' }, role: 'member' })
    const other = new Visitor(app)
    expect((await other.send('POST', '/join', { token, name: '陈静' })).status).toBe(201)
    expect((await other.me()).user.id).not.toBe((await visitor.me()).user.id)
    const invites = (await chair.send('GET', '/invites')).as(InviteRow.array())
    expect(invites).toEqual([{ ...invite, uses: 2 }])
    expect(JSON.stringify(app.db.sqlite.prepare('SELECT * FROM invites').all())).not.toContain(token)
  })

  it('[H2] says whether it is expired or revoked', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const revoked = await app.invite(chair, 'member')
    const expired = await app.invite(chair, 'member', null, 1)
    expect((await chair.send('DELETE', `/invites/${revoked.invite.id}`)).status).toBe(200)
    app.clock += 24 * 3600 * 1000
    for (const [token, reason] of [[newId()], [revoked.token, 'revoked'], [expired.token, 'expired']]) {
      for (const path of ['/invites/peek', '/join']) {
        const answer = await new Visitor(app).send('POST', path, { token, name: '李文' })
        expect([answer.status, answer.body]).toEqual([404, { refusal: 'link-invalid', reason }])
      }
    }
    const rows = (await chair.send('GET', '/invites')).as(InviteRow.array())
    expect(rows.map((row) => row.id)).toEqual([expired.invite.id])
  })

  it('[H5] admits nobody at once after maxUses', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const body = { role: 'member', days: 7, plan: null }
    for (const maxUses of [0, 5001, 1.5])
      expect((await chair.send('POST', '/invites', { ...body, maxUses })).said).toBe('400 malformed')
    const { token } = (await chair.send('POST', '/invites', { ...body, maxUses: 2 })).as(InviteMade)
    for (const name of ['李文', '陈静'])
      expect((await new Visitor(app).send('POST', '/join', { token, name })).status).toBe(201)
    for (const name of ['赵强', '李文'])
      expect((await new Visitor(app).send('POST', '/join', { token, name })).said).toBe(
        '403 approval-required',
      )
    expect((await chair.send('GET', '/invites')).as(InviteRow.array())).toMatchObject([
      { createdBy: '王敏', createdAt: app.clock, uses: 2, maxUses: 2 },
    ])
  })

  it('[H2] tells 30 latecomers at one address to ask the chair, without rate-limiting them', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const made = await chair.send('POST', '/invites', { role: 'delegate', days: 7, plan: null, maxUses: 30 })
    const { token } = made.as(InviteMade)
    const answers = await Promise.all(
      Array.from({ length: 60 }, (_, n) =>
        new Visitor(app).send('POST', '/join', { token, name: `代表${n}` }),
      ),
    )
    expect(answers.filter(({ status }) => status !== 201).map(({ body }) => body)).toEqual(
      Array.from({ length: 30 }, () => ({ refusal: 'approval-required' })),
    )
    const { link } = (await chair.send('POST', '/me/logins')).as(LoginMade)
    expect((await new Visitor(app).send('POST', '/login', { token: link.split('#')[1] })).status).toBe(201)
  })

  it('can be revoked once; an unknown id gets 404', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const { invite } = await app.invite(chair, 'reader')
    expect((await chair.send('DELETE', `/invites/${newId()}`)).said).toBe('404 not-found')
    expect((await chair.send('DELETE', `/invites/${invite.id}`)).status).toBe(200)
    expect((await chair.send('DELETE', `/invites/${invite.id}`)).said).toBe('404 not-found')
  })

  it('is created only by the chair, not for the chair role, and for at most 90 days', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const body = { role: 'member', days: 7, plan: null }
    expect((await member.send('POST', '/invites', body)).said).toBe('403 not-allowed')
    expect((await member.send('GET', '/invites')).said).toBe('403 not-allowed')
    expect((await chair.send('POST', '/invites', { ...body, role: 'chair' })).said).toBe('400 malformed')
    expect((await chair.send('POST', '/invites', { ...body, days: 91 })).said).toBe('400 malformed')
    expect((await chair.send('POST', '/invites', { ...body, plan: newId() })).said).toBe('404 not-found')
  })

  it('has no target plan once that plan is deleted', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const plan = await chair.plan()
    const { token } = await app.invite(chair, 'member', plan)
    await chair.send('DELETE', `/plans/${plan}`)
    const answer = await new Visitor(app).send('POST', '/invites/peek', { token })
    expect(answer.as(InvitePeek).plan).toBeNull()
  })

  it('[H2] blocks an address for a minute after ten wrong tokens, even for a valid one', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const { token } = await app.invite(chair, 'member')
    const visitor = new Visitor(app)
    for (let guess = 0; guess < 10; guess++) {
      expect((await visitor.send('POST', '/invites/peek', { token: newId() })).said).toBe('404 link-invalid')
    }
    for (const wanted of [newId(), token]) {
      expect((await visitor.send('POST', '/join', { token: wanted, name: '李文' })).said).toBe('429 too-many')
    }
    const start = { token: newId(), committee: '工会', chair: '王敏' }
    expect((await visitor.send('POST', '/start', start)).said).toBe('429 too-many')
    const elsewhere = await visitor.send('POST', '/invites/peek', { token }, { address: '192.0.2.2' })
    expect(elsewhere.status).toBe(200)
    app.clock += 45_000
    expect((await visitor.send('POST', '/invites/peek', { token })).headers.get('retry-after')).toBe('15')
    app.clock += 15_000
    expect((await visitor.send('POST', '/join', { token, name: '李文' })).status).toBe(201)
  })

  it('[H2] is rate-limited by X-Forwarded-For only when a local proxy sends it', async () => {
    const app = new TestApp()
    await app.chair()
    const visitor = new Visitor(app)
    const guess = async (address: string, forwarded: string): Promise<string> => {
      const extras = { address, headers: { 'x-forwarded-for': forwarded } }
      return (await visitor.send('POST', '/invites/peek', { token: newId() }, extras)).said
    }
    for (let i = 0; i < 10; i++) await guess('127.0.0.1', `192.0.2.${i}, 198.51.100.7`)
    expect(await guess('127.0.0.1', '198.51.100.7')).toBe('429 too-many')
    expect(await guess('127.0.0.1', '198.51.100.8')).toBe('404 link-invalid')
    for (let i = 0; i < 10; i++) await guess('203.0.113.9', `192.0.2.${i}`)
    expect(await guess('203.0.113.9', '192.0.2.99')).toBe('429 too-many')
  })
})
