import { expect, test } from 'vitest'
import { TestApp, newId, Visitor } from '../../harness/testApp.ts'

test('[P7] of who is not signed in no more is read than a secret and names take', async () => {
  const stranger = new Visitor(new TestApp())
  const body = { token: newId(), more: 'x'.repeat(5_000) }
  for (const path of ['/start', '/start/peek', '/join', '/invites/peek', '/login', '/logins/peek'])
    expect((await stranger.send('POST', path, body)).said).toBe('413 too-large')
})
