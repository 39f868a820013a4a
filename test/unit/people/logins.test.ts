import { describe, expect, it } from 'vitest'
import { DEVICE_LINK_MS, RECOVERY_LINK_MS } from '../../../server/features/people/logins.ts'
import {
  MAX_DEVICES,
  MAX_EXCHANGES_PER_MINUTE,
  MAX_LOGINS_PER_MINUTE,
  MAX_VERSIONS_PER_MINUTE,
} from '#shared/plan/validation/limits.ts'
import { LoginMade, LoginPeek, Me } from '#shared/wire/api.ts'
import { TestApp, newId, Visitor } from '../../harness/testApp.ts'

const tokenOf = (link: string): string => link.slice(link.indexOf('#') + 1)

async function ownLink(visitor: Visitor): Promise<string> {
  return tokenOf((await visitor.send('POST', '/me/logins')).as(LoginMade).link)
}

describe('a link for another device', () => {
  it('[H6] signs the same user in once, and leaves the first device signed in', async () => {
    const app = new TestApp()
    const { member } = await app.committee()
    const before = await member.me()
    const { link, expires } = (await member.send('POST', '/me/logins')).as(LoginMade)
    expect(link.startsWith(`${app.url}/login#`)).toBe(true)
    expect(expires).toBe(app.clock + DEVICE_LINK_MS)
    const token = tokenOf(link)
    const phone = new Visitor(app)
    expect((await phone.send('POST', '/logins/peek', { token })).as(LoginPeek)).toEqual({
      committee: '青杨路小学工会',
      user: before.user,
      here: null,
    })
    const answer = await phone.send('POST', '/login', { token })
    expect([answer.status, answer.as(Me)]).toEqual([201, before])
    expect(phone.cookie).not.toBe(member.cookie)
    expect([await phone.me(), await member.me()]).toEqual([before, before])
    for (const path of ['/login', '/logins/peek'])
      expect((await new Visitor(app).send('POST', path, { token })).said).toBe('404 link-invalid')
  })

  it.each([
    ['/me/logins', MAX_LOGINS_PER_MINUTE],
    ['/plans/:plan/versions', MAX_VERSIONS_PER_MINUTE],
    ['/text/:plan/exchange', MAX_EXCHANGES_PER_MINUTE * MAX_DEVICES],
  ])('[P7] rate-limits %s per user and minute', async (path, limit) => {
    const app = new TestApp()
    const { chair, member, plan } = await app.committee()
    const isRefused = async (who: Visitor): Promise<boolean> =>
      (await who.send('POST', path.replace(':plan', plan), {})).status === 429
    const devices = Array.from({ length: MAX_DEVICES }, () => new Visitor(app))
    for (const device of devices) await device.send('POST', '/login', { token: await ownLink(member) })
    app.clock += 60_000
    for (let nth = 0; nth < limit; nth++)
      expect(await isRefused(devices[nth % MAX_DEVICES] ?? member)).toBe(false)
    expect([await isRefused(member), await isRefused(chair)]).toEqual([true, false])
    app.clock += 60_000
    expect(await isRefused(member)).toBe(false)
  })

  it('[H6] expires after ten minutes or when a newer one is created', async () => {
    const app = new TestApp()
    const { member } = await app.committee()
    const [first, second] = [await ownLink(member), await ownLink(member)]
    app.clock += DEVICE_LINK_MS - 1
    const peek = async (token: string): Promise<string> =>
      (await new Visitor(app).send('POST', '/logins/peek', { token })).said
    expect([await peek(first), await peek(second)]).toEqual(['404 link-invalid', '200'])
    app.clock += 1
    for (const path of ['/login', '/logins/peek'])
      expect((await new Visitor(app).send('POST', path, { token: second })).body).toEqual({
        refusal: 'link-invalid',
        reason: 'expired',
      })
  })

  it('[H1] is stored as a hash, and shares the failed-attempt limit with other links', async () => {
    const app = new TestApp()
    const { member } = await app.committee()
    const token = await ownLink(member)
    expect(JSON.stringify(app.db.sqlite.prepare('SELECT * FROM login_links').all())).not.toContain(token)
    const visitor = new Visitor(app)
    for (let guess = 0; guess < 10; guess++)
      expect((await visitor.send('POST', '/login', { token: newId() })).said).toBe('404 link-invalid')
    expect((await visitor.send('POST', '/login', { token })).said).toBe('429 too-many')
    expect((await visitor.send('POST', '/invites/peek', { token: newId() })).said).toBe('429 too-many')
  })

  it('[L2] reports another user signed in on that browser, and ends their session when used', async () => {
    const app = new TestApp()
    const { member, delegate } = await app.committee()
    const ended: string[] = []
    app.relay.endSession = (session) => void ended.push(session)
    const token = await ownLink(member)
    const { user } = await delegate.me()
    expect((await delegate.send('POST', '/logins/peek', { token })).as(LoginPeek).here).toEqual({
      ...user,
      role: 'delegate',
    })
    const { cookie } = delegate
    expect((await delegate.send('POST', '/login', { token })).as(Me).user.name).toBe('李文')
    delegate.cookie = cookie
    expect((await delegate.send('GET', '/me')).said).toBe('401 signed-out')
    expect(ended).toHaveLength(1)
  })

  it('keeps the session of a user who is already signed in, and is consumed', async () => {
    const app = new TestApp()
    const { member } = await app.committee()
    const { cookie } = member
    const token = await ownLink(member)
    expect((await member.send('POST', '/login', { token })).status).toBe(200)
    expect(member.cookie).toBe(cookie)
    expect((await member.send('GET', '/me')).status).toBe(200)
    expect((await member.send('POST', '/login', { token })).said).toBe('404 link-invalid')
  })

  it('[H5] is revoked when its user or its creator is removed', async () => {
    const app = new TestApp()
    const { chair, member, delegate } = await app.committee()
    const [memberId, delegateId] = [(await member.me()).user.id, (await delegate.me()).user.id]
    await chair.send('PATCH', `/members/${memberId}`, { role: 'chair' })
    const given = (await member.send('POST', `/members/${delegateId}/logins`, { endOthers: false })).as(
      LoginMade,
    )
    const own = await ownLink(member)
    await chair.send('DELETE', `/members/${memberId}`)
    for (const token of [own, tokenOf(given.link)])
      expect((await new Visitor(app).send('POST', '/login', { token })).said).toBe('404 link-invalid')
  })
})

describe('a link from the chair', () => {
  it('[H6] restores a member’s access, and only the chair can create it', async () => {
    const app = new TestApp()
    const { chair, member, delegate } = await app.committee()
    const { user, committee } = await member.me()
    const path = `/members/${user.id}/logins`
    expect((await delegate.send('POST', path, { endOthers: false })).said).toBe('403 not-allowed')
    expect((await chair.send('POST', `/members/${newId()}/logins`, { endOthers: false })).said).toBe(
      '404 not-found',
    )
    const { link, expires } = (await chair.send('POST', path, { endOthers: false })).as(LoginMade)
    expect(expires).toBe(app.clock + RECOVERY_LINK_MS)
    const back = new Visitor(app)
    expect((await back.send('POST', '/login', { token: tokenOf(link) })).as(Me).user).toEqual(user)
    expect((await member.send('GET', '/me')).status).toBe(200)
    expect((await app.store.journal.all(`committee:${committee.id}`)).at(-1)).toMatchObject({
      author: (await chair.me()).user.id,
      body: { kind: 'login-link', user: user.id },
    })
  })

  it('[H3] ends the member’s other sessions at once with endOthers', async () => {
    const app = new TestApp()
    const { chair, member } = await app.committee()
    const { user } = await member.me()
    const ended: string[] = []
    app.relay.endSession = (session) => void ended.push(session)
    const { link } = (await chair.send('POST', `/members/${user.id}/logins`, { endOthers: true })).as(
      LoginMade,
    )
    expect(ended).toHaveLength(1)
    expect((await member.send('GET', '/me')).said).toBe('401 signed-out')
    expect((await member.send('POST', '/login', { token: tokenOf(link) })).as(Me).user).toEqual(user)
  })
})
