import { expect, test } from 'vitest'
import { RemotePresence } from '../../../server/relay/awareness/remotePresence.ts'
import { UserId } from '#shared/plan/ids.ts'

const entry = (clock: number, json: string, user = 'a') => ({
  client: 7,
  clock,
  json,
  user: UserId.parse(user.repeat(22)),
})

test('[W11] a client that changed relays keeps its state when the old relay repeats or drops it', () => {
  const presence = new RemotePresence()
  presence.receive('old', entry(1, 'before'))
  presence.receive('new', entry(2, 'after'))
  presence.receive('old', entry(1, 'before'))
  presence.receive('old', entry(3, 'null'))
  presence.receive('old', entry(4, 'forged', 'b'))
  expect(presence.takeChanges(9)).toEqual([{ client: 7, clock: 9, json: 'after' }])
})

test('a heartbeat keeps a state without broadcasting it, and a silent relay’s states expire', () => {
  const presence = new RemotePresence()
  presence.receive('relay', entry(1, 'here'))
  presence.takeChanges(1)
  const beforeHeartbeat = performance.now()
  presence.receive('relay', entry(1, 'here'))
  presence.expire(beforeHeartbeat)
  expect(presence.takeChanges(2)).toEqual([])
  presence.expire(Infinity)
  expect(presence.takeChanges(3)).toEqual([{ client: 7, clock: 3, json: 'null' }])
})
