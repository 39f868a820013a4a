import { spawnSync } from 'node:child_process'
import { copyFileSync, writeFileSync } from 'node:fs'
import { request } from 'node:https'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { certificateIn, hasOpenssl } from '../harness/certificate.ts'
import { startTestServer, textFor } from '../harness/testServer.ts'
import { program, source } from '../harness/programs.ts'
import { openRaw } from '../harness/rawClient.ts'
import { foundCommittee, Person, Server } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'

/** Runs the server until it exits. */
function runToEnd(args: string[], environment: Record<string, string> = {}) {
  const { status, stderr, stdout } = spawnSync(process.execPath, [program('server/main.ts'), ...args], {
    env: { ...process.env, ...environment },
    encoding: 'utf8',
    timeout: 20_000,
  })
  return { status, lines: stderr.trim().split('\n'), stdout }
}

test.each(['SIGINT', 'SIGHUP'] as const)(
  '[P8] after %s the database file alone holds all data',
  async (signal) => {
    const { server, chair } = await startTestServer()
    onTestFinished(() => server.remove())
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const before = await textFor(chair, plan)
    expect(await server.stop(signal)).toBe(0)
    const elsewhere = new Server()
    onTestFinished(() => elsewhere.remove())
    copyFileSync(join(server.data, 'gongni.sqlite'), join(elsewhere.data, 'gongni.sqlite'))
    await elsewhere.start()
    const moved = new Person(elsewhere, chair.cookie, chair.me)
    expect(await textFor(moved, plan)).toBe(before)
    expect((await moved.request('GET', '/members')).status).toBe(200)
  },
)

test('the start link is printed until a committee exists, and works once', async () => {
  const server = await new Server().start()
  onTestFinished(() => server.remove())
  const first = server.startToken
  expect(first).toMatch(/^[A-Za-z0-9_-]{22}$/)
  await server.stop()
  await server.start()
  expect(server.startToken).not.toBe(first)
  await foundCommittee(server)
  const again = await fetch(`${server.url}/api/start`, {
    method: 'POST',
    headers: { origin: server.url, 'content-type': 'application/json' },
    body: JSON.stringify({ token: server.startToken, committee: '另一个', chair: '某某' }),
  })
  expect(again.status).toBe(410)
  const used = server.startToken
  await server.stop()
  await server.start()
  expect(server.startToken).toBe(used)
})

test('SIGINT and SIGTERM close sockets with 1001, keep the edits and exit with 0', async () => {
  const { server, chair, member } = await startTestServer()
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  for (const signal of ['SIGINT', 'SIGTERM'] as const) {
    const client = await openRaw(member, plan)
    client.type(`停止前写的 ${signal}`)
    await client.until(() => client.acked === client.sent)
    expect(await server.stop(signal)).toBe(0)
    await client.until(() => client.closed !== null)
    expect(client.closed).toBe(1001)
    await server.start()
    const back = await openRaw(chair, plan)
    expect(back.text()).toContain(`停止前写的 ${signal}`)
    back.close()
  }
})

test('a port in use is reported in one line', async () => {
  const taken = createServer()
  await new Promise<void>((resolve) => taken.listen(0, '127.0.0.1', resolve))
  onTestFinished(() => void taken.close())
  const address = taken.address()
  const port = typeof address === 'object' && address !== null ? address.port : 0
  const { status, lines } = runToEnd(['--port', String(port), '--data', tempFolder()])
  expect(status).toBe(1)
  expect(lines).toHaveLength(1)
  expect(lines[0]).toContain(`port ${port} is in use`)
})

test('[P4] a second server on the same data folder exits with one line, and the first keeps running', async () => {
  const server = new Server()
  onTestFinished(() => server.remove())
  // Under `npm test` most servers run from a bundle. This one runs from source, as `npm start` does.
  server.command = [process.execPath, source('server/main.ts')]
  await server.start()
  const { status, lines } = runToEnd(['--port', '0', '--data', server.data])
  expect(status).toBe(1)
  expect(lines).toEqual([expect.stringMatching(/请先停止它.*another server is running on it/)])
  // The first server's start link is still valid.
  expect((await foundCommittee(server)).me.role).toBe('chair')
  await server.stop('SIGKILL')
  await server.start()
})

test('an unusable data folder, setting or certificate is reported in one line', () => {
  const file = join(tempFolder(), 'not-a-folder')
  writeFileSync(file, '')
  const cases: [string[], Record<string, string>, string][] = [
    [['--data', file], {}, file],
    [['--port', 'many', '--data', tempFolder()], {}, '--port'],
    [['--data', tempFolder()], { GONGNI_URL: 'gopher://x' }, 'GONGNI_URL'],
    [['--data', tempFolder(), '--port', '0'], { GONGNI_TLS_CERT: file }, 'GONGNI_TLS_KEY'],
    [['--data', tempFolder(), '--port', '0'], { GONGNI_TLS_CERT: file, GONGNI_TLS_KEY: file }, 'certificate'],
    [['--verbose'], {}, '--verbose'],
  ]
  for (const [args, environment, named] of cases) {
    const { status, lines, stdout } = runToEnd(args, environment)
    expect([status, lines.length, stdout]).toEqual([1, 1, ''])
    expect(lines[0]).toContain(named)
  }
})

test.skipIf(!hasOpenssl)('with a certificate the server speaks HTTPS and sets a __Host- cookie', async () => {
  const server = await new Server(certificateIn(tempFolder())).start()
  onTestFinished(() => server.remove())
  expect(server.url).toMatch(/^https:/)
  const answer = await new Promise<{ status: number; cookie: string }>((resolve, reject) => {
    const outgoing = request(
      `${server.url}/api/start`,
      { method: 'POST', rejectUnauthorized: false, headers: { origin: server.url } },
      (response) =>
        resolve({ status: response.statusCode ?? 0, cookie: response.headers['set-cookie']?.[0] ?? '' }),
    )
    outgoing.on('error', reject)
    outgoing.end(JSON.stringify({ token: server.startToken, committee: '工会', chair: '主席' }))
  })
  expect(answer.status).toBe(201)
  expect(answer.cookie).toMatch(/^__Host-gongni=.*HttpOnly; Secure; SameSite=Lax/)
})
