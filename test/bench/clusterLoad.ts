/** The cluster benchmark's clients: each plan has one writer and two readers. */
import { setTimeout as sleep } from 'node:timers/promises'
import * as decoding from 'lib0/decoding'
import * as Y from 'yjs'
import { BODY } from '#shared/text/schema.ts'
import { MESSAGE, readAck, SYNC, syncFrame } from '#shared/wire/messages.ts'
import { paragraphOf } from '../harness/rawClient.ts'
import type { LoadSocket } from './relaySocket.ts'
import { findTokens, textOf, token } from './relayText.ts'

const READERS = 2
/** One edit in this many adds a paragraph, which needs a worker. The others are typing. */
export const PARAGRAPH_EVERY = 20
const TIMEOUT_MS = 120_000

export type Connect = (
  plan: string,
  relay: number,
  onMessage: (message: Buffer) => void,
) => Promise<LoadSocket>

function docOf(base: Uint8Array): Y.Doc {
  const doc = new Y.Doc()
  Y.applyUpdate(doc, base)
  return doc
}

/** Returns a writer's nth frame. Plans share scripts, so generating them costs little. */
function script(base: Uint8Array, phase: number): (nth: number) => Uint8Array {
  const doc = docOf(base)
  const frames: Uint8Array[] = []
  doc.on('update', (update: Uint8Array) => frames.push(syncFrame(SYNC.update, update)))
  return (nth) => {
    for (;;) {
      const frame = frames[nth]
      if (frame !== undefined) return frame
      const [text, word] = [textOf(doc, 0), token(0, frames.length)]
      if (frames.length % PARAGRAPH_EVERY === phase) doc.getXmlFragment(BODY).insert(0, [paragraphOf(word)])
      else text.insert(text.length, word)
    }
  }
}

/** Scattered offline edits as one sync step 2. Every fifth is a deletion. */
export function backlogOf(base: Uint8Array, edits: number): Uint8Array {
  const doc = docOf(base)
  const before = Y.encodeStateVector(doc)
  doc.transact(() => {
    for (let nth = 0; nth < edits; nth++) {
      const text = textOf(doc, Math.floor(nth / 5) * 7)
      const at = (nth * 31) % text.length
      if (nth % 5 === 4) text.delete(at, 1)
      else text.insert(at, '字')
    }
  })
  return syncFrame(SYNC.step2, Y.encodeStateAsUpdate(doc, before))
}

export class Load {
  private readonly sockets: LoadSocket[] = []
  private readonly writers: (() => void)[] = []
  private sent = 0
  private acked = 0
  private delivered = 0
  private latencies: number[] = []
  private isSaturating = false

  /** Puts a plan's clients on different relays, and makes a first edit in each plan. */
  async open(plans: readonly string[], base: Uint8Array, connect: Connect): Promise<void> {
    for (const [phase, group] of Map.groupBy(plans, (_, index) => index % PARAGRAPH_EVERY)) {
      const frameAt = script(base, phase)
      await Promise.all(group.map((plan) => this.openPlan(plan, plans.indexOf(plan), frameAt, connect)))
    }
    for (const type of this.writers) type()
    await this.settle()
  }

  private async openPlan(
    plan: string,
    index: number,
    frameAt: (nth: number) => Uint8Array,
    connect: Connect,
  ): Promise<void> {
    const sentAt: number[] = []
    let [acked, delivered] = [0, 0]
    const type = (): void => {
      writer.send(frameAt(sentAt.length))
      sentAt.push(performance.now())
      this.sent += 1
    }
    const writer = await connect(plan, index, (message) => {
      if (message[0] !== MESSAGE.ack) return
      const { count } = readAck(decoding.createDecoder(message.subarray(1)))
      for (const at of sentAt.slice(acked, count)) this.latencies.push(performance.now() - at)
      this.acked += count - acked
      acked = count
    })
    this.sockets.push(writer)
    const onDelivery = (): void => {
      this.delivered += 1
      if (++delivered === sentAt.length * READERS && this.isSaturating) type()
    }
    const onMessage = (message: Buffer): void => {
      if (message[0] === MESSAGE.sync && message[1] === SYNC.update) findTokens(message, onDelivery)
    }
    for (let reader = 1; reader <= READERS; reader++)
      this.sockets.push(await connect(plan, index + reader, onMessage))
    this.writers[index] = type
  }

  /** Rejects unless every edit is acknowledged and reaches both readers. */
  private async settle(): Promise<void> {
    const end = performance.now() + TIMEOUT_MS
    while (this.acked < this.sent || this.delivered < this.sent * READERS) {
      if (performance.now() > end || this.sockets.some(({ closed }) => closed))
        throw new Error(`${this.sent} edits had ${this.acked} acks and ${this.delivered} deliveries`)
      await sleep(10)
    }
  }

  /** Edits at a fixed total rate while `work` runs. Returns each edit's time to its ack. */
  async steady(perSecond: number, work: () => Promise<unknown>): Promise<number[]> {
    this.latencies = []
    const [start, before] = [performance.now(), this.sent]
    const timer = setInterval(() => {
      const due = before + ((performance.now() - start) * perSecond) / 1_000
      for (let nth = this.sent; nth < due; nth++) this.writers[nth % this.writers.length]?.()
    }, 2)
    await work().finally(() => clearInterval(timer))
    await this.settle()
    return this.latencies.splice(0)
  }

  /** Deliveries per second with one edit in flight per plan. */
  async saturate(ms: number): Promise<number> {
    const [start, before] = [performance.now(), this.delivered]
    this.isSaturating = true
    for (const type of this.writers) type()
    await sleep(ms)
    this.isSaturating = false
    await this.settle()
    return ((this.delivered - before) * 1_000) / (performance.now() - start)
  }

  close(): void {
    for (const socket of this.sockets) socket.close()
  }
}
