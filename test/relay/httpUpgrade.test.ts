import { once } from 'node:events'
import { request as httpRequest } from 'node:http'
import { request as httpsRequest } from 'node:https'
import { connect, type Socket } from 'node:net'
import { connect as connectTls } from 'node:tls'
import { afterAll, expect, onTestFinished, test } from 'vitest'
import { certificateIn, hasOpenssl } from '../harness/certificate.ts'
import { Server } from '../harness/relayProcess.ts'
import { tempFolder } from '../harness/tempFolder.ts'

const server = await new Server().start()
afterAll(() => server.remove())

/** Opens a raw connection. `wire` is the TCP socket under `stream`, for resetting it. */
async function dial(url: URL): Promise<{ wire: Socket; stream: Socket }> {
  const wire = connect(Number(url.port), url.hostname)
  const secure = url.protocol === 'https:'
  const stream = secure ? connectTls({ socket: wire, rejectUnauthorized: false }) : wire
  for (const one of [wire, stream]) one.on('error', () => undefined)
  await new Promise((resolve) => stream.once(secure ? 'secureConnect' : 'connect', resolve))
  return { wire, stream }
}

/** The status of a normal request. Its response shows that the server has read earlier input. */
function statusOf(url: URL): Promise<number> {
  const send = url.protocol === 'https:' ? httpsRequest : httpRequest
  return new Promise((resolve, reject) => {
    const outgoing = send(new URL('/api/me', url), { rejectUnauthorized: false }, (answer) => {
      answer.resume()
      resolve(answer.statusCode ?? 0)
    })
    outgoing.on('error', reject)
    outgoing.end()
  })
}

const UPGRADES = ['h2c', 'TLS/1.0', 'foo, bar', 'websocket']

/** Requests upgrades to several protocols and resets each connection. */
async function upgradeAndReset(server: Server): Promise<void> {
  const url = new URL(server.url)
  for (const protocol of UPGRADES) {
    const { wire, stream } = await dial(url)
    stream.write(`GET / HTTP/1.1\r\nHost: ${url.host}\r\nConnection: Upgrade\r\nUpgrade: ${protocol}\r\n\r\n`)
    expect(await statusOf(url)).toBe(401)
    wire.resetAndDestroy()
    expect(await statusOf(url)).toBe(401)
    expect(await statusOf(url)).toBe(401)
  }
}

test('[P7] the server survives an unknown Upgrade followed by a reset', async () => {
  await upgradeAndReset(server)
})

test.skipIf(!hasOpenssl)(
  '[P7] the server survives an unknown Upgrade followed by a reset over HTTPS',
  async () => {
    const secure = await new Server(certificateIn(tempFolder())).start()
    onTestFinished(() => secure.remove())
    await upgradeAndReset(secure)
  },
)

test.each([
  ['an invalid Host', '/', 'a b<>', 400],
  ['an invalid URL', 'http://[', '127.0.0.1', 400],
  ['credentials in the URL', 'http://a:b@127.0.0.1/sync/text/a', '127.0.0.1', 403],
])('[P7] an upgrade with %s is refused without a logged fault', async (_what, path, host, status) => {
  const { stream } = await dial(new URL(server.url))
  const head = `GET ${path} HTTP/1.1\r\nHost: ${host}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n`
  stream.write(`${head}Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n\r\n`)
  const [answer] = await new Promise<Buffer[]>((resolve) =>
    stream.once('data', (data: Buffer) => resolve([data])),
  )
  expect(String(answer)).toContain(`HTTP/1.1 ${status} `)
  expect(server.log).not.toContain('fault')
  stream.destroy()
})

test('[P7] a refused socket is destroyed even if the peer keeps it half-open', async () => {
  const { port, hostname, host } = new URL(server.url)
  const wire = connect({ port: Number(port), host: hostname, allowHalfOpen: true })
  wire.on('error', () => undefined)
  wire.write(
    `GET /sync/text/a HTTP/1.1\r\nHost: ${host}\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n`,
  )
  await once(wire.resume(), 'end')
  // Only a destroyed socket answers a write with a reset.
  await expect.poll(() => wire.write('x'), { timeout: 5_000 }).toBe(false)
  await expect.poll(() => wire.destroyed).toBe(true)
})
