import {
  Awareness as ClientAwareness,
  applyAwarenessUpdate,
  encodeAwarenessUpdate,
} from 'y-protocols/awareness'
import * as decoding from 'lib0/decoding'
import * as encoding from 'lib0/encoding'
import { expect, test } from 'vitest'
import * as Y from 'yjs'
import { Awareness, type OwnerLookup } from '../../../server/relay/awareness/awareness.ts'
import { UserId } from '#shared/plan/ids.ts'
import {
  MAX_AWARENESS_BYTES,
  MAX_AWARENESS_ENTRIES,
  MAX_AWARENESS_PER_SECOND,
} from '#shared/plan/validation/limits.ts'
import { BODY, FRONT } from '#shared/text/schema.ts'

const user = (letter: string, name: string) => ({ id: UserId.parse(letter.repeat(22)), name })
const WANG = user('a', '王敏')
const LI = user('b', '李文')

function caretAt(clock: number) {
  const at = { type: { client: 7, clock: 0 }, tname: null, item: { client: 7, clock }, assoc: -1 }
  return { anchor: at, head: at }
}

/** A client's awareness with this local state. */
function browser(state: Record<string, unknown> | null) {
  const awareness = new ClientAwareness(new Y.Doc())
  awareness.setLocalState(state)
  return awareness
}

const updateOf = (awareness: ClientAwareness, ...clients: number[]) =>
  encodeAwarenessUpdate(awareness, clients.length === 0 ? [awareness.clientID] : clients)

/** Applies a relay frame to a client. */
const applyFrame = (to: ClientAwareness, frame: Uint8Array): void => {
  const decoder = decoding.createDecoder(frame)
  expect(decoding.readVarUint(decoder)).toBe(1)
  applyAwarenessUpdate(to, decoding.readVarUint8Array(decoder), 'relay')
}

/** The relay's awareness on a fake clock; `tick` flushes it to the given clients. */
function room(lookUpOwner: OwnerLookup = (_client, respond) => respond(null)) {
  let clock = 1000
  const awareness = new Awareness<string>(() => (clock += 1), lookUpOwner)
  const tick = (all: Record<string, ClientAwareness>): string[] =>
    awareness.flush(Object.keys(all), (to, frame) => {
      const client = all[to]
      if (client !== undefined) applyFrame(client, frame)
    })
  return { awareness, tick }
}

test('[W11] name and colour come from the session, and no client can set another’s state', () => {
  const { awareness, tick } = room()
  const wang = browser({ user: { name: '假主席', color: 'red' }, cursor: caretAt(3) })
  const li = browser({ user: { name: '李文' } })
  awareness.receive('wang', WANG, updateOf(wang))
  awareness.receive('li', LI, updateOf(li))
  tick({ wang, li })
  expect(li.getStates().get(wang.clientID)).toMatchObject({ user: WANG, cursor: caretAt(3) })
  expect(li.getStates().get(wang.clientID)?.['user'].color).toMatch(/^#[0-9a-f]{6}$/)
  // Wang's browser resends Li's state with a later clock and another name.
  wang.states.set(li.clientID, { user: { name: '冒充' } })
  wang.meta.set(li.clientID, { clock: 9_000_000_000_000_000, lastUpdated: 0 })
  awareness.receive('wang', WANG, updateOf(wang, li.clientID))
  const third = browser(null)
  const everyone = awareness.snapshot()
  if (everyone !== null) applyFrame(third, everyone)
  expect(third.getStates().get(li.clientID)).toMatchObject({ user: LI })
})

test('[W11] a client that leaves is removed, and reappears on reconnecting with its old clock', () => {
  const { awareness, tick } = room()
  const [wang, li] = [browser({ cursor: caretAt(1) }), browser({ cursor: caretAt(2) })]
  const before = updateOf(wang)
  awareness.receive('wang', WANG, before)
  awareness.receive('li', LI, updateOf(li))
  tick({ wang, li })
  const gone = awareness.leave('wang')
  if (gone !== null) applyFrame(li, gone)
  expect(li.getStates().has(wang.clientID)).toBe(false)
  awareness.receive('wang again', WANG, before)
  tick({ 'wang again': wang, li })
  expect(li.getStates().get(wang.clientID)).toMatchObject({ cursor: caretAt(1) })
})

test('[W11] the same person’s new connection takes over from a half-open one; another person’s does not', () => {
  const { awareness, tick } = room()
  const [wang, li] = [browser({ cursor: caretAt(1) }), browser(null)]
  awareness.receive('old', WANG, updateOf(wang))
  awareness.receive('thief', LI, updateOf(wang))
  wang.setLocalState({ cursor: caretAt(2) })
  awareness.receive('new', WANG, updateOf(wang))
  tick({ new: wang, li })
  expect(li.getStates().get(wang.clientID)).toMatchObject({ cursor: caretAt(2), user: WANG })
  expect(awareness.leave('old')).toBeNull()
  expect(awareness.leave('thief')).toBeNull()
})

test('[W11][P7] oversized entries are dropped, non-object states are reported, and truncated frames throw', () => {
  const { awareness, tick } = room()
  const large = browser({ note: 'x'.repeat(MAX_AWARENESS_BYTES) })
  awareness.receive('large', WANG, updateOf(large))
  expect(awareness.snapshot()).toBeNull()
  const odd = browser(null)
  odd.states.set(odd.clientID, ['not', 'a', 'state'])
  odd.meta.set(odd.clientID, { clock: 1, lastUpdated: 0 })
  awareness.receive('odd', LI, updateOf(odd))
  expect(tick({})).toEqual(['odd'])
  const whole = updateOf(browser({ cursor: caretAt(1) }))
  expect(() => awareness.receive('cut', LI, whole.slice(0, -3))).toThrow()
})

test('[P7] updates between two ticks are coalesced into one frame', () => {
  const { awareness } = room()
  const wang = browser({ cursor: caretAt(0) })
  for (let cursor = 1; cursor <= 100; cursor++) {
    wang.setLocalState({ cursor: caretAt(cursor) })
    awareness.receive('wang', WANG, updateOf(wang))
  }
  let frames = 0
  awareness.flush(['li'], () => (frames += 1))
  awareness.flush(['li'], () => (frames += 1))
  expect(frames).toBe(1)
})

test('[W11] a client id owned by another user cannot be claimed, even if the owner lookup is slow', () => {
  const pendingLookups: (() => void)[] = []
  const [wang, li] = [browser({ cursor: caretAt(1) }), browser(null)]
  const { awareness, tick } = room((client, respond) => {
    pendingLookups.push(() => respond(client === wang.clientID ? WANG.id : null))
  })
  const answer = () => pendingLookups.splice(0).forEach((respond) => respond())
  awareness.receive('thief', LI, updateOf(wang))
  tick({ li })
  expect(li.getStates().has(wang.clientID)).toBe(false)
  answer()
  tick({ li })
  expect(li.getStates().has(wang.clientID)).toBe(false)
  expect(awareness.leave('thief')).toBeNull()
  awareness.receive('wang', WANG, updateOf(wang))
  answer()
  tick({ li })
  expect(li.getStates().get(wang.clientID)).toMatchObject({ cursor: caretAt(1), user: WANG })
})

/** An awareness frame of [client id, clock] entries. */
function entries(all: readonly (readonly [number, number])[]): Uint8Array {
  const encoder = encoding.createEncoder()
  encoding.writeVarUint(encoder, all.length)
  for (const [client, clock] of all) {
    encoding.writeVarUint(encoder, client)
    encoding.writeVarUint(encoder, clock)
    encoding.writeVarString(encoder, JSON.stringify({ clock }))
  }
  return encoding.toUint8Array(encoder)
}

test('[P7] a frame is read only up to the sender’s entry, and at most MAX_AWARENESS_ENTRIES', () => {
  const { awareness, tick } = room()
  const li = browser(null)
  const others = Array.from({ length: MAX_AWARENESS_ENTRIES }, (_, n) => [n + 10, 1] as const)
  awareness.receive('wang', WANG, entries([[5, 1]]))
  awareness.receive('wang', WANG, entries([[5, 2], ...others]).slice(0, 100))
  tick({ li })
  expect(li.getStates().get(5)).toMatchObject({ clock: 2 })
  awareness.receive('wang', WANG, entries([...others, [5, 3]]))
  tick({ li })
  expect(li.getStates().get(5)).toMatchObject({ clock: 2 })
})

test('[P7] awareness frames are rate-limited per connection and second', () => {
  let now = 5_000
  const awareness = new Awareness<string>(
    () => now,
    (_client, respond) => respond(null),
  )
  const li = browser(null)
  const tick = () => awareness.flush(['li'], (_to, frame) => applyFrame(li, frame))
  for (let clock = 1; clock <= 2 * MAX_AWARENESS_PER_SECOND; clock++)
    awareness.receive('wang', WANG, entries([[5, clock]]))
  awareness.receive('other', LI, entries([[6, 1]]))
  tick()
  expect(li.getStates().get(5)).toMatchObject({ clock: MAX_AWARENESS_PER_SECOND })
  expect(li.getStates().get(6)).toMatchObject({ clock: 1 })
  expect(awareness.query('wang')).toBeNull()
  now += 1000
  awareness.receive('wang', WANG, entries([[5, 999]]))
  tick()
  expect(li.getStates().get(5)).toMatchObject({ clock: 999 })
  for (let clock = 1_000; clock < 1_000 + MAX_AWARENESS_PER_SECOND; clock++)
    awareness.receive('wang', WANG, entries([[5, clock]]))
  // Setting the clock back must not block the connection.
  now -= 24 * 3_600_000
  awareness.receive('wang', WANG, entries([[5, 2_000]]))
  tick()
  expect(li.getStates().get(5)).toMatchObject({ clock: 2_000 })
})

test('[W11][P7] a cursor is forwarded only if it is two valid positions; the rest of the state is kept', () => {
  const { awareness, tick } = room()
  const [wang, li] = [browser(null), browser(null)]
  const forwarded = (cursor: unknown): unknown => {
    wang.setLocalState({ cursor, own: 1 })
    awareness.receive('wang', WANG, updateOf(wang))
    expect(tick({ li })).toEqual([])
    expect(li.getStates().get(wang.clientID)).toMatchObject({ user: WANG, own: 1 })
    return li.getStates().get(wang.clientID)?.['cursor']
  }
  const good = caretAt(1).head
  for (const head of [good, { tname: BODY }, { type: good.type, assoc: 0 }])
    expect(forwarded({ anchor: good, head })).toEqual({ anchor: good, head })
  for (const cursor of [null, {}, [], 3, '', false]) expect(forwarded(cursor)).toBeNull()
  for (const bad of [
    null,
    {},
    { type: null, tname: null, item: null },
    { tname: FRONT },
    { tname: 'another' },
    { ...good, assoc: { valueOf: 1, toString: 1 } },
    ...[-1, 0.5, '1', undefined].flatMap((clock) => [
      { item: { client: 7, clock } },
      { type: { client: 7, clock } },
    ]),
  ])
    expect([forwarded({ anchor: good, head: bad }), forwarded({ anchor: bad, head: good })]).toEqual([
      null,
      null,
    ])
})

test('[P7] a client id that overflows to Infinity or NaN is malformed', () => {
  for (const bytes of [146, 200]) {
    const update = Uint8Array.of(1, ...Array<number>(bytes).fill(128), 127, 1, 2, ...Buffer.from('{}'))
    expect(() => room().awareness.receive('wang', WANG, update)).toThrow('out of range')
  }
})
