/** Runs the example in docs/operate/deployment.md with real nginx, changing only its ports and file paths. */
import { readFileSync } from 'node:fs'
import { request, type RequestOptions } from 'node:https'
import { join } from 'node:path'
import { beforeAll, describe, expect, test } from 'vitest'
import { WebSocket } from 'ws'
import * as Y from 'yjs'
import {
  MAX_FRAME_BYTES,
  MAX_FAILED_ATTEMPTS_PER_MINUTE,
  MAX_VECTOR_BYTES,
} from '#shared/plan/validation/limits.ts'
import { writeExchange } from '#shared/wire/exchange.ts'
import { SUBPROTOCOL, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { certificateIn, hasOpenssl } from '../harness/certificate.ts'
import { freePort } from '../harness/daemon.ts'
import { docExample } from '../harness/docExample.ts'
import { TestApp } from '../harness/testApp.ts'
import { textFor } from '../harness/testServer.ts'
import { startNginx } from '../harness/nginx.ts'
import { Client } from '../harness/rawClient.ts'
import { RawExchange } from '../harness/rawExchange.ts'
import { foundCommittee, type Person, Server } from '../harness/relayProcess.ts'
import { hasProgram } from '../system.ts'

const ORIGIN = 'https://plans.example.org'
let chair: Person
let proxyPort: number

function example({ data, url }: Server): string {
  certificateIn(data)
  return docExample('operate/deployment.md', 'nginx')
    .replace('listen 443', `listen 127.0.0.1:${proxyPort}`)
    .replace('127.0.0.1:8440', new URL(url).host)
    .replace('server_name', `access_log ${join(data, 'access.log')}; server_name`)
    .replaceAll('/etc/ssl/gongni', data)
}

const connection = () => ({
  rejectUnauthorized: false,
  headers: { origin: ORIGIN, cookie: chair.cookie },
})

/** The status of a request through nginx: a POST if it has a body. */
function statusOf(path: string, body?: string | Uint8Array, options: RequestOptions = {}): Promise<number> {
  const method = body === undefined ? 'GET' : 'POST'
  return new Promise((resolve, reject) => {
    request(`https://127.0.0.1:${proxyPort}${path}`, { ...connection(), method, agent: false, ...options })
      .on('response', (response) => resolve(response.resume().statusCode ?? 0))
      .on('error', reject)
      .end(body)
  })
}

const guessFrom = (localAddress: string): Promise<number> =>
  statusOf('/api/invites/peek', JSON.stringify({ token: 'x'.repeat(22) }), { localAddress })

describe.runIf(hasProgram('nginx') && hasOpenssl)('behind nginx', () => {
  beforeAll(async () => {
    const port = await freePort()
    const server = await new Server({ GONGNI_URL: ORIGIN }, port).start()
    server.url = `http://127.0.0.1:${port}`
    chair = await foundCommittee(server)
    proxyPort = await freePort()
    const nginx = await startNginx(server.data, example(server))
    return async () => {
      await nginx.stop()
      await server.remove()
    }
  })

  test('[O1] /metrics is hidden, and a local scrape works', async () => {
    expect([await statusOf('/healthz'), await statusOf('/metrics')]).toEqual([200, 404])
    expect((await fetch(`${chair.server.url}/metrics`)).status).toBe(200)
  })

  test('[H1] a calendar feed is served, and no route’s secret reaches the access log', async () => {
    const created = await chair.request('POST', '/me/calendar', undefined, { origin: ORIGIN })
    const { url } = await created.json()
    expect(await statusOf(new URL(url).pathname)).toBe(200)
    const paths = new TestApp().hono.routes
      .map(({ path }) => path)
      .filter((path) => /:(secret|ticket|token)\b/u.test(path))
    expect(paths).toContain('/api/downloads/:ticket')
    for (const path of paths) await statusOf(path.replaceAll(/:\w+/gu, 'SECRET'))
    await statusOf('/readyz')
    const log = () => readFileSync(join(chair.server.data, 'access.log'), 'utf8')
    await expect.poll(log).toContain('/readyz')
    expect(log()).not.toMatch(/SECRET|\/api\/calendars\//u)
  })

  test('[H2] failed attempts are limited per client address', async () => {
    for (let n = 0; n < MAX_FAILED_ATTEMPTS_PER_MINUTE; n++) expect(await guessFrom('127.0.0.2')).toBe(404)
    expect([await guessFrom('127.0.0.2'), await guessFrom('127.0.0.3')]).toEqual([429, 404])
  })

  test('an edit over a WebSocket is saved', async () => {
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const socket = new WebSocket(`wss://127.0.0.1:${proxyPort}/sync/text/${plan}`, SUBPROTOCOL, connection())
    const client = new Client(socket, new Y.Doc())
    await client.until(() => client.synced)
    client.type('经过代理')
    await client.until(() => client.acked === client.sent)
    client.close()
    expect(await textFor(chair, plan)).toContain('经过代理')
  })

  test('a 1.1 MB exchange is saved, and the largest allowed body reaches the server', async () => {
    const plan = await chair.createPlan(SCHOOL_YEAR)
    const client = new RawExchange(chair, plan)
    await client.pull()
    client.type(`${'长'.repeat(370_000)}到此为止`)
    const frames = [
      client.syncRequest(),
      syncFrame(SYNC.step2, Y.encodeStateAsUpdate(client.doc, client.relay)),
    ]
    const body = writeExchange({ protocol: SUBPROTOCOL, epoch: client.epoch, seq: client.seq, frames })
    const path = `/api/text/${plan}/exchange`
    expect(await statusOf(path, body)).toBe(200)
    expect(await textFor(chair, plan)).toContain('到此为止')
    expect(await statusOf(path, Buffer.alloc(MAX_FRAME_BYTES + MAX_VECTOR_BYTES, 0xff))).toBe(400)
  })
})
