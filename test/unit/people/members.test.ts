import { describe, expect, it } from 'vitest'
import { MemberRow } from '#shared/wire/api.ts'
import { TestApp, newId, type Visitor } from '../../harness/testApp.ts'

describe('the members', () => {
  it('are listed for everyone of the committee, in the order they joined', async () => {
    const app = new TestApp()
    const { reader } = await app.committee()
    const rows = (await reader.send('GET', '/members')).as(MemberRow.array())
    expect(rows.map((row) => row.role).toSorted()).toEqual(['chair', 'delegate', 'member', 'reader'])
    expect(rows.every((row) => row.joinedAt === app.clock)).toBe(true)
  })

  it('[P6] get a new role from their next request', async () => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    const { user } = await member.me()
    const path = `/members/${user.id}`
    expect((await member.send('PATCH', path, { role: 'chair' })).said).toBe('403 not-allowed')
    expect((await member.send('DELETE', path)).said).toBe('403 not-allowed')
    await member.comment(plan, '这一条很好。')
    const answer = await chair.send('PATCH', path, { role: 'reader' })
    expect(answer.as(MemberRow)).toMatchObject({ id: user.id, role: 'reader' })
    expect((await member.me()).role).toBe('reader')
    await expect(member.comment(plan, '再说一句')).rejects.toThrow('403 not-allowed')
    expect((await member.send('POST', '/plans', { id: newId(), first: 'AAA=' })).said).toBe('403 not-allowed')
  })

  it('get no journal event when the role is unchanged', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const { user, committee } = await member.me()
    const eventCount = async (): Promise<number> =>
      (await app.store.journal.all(`committee:${committee.id}`)).length
    const before = await eventCount()
    await chair.send('PATCH', `/members/${user.id}`, { role: 'member' })
    expect(await eventCount()).toBe(before)
    await chair.send('PATCH', `/members/${user.id}`, { role: 'delegate' })
    expect(await eventCount()).toBe(before + 1)
  })

  it('[H4] always have a chair', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const [first, second] = [(await chair.me()).user.id, (await member.me()).user.id]
    expect((await chair.send('PATCH', `/members/${first}`, { role: 'member' })).said).toBe('403 not-allowed')
    expect((await chair.send('DELETE', `/members/${first}`)).said).toBe('403 not-allowed')
    expect((await chair.send('PATCH', `/members/${second}`, { role: 'chair' })).status).toBe(200)
    expect((await chair.send('PATCH', `/members/${first}`, { role: 'member' })).status).toBe(200)
    expect((await member.send('PATCH', `/members/${second}`, { role: 'member' })).said).toBe(
      '403 not-allowed',
    )
  })

  it('[H4] always have a chair who has joined', async () => {
    const app = new TestApp()
    const chair = await app.chair()
    const { user, committee } = await chair.me()
    const id = newId()
    app.db.run("INSERT INTO users (id, name, created_at) VALUES (?, '陈静', 0)", id)
    app.db.run("INSERT INTO members (committee, user, role) VALUES (?, ?, 'chair')", committee.id, id)
    expect((await chair.send('DELETE', `/members/${user.id}`)).said).toBe('403 not-allowed')
  })

  it('[H3] trigger a relay refresh or session end when their access changes', async () => {
    const app = new TestApp()
    const { chair, member, delegate, plan } = await app.committee()
    const relayCalls: string[] = []
    app.relay.refresh = () => void relayCalls.push('refresh')
    app.relay.endSession = (session) => void relayCalls.push(session)
    const sessionOf = async (visitor: Visitor): Promise<string> =>
      (await app.store.sessions.find(visitor.cookie.slice('gongni='.length), app.clock))?.session ?? ''
    const [ofMember, ofDelegate] = [await sessionOf(member), await sessionOf(delegate)]

    await chair.send('PATCH', `/members/${(await member.me()).user.id}`, { role: 'reader' })
    expect(relayCalls.splice(0)).toEqual(['refresh'])
    await chair.event(plan, { kind: 'stage', stage: 'consultation' })
    expect(relayCalls.splice(0)).toEqual(['refresh'])
    await chair.send('DELETE', `/members/${(await member.me()).user.id}`)
    expect(relayCalls.splice(0)).toEqual([ofMember, 'refresh'])
    await delegate.send('POST', '/logout')
    expect(relayCalls.splice(0)).toEqual([ofDelegate])
    await chair.event(plan, { kind: 'stage', stage: 'draft' })
    await chair.send('DELETE', `/plans/${plan}`)
    expect(relayCalls).toEqual(['refresh', 'refresh'])
  })

  it('lose all access at once when removed, and leave the list', async () => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    const { user } = await member.me()
    expect((await chair.send('DELETE', `/members/${user.id}`)).status).toBe(200)
    for (const path of ['/me', '/members', '/plans', `/plans/${plan}`, `/plans/${plan}/events`]) {
      expect((await member.send('GET', path)).said).toBe('401 signed-out')
    }
    expect((await chair.send('DELETE', `/members/${user.id}`)).said).toBe('404 not-found')
    const rows = (await chair.send('GET', '/members')).as(MemberRow.array())
    expect(rows.map((row) => row.name)).not.toContain('李文')
  })
})

describe('a hostile request', () => {
  it('[W12] from another site changes nothing', async () => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    const { user } = await member.me()
    for (const origin of ['https://evil.example', 'null', '']) {
      const extras = { headers: { origin } }
      for (const [method, path, body] of [
        ['POST', '/logout', undefined],
        ['PATCH', `/members/${user.id}`, { role: 'reader' }],
        ['DELETE', `/members/${user.id}`, undefined],
        ['DELETE', `/plans/${plan}`, undefined],
        ['POST', '/invites', { role: 'member', days: 7, plan: null }],
      ] as const) {
        expect((await chair.send(method, path, body, extras)).said).toBe('403 foreign-origin')
      }
    }
    expect((await member.me()).role).toBe('member')
    expect((await chair.send('GET', `/plans/${plan}`)).status).toBe(200)
  })

  it('with invalid JSON or the wrong shape is refused without a server fault', async () => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    const { user } = await member.me()
    const routes = [
      ['POST', '/start'],
      ['POST', '/start/peek'],
      ['POST', '/join'],
      ['POST', '/invites/peek'],
      ['POST', '/invites'],
      ['POST', '/logins/peek'],
      ['POST', '/login'],
      ['POST', '/roster'],
      ['POST', `/members/${user.id}/logins`],
      ['PATCH', `/members/${user.id}`],
      ['POST', '/plans'],
      ['POST', `/plans/${plan}/events`],
    ] as const
    const beforeLogin = ['/start', '/start/peek', '/join', '/invites/peek', '/logins/peek', '/login']
    const bodies = [
      '',
      '{',
      'null',
      '[]',
      '"x"',
      '{"__proto__":{"role":"chair"}}',
      '['.repeat(100_000),
      '\u0000',
    ]
    for (const [method, path] of routes) {
      for (const raw of bodies) {
        const answer = await chair.send(method, path, undefined, { raw })
        const isTooLarge = beforeLogin.includes(path) && raw.length > 4 * 1024
        expect(answer.said, `${method} ${path} ${raw.slice(0, 20)}`).toBe(
          isTooLarge ? '413 too-large' : '400 malformed',
        )
      }
    }
    expect(app.faults).toEqual([])
  })

  it('with an oversized body gets 413, by actual or declared length', async () => {
    const app = new TestApp()
    const { chair, plan } = await app.committee()
    const raw = JSON.stringify({ id: newId(), body: { kind: 'comment', text: 'x'.repeat(1024 * 1024) } })
    const path = `/plans/${plan}/events`
    expect((await chair.send('POST', path, undefined, { raw })).said).toBe('413 too-large')
    const declared = { raw: '{}', headers: { 'content-length': String(2 * 1024 * 1024) } }
    expect((await chair.send('POST', path, undefined, declared)).said).toBe('413 too-large')
  })

  it('with a malformed id gets 404', async () => {
    const app = new TestApp()
    const { chair } = await app.committee()
    const ids = [
      '..%2f..%2fetc%2fpasswd',
      '%2e%2e',
      '%00',
      '__proto__',
      'a'.repeat(300),
      "'%20OR%201=1",
      '王',
      '%ff',
    ]
    for (const id of ids) {
      for (const [method, path, body] of [
        ['GET', `/plans/${id}`, undefined],
        ['GET', `/plans/${id}/plan`, undefined],
        ['GET', `/plans/${id}/events`, undefined],
        ['POST', `/plans/${id}/events`, { id: newId(), body: { kind: 'stage', stage: 'draft' } }],
        ['DELETE', `/plans/${id}`, undefined],
        ['PATCH', `/members/${id}`, { role: 'reader' }],
        ['DELETE', `/members/${id}`, undefined],
        ['POST', `/members/${id}/logins`, { endOthers: true }],
        ['POST', `/members/${id}/unclaim`, undefined],
        ['DELETE', `/invites/${id}`, undefined],
      ] as const) {
        expect((await chair.send(method, path, body)).said, `${method} ${path}`).toBe('404 not-found')
      }
    }
    expect(app.faults).toEqual([])
  })

  it('without a session gets 401 before its body is validated', async () => {
    const app = new TestApp()
    const { plan, member } = await app.committee()
    const { user } = await member.me()
    member.cookie = `gongni=${newId()}`
    for (const [method, path] of [
      ['GET', '/me'],
      ['GET', '/members'],
      ['GET', '/invites'],
      ['POST', '/me/logins'],
      ['POST', '/roster'],
      ['POST', `/members/${user.id}/unclaim`],
      ['POST', `/members/${user.id}/logins`],
      ['GET', '/plans'],
      ['GET', `/plans/${plan}`],
      ['GET', `/plans/${newId()}`],
      ['POST', '/plans'],
      ['POST', '/invites'],
      ['PATCH', `/members/${user.id}`],
      ['POST', `/plans/${plan}/events`],
    ] as const) {
      expect((await member.send(method, path)).said, `${method} ${path}`).toBe('401 signed-out')
    }
  })
})
