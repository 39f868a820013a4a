import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { token as tokenCommand } from '../../server/cli/token.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { runCommand } from '../harness/runCommand.ts'
import { startTestServer, textFor } from '../harness/testServer.ts'
import { openClosed, openRaw } from '../harness/rawClient.ts'
import { foundCommittee, Server } from '../harness/relayProcess.ts'
import { acknowledged, write, type Writing } from '../harness/writing.ts'

/** Reads one sample from /metrics. */
async function readMetric(url: string, name: string): Promise<number> {
  const text = await (await fetch(`${url}/metrics`)).text()
  const line = text.split('\n').find((one) => one.startsWith(`${name} `))
  return Number(line?.split(' ').at(-1))
}

test('metrics count sockets, plans, commits, updates, refusals and log size', async () => {
  const { server, chair, member, delegate } = await startTestServer({ GONGNI_SOCKETS_PER_SESSION: '1' })
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const [writer, reader, other] = await Promise.all(
    [chair, member, delegate].map((who) => openRaw(who, plan)),
  )
  if (writer === undefined || other === undefined) throw new Error('no client')
  const metric = (name: string): Promise<number> => readMetric(server.url, name)
  expect(await metric('gongni_connections')).toBe(3)
  expect(await metric('gongni_documents_open')).toBe(1)
  const [commits, bytes] = [await metric('gongni_commit_seconds_count'), await metric('gongni_log_bytes')]
  writer.type('一')
  await writer.until(() => writer.acked === writer.sent)
  other.type('二')
  await other.until(() => other.refused.length > 0)
  expect(await metric('gongni_updates_in_total')).toBe(1)
  expect(await metric('gongni_updates_out_total')).toBe(2)
  expect(await metric('gongni_commit_seconds_count')).toBe(commits + 1)
  expect(await metric('gongni_refused_total{where="text",reason="not-allowed"}')).toBe(1)
  expect((await openClosed(chair, plan)).closed).toBe(1013)
  expect(await metric('gongni_refused_total{where="text",reason="too-many"}')).toBe(1)
  expect(await metric('gongni_log_bytes')).toBeGreaterThanOrEqual(bytes)
  expect(bytes).toBeGreaterThan(10_000)
  for (const client of [writer, reader, other]) client?.close()
  await expect.poll(() => metric('gongni_connections')).toBe(0)
})

test('[O1] the trace log contains no plan text, token or name', async () => {
  const { server, chair, delegate } = await startTestServer({ GONGNI_LOG_LEVEL: 'trace' })
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  const { token, link } = await chair.invite('reader', plan)
  const made = await runCommand(tokenCommand, '--plan', plan, '--role', 'member', '--data', server.data)
  const bearer = String(JSON.parse(made.out).token)
  const [writer, script] = await Promise.all([openRaw(delegate, plan), openRaw(chair, plan, { bearer })])
  writer.type('秘密的一段')
  await writer.until(() => writer.refused.length > 0)
  script.type('脚本的一段')
  await script.until(() => script.acked === script.sent)
  await chair.request('GET', `/plans/${plan}?token=${bearer}`)
  await chair.request('POST', '/join', { token, name: '赵老师' })
  await chair.request('POST', '/join', '{"name": 坏的')
  writer.close()
  script.close()
  await server.stop()
  const lines = server.log.trim().split('\n')
  for (const line of lines) expect(() => JSON.parse(line) as unknown).not.toThrow()
  expect(server.log).toContain(plan)
  expect(server.log).toContain('"refusal":"not-allowed"')
  expect(server.log).toMatch(/"request":"[\w-]{36}"/)
  const secrets = [bearer, token, link, server.startToken, chair.cookie.split('=')[1] ?? '?']
  const words = ['秘密', '脚本', '工作目标', '周主席', '李老师', '赵老师', '青杨路']
  for (const word of [...secrets, ...words]) expect(server.log).not.toContain(word)
})

test.skipIf(!existsSync('/dev/full'))(
  '[O1][P7] the server keeps running when its log cannot be written',
  async () => {
    const server = new Server({ GONGNI_LOG_LEVEL: 'trace' })
    onTestFinished(() => server.remove())
    server.wrapper = ['sh', '-c', 'exec "$@" 2>/dev/full', 'sh']
    const chair = await foundCommittee(await server.start())
    const plan = await chair.createPlan(SCHOOL_YEAR)
    expect(await textFor(chair, plan)).toContain('工作目标')
    expect(await server.stop('SIGTERM')).toBe(0)
  },
)

test('[O2] a server stopped under five writers exits with 0 and loses nothing acknowledged', async () => {
  // After the restart, a daily backup runs beside the writers.
  const { server, chair, member } = await startTestServer({ GONGNI_BACKUP_KEEP: '1' })
  onTestFinished(() => server.remove())
  const plan = await chair.createPlan(SCHOOL_YEAR)
  for (const signal of ['SIGTERM', 'SIGINT'] as const) {
    const writers: Writing[] = await Promise.all(
      [chair, member, chair, member, chair].map(async (who) => ({
        client: await openRaw(who, plan),
        words: [],
      })),
    )
    const writing = writers.map((one, i) => write(one, `${signal}${i}号`))
    await Promise.all(writers.map(({ client }) => client.until(() => client.acked > 20)))
    // A server that misses its own deadline for stopping exits with 1.
    expect(await server.stop(signal)).toBe(0)
    await Promise.all(writing)
    expect(writers.map(({ client }) => client.closed)).toEqual(writers.map(() => 1001))
    // The WAL has been checkpointed.
    expect(existsSync(join(server.data, 'gongni.sqlite-wal'))).toBe(false)
    await server.start()
    const text = await textFor(chair, plan)
    expect(acknowledged(writers).filter((words) => !text.includes(words))).toEqual([])
  }
})
