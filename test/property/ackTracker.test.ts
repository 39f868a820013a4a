import { array, assert, constantFrom, property } from 'fast-check'
import * as Y from 'yjs'
import { expect, test } from 'vitest'
import { AckTracker } from '../../client/sync/transport/ackTracker.ts'
import { saveStatusOf } from '../../client/sync/status/saveStatus.ts'
import { sampled } from '../harness/cases.ts'

/**
 * A client and a relay joined by two queues that can be cut at any time. The tracker may report as saved
 * only what the relay has stored, and must report all of it once the queues are empty.
 */
class Simulation {
  doc = new Y.Doc()
  tracker = new AckTracker()
  /** Keys of typed changes, with the client that typed and its clock afterwards. */
  readonly typed = new Map<string, { client: number; clock: number }>()
  private disk = new Y.Doc()
  private up: { step2: boolean; update: Uint8Array }[] = []
  private down: (() => void)[] = []
  private connected = false
  private received = 0
  private held = false

  constructor() {
    this.listen()
  }

  private listen(): void {
    const { doc } = this
    doc.on('update', (update: Uint8Array, origin: unknown) => {
      if (origin === 'relay') return
      const key = `k${this.typed.size}`
      this.tracker.note({ key, places: ['p'] })
      this.typed.set(key, { client: doc.clientID, clock: Y.getState(doc.store, doc.clientID) })
      if (this.connected) this.send(update, false)
    })
  }

  /** A page reload: the same text and pending changes under a new client id. */
  restart(): void {
    this.cut()
    const pending = this.tracker.pending()
    const state = Y.encodeStateAsUpdate(this.doc)
    this.doc = new Y.Doc()
    Y.applyUpdate(this.doc, state)
    this.tracker = new AckTracker()
    for (const entry of pending) this.tracker.note(entry)
    this.listen()
  }

  private send(update: Uint8Array, step2: boolean): void {
    this.tracker.sent(this.tracker.now(), step2)
    this.up.push({ step2, update })
  }

  type(): void {
    // A map entry has no dependencies, so the relay accepts it even if earlier edits are missing.
    this.doc.getMap('m').set(`${this.doc.clientID} ${this.typed.size}`, 'x')
  }

  /** Opens a connection; the relay's sync step 1 is on its way, and typing may go out before it arrives. */
  connect(): void {
    if (this.connected) return
    this.connected = true
    this.received = 0
    this.held = false
    this.tracker.connected()
    this.askStep2()
  }

  private askStep2(): void {
    const vector = Y.encodeStateVector(this.disk)
    this.down.push(() => this.send(Y.encodeStateAsUpdate(this.doc, vector), true))
  }

  cut(): void {
    this.connected = false
    this.up = []
    this.down = []
  }

  /** The relay stores the next frame, or asks for its missing dependencies. */
  relayReceives(): void {
    const frame = this.up.shift()
    if (frame === undefined) return
    this.received += 1
    const copy = new Y.Doc()
    Y.applyUpdate(copy, Y.encodeStateAsUpdate(this.disk))
    Y.applyUpdate(copy, frame.update)
    if (copy.store.pendingStructs !== null) {
      if (!this.held) this.askStep2()
      this.held = true
      return
    }
    this.disk = copy
    if (this.held && !frame.step2) return
    this.held = false
    const count = this.received
    this.down.push(() => this.tracker.ack(count))
  }

  clientReceives(): void {
    this.down.shift()?.()
  }

  /** A change by somebody else reaches the client. */
  remote(): void {
    const other = new Y.Doc()
    other.getText('t').insert(0, 'y')
    const update = Y.encodeStateAsUpdate(other)
    Y.applyUpdate(this.disk, update)
    if (this.connected) this.down.push(() => Y.applyUpdate(this.doc, update, 'relay'))
  }

  isQuiet(): boolean {
    return this.up.length === 0 && this.down.length === 0
  }

  status(): string {
    const pendingPlaces = this.tracker.pendingPlaces()
    return saveStatusOf({
      connected: this.connected,
      connecting: false,
      pendingPlaces,
      storedLocally: true,
      localStoreBroken: false,
      storage: 'disk',
      refused: null,
    }).kind
  }

  /** Checks that every change reported as saved is stored. */
  expectSavedIsStored(): void {
    const pending = new Set(this.tracker.pending().map((entry) => entry.key))
    const settled = [...this.typed].filter(([key]) => !pending.has(key))
    for (const [, { client, clock }] of settled)
      expect(Y.getState(this.disk.store, client)).toBeGreaterThanOrEqual(clock)
    if (this.status() === 'saved') expect(settled).toHaveLength(this.typed.size)
  }
}

const STEPS = [
  'type',
  'type',
  'relayReceives',
  'relayReceives',
  'clientReceives',
  'clientReceives',
  'connect',
  'cut',
  'restart',
  'remote',
] as const

test('[L1] in any interleaving, only stored edits count as saved, and eventually all do', async () => {
  await assert(
    property(array(constantFrom(...STEPS), { maxLength: 60, size: 'max' }), (steps) => {
      const sim = new Simulation()
      for (const step of steps) {
        sim[step]()
        sim.expectSavedIsStored()
      }
      sim.connect()
      while (!sim.isQuiet()) {
        sim.relayReceives()
        sim.clientReceives()
        sim.expectSavedIsStored()
      }
      expect(sim.status()).toBe('saved')
      expect(sim.tracker.pending()).toEqual([])
    }),
    { numRuns: sampled(150, 300) },
  )
})

test('[L1] after a refusal no further edit counts as saved', () => {
  const tracker = new AckTracker()
  tracker.connected()
  tracker.sent(tracker.now(), true)
  tracker.note({ key: 'a', places: ['p1'] })
  tracker.sent(tracker.now(), false)
  tracker.refuse()
  expect(tracker.ack(2)).toEqual([])
  expect(tracker.pendingPlaces()).toBe(1)
})

test('[L1] a live update that overtakes the first sync does not make earlier work saved', () => {
  const sim = new Simulation()
  for (const step of [
    'type',
    'restart',
    'connect',
    'type',
    'relayReceives',
    'clientReceives',
    'clientReceives',
  ] as const)
    sim[step]()
  sim.expectSavedIsStored()
  expect(sim.tracker.pending().map((entry) => entry.key)).toEqual(['k0', 'k1'])
})
