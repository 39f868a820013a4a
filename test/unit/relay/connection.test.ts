import { once } from 'node:events'
import { expect, test, vi } from 'vitest'
import { Awareness } from '../../../server/relay/awareness.ts'
import { Budget } from '../../../server/relay/budget.ts'
import { connect } from '../../../server/relay/connection.ts'
import { Crowd } from '../../../server/relay/crowd.ts'
import { KEEPALIVE } from '../../../server/relay/frames.ts'
import { FRAMES, Intake } from '../../../server/relay/intake.ts'
import type { Line } from '../../../server/relay/line.ts'
import { Questions } from '../../../server/relay/questions.ts'
import { Room } from '../../../server/relay/room.ts'
import { Shares } from '../../../server/relay/shares.ts'
import { PlanText } from '../../../server/relay/text.ts'
import { PlanId, UserId } from '../../../shared/plan/ids.ts'
import { SLOWEST_LINE } from '../../../shared/wire/limits.ts'
import { pair } from './pair.ts'

const plan = PlanId.parse('p'.repeat(22))
const person = { user: { id: UserId.parse('u'.repeat(22)), name: '李老师' }, session: 's' }

const roomOf = (): Room =>
  new Room(
    new PlanText(plan, { snapshot: null, tail: [], seq: 0 }),
    () => undefined,
    new Awareness<Line>(Date.now, () => undefined),
    new Questions(new Budget(1, 1), new Shares(1)),
  )

test('[P7] what came of a frame counts against its sender until the frame is whole, and no longer', async () => {
  const { client, socket, stream } = await pair()
  let held = 0
  const counted = vi.fn<(bytes: number) => void>()
  const place = {
    hold: (bytes: number) => {
      held += bytes
      counted(bytes)
      return true
    },
    release: () => {
      held = 0
    },
    leave: () => undefined,
  }
  const relay = {
    crowd: { enter: () => place },
    join: () => Promise.resolve(roomOf()),
    leave: () => undefined,
    intakeOf: () => new Intake(() => undefined, FRAMES),
  }
  await connect(socket, stream, { person, plan }, relay)
  client.send(KEEPALIVE)
  await vi.waitUntil(() => counted.mock.calls.length === 1)
  expect(held).toBe(0)
  client.send(KEEPALIVE, { fin: false })
  await vi.waitUntil(() => counted.mock.calls.length === 2)
  expect(held).toBeGreaterThan(KEEPALIVE.byteLength)
})

test('[P7] who sends without pause is heard a turn’s worth at a time, in order, on all of their sockets', async () => {
  const checks: (() => void)[] = []
  const intake = new Intake((call) => checks.push(call), FRAMES)
  const place = { hold: () => true, release: () => undefined, leave: () => undefined }
  const taken: number[][] = [[], []]
  for (const mine of taken) {
    const { client, socket, stream } = await pair()
    const room = roomOf()
    vi.spyOn(room, 'take').mockImplementation((_line, bytes) => {
      mine.push(new DataView(bytes.buffer, bytes.byteOffset).getUint16(0))
      return true
    })
    const relay = {
      crowd: { enter: () => place },
      join: () => Promise.resolve(room),
      leave: () => undefined,
      intakeOf: () => intake,
    }
    await connect(socket, stream, { person, plan }, relay)
    for (let nth = 0; nth < FRAMES * 2; nth++) client.send(Uint8Array.of(nth >> 8, nth & 255))
    await vi.waitUntil(() => socket.isPaused)
  }
  const heard = (): number => taken.flat().length
  expect(heard()).toBeLessThanOrEqual(FRAMES)
  while (heard() < FRAMES * 4) {
    await vi.waitUntil(() => checks.length > 0)
    const before = heard()
    checks.shift()?.()
    expect(heard() - before).toBeLessThanOrEqual(FRAMES)
  }
  for (const mine of taken) expect(mine).toEqual(Array.from({ length: FRAMES * 2 }, (_, nth) => nth))
})

/** A line whose peer answers no ping, as when that or its answer waits behind a long frame. */
async function busyLine() {
  const { client, socket, stream } = await pair()
  client.pause()
  const joined = Promise.withResolvers<Line>()
  const relay = {
    crowd: new Crowd(),
    join: (_plan: PlanId, line: Line) => {
      joined.resolve(line)
      return Promise.resolve(roomOf())
    },
    leave: () => undefined,
    intakeOf: () => new Intake(() => undefined, FRAMES),
  }
  await connect(socket, stream, { person, plan }, relay)
  return { client, stream, line: await joined.promise }
}

test('[W14] who is still sending a long frame is there, until nothing more of it comes', async () => {
  const { client, stream, line } = await busyLine()
  for (let looks = 0; looks < 3; looks++) {
    client.send(new Uint8Array(SLOWEST_LINE), { fin: false })
    await once(stream, 'data')
    line.ping()
    expect(line.isOpen()).toBe(true)
  }
  line.ping()
  expect(line.isOpen()).toBe(false)
})

test('[W14] who was sent a whole text has as long to answer as the slowest line takes for it', async () => {
  const { line } = await busyLine()
  line.sendLarge(new Uint8Array(SLOWEST_LINE * 90))
  for (let seconds = 0; seconds < 90; seconds += 20) line.ping()
  expect(line.isOpen()).toBe(true)
  line.ping()
  expect(line.isOpen()).toBe(false)
})
