import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest'
import { z } from 'zod'
import { token as tokenCommand } from '../../server/cli/token.ts'
import { PlanId } from '#shared/plan/ids.ts'
import { MAX_SOCKETS_PER_SESSION } from '#shared/plan/validation/limits.ts'
import { TokenMade } from '#shared/wire/routes/tokens.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { gongni } from '../harness/command.ts'
import { runCommand } from '../harness/runCommand.ts'
import { type TestServer, startTestServer, textFor } from '../harness/testServer.ts'
import { openClosed, openRaw } from '../harness/rawClient.ts'
import { Person, Server } from '../harness/relayProcess.ts'

let fixture: TestServer
beforeAll(async () => {
  fixture = await startTestServer()
})
afterAll(() => fixture.server.remove())

const Made = z.object({ id: z.string(), plan: PlanId, url: z.url(), token: z.string() })

async function makeToken(plan: string, role: string) {
  const { code, out, err } = await runCommand(
    tokenCommand,
    '--plan',
    plan,
    '--role',
    role,
    '--data',
    fixture.server.data,
  )
  expect([code, err]).toEqual([0, ''])
  return Made.parse(JSON.parse(out))
}

test('[H8] a token from the CLI can edit its own plan and no other', async () => {
  const { chair } = fixture
  const made = await makeToken('new', 'member')
  expect(made.url).toBe(`${fixture.server.url.replace('http', 'ws')}/sync/text/${made.plan}`)
  const other = await chair.createPlan(SCHOOL_YEAR)
  const script = await openRaw(chair, made.plan, { bearer: made.token })
  script.type('脚本写的')
  await script.until(() => script.acked === script.sent)
  expect(await textFor(chair, made.plan)).toContain('脚本写的')
  expect((await openClosed(chair, other, { bearer: made.token })).closed).toBe(404)
  expect((await openClosed(chair, other, { bearer: 'nonsense' })).closed).toBe(401)
  script.close()
  const file = readFileSync(join(fixture.server.data, 'gongni.sqlite'))
  expect(file.includes(made.token)).toBe(false)
})

test('[H8] a reader token cannot write', async () => {
  const { chair } = fixture
  const { plan, token } = await makeToken('new', 'reader')
  const script = await openRaw(chair, plan, { bearer: token })
  script.type('不该写进去')
  await script.until(() => script.refused.length > 0)
  expect(script.refused[0]?.code).toBe('not-allowed')
  script.close()
})

test('[H8] revoking a token closes only its own sockets', async () => {
  const { chair, server } = fixture
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [ends, stays] = [await makeToken(plan, 'member'), await makeToken(plan, 'member')]
  const [gone, here] = await Promise.all([
    openRaw(chair, plan, { bearer: ends.token }),
    openRaw(chair, plan, { bearer: stays.token }),
  ])
  expect((await runCommand(tokenCommand, 'revoke', ends.id, '--data', server.data)).code).toBe(0)
  await gone.until(() => gone.closed !== null)
  expect(gone.closed).toBe(1008)
  expect((await openClosed(chair, plan, { bearer: ends.token })).closed).toBe(401)
  here.type('还在写')
  await here.until(() => here.acked === here.sent)
  here.close()
  const left = await runCommand(tokenCommand, 'list', '--data', server.data)
  expect([left.out.includes(ends.id), left.out.includes(stays.id)]).toEqual([false, true])
  expect(await runCommand(tokenCommand, 'revoke', ends.id, '--data', server.data)).toMatchObject({
    code: 1,
    out: '',
  })
})

test('a token needs a role and an existing plan', async () => {
  const { data } = fixture.server
  expect((await runCommand(tokenCommand, '--plan', 'new', '--data', data)).code).toBe(2)
  expect((await runCommand(tokenCommand, '--role', 'member', '--data', data)).code).toBe(2)
  const unknown = ['--plan', 'A'.repeat(22), '--role', 'member', '--data', data]
  expect(await runCommand(tokenCommand, ...unknown)).toMatchObject({ code: 1, out: '' })
})

test('bench-prepare creates plans and one token for all of them on a fresh server', async () => {
  const server = await new Server({ GONGNI_SOCKETS_PER_TOKEN: String(MAX_SOCKETS_PER_SESSION + 2) }).start()
  try {
    const { code, out } = await gongni('bench-prepare', '--port', '1', '--data', server.data, '--count', '3')
    expect(code).toBe(0)
    const lines = out.trim().split('\n')
    const bearer = /^header: Authorization: Bearer (\S+)$/.exec(lines.pop() ?? '')?.[1] ?? ''
    const plans = lines.map((line) => PlanId.parse(line))
    expect(plans).toHaveLength(3)
    const [plan] = plans
    if (plan === undefined) throw new Error('no plan')
    const at = new Person(server, '', fixture.chair.me)
    const many = await Promise.all(
      Array.from({ length: MAX_SOCKETS_PER_SESSION }, () => openRaw(at, plan, { bearer, subprotocol: null })),
    )
    for (const other of plans.slice(1)) many.push(await openRaw(at, other, { bearer }))
    const [writer, reader] = many
    writer?.type('负载')
    await reader?.until(() => reader.text().includes('负载'))
    expect((await openClosed(at, plan, { bearer })).closed).toBe(1013)
    for (const client of many) client.close()
  } finally {
    await server.remove()
  }
})

test('[W12][H8] a token needs no Origin, and is refused with a foreign one', async () => {
  const { plan, token } = await makeToken('new', 'member')
  const post = async (headers: Record<string, string>): Promise<string> => {
    const init = { method: 'POST', headers: { ...headers, authorization: `Bearer ${token}` } }
    return (await fetch(`${fixture.server.url}/api/plans/${plan}/versions`, init)).text()
  }
  expect(await post({})).not.toContain('foreign-origin')
  for (const origin of ['https://elsewhere.example', 'null'])
    expect(await post({ origin })).toContain('foreign-origin')
})

test('[P7] programs that hold all of a plan’s connections leave people theirs', async () => {
  const { server, chair, member } = await startTestServer({ GONGNI_SOCKETS_PER_PLAN: '3' })
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const tokenFor = async (name: string): Promise<string> => {
    const made = await chair.request('POST', `/plans/${plan}/tokens`, { name, role: 'reader' })
    return TokenMade.parse(await made.json()).token
  }
  const [first, second] = [await tokenFor('看板'), await tokenFor('提醒')]
  const script = await openRaw(chair, plan, { bearer: first })
  const headers = { authorization: `Bearer ${second}` }
  const waits = [1, 2, 3].map(() =>
    chair.request('GET', `/plans/${plan}/head?seq=1&wait=55`, undefined, headers),
  )
  expect((await Promise.race(waits)).status).toBe(429)

  const tabs = [await openRaw(chair, plan), await openRaw(member, plan)]
  expect(tabs[0]?.text()).toBe(script.text())
  expect(await (await chair.request('GET', `/plans/${plan}/export/csv`)).text()).toContain('新会员入会')
  expect((await openClosed(chair, plan, { bearer: first })).closed).toBe(1013)
  tabs.push(await vi.waitFor(() => openRaw(member, plan), 30_000))
  expect((await openClosed(chair, plan)).closed).toBe(1013)

  tabs[0]?.type('主席写的')
  expect((await Promise.all(waits)).map(({ status }) => status).toSorted((a, b) => a - b)).toEqual([
    200, 200, 429,
  ])
  for (const client of [script, ...tabs]) client.close()
})

test('[H5] demoting a chair closes the sockets of her tokens', async () => {
  const { chair } = fixture
  const other = await chair.bring('member', '孙老师')
  const plan = await chair.createPlan(SCHOOL_YEAR)
  await chair.request('PATCH', `/members/${other.me.user.id}`, { role: 'chair' })
  const made = await other.request('POST', `/plans/${plan}/tokens`, { name: '私人助手', role: 'member' })
  const script = await openRaw(other, plan, { bearer: TokenMade.parse(await made.json()).token })
  await chair.request('PATCH', `/members/${other.me.user.id}`, { role: 'reader' })
  await expect.poll(() => script.closed).toBe(1008)
})
