/**
 * Random editing histories of up to five replicas, with disconnections, delays, reordering, duplicates, restarts
 * and lost devices. All replicas must end with the same text and typed plan, and keep every acknowledged edit.
 */
import * as fc from 'fast-check'
import { expect } from 'vitest'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { comparableContent } from '#shared/text/digest.ts'
import { digestRequestFrame } from '#shared/wire/messages.ts'
import type { Client } from './rawClient.ts'
import { contentOf, type Kind, Replica } from './replica.ts'

/** What a history runs against: an in-process relay or a server process. */
export type World = {
  plan: () => Promise<PlanId>
  /** A synced client of the nth person. */
  open: (plan: PlanId, who: number, kind: Kind, doc?: Y.Doc) => Promise<Client>
  /** Kills and restarts the relay. */
  kill: () => Promise<void>
  /** Queues frames from the relay until `deliver`, which may reorder them. */
  delay: (client: Client) => void
  deliver: (client: Client, ordered: (updates: Uint8Array[]) => Uint8Array[]) => void
  compact: (plan: PlanId) => Promise<void>
  /** The document as replayed from the log. */
  stored: (plan: PlanId) => Promise<Y.Doc>
}

const WEIGHTS = {
  type: 12,
  goal: 4,
  item: 4,
  months: 4,
  title: 1,
  erase: 4,
  resend: 3,
  await: 4,
  leave: 5,
  rejoin: 8,
  hold: 4,
  release: 5,
  delay: 4,
  deliver: 5,
  compact: 1,
  /** Yields to the event loop, so that the next step falls between two batches. */
  tick: 8,
  loseDevice: 1,
} as const
type Action = keyof typeof WEIGHTS | 'kill'

const step = (kills: number) =>
  fc.record({
    who: fc.nat(1000),
    action: fc.oneof(
      ...Object.entries({ ...WEIGHTS, kill: kills }).map(([action, weight]) => ({
        weight: weight * 100,
        arbitrary: fc.constant(action as Action),
      })),
    ),
    // Taken modulo whatever exists at that step.
    at: fc.nat(10_000),
    where: fc.nat(10_000),
  })

/** Histories of `steps` steps. `kills` is the weight of a kill; the other weights add up to about 80. */
export const histories = (steps: number, kills: number) =>
  fc.record({
    kinds: fc.array(fc.constantFrom<Kind>('ours', 'ours', 'ours', 'ours', 'stock', 'old'), {
      minLength: 1,
      maxLength: 4,
      size: 'max',
    }),
    steps: fc.array(step(kills), { minLength: steps, maxLength: steps, size: 'max' }),
  })
export type History = ReturnType<typeof histories> extends fc.Arbitrary<infer One> ? One : never

/** The history of a seed. */
export async function historyOf(all: ReturnType<typeof histories>, seed: number): Promise<History> {
  const [history] = await fc.sample(all, { seed, numRuns: 1 })
  if (history === undefined) throw new Error('no history was drawn')
  return history
}

/** A deterministic shuffle that can also duplicate entries. */
const shuffled =
  (key: number, twice: boolean) =>
  <T>(list: T[]): T[] => {
    const keyed = list.map((one, nth) => ({ one, place: ((nth + 1) * (key + 7919)) % 10_007 }))
    const order = keyed.sort((a, b) => a.place - b.place).map(({ one }) => one)
    return twice ? order.flatMap((one, nth) => (nth % 3 === key % 3 ? [one, one] : [one])) : order
  }

/** Runs a history, and throws if an invariant is broken. */
export async function runHistory(world: World, { kinds, steps }: History): Promise<void> {
  const plan = await world.plan()
  let made = 0
  // Deterministic, so that a seed is reproducible; scattered, because client id order decides conflicts.
  const newDoc = (): Y.Doc => {
    const doc = new Y.Doc()
    doc.clientID = ((made += 1) * 2_654_435_761) % 2 ** 32
    return doc
  }
  const all = (['ours', ...kinds] as const).map(
    (kind, who) => new Replica(kind, newDoc, (doc) => world.open(plan, who, kind, doc)),
  )
  /** Edits acknowledged to a device that was lost later, and refused edits. */
  const [promised, refused]: [string[], string[]] = [[], []]
  const deliverQueued = ({ client }: Replica): void => {
    if (client !== null) world.deliver(client, (frames) => frames)
  }

  const write = async (replica: Replica, act: () => void, words: string): Promise<void> => {
    if (replica.kind !== 'old') return act()
    if (!replica.isOnline()) return
    act()
    refused.push(words)
    deliverQueued(replica)
    replica.release((updates) => updates)
    await replica.settled()
    replica.forget()
    await replica.join()
  }

  await Promise.all(all.map((one) => one.join()))
  for (const [nth, { who, action, at, where }] of steps.entries()) {
    const replica = all[who % all.length]
    if (replica === undefined) throw new RangeError('no replica')
    const { client } = replica
    const words = `〔${nth}〕`
    switch (action) {
      case 'type':
        await write(replica, () => replica.type(at, where, words), words)
        break
      case 'goal':
        await write(replica, () => replica.add('goal', at, where, words), words)
        break
      case 'item':
        await write(replica, () => replica.add('monthlyItem', at, where, words), words)
        break
      case 'months':
        if (replica.kind !== 'old') replica.months(at, where)
        break
      case 'title':
        if (replica.kind !== 'old') replica.title(at)
        break
      case 'erase':
        if (replica.kind !== 'old') replica.erase(where)
        break
      case 'resend':
        replica.resend()
        break
      case 'await':
        deliverQueued(replica)
        replica.release(shuffled(at, true))
        await replica.settled()
        break
      case 'leave':
        replica.leave()
        break
      case 'rejoin':
        await replica.join()
        break
      case 'hold':
        client?.hold()
        break
      case 'release':
        replica.release(shuffled(at, true))
        break
      case 'delay':
        if (client !== null) world.delay(client)
        break
      case 'deliver':
        if (client !== null) world.deliver(client, shuffled(at, false))
        break
      case 'compact':
        await world.compact(plan)
        break
      case 'tick':
        for (let left = at % 4; left >= 0; left--) await new Promise((resolve) => setImmediate(resolve))
        break
      case 'loseDevice':
        promised.push(...replica.acknowledged())
        replica.forget()
        break
      case 'kill':
        await world.kill()
        await expectKept(world, plan, [...promised, ...all.flatMap((one) => one.acknowledged())])
        for (const one of all) {
          // A paused client would not see the close.
          deliverQueued(one)
          await one.client?.until(() => one.client?.closed !== null)
        }
    }
  }
  await expectEqual(world, plan, all, { promised, refused })
}

/** Retries, because a busy relay ignores digest requests. */
async function askDigest(client: Client): Promise<void> {
  const before = client.digests
  while (client.digests === before && client.closed === null) {
    client.raw(digestRequestFrame())
    client.synced = false
    client.requestAll()
    await client.until(() => client.closed !== null || client.synced)
  }
}

async function expectKept(world: World, plan: PlanId, words: readonly string[]): Promise<void> {
  const said = comparableContent(await world.stored(plan))
  expect(words.filter((one) => !said.includes(one))).toEqual([])
}

/** Reconnects and flushes every replica, and checks that each matches the log. */
async function expectEqual(
  world: World,
  plan: PlanId,
  all: readonly Replica[],
  { promised, refused }: { promised: readonly string[]; refused: readonly string[] },
): Promise<void> {
  for (const replica of all) {
    if (replica.client !== null) world.deliver(replica.client, (frames) => frames)
    replica.release((updates) => updates)
    await replica.join()
  }
  for (const replica of all) await replica.settled()
  const whole = contentOf(await world.stored(plan))
  const wanted = [...promised, ...all.flatMap((one) => one.everything())]
  expect(wanted.filter((words) => !whole.said.includes(words))).toEqual([])
  expect(refused.filter((words) => whole.said.includes(words))).toEqual([])
  const last = await world.open(plan, 0, 'ours')
  for (const client of [last, ...all.map((one) => one.client)]) {
    if (client === null) continue
    await client.until(() => client.closed !== null || comparableContent(client.doc) === whole.said)
    // A stock client gets no access message and no digest.
    if (client.access !== null) await askDigest(client)
    expect(client.closed).toBeNull()
    expect(contentOf(client.doc)).toEqual(whole)
    expect(client.doc.store.pendingStructs).toBeNull()
    expect(client.refused).toEqual([])
    expect(client.wrongDigests).toBe(0)
    client.close()
  }
}
