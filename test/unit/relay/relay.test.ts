import * as decoding from 'lib0/decoding'
import { expect, onTestFinished, test, vi } from 'vitest'
import * as Y from 'yjs'
import { TokenBucket } from '../../../server/ops/limits/tokenBucket.ts'
import { exchange, type ExchangeResult } from '../../../server/relay/transport/httpExchange.ts'
import type { Connection } from '../../../server/relay/connection/connection.ts'
import { Relay } from '../../../server/relay/relay.ts'
import type { PlanOutcome, TextStore } from '../../../server/store/text/textStore.ts'
import { pool } from '../../../server/lib/workers/jobs.ts'
import { PlanId, UserId } from '#shared/plan/ids.ts'
import { BODY, SCHEMA_VERSION } from '#shared/text/schema.ts'
import { MESSAGE, readAck, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { paragraphOf } from '../../harness/rawClient.ts'

const PLAN = PlanId.parse('p'.repeat(22))

/** Long enough for a worker to start on a busy machine. */
const until = (isTrue: () => boolean) => vi.waitUntil(isTrue, { timeout: 30_000, interval: 5 })

/** An in-memory store whose commits a test can delay or fail. */
class SlowStore implements TextStore {
  readonly log: Uint8Array[] = []
  loads = 0
  appends = 0
  /** A Yjs client id owned by another user. */
  foreign: number | null = null
  /** Awaited by each commit; reject to fail it. */
  commit: () => Promise<void> = () => Promise.resolve()

  /** Blocks commits until the returned function is called. */
  blockCommits(): () => void {
    const { promise, resolve } = Promise.withResolvers<void>()
    this.commit = () => promise
    return resolve
  }

  constructor() {
    const doc = new Y.Doc()
    doc.getMap('front').set('title', '计划')
    this.log.push(Y.encodeStateAsUpdate(doc))
  }

  async load(_plan: PlanId, seq = this.log.length): ReturnType<TextStore['load']> {
    this.loads += 1
    return { snapshot: null, tail: this.log.slice(0, seq), seq }
  }

  async append(...[turn]: Parameters<TextStore['append']>): Promise<PlanOutcome[]> {
    this.appends += 1
    await this.commit()
    return turn.map(({ base, rows }) => {
      if (base !== this.log.length) return { kind: 'moved' }
      const index = rows.findIndex(({ clients }) => this.foreign !== null && clients.includes(this.foreign))
      if (index >= 0) return { kind: 'refused', index, code: 'foreign-client-id' }
      this.log.push(...rows.map((row) => row.update))
      return { kind: 'appended', seq: this.log.length }
    })
  }

  async access(): ReturnType<TextStore['access']> {
    return { role: 'member', stage: 'draft' }
  }

  async clientOwner(): ReturnType<TextStore['clientOwner']> {
    return null
  }

  async changes(): Promise<number> {
    return 0
  }
}

/** A fake connection that applies the frames it receives to its own document. */
class Peer implements Connection {
  readonly person
  readonly schema = SCHEMA_VERSION
  readonly doc = new Y.Doc()
  readonly updates: Uint8Array[] = []
  acked = 0
  synced = false
  /** How many sync step 2 frames it received. */
  answers = 0
  closed: number | null = null
  /** The peer has disconnected, but the relay has not noticed yet. */
  gone = false

  constructor(letter: string) {
    this.person = { user: { id: UserId.parse(letter.repeat(22)), name: letter }, session: letter }
    this.doc.on('update', (update: Uint8Array, origin: unknown) => {
      if (origin !== this) this.updates.push(update)
    })
  }

  send(frame: Uint8Array): void {
    const decoder = decoding.createDecoder(frame)
    const type = decoding.readVarUint(decoder)
    if (type === MESSAGE.ack) this.acked = readAck(decoder).count
    if (type !== MESSAGE.sync) return
    const step = decoding.readVarUint(decoder)
    const payload = decoding.readVarUint8Array(decoder)
    if (step === SYNC.step1) return
    Y.applyUpdate(this.doc, payload, this)
    if (step !== SYNC.step2) return
    this.synced = true
    this.answers += 1
  }

  setMaxFrameBytes(): void {
    expect(this.closed).toBeNull()
  }

  isOpen(): boolean {
    return this.closed === null && !this.gone
  }

  sendLarge(...frames: Uint8Array[]): void {
    for (const frame of frames) this.send(frame)
  }

  close(code: number): void {
    this.closed = code
  }

  ping(): void {
    expect(this.closed).toBeNull()
  }

  /** Types a paragraph and returns its update. */
  type(words: string): Uint8Array {
    this.doc.getXmlFragment(BODY).insert(0, [paragraphOf(words)])
    const update = this.updates.at(-1)
    if (update === undefined) throw new Error('typing makes an update')
    return syncFrame(SYNC.update, update)
  }

  text(): string {
    return this.doc.getXmlFragment(BODY).toJSON()
  }
}

const SYNC_REQUEST = syncFrame(SYNC.step1, Uint8Array.of(0))

async function open(store = new SlowStore()) {
  const faults: unknown[] = []
  /** The number of recipients of each broadcast. */
  const broadcasts: number[] = []
  const relay = new Relay({
    store,
    compactor: { compact: () => undefined },
    epoch: 'e',
    now: () => 1,
    metrics: { sent: (frames) => broadcasts.push(frames), refused: () => undefined },
    onFault: (cause) => faults.push(cause),
  })
  onTestFinished(() => relay.close())
  const join = async (letter: string) => {
    const peer = new Peer(letter)
    const room = await relay.join(PLAN, peer)
    if (room === null) throw new Error('the relay turned somebody away')
    room.receive(peer, SYNC_REQUEST)
    await until(() => peer.synced)
    return { peer, room }
  }
  return { relay, store, faults, broadcasts, join }
}

test('[W1][P2] an update is neither acknowledged nor visible to others until it is committed', async () => {
  const { store, join } = await open()
  const [writer, reader] = [await join('a'), await join('b')]
  const release = store.blockCommits()
  writer.room.receive(writer.peer, writer.peer.type('还没写到磁盘'))
  await until(() => store.appends === 1)
  const newcomer = new Peer('c')
  const plenty = new TokenBucket(1, 1_000)
  writer.room.join(newcomer, { role: 'member', stage: 'draft' }, { disk: plenty, download: plenty }, 'e')
  writer.room.receive(newcomer, SYNC_REQUEST)
  await new Promise((resolve) => setImmediate(resolve))
  expect(writer.peer.acked).toBe(0)
  expect([reader.peer.text(), newcomer.text(), newcomer.synced]).toEqual(['', '', false])
  release()
  await until(() => newcomer.synced)
  expect(writer.peer.acked).toBe(1)
  expect([reader.peer.text(), newcomer.text()]).toEqual(Array(2).fill('<paragraph>还没写到磁盘</paragraph>'))
})

test('an update sent just before leaving is stored and broadcast', async () => {
  const { relay, store, broadcasts, join } = await open()
  const [writer, reader] = [await join('a'), await join('b')]
  const last = async ({ peer, room }: typeof writer, words: string): Promise<void> => {
    room.receive(peer, peer.type(words))
    relay.leave(room, peer)
    const turns = broadcasts.length
    await until(() => broadcasts.length > turns)
  }
  await last(writer, '再见')
  expect(reader.peer.text()).toBe('<paragraph>再见</paragraph>')
  await last(reader, '都走了')
  expect([broadcasts, store.log.length]).toEqual([[1, 0], 3])
})

test('[W2] an update is logged after the update it depends on, across connections in one batch', async () => {
  const { store, join } = await open()
  const [a, b] = [await join('a'), await join('b')]
  const release = store.blockCommits()
  a.room.receive(a.peer, a.peer.type('一'))
  await until(() => store.appends === 1)
  // Two tabs of one browser share their updates directly.
  for (const [from, to, words] of [
    [a, b, '二'],
    [b, a, '三'],
    [a, b, '四'],
  ] as const) {
    from.room.receive(from.peer, from.peer.type(words))
    Y.applyUpdate(to.peer.doc, Y.encodeStateAsUpdate(from.peer.doc), to.peer)
  }
  release()
  await until(() => a.peer.acked === 3 && b.peer.acked === 1)
  const doc = new Y.Doc()
  for (const update of store.log) {
    Y.applyUpdate(doc, update)
    expect(doc.store.pendingStructs).toBeNull()
  }
  expect(doc.getXmlFragment(BODY).toJSON()).toBe(a.peer.text())
})

test('[W7] of frames merged into one row, only the one with a foreign client id is refused', async () => {
  const { store, join } = await open()
  const [a, b] = [await join('a'), await join('b')]
  const release = store.blockCommits()
  b.room.receive(b.peer, b.peer.type('一'))
  await until(() => store.appends === 1)
  const forged = new Y.Doc()
  forged.getXmlFragment(BODY).insert(0, [paragraphOf('冒名')])
  store.foreign = forged.clientID
  a.room.receive(a.peer, a.peer.type('二'))
  a.room.receive(a.peer, syncFrame(SYNC.update, Y.encodeStateAsUpdate(forged)))
  a.room.receive(a.peer, a.peer.type('三'))
  release()
  await until(() => a.peer.acked === 3)
  const doc = new Y.Doc()
  for (const update of store.log) Y.applyUpdate(doc, update)
  const text = doc.getXmlFragment(BODY).toJSON()
  expect([text.includes('二'), text.includes('三'), text.includes('冒名')]).toEqual([true, true, false])
})

test('[W1] updates that arrive during a commit share the next one', async () => {
  const { store, join } = await open()
  const [a, b] = [await join('a'), await join('b')]
  const release = store.blockCommits()
  a.room.receive(a.peer, a.peer.type('一'))
  await until(() => store.appends === 1)
  for (const words of ['二', '三', '四']) a.room.receive(a.peer, a.peer.type(words))
  for (const words of ['五', '六']) b.room.receive(b.peer, b.peer.type(words))
  release()
  await until(() => a.peer.acked === 4 && b.peer.acked === 2)
  expect(store.appends).toBe(2)
  // The initial row, the first commit, and one merged row per writer.
  expect(store.log).toHaveLength(4)
  expect(a.peer.text()).toBe(b.peer.text())
})

test('[W1][P1] a failed commit is neither acknowledged nor broadcast; clients are disconnected and can retry', async () => {
  const { store, faults, join } = await open()
  const [writer, reader] = [await join('a'), await join('b')]
  store.commit = () => Promise.reject(new Error('database or disk is full'))
  const update = writer.peer.type('写不下')
  writer.room.receive(writer.peer, update)
  await until(() => writer.peer.closed !== null)
  expect([writer.peer.closed, reader.peer.closed]).toEqual([1011, 1011])
  expect([writer.peer.acked, reader.peer.text(), store.log.length, faults.length]).toEqual([0, '', 1, 1])
  store.commit = () => Promise.resolve()
  const [back, other] = [await join('a'), await join('b')]
  back.room.receive(back.peer, update)
  await until(() => back.peer.acked === 1)
  expect(other.peer.text()).toContain('写不下')
})

test('[P4] initial sync delivers a long log tail in full, without a worker', async () => {
  const store = new SlowStore()
  const doc = new Y.Doc()
  Y.applyUpdate(doc, store.log[0] ?? new Uint8Array())
  doc.on('update', (update: Uint8Array) => store.log.push(update))
  for (let nth = 0; nth < 720; nth++)
    doc.getXmlFragment(BODY).insert(nth % 7, [paragraphOf(`第${nth}段`.repeat(nth % 90 === 0 ? 500 : 1))])
  const { join } = await open(store)
  const jobs = vi.spyOn(pool, 'run')
  const { peer } = await join('a')
  expect([peer.answers, jobs.mock.calls.length]).toEqual([1, 0])
  expect(peer.text()).toBe(doc.getXmlFragment(BODY).toJSON())
})

test('[W2] a log that another process appended to is reloaded, and the update is still stored', async () => {
  const { store, join } = await open()
  const [writer, reader] = [await join('a'), await join('b')]
  const elsewhere = new Y.Doc()
  elsewhere.getXmlFragment(BODY).insert(0, [paragraphOf('别处写的')])
  store.log.push(Y.encodeStateAsUpdate(elsewhere))
  writer.room.receive(writer.peer, writer.peer.type('这里写的'))
  await until(() => writer.peer.acked === 1)
  expect(store.log).toHaveLength(3)
  expect(reader.peer.text()).toContain('这里写的')
  const newcomer = await join('c')
  expect(newcomer.peer.text()).toContain('别处写的')
})

test('concurrent joins and sync requests share one load each, and the last leave unloads the plan', async () => {
  const { relay, store, join } = await open()
  const all = await Promise.all(['a', 'b', 'c'].map((letter) => join(letter)))
  expect(store.loads).toBe(2)
  for (const { peer, room } of all) relay.leave(room, peer)
  expect(all.every(({ room }) => room.closed)).toBe(true)
  await join('d')
  expect(store.loads).toBe(4)
})

test('[W16][P7] HTTP exchanges keep a plan loaded, and it is unloaded once they stop', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] })
  onTestFinished(() => void vi.useRealTimers())
  const { relay, store } = await open()
  const peer = new Peer('a')
  peer.type('这里有的')
  const asker = { plan: PLAN, person: peer.person, schema: SCHEMA_VERSION }
  const syncRequest = syncFrame(SYNC.step1, Y.encodeStateVector(peer.doc))
  const ask = (): Promise<ExchangeResult> => exchange(relay, asker, [syncRequest])
  await ask()
  const { loads } = store
  for (let nth = 0; nth < 5; nth++) {
    vi.advanceTimersByTime(8_000)
    expect(await ask()).toHaveProperty('frames')
  }
  expect([store.loads, relay.documents()]).toEqual([loads, 1])
  vi.advanceTimersByTime(20_000)
  expect(relay.documents()).toBe(0)
})

test('[P1] an update sent just before leaving is stored before the plan is unloaded', async () => {
  const { relay, store, join } = await open()
  const { peer, room } = await join('a')
  room.receive(peer, peer.type('最后一句'))
  relay.leave(room, peer)
  await until(() => room.closed)
  expect(store.log).toHaveLength(2)
})

test('[P7] repeated sync requests are answered once per batch, and not for disconnected peers', async () => {
  const { relay, store, join } = await open()
  const [asker, gone, left] = [await join('a'), await join('b'), await join('c')]
  const release = store.blockCommits()
  asker.room.receive(asker.peer, asker.peer.type('一'))
  await until(() => store.appends === 1)
  for (const { peer, room } of [asker, gone, left])
    for (let n = 0; n < 1000; n++) room.receive(peer, SYNC_REQUEST)
  gone.peer.gone = true
  relay.leave(left.room, left.peer)
  const encoded = vi.spyOn(gone.peer, 'sendLarge')
  release()
  await until(() => asker.peer.answers > 1)
  await new Promise((resolve) => setImmediate(resolve))
  expect([asker.peer.answers, gone.peer.answers, left.peer.answers]).toEqual([2, 1, 1])
  expect(encoded).not.toHaveBeenCalled()
})

test('[O2] shutdown completes under continuous writes, and acknowledged updates are stored', async () => {
  const { relay, store, join } = await open()
  const { peer, room } = await join('a')
  // The next update comes in the middle of each commit.
  store.commit = async () => {
    await new Promise((resolve) => setImmediate(resolve))
    if (peer.closed === null) room.receive(peer, peer.type('又'))
  }
  room.receive(peer, peer.type('一'))
  await until(() => peer.acked > 3)
  const before = store.appends
  await relay.close()
  expect(store.appends - before).toBeLessThanOrEqual(2)
  expect(peer.closed).toBe(1001)
  expect(store.log.length).toBeGreaterThan(peer.acked)
})
