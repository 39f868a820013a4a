import { get } from 'node:http'
import { expect, onTestFinished, test } from 'vitest'
import { mergeWithPlainYjs } from '../../../../server/plugins/demo/scene.ts'
import { gongni } from '../../../harness/command.ts'
import { startDemo } from '../../../harness/demo.ts'
import { LinuxDesktop } from '../../../harness/desktop.ts'
import { program } from '../../../harness/programs.ts'
import { foundCommittee, Server } from '../../../harness/relayProcess.ts'

const IN_TERMINAL = `--import="data:text/javascript,import tty from 'node:tty'; import { syncBuiltinESMExports } from 'node:module'; tty.isatty = () => true; syncBuiltinESMExports()"`

test('only a first npm start in a terminal opens the chair’s link', async () => {
  const desktop = new LinuxDesktop()
  const { HOME = '', BROWSER = '' } = desktop.env
  const attended = { HOME, BROWSER, npm_lifecycle_event: 'start', CI: '', NODE_OPTIONS: IN_TERMINAL }
  const server = new Server()
  onTestFinished(() => server.remove().then(() => desktop.remove()))
  const restart = async (settings: Record<string, string> = {}): Promise<void> => {
    await server.stop()
    Object.assign(server.environment, attended, settings)
    await server.start()
    expect((await fetch(`${server.url}/healthz`)).ok).toBe(true)
  }
  await restart({ NODE_OPTIONS: '' })
  await restart({ CI: 'true' })
  await restart()
  await expect.poll(() => desktop.opened()).toEqual([`${server.url}/start#${server.startToken}`])
})

test('serve says whether it is empty, and has nothing of the demo', async () => {
  const server = await new Server().start()
  onTestFinished(() => server.remove())
  const status = async (): Promise<string> => (await fetch(`${server.url}/api/server`)).text()
  expect(await status()).toContain('"isEmpty":true')
  expect(await status()).not.toContain(server.startToken)
  await foundCommittee(server)
  expect(await status()).not.toContain('isEmpty')

  expect((await fetch(`${server.url}/api/me`)).status).toBe(401)
  for (const path of ['/', '/demo.js', '/state']) {
    const answer = await fetch(server.url + path)
    expect(answer.headers.get('content-security-policy')).toContain("frame-ancestors 'self'")
    expect(await answer.text()).not.toMatch(/demo/iu)
  }
  for (const path of ['/end', '/restart/en', '/devices/0/offline'])
    expect((await fetch(server.url + path, { method: 'POST', headers: { origin: server.url } })).status).toBe(
      404,
    )
})

test('the demo signs in by port, answers only its own address, changes language and ends from its page', async () => {
  const demo = await startDemo([process.execPath, program('server/cli/gongni.ts'), 'demo', '--lang', 'zh'], {
    GONGNI_LANG: 'en',
  })
  const post = (path: string, origin = demo.url): Promise<Response> =>
    fetch(demo.url + path, { method: 'POST', headers: { origin, 'content-type': 'text/plain' } })
  const page = await (await fetch(demo.url)).text()
  expect(page).toContain('共拟示例')
  const origins = page.match(/http:\/\/127\.0\.0\.1:\d+/gu) ?? []
  const people = (): Promise<unknown[]> =>
    Promise.all(origins.map(async (origin): Promise<unknown> => (await fetch(`${origin}/api/me`)).json()))
  expect(await people()).toMatchObject([{ user: { name: '林晓岚' } }, { user: { name: '周明远' } }])

  const { headers } = await fetch(`${origins[0]}/api/me`, { headers: { 'user-agent': 'Mozilla/5.0' } })
  expect(headers.get('content-security-policy')).toContain(`frame-ancestors ${demo.url};`)
  expect(headers.getSetCookie()).toEqual([])
  for (const origin of [demo.url, ...origins]) {
    const status = await new Promise((resolve) =>
      get(origin, { headers: { host: 'other.test' } }, (answer) => resolve(answer.resume().statusCode)),
    )
    expect(status).toBe(421)
  }
  expect((await post('/end', 'http://other.test')).status).toBe(403)

  expect(await (await post('/restart/en')).text()).toContain('Gongni demo')
  expect(await people()).toMatchObject([
    { user: { name: 'Helen Carter' } },
    { user: { name: 'David Okafor' } },
  ])
  expect((await post('/end')).status).toBe(204)
  await demo.closed
  expect(await demo.stop()).toEqual({ code: 0, errors: '' })
})

test('the demo refuses the flags of serve', async () => {
  expect(await gongni('demo', '--lan')).toMatchObject({
    code: 2,
    err: expect.stringContaining('--lang zh|en'),
  })
})

test.each([
  ['25', '30', '35'],
  ['21', '22', '212'],
])('plain Yjs merges 20 → %s and 20 → %s into %s', (left, right, merged) => {
  expect(mergeWithPlainYjs('20', [left, right])).toBe(merged)
})
