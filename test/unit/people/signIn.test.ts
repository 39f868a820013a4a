import { describe, expect, it } from 'vitest'
import { SESSION_MS } from '../../../server/store/people/sessions.ts'
import { StampedCommitteeEvent } from '#shared/record/events.ts'
import { InvitePeek, InviteRow, Me, MemberRow } from '#shared/wire/api.ts'
import { TestApp, newId, Visitor } from '../../harness/testApp.ts'

const NAMES = { committee: '青杨路小学工会', chair: '王敏' }

describe("the chair's one-time link", () => {
  it('founds the committee and signs the chair in', async () => {
    const app = new TestApp()
    const visitor = new Visitor(app)
    expect((await visitor.send('GET', '/me')).said).toBe('401 signed-out')
    const token = await app.store.startLinks.create(app.clock)
    const answer = await visitor.send('POST', '/start', { token, ...NAMES })
    expect(answer.status).toBe(201)
    expect(answer.as(Me)).toMatchObject({
      user: { name: '王敏' },
      committee: { name: '青杨路小学工会' },
      role: 'chair',
      epoch: 'epoch',
      installation: await app.store.meta.installation(),
      url: app.url,
      shareable: false,
    })
    expect(await visitor.me()).toEqual(answer.body)
  })

  it('works once', async () => {
    const app = new TestApp()
    const token = await app.store.startLinks.create(app.clock)
    expect((await new Visitor(app).send('POST', '/start', { token, ...NAMES })).status).toBe(201)
    expect((await new Visitor(app).send('POST', '/start', { token, ...NAMES })).said).toBe('410 link-used')
  })

  it('is invalidated by a newer link', async () => {
    const app = new TestApp()
    const before = await app.store.startLinks.create(app.clock)
    const after = await app.store.startLinks.create(app.clock)
    const visitor = new Visitor(app)
    expect((await visitor.send('POST', '/start', { token: before, ...NAMES })).said).toBe('404 link-invalid')
    expect((await visitor.send('POST', '/start', { token: after, ...NAMES })).status).toBe(201)
  })

  it('cannot found a second committee', async () => {
    const app = new TestApp()
    await app.chair()
    const token = await app.store.startLinks.create(app.clock)
    const visitor = new Visitor(app)
    expect((await visitor.send('POST', '/start', { token, ...NAMES })).said).toBe('410 link-used')
    expect((await visitor.send('GET', '/me')).said).toBe('401 signed-out')
    expect(app.db.sqlite.prepare('SELECT count(*) AS n FROM committees').get()).toEqual({ n: 1 })
  })

  it('can be checked without being used', async () => {
    const app = new TestApp()
    const visitor = new Visitor(app)
    const peek = async (token: string): Promise<string> =>
      (await visitor.send('POST', '/start/peek', { token })).said
    const token = await app.store.startLinks.create(app.clock)
    expect([await peek(token), await peek(token), await peek(newId())]).toEqual([
      '200',
      '200',
      '404 link-invalid',
    ])
    expect(await peek(token.slice(3))).toBe('400 malformed')
    await visitor.send('POST', '/start', { token, ...NAMES })
    expect([await peek(token), await peek(newId())]).toEqual(['410 link-used', '410 link-used'])
  })

  it('is not consumed by a request with an invisible name', async () => {
    const app = new TestApp()
    const token = await app.store.startLinks.create(app.clock)
    const visitor = new Visitor(app)
    const blank = { token, committee: NAMES.committee, chair: '\u202e\u200b' }
    expect((await visitor.send('POST', '/start', blank)).said).toBe('400 malformed')
    expect((await visitor.send('POST', '/start', { token, ...NAMES })).status).toBe(201)
  })
})

describe('a session', () => {
  it('[H1] is an HttpOnly cookie, stored only as a hash', async () => {
    const app = new TestApp()
    const token = await app.store.startLinks.create(app.clock)
    const visitor = new Visitor(app)
    const answer = await visitor.send('POST', '/start', { token, ...NAMES })
    expect(answer.headers.getSetCookie()[0]).toMatch(
      /^gongni=[\w-]{22}; Max-Age=34560000; Path=\/; HttpOnly; SameSite=Lax$/,
    )
    expect(answer.headers.get('cache-control')).toBe('no-store')
    const secret = visitor.cookie.slice('gongni='.length)
    const rows = JSON.stringify(app.db.sqlite.prepare('SELECT * FROM sessions').all())
    expect(rows).not.toContain(secret)
    const links = JSON.stringify(app.db.sqlite.prepare('SELECT * FROM start_links').all())
    expect(links).not.toContain(token)
  })

  it('is a __Host- cookie on https', async () => {
    const app = new TestApp('https://plan.example.org')
    const token = await app.store.startLinks.create(app.clock)
    const answer = await new Visitor(app).send('POST', '/start', { token, ...NAMES })
    expect(answer.headers.getSetCookie()[0]).toMatch(
      /^__Host-gongni=[\w-]{22}; Max-Age=34560000; Path=\/; HttpOnly; Secure; SameSite=Lax$/,
    )
    expect(answer.as(Me).shareable).toBe(true)
  })

  it('is invalidated on the server by logging out', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const { cookie } = chair
    expect((await chair.send('POST', '/logout')).status).toBe(200)
    expect(chair.cookie).toBe('gongni=')
    chair.cookie = cookie
    expect((await chair.send('GET', '/me')).said).toBe('401 signed-out')
    expect((await chair.send('POST', '/logout')).said).toBe('401 signed-out')
  })

  it('ends after 400 days without a page load', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const { user, committee } = await chair.me()
    app.clock += SESSION_MS - 1
    expect((await chair.send('GET', '/plans')).status).toBe(200)
    app.clock += 1
    expect((await chair.send('GET', '/me')).said).toBe('401 signed-out')
    for (let count = 0; count < 25; count++) await app.store.sessions.create(user.id, committee.id, 0)
    await app.store.sessions.create(user.id, committee.id, app.clock)
    // The latest 20 expired ones stay, in case the clock is wrong.
    expect(await app.store.sessions.idsOf(user.id)).toHaveLength(21)
  })
})

describe('a name', () => {
  it('is unique in the committee after normalisation', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    await app.join(chair, 'member', 'Li Wen')
    const { token } = await app.invite(chair, 'member')
    for (const name of ['王敏', '王\u200b敏', '\u202e王敏', 'li wen', 'Ｌｉ　Ｗｅｎ']) {
      const answer = await new Visitor(app).send('POST', '/join', { token, name })
      expect(answer.said, name).toBe('409 name-taken')
    }
    expect((await new Visitor(app).send('POST', '/join', { token, name: '\u0007' })).said).toBe(
      '400 malformed',
    )
    expect((await new Visitor(app).send('POST', '/join', { token })).said).toBe('400 malformed')
    const long = { token, name: '王'.repeat(61) }
    expect((await new Visitor(app).send('POST', '/join', long)).said).toBe('400 malformed')
  })

  it('on the roster is claimed once, by id or by name', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const { committee } = await chair.me()
    const unclaimed = ['赵强', '陈静'].map((name) => {
      const id = newId()
      app.db.run('INSERT INTO users (id, name, created_at) VALUES (?, ?, 0)', id, name)
      app.db.run("INSERT INTO members (committee, user, role) VALUES (?, ?, 'reader')", committee.id, id)
      return { id, name }
    })
    const { token } = await app.invite(chair, 'member')
    const peek = (await new Visitor(app).send('POST', '/invites/peek', { token })).as(InvitePeek)
    expect(peek.roster).toEqual(unclaimed)
    const [zhao, chen] = unclaimed
    const byId = await new Visitor(app).send('POST', '/join', { token, user: chen?.id })
    expect(byId.as(Me)).toMatchObject({ user: chen, role: 'member' })
    const byName = await new Visitor(app).send('POST', '/join', { token, name: '赵强' })
    expect(byName.as(Me).user).toEqual(zhao)
    for (const body of [
      { token, user: chen?.id },
      { token, name: '赵强' },
      { token, user: newId() },
    ]) {
      expect((await new Visitor(app).send('POST', '/join', body)).said).toBe('409 name-taken')
    }
  })
})

describe('opening an invitation', () => {
  it('an existing member keeps their identity and role', async () => {
    const app = new TestApp()
    const { chair, delegate } = await app.committee()
    const before = await delegate.me()
    const { token, invite } = await app.invite(chair, 'member')
    const peek = (await delegate.send('POST', '/invites/peek', { token })).as(InvitePeek)
    expect(peek.here).toEqual({ ...before.user, role: 'delegate' })
    const answer = await delegate.send('POST', '/join', { token, name: '另一人' })
    expect([answer.status, answer.body]).toEqual([200, before])
    const rows = (await chair.send('GET', '/invites')).as(InviteRow.array())
    expect(rows.find((row) => row.id === invite.id)?.uses).toBe(0)
  })

  it('a removed member regains their user id with the same browser and name', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const { user } = await member.me()
    await chair.send('DELETE', `/members/${user.id}`)
    const { token } = await app.invite(chair, 'delegate')

    const shared = new Visitor(app)
    shared.cookie = member.cookie
    const another = await shared.send('POST', '/join', { token, name: '孙悦' })
    expect(another.as(Me).user.id).not.toBe(user.id)

    const { cookie } = member
    expect((await member.send('POST', '/join', { token, name: '李文' })).as(Me)).toMatchObject({
      user,
      role: 'delegate',
    })
    const rows = (await chair.send('GET', '/members')).as(MemberRow.array())
    expect(rows.filter((row) => row.name === '李文')).toMatchObject([{ id: user.id, role: 'delegate' }])
    member.cookie = cookie
    expect((await member.send('GET', '/me')).said).toBe('401 signed-out')
  })

  it('[H5] removing a member revokes all earlier invitations', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const { user } = await member.me()
    const links = [await app.invite(chair, 'member'), await app.invite(chair, 'reader')]
    await chair.send('DELETE', `/members/${user.id}`)
    for (const { token } of links)
      for (const visitor of [member, new Visitor(app)])
        for (const name of ['李文', '别的名字'])
          expect((await visitor.send('POST', '/join', { token, name })).said).toBe('404 link-invalid')
    expect(await app.store.invites.list((await chair.me()).committee.id)).toEqual([])
    const { committee } = await chair.me()
    const events = StampedCommitteeEvent.array().parse(
      await app.store.journal.all(`committee:${committee.id}`),
    )
    const kinds = events.map((event) => event.body?.kind)
    expect(kinds.slice(-6)).toEqual(['removed', ...Array<string>(5).fill('invite-revoked')])
  })

  it('[P6] taking a removed member’s name does not give their user id', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const { user } = await member.me()
    const { token } = await app.invite(chair, 'member')
    expect((await new Visitor(app).send('POST', '/join', { token, name: '李文' })).said).toBe(
      '409 name-taken',
    )
    await chair.send('DELETE', `/members/${user.id}`)
    const { token: later } = await app.invite(chair, 'member')
    expect((await new Visitor(app).send('POST', '/join', { token: later, user: user.id })).said).toBe(
      '409 name-taken',
    )
    const namesake = await new Visitor(app).send('POST', '/join', { token: later, name: '李文' })
    expect(namesake.as(Me).user.id).not.toBe(user.id)
    expect((await member.send('POST', '/join', { token: later, name: '李文' })).said).toBe('409 name-taken')
  })
})
