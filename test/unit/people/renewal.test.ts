import { expect, test } from 'vitest'
import { RENEW_AFTER_MS, SESSION_MS } from '../../../server/store/people/sessions.ts'
import { TestApp } from '../../harness/testApp.ts'

test('a login in use is renewed with its cookie, and an unused one expires', async () => {
  const app = new TestApp()
  const { chair, member } = await app.committee()
  const { cookie } = chair
  const both = (await chair.send('GET', '/me')).headers.getSetCookie().map((one) => one.split(';')[0])
  const me = () => chair.send('GET', '/me', undefined, { headers: { cookie: both.join('; ') } })
  for (let year = 0; year < 3; year++) {
    expect((await me()).headers.get('set-cookie')).toBeNull()
    app.clock += SESSION_MS - 1
    const renewed = await me()
    expect(renewed.headers.get('set-cookie')).toContain(`${cookie}; Max-Age=${SESSION_MS / 1000}`)
  }
  expect((await member.send('GET', '/me')).said).toBe('401 signed-out')
})

test('a renewal that cannot be written is logged and does not fail the request', async () => {
  const app = new TestApp()
  const chair = await app.chair()
  app.clock += RENEW_AFTER_MS
  app.db.sqlite.exec('PRAGMA query_only=ON')
  const { status, headers } = await chair.send('GET', '/me')
  expect([status, headers.get('set-cookie'), app.faults.length]).toEqual([200, null, 1])
})
