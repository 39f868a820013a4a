import { expect, test } from 'vitest'
import { TestApp, newId, Visitor } from '../../harness/testApp.ts'

test('[P7] anonymous requests over 4 kB get 413', async () => {
  const anonymous = new Visitor(new TestApp())
  const body = { token: newId(), more: 'x'.repeat(5_000) }
  for (const path of ['/start', '/start/peek', '/join', '/invites/peek', '/login', '/logins/peek'])
    expect((await anonymous.send('POST', path, body)).said).toBe('413 too-large')
})
