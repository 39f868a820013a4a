import { expect, test } from 'vitest'
import type { HttpsOffer } from '#shared/wire/https.ts'
import { makeApp } from '../../../../server/http/app.ts'
import { MOVE_MS } from '../../../../server/plugins/office/https/moves.ts'
import { PLUGINS } from '../../../../server/plugins/index.ts'
import { MAX_FAILED_ATTEMPTS_PER_MINUTE } from '#shared/plan/validation/limits.ts'
import { Me } from '#shared/wire/api.ts'
import { TokenBody } from '#shared/wire/fields.ts'
import { Answer, newId, TestApp, type Visitor } from '../../../harness/testApp.ts'

const [HTTP, HTTPS] = ['http://192.0.2.10:8440', 'https://192.0.2.10:8441']
const addresses = [{ http: HTTP, https: HTTPS }]
const OFFER: HttpsOffer = { addresses, name: '', sha1: '', sha256: '', hosts: [], previousHost: null }

async function setUp() {
  const app = new TestApp(HTTP)
  const { store, relay, ops } = app
  const https = {
    addresses: () => addresses,
    offer: () => OFFER,
    certificate: () => null,
    start: async () => {},
    stop: () => {},
  }
  const deps = { store, plugins: PLUGINS, relay, ops, https, epoch: 'epoch', now: () => app.clock }
  const hono = makeApp({ ...deps, url: () => HTTP, origins: () => [HTTP, HTTPS] }, null)

  /** One cookie jar for both addresses, as in a browser. */
  function browser(person?: Visitor, remoteAddress = '192.0.2.1') {
    const jar = new Map<string, string>()
    const keep = (cookie: string): unknown => jar.set(cookie.split('=')[0] ?? '', cookie)
    if (person !== undefined) keep(person.cookie)
    const send = async (at: string, method: string, path: string, body?: unknown, origin = at) => {
      const encrypted = at === HTTPS
      const cookie = [...jar.values()]
        .filter((one) => encrypted || !one.includes('; Secure'))
        .map((one) => one.split(';')[0])
        .join('; ')
      const headers = { origin, cookie, 'user-agent': 'Mozilla/5.0' }
      const init = { method, headers, body: body === undefined ? null : JSON.stringify(body) }
      const response = await hono.request(`/api${path}`, init, {
        incoming: { socket: { remoteAddress, encrypted } },
      })
      response.headers.getSetCookie().forEach(keep)
      return new Answer(response.status, response.headers, await response.json())
    }
    const leave = async () => (await send(HTTP, 'POST', '/https/moves')).as(TokenBody)
    const arrive = (body: unknown) => send(HTTPS, 'POST', '/https/login', body)
    const nameAt = async (at: string) => Me.safeParse((await send(at, 'GET', '/me')).body).data?.user.name
    return { jar, keep, send, leave, arrive, nameAt }
  }
  const { chair, member } = await app.committee()
  return { app, chair, member, browser }
}

test.each([HTTP, HTTPS])('a move signs in at both addresses, and signing out at %s ends both', async (at) => {
  const { app, chair, browser } = await setUp()
  const laptop = browser(chair)
  expect(await laptop.nameAt(HTTPS)).toBeUndefined()
  for (let move = 0; move < 2; move += 1) {
    const cookies = (await laptop.arrive(await laptop.leave())).headers.getSetCookie()
    expect(cookies).not.toEqual([])
    for (const cookie of cookies) expect(cookie).toMatch(/^__Host-.*; Secure/)
  }
  expect([await laptop.nameAt(HTTP), await laptop.nameAt(HTTPS)]).toEqual(['王敏', '王敏'])
  expect(await app.store.sessions.idsOf((await chair.me()).user.id)).toHaveLength(1)
  expect((await laptop.send(HTTPS, 'POST', '/me/logins')).body).toHaveProperty(
    'link',
    expect.stringContaining(HTTP),
  )

  await laptop.send(at, 'POST', '/logout')
  expect([await laptop.nameAt(HTTP), await laptop.nameAt(HTTPS)]).toEqual([undefined, undefined])
})

test('the secret works once, for a minute, over https and from the same computer', async () => {
  const { app, chair, browser } = await setUp()
  const laptop = browser(chair)
  expect((await browser(undefined, '192.0.2.2').arrive(await laptop.leave())).body).toEqual({
    refusal: 'link-invalid',
  })
  const late = await laptop.leave()
  app.clock += MOVE_MS
  expect((await laptop.arrive(late)).body).toEqual({ refusal: 'link-invalid' })
  const secret = await laptop.leave()
  expect((await laptop.send(HTTP, 'POST', '/https/login', secret)).said).toBe('404 not-found')
  expect((await laptop.arrive(secret)).said).toBe('200')
  expect((await laptop.arrive(secret)).body).toEqual({ refusal: 'link-invalid' })

  const ended = await laptop.leave()
  await laptop.send(HTTP, 'POST', '/logout')
  expect((await laptop.arrive(ended)).said).toBe('401 signed-out')
  for (let n = 0; n < MAX_FAILED_ATTEMPTS_PER_MINUTE; n += 1) await laptop.arrive({ token: newId() })
  expect((await laptop.arrive({ token: newId() })).said).toBe('429 too-many')
})

test('a move does not replace somebody else at the https address', async () => {
  const { chair, member, browser } = await setUp()
  const shared = browser(chair)
  await shared.arrive(await shared.leave())
  for (const name of shared.jar.keys()) if (!name.startsWith('__Host-')) shared.jar.delete(name)
  shared.keep(member.cookie)
  expect((await shared.arrive(await shared.leave())).said).toBe('403 not-allowed')
  expect([await shared.nameAt(HTTP), await shared.nameAt(HTTPS)]).toEqual([
    (await member.me()).user.name,
    '王敏',
  ])
})

test('an http page may ask whether https answers, and change nothing there', async () => {
  const { chair, browser } = await setUp()
  const laptop = browser(chair)
  await laptop.arrive(await laptop.leave())
  const allowed = async (origin: string) =>
    (await laptop.send(HTTPS, 'GET', '/https', undefined, origin)).headers.get('access-control-allow-origin')
  expect([await allowed(HTTP), await allowed('http://other.test')]).toEqual([HTTP, null])
  for (const origin of [HTTP, 'https://other.test'])
    expect((await laptop.send(HTTPS, 'POST', '/logout', undefined, origin)).said).toBe('403 foreign-origin')
})

test('without https there is nothing to download and nowhere to move', async () => {
  const chair = await new TestApp().chair()
  expect((await chair.send('GET', '/https')).body).toEqual({ offer: null })
  expect((await chair.send('GET', '/https/gongni-ca.crt')).said).toBe('404 not-found')
  const secret = (await chair.send('POST', '/https/moves')).body
  expect((await chair.send('POST', '/https/login', secret)).said).toBe('404 not-found')
})
