import { randomInt } from 'node:crypto'
import * as decoding from 'lib0/decoding'
import { awarenessFrame } from '../../server/relay/awareness/frames.ts'
import type { PlanId } from '#shared/plan/ids.ts'
import type { StampedPlanEvent } from '#shared/record/events.ts'
import { MESSAGE, readRecord, SUBPROTOCOL, SYNC, syncFrame } from '#shared/wire/messages.ts'
import type { Person } from '../harness/relayProcess.ts'
import { LoadSocket } from './relaySocket.ts'

/** How often y-protocols renews a client's presence. */
const PRESENCE_MS = 15_000
const PAGE_SIZE = 500

export async function getJson(person: Person, path: string): Promise<unknown> {
  const response = await person.request('GET', path)
  if (!response.ok) throw new Error(`${response.status} ${await response.text()}`)
  return response.json()
}

/** Left unparsed, to keep the load generator cheap. */
export async function fetchJournal(person: Person, plan: PlanId): Promise<StampedPlanEvent[]> {
  const events: StampedPlanEvent[] = []
  for (;;) {
    const page = (await getJson(person, `/plans/${plan}/events?after=${events.length}`)) as StampedPlanEvent[]
    events.push(...page)
    if (page.length < PAGE_SIZE) return events
  }
}

/** The socket traffic of a delegate's open page: the text, presence and pushed events. */
export class Delegate {
  readonly person: Person
  readonly socket: LoadSocket
  /** The last pushed event. */
  seq = 0
  gaps = 0
  hasText = false
  private readonly plan: PlanId
  private timer: NodeJS.Timeout | undefined

  constructor(person: Person, plan: PlanId) {
    const { url } = person.server
    const headers = { Cookie: person.cookie, Origin: url, 'Sec-WebSocket-Protocol': SUBPROTOCOL }
    this.person = person
    this.plan = plan
    this.socket = new LoadSocket(`${url}/sync/text/${plan}`, headers, (message) => this.receive(message))
  }

  async open(): Promise<void> {
    await this.socket.opened
    this.socket.send(syncFrame(SYNC.step1, Uint8Array.of(0)))
    const client = randomInt(2 ** 32)
    const announce = (): void => this.socket.send(awarenessFrame([{ client, clock: Date.now(), json: '{}' }]))
    announce()
    this.timer = setInterval(announce, PRESENCE_MS)
  }

  /** A page fetches what is missing when its own event overtakes the pushed ones. */
  async catchUp(own: StampedPlanEvent): Promise<StampedPlanEvent> {
    if (this.seq > 0 && own.seq > this.seq + 1)
      await getJson(this.person, `/plans/${this.plan}/events?after=${this.seq}`)
    return own
  }

  close(): void {
    clearInterval(this.timer)
    this.socket.close()
  }

  private receive(message: Buffer): void {
    const [type, step] = message
    if (type === MESSAGE.sync && step === SYNC.step2) this.hasText = true
    if (type !== MESSAGE.record) return
    const seq = readRecord(decoding.createDecoder(message.subarray(1)))
    if (this.seq > 0 && seq !== this.seq + 1) this.gaps += 1
    this.seq = seq
  }
}
