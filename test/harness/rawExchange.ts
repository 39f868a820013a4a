/** A low-level client of the HTTP exchange, so that tests can send arbitrary frames. */
import * as decoding from 'lib0/decoding'
import * as Y from 'yjs'
import type { PlanId } from '#shared/plan/ids.ts'
import { RefusalBody } from '#shared/plan/validation/refusals.ts'
import { BODY } from '#shared/text/schema.ts'
import { type Exchange, readFrames, writeExchange } from '#shared/wire/exchange.ts'
import {
  MESSAGE,
  readAck,
  readDigest,
  readRecord,
  readRefused,
  readAccess,
  type AccessMessage,
  SUBPROTOCOL,
  SYNC,
  syncFrame,
} from '#shared/wire/messages.ts'
import { isDigestOf, paragraphOf } from './rawClient.ts'
import type { Person } from './relayProcess.ts'

export type Answer = {
  status: number
  refusal: string | null
  access: AccessMessage | null
  /** The number of update frames that were stored. */
  acked: number
  refused: string[]
  /** The relay asked for a missing dependency. */
  gap: boolean
  /** The response contained a diff. */
  difference: boolean
  record: number
  /** Whether the relay's digest is this document's; null when none came. */
  digestMatches: boolean | null
}

type Sent = Partial<Omit<Exchange, 'frames'>> & { headers?: Record<string, string>; bearer?: string }

const isDigest = ([type]: Uint8Array): boolean => type === MESSAGE.digest

export class RawExchange {
  readonly doc: Y.Doc
  readonly person: Person
  readonly plan: PlanId
  epoch = ''
  seq = 0
  /** The relay's last state vector. */
  relay = Uint8Array.of(0)

  constructor(person: Person, plan: PlanId, doc = new Y.Doc()) {
    this.person = person
    this.plan = plan
    this.doc = doc
  }

  /** Requests the diff. */
  pull(sent: Sent = {}): Promise<Answer> {
    return this.post([this.syncRequest()], sent)
  }

  /** Sends what the relay lacks and asks for what this document lacks. */
  async push(sent: Sent = {}): Promise<Answer> {
    if (this.epoch === '') await this.pull(sent)
    return this.post(
      [this.syncRequest(), syncFrame(SYNC.step2, Y.encodeStateAsUpdate(this.doc, this.relay))],
      sent,
    )
  }

  syncRequest(): Uint8Array {
    return syncFrame(SYNC.step1, Y.encodeStateVector(this.doc))
  }

  /** Sends any frames. */
  post(frames: readonly Uint8Array[], sent: Sent = {}): Promise<Answer> {
    const { epoch, seq } = this
    return this.postBytes(writeExchange({ protocol: SUBPROTOCOL, epoch, seq, ...sent, frames }), sent)
  }

  /** Sends any body. */
  async postBytes(body: Uint8Array<ArrayBuffer>, { headers, bearer }: Sent = {}): Promise<Answer> {
    const { server, cookie } = this.person
    const response = await fetch(`${server.url}/api/text/${this.plan}/exchange`, {
      method: 'POST',
      headers: {
        ...(bearer === undefined ? { cookie, origin: server.url } : { authorization: `Bearer ${bearer}` }),
        ...headers,
      },
      body,
    })
    const answer: Answer = {
      status: response.status,
      refusal: null,
      access: null,
      acked: 0,
      refused: [],
      gap: false,
      difference: false,
      record: 0,
      digestMatches: null,
    }
    if (response.ok) {
      let syncRequests = 0
      const frames = readFrames(await response.bytes())
      // The digest covers the diff, although it precedes it in the response.
      for (const frame of [...frames.filter((one) => !isDigest(one)), ...frames.filter(isDigest)])
        if (this.receive(frame, answer)) syncRequests += 1
      answer.gap = syncRequests > 1
    } else answer.refusal = RefusalBody.parse(await response.json()).refusal
    return answer
  }

  /** Handles one response frame. Returns true for sync step 1. */
  private receive(frame: Uint8Array, answer: Answer): boolean {
    const decoder = decoding.createDecoder(frame)
    const type = decoding.readVarUint(decoder)
    if (type === MESSAGE.sync) {
      const step = decoding.readVarUint(decoder)
      const payload = new Uint8Array(decoding.readVarUint8Array(decoder))
      if (step === SYNC.step1) {
        this.relay = payload
        return true
      }
      Y.applyUpdate(this.doc, payload, this)
      answer.difference = true
    } else if (type === MESSAGE.ack) {
      const { count, seq } = readAck(decoder)
      answer.acked = Math.max(answer.acked, count)
      this.seq = seq
    } else if (type === MESSAGE.refused) answer.refused.push(readRefused(decoder).code)
    else if (type === MESSAGE.access) {
      answer.access = readAccess(decoder)
      this.epoch = answer.access.epoch
    } else if (type === MESSAGE.digest) answer.digestMatches = isDigestOf(this.doc, readDigest(decoder))
    else if (type === MESSAGE.record) answer.record = readRecord(decoder)
    else throw new Error(`a frame of type ${type} does not belong into an exchange`)
    return false
  }

  type(words: string): void {
    const body = this.doc.getXmlFragment(BODY)
    body.insert(body.length, [paragraphOf(words)])
  }

  text(): string {
    return this.doc.getXmlFragment(BODY).toJSON()
  }
}
