import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { type AddressInfo, connect } from 'node:net'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { serve } from '@hono/node-server'
import { expect, onTestFinished, test } from 'vitest'
import { TestApp } from '../../harness/testApp.ts'

function built(): TestApp['hono'] {
  const { folder, hono } = new TestApp()
  writeFileSync(join(folder, 'index.html'), '共拟')
  return hono
}

test('[P7] concurrent static file reads are capped per connection, sequential ones are not', async () => {
  const server = serve({ fetch: built().fetch, port: 0, hostname: '127.0.0.1', overrideGlobalObjects: false })
  onTestFinished(() => void server.close())
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  const peer = connect(port, '127.0.0.1')
  const head = 'GET / HTTP/1.1\r\nHost: a\r\n'
  peer.write(`${`${head}\r\n`.repeat(20)}${head}Connection: close\r\n\r\n`)
  expect((await text(peer)).match(/共拟/g)).toHaveLength(4)
  for (let nth = 0; nth < 20; nth++)
    expect(await (await fetch(`http://127.0.0.1:${port}`)).text()).toBe('共拟')
})

test('[P7] an upgrade request does not open a static file', async () => {
  const headers = { upgrade: 'websocket', origin: 'http://127.0.0.1:9200' }
  expect((await built().request('/', { headers }, { admit: () => undefined })).status).toBe(404)
})
