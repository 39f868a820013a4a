import { once } from 'node:events'
import { expect, test, vi } from 'vitest'
import { Awareness } from '../../../server/relay/awareness/awareness.ts'
import { connect } from '../../../server/relay/transport/webSocket.ts'
import { ConnectionLimiter } from '../../../server/ops/limits/connectionLimiter.ts'
import { KEEPALIVE } from '../../../server/relay/awareness/frames.ts'
import { MAX_PENDING_FRAMES, Backpressure } from '../../../server/ops/limits/backpressure.ts'
import type { Connection } from '../../../server/relay/connection/connection.ts'
import { Room } from '../../../server/relay/room.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { MIN_BYTES_PER_SECOND } from '#shared/plan/validation/limits.ts'
import { socketPair } from './socketPair.ts'
import { textOver } from '../../harness/validation.ts'

const plan = PlanId.parse('p'.repeat(22))
const person = { user: { id: UserId.parse('u'.repeat(22)), name: '李老师' }, session: 's' }

const roomOf = (): Room =>
  new Room(textOver([]), () => undefined, new Awareness<Connection>(Date.now, () => undefined))

test('[P7] a partial frame counts against its sender’s buffer until it is complete', async () => {
  const { client, socket, stream } = await socketPair()
  let held = 0
  const counted = vi.fn<(bytes: number) => void>()
  const slot = {
    addBuffered: (bytes: number) => {
      held += bytes
      counted(bytes)
      return true
    },
    clearBuffered: () => {
      held = 0
    },
    release: () => undefined,
  }
  const relay = {
    connectionLimiter: { acquire: () => slot },
    join: () => Promise.resolve(roomOf()),
    leave: () => undefined,
    backpressureFor: () => new Backpressure(() => undefined, MAX_PENDING_FRAMES),
  }
  await connect(socket, stream, { person, plan }, relay)
  client.send(KEEPALIVE)
  await vi.waitUntil(() => counted.mock.calls.length === 1, 10_000)
  expect(held).toBe(0)
  client.send(KEEPALIVE, { fin: false })
  await vi.waitUntil(() => counted.mock.calls.length === 2, 10_000)
  expect(held).toBeGreaterThan(KEEPALIVE.byteLength)
})

test('[P7] backpressure limits frames per batch across a user’s sockets, and keeps their order', async () => {
  const checks: (() => void)[] = []
  const backpressure = new Backpressure((call) => checks.push(call), MAX_PENDING_FRAMES)
  const slot = { addBuffered: () => true, clearBuffered: () => undefined, release: () => undefined }
  const received: number[][] = [[], []]
  for (const mine of received) {
    const { client, socket, stream } = await socketPair()
    const room = roomOf()
    vi.spyOn(room, 'receive').mockImplementation((_connection, bytes) => {
      mine.push(new DataView(bytes.buffer, bytes.byteOffset).getUint16(0))
      return true
    })
    const relay = {
      connectionLimiter: { acquire: () => slot },
      join: () => Promise.resolve(room),
      leave: () => undefined,
      backpressureFor: () => backpressure,
    }
    await connect(socket, stream, { person, plan }, relay)
    for (let nth = 0; nth < MAX_PENDING_FRAMES * 2; nth++) client.send(Uint8Array.of(nth >> 8, nth & 255))
    await vi.waitUntil(() => socket.isPaused, 10_000)
  }
  const receivedCount = (): number => received.flat().length
  expect(receivedCount()).toBeLessThanOrEqual(MAX_PENDING_FRAMES)
  while (receivedCount() < MAX_PENDING_FRAMES * 4) {
    await vi.waitUntil(() => checks.length > 0, 10_000)
    const before = receivedCount()
    checks.shift()?.()
    expect(receivedCount() - before).toBeLessThanOrEqual(MAX_PENDING_FRAMES)
  }
  for (const mine of received)
    expect(mine).toEqual(Array.from({ length: MAX_PENDING_FRAMES * 2 }, (_, nth) => nth))
})

/** A connection whose peer answers no pings, as when they queue behind a large frame. */
async function busyConnection() {
  const { client, socket, stream } = await socketPair()
  client.pause()
  const joined = Promise.withResolvers<Connection>()
  const relay = {
    connectionLimiter: new ConnectionLimiter(),
    join: (_plan: PlanId, connection: Connection) => {
      joined.resolve(connection)
      return Promise.resolve(roomOf())
    },
    leave: () => undefined,
    backpressureFor: () => new Backpressure(() => undefined, MAX_PENDING_FRAMES),
  }
  await connect(socket, stream, { person, plan }, relay)
  return { client, stream, connection: await joined.promise }
}

test('[W14] a peer that is still uploading a frame stays connected until the data stops', async () => {
  const { client, stream, connection } = await busyConnection()
  for (let pings = 0; pings < 3; pings++) {
    client.send(new Uint8Array(MIN_BYTES_PER_SECOND), { fin: false })
    await once(stream, 'data')
    connection.ping()
    expect(connection.isOpen()).toBe(true)
  }
  connection.ping()
  expect(connection.isOpen()).toBe(false)
})

test('[W14] the ping timeout is extended by the time a large download takes at the minimum rate', async () => {
  const { connection } = await busyConnection()
  connection.sendLarge(new Uint8Array(MIN_BYTES_PER_SECOND * 90))
  for (let seconds = 0; seconds < 90; seconds += 20) connection.ping()
  expect(connection.isOpen()).toBe(true)
  connection.ping()
  expect(connection.isOpen()).toBe(false)
})

test('[P7] a socket pauses while its plan waits for a worker, without using the credits of other plans', async () => {
  const { client, socket, stream } = await socketPair()
  const shared = new Backpressure(() => undefined, MAX_PENDING_FRAMES)
  const slot = { addBuffered: () => true, clearBuffered: () => undefined, release: () => undefined }
  const room = roomOf()
  const receive = vi.spyOn(room, 'receive')
  await connect(
    socket,
    stream,
    { person, plan },
    {
      connectionLimiter: { acquire: () => slot },
      join: () => Promise.resolve(room),
      leave: () => undefined,
      backpressureFor: () => shared,
    },
  )
  room.inbox.block()
  for (let sent = 0; sent < MAX_PENDING_FRAMES + 10; sent++) client.send(KEEPALIVE)
  await vi.waitUntil(() => socket.isPaused, 30_000)
  expect([receive.mock.calls.length, shared.hasCapacity()]).toEqual([MAX_PENDING_FRAMES, true])
  room.inbox.take()
  await vi.waitUntil(() => receive.mock.calls.length === MAX_PENDING_FRAMES + 10, 30_000)
})
