import { execFile } from 'node:child_process'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { gongni } from '../harness/command.ts'
import { docExample } from '../harness/docExample.ts'
import { type TestServer, startTestServer, textFor } from '../harness/testServer.ts'
import { openRaw } from '../harness/rawClient.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

const Token = z.object({ id: z.string(), url: z.string(), token: z.string() })

function runExample(...args: string[]): Promise<{ out: string; err: string }> {
  const node = ['--input-type=module', '--eval', docExample('develop/api.md', 'js'), '--']
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [...node, ...args], (_error, out, err) => resolve({ out, err }))
    onTestFinished(() => void child.kill())
  })
}

test('[W13] the documented y-websocket script edits a plan and stops when its token is revoked', async () => {
  const { chair, server } = fixture
  const plan = await chair.createPlan('一、指导思想\n以教职工为本。\n')
  const made = await gongni('token', `--plan=${plan}`, '--role', 'member', '--data', server.data)
  const { id, url, token } = Token.parse(JSON.parse(made.out))
  const running = runExample(url, token, '脚本添加的一段')
  await expect
    .poll(() => textFor(chair, plan), { timeout: 30_000, interval: 200 })
    .toContain('脚本添加的一段')
  expect((await gongni('token', 'revoke', id, '--data', server.data)).code).toBe(0)
  const { out, err } = await running
  expect(out).toContain('以教职工为本')
  expect(err).toContain('Closed: 4403 not-allowed')
  expect((await runExample(url, token, '再加一段')).err).toContain('401')
})

test('[H3] signing out closes a stock client with 4401 and a Gongni page with 1008', async () => {
  const { chair, member } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const clients = [await openRaw(member, plan, { subprotocol: null }), await openRaw(member, plan)]
  await member.request('POST', '/logout')
  for (const client of clients) await client.until(() => client.closed !== null)
  expect(clients.map(({ closed }) => closed)).toEqual([4401, 1008])
})
