import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, onTestFinished, test, vi } from 'vitest'
import { WebSocket } from 'ws'
import * as Y from 'yjs'
import { connect } from '../../server/relay/transport/webSocket.ts'
import { makeSocketServer } from '../../server/relay/transport/upgrade.ts'
import { SUBPROTOCOL } from '#shared/wire/messages.ts'
import { SCHOOL_YEAR } from '../fixtures/plans.ts'
import { InProcessRelay } from '../harness/inProcessRelay.ts'
import { Network } from '../harness/network.ts'
import { Client, ready } from '../harness/rawClient.ts'

/** Longer than the relay's keep-alive interval. */
const PING_MS = 21_000

const open = (via: string): Promise<Client> =>
  ready(new Client(new WebSocket(via.replace('http', 'ws'), SUBPROTOCOL), new Y.Doc()))

test('[P7] a peer that misses a keep-alive ping is dropped, and a responsive one stays', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  const local = new InProcessRelay()
  const { relay, chair } = local
  const plan = await local.plan(SCHOOL_YEAR)
  const sockets = makeSocketServer()
  const server = createServer()
  server.on('upgrade', (request, stream, head) =>
    sockets.handleUpgrade(request, stream, head, (socket) => {
      const person = { user: { id: chair.user, name: '周主席' }, session: chair.session }
      void connect(socket, stream, { person, plan }, relay)
    }),
  )
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  const network = await new Network(url).open()
  onTestFinished(async () => {
    vi.useRealTimers()
    network.close()
    sockets.close()
    server.close()
    await local.close()
  })
  const [lost, live] = [await open(network.url), await open(url)]
  network.modes.up = { kind: 'drop' }
  network.modes.down = { kind: 'drop' }
  expect(relay.connections()).toBe(2)
  for (let pings = 0; pings < 2; pings++) {
    vi.advanceTimersByTime(PING_MS)
    // A round trip ensures that the live peer's pong has arrived.
    live.synced = false
    live.requestAll()
    await live.until(() => live.synced)
  }
  await vi.waitUntil(() => relay.connections() === 1, 10_000)
  live.type('还在')
  await live.until(() => live.acked === live.sent)
  expect([lost.closed, live.closed]).toEqual([null, null])
  live.close()
})
