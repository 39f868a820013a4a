import type { PlanId } from '#shared/plan/ids.ts'
import { fingerprintOf } from '#shared/record/adoption/frozen.ts'
import { isShared } from '#shared/record/audience.ts'
import { erasureIn } from '#shared/record/entries.ts'
import { knownEvents, RawEvent, type StampedPlanEvent } from '#shared/record/events.ts'
import { firstBroken, GENESIS } from '#shared/record/journal.ts'
import { findLost, type LostEvent } from '#shared/record/lost.ts'
import { INITIAL_STATE, reduce, replay } from '#shared/record/reduce.ts'
import { remainderIn } from '#shared/record/remainders.ts'
import { listThreads } from '#shared/record/threads.ts'
import { isInCircle, type Reader, seesThread } from '#shared/record/visibility.ts'
import { eventApi } from '#shared/wire/routes/events.ts'
import { call } from '../../api/call.ts'
import { createObservable } from '../../lib/observable.ts'

export type Chain = 'whole' | 'broken'

/** Events that were applied and should be stored. With `replace`, they are the whole journal, which lacks `lost`. */
export type AppliedEvents = { events: readonly RawEvent[]; replace: boolean; lost?: readonly LostEvent[] }

type Head = Pick<RawEvent, 'seq' | 'hash'>

const START: Head = { seq: 0, hash: GENESIS }
const PAGE_SIZE = 500

const encoder = new TextEncoder()
/** A first visit hashes every event twice. */
const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'))

async function sha256(text: string): Promise<string> {
  // Plain http has no Web Crypto.
  if (crypto.subtle === undefined) return fingerprintOf(text)
  const digest = await crypto.subtle.digest('SHA-256', encoder.encode(text))
  let hex = ''
  for (const byte of new Uint8Array(digest)) hex += HEX[byte]
  return hex
}

/** The accepted events of one plan: verified, without gaps, and reduced once each (RULES J1). */
export class SeenEvents {
  readonly chain = createObservable<Chain>('whole')
  readonly outdated = createObservable(false)
  state = INITIAL_STATE
  private readonly plan: PlanId
  /** By `seq - 1`. */
  private hashes: string[] = []
  /** In order, with erasures applied. A remainder has them all reduced again. */
  private byId = new Map<string, RawEvent>()
  /** The threads that were opened to everybody. */
  private readonly opened = new Set<string>()
  /** What `matchAudience` last checked, so that it fetches at most once for each change. */
  private audience = ''
  /** After a recovery, a remainder may announce that missing bodies have been found. */
  private remainders = 0
  /** How often the audience of files has changed, which their names follow. */
  private sharings = 0

  constructor(plan: PlanId) {
    this.plan = plan
  }

  get head(): Head {
    return { seq: this.hashes.length, hash: this.hashes.at(-1) ?? '' }
  }

  hashAt(seq: number): string | undefined {
    return this.hashes[seq - 1]
  }

  has(id: string): boolean {
    return this.byId.has(id)
  }

  all(): RawEvent[] {
    return [...this.byId.values()]
  }

  known(): StampedPlanEvent[] {
    return knownEvents(this.all())
  }

  /** Applies events from the local store, unless they belong to another history. */
  restore(events: readonly RawEvent[]): void {
    if (!this.contradicts(events)) this.append(events)
  }

  /** Applies the `received` events, and fetches only if they leave a gap or `mustFetch` is set. Rejects like `call`. */
  async update(received: readonly RawEvent[], mustFetch: boolean): Promise<AppliedEvents> {
    if (this.contradicts(received)) return this.replace()
    const { head } = this
    const bySeq = new Map(received.filter(({ seq }) => seq > head.seq).map((event) => [event.seq, event]))
    let events = [...bySeq.values()].toSorted((a, b) => a.seq - b.seq)
    if (mustFetch || !(await this.follows(events, head))) {
      // With the head itself: a record that a restore made shorter would otherwise look up to date.
      events = await this.fetchAfter(Math.max(0, head.seq - 1))
      const hasHead = head.seq === 0 || events.shift()?.hash === head.hash
      if (!hasHead || !(await this.follows(events, head))) return this.replace()
    }
    return { events: this.append(events), replace: false }
  }

  /**
   * Fetches the journal again if this copy was made for another audience: a thread or a file was opened to everybody,
   * or the reader's role has changed (RULES J11). Rejects like `call`.
   */
  async matchAudience(reader: Reader | null): Promise<AppliedEvents> {
    const audience = `${reader?.role} ${reader?.guest} ${this.opened.size} ${this.remainders} ${this.sharings}`
    const events = audience !== this.audience && this.isStale(reader) ? await this.fetchAfter(0) : null
    this.audience = audience
    if (events === null) return { events: [], replace: false }
    const isSame = events.length >= this.head.seq && !this.contradicts(events)
    if (!isSame || !(await this.follows(events, START))) this.chain.set('broken')
    return this.reset(events)
  }

  /** A null `reader` is somebody who is no guest. */
  private isStale(reader: Reader | null): boolean {
    const events = this.all()
    const erased = new Set(events.map((event) => erasureIn(event)?.event))
    // An event that nobody erased may lack its body without a circle, as in a recovered record.
    const missing = events.filter(({ id, body, withheld }) => withheld ?? (body === null && !erased.has(id)))
    const isDue = ({ id, withheld: circle = 'writers' }: RawEvent): boolean =>
      this.opened.has(id) || (reader === null ? circle === 'members' : isInCircle(reader, circle))
    const lacksName = [...this.state.progress.reports.values()].some(
      (report) => isShared(report) && report.files?.some(({ name }) => name === ''),
    )
    return (
      missing.some(isDue) ||
      (lacksName && missing.length > 0) ||
      (reader !== null &&
        listThreads(this.state.threads).some(
          ({ id, text, replies }) =>
            (text !== null || replies.length > 0) && !seesThread(this.state, reader, id),
        ))
    )
  }

  /** Takes the server's journal as it is; `chain` warns the user. */
  private async replace(): Promise<AppliedEvents> {
    this.chain.set('broken')
    return this.reset(await this.fetchAfter(0))
  }

  private reset(events: readonly RawEvent[]): AppliedEvents {
    const lost = findLost(this.all(), events)
    this.hashes = []
    this.byId = new Map()
    this.state = INITIAL_STATE
    this.apply(events)
    return { events, replace: true, lost }
  }

  contradicts(events: readonly RawEvent[]): boolean {
    return events.some(({ seq, hash }) => (this.hashes[seq - 1] ?? hash) !== hash)
  }

  private async fetchAfter(seq: number): Promise<RawEvent[]> {
    const events: RawEvent[] = []
    for (;;) {
      const query = { after: events.at(-1)?.seq ?? seq }
      const page = await call(eventApi.list, { params: { plan: this.plan }, query })
      events.push(...page)
      if (page.length < PAGE_SIZE) return events
    }
  }

  private async follows(events: readonly RawEvent[], head: Head): Promise<boolean> {
    return (await firstBroken(`plan:${this.plan}`, events, sha256, head)) === null
  }

  /** Applies what continues the head, which another tab may have advanced during a fetch. */
  private append(events: readonly RawEvent[]): RawEvent[] {
    const next = this.head.seq + 1
    const added = events.filter(({ seq }) => seq >= next).filter(({ seq }, index) => seq === next + index)
    this.apply(added)
    return added
  }

  private apply(events: readonly RawEvent[]): void {
    const known = knownEvents(events)
    const mustReplay = this.byId.size > 0 && events.some(remainderIn)
    for (const event of events) {
      this.hashes[event.seq - 1] = event.hash
      this.byId.set(event.id, event)
      const erased = this.byId.get(erasureIn(event)?.event ?? '')
      if (erased !== undefined)
        this.byId.set(erased.id, { ...erased, body: null, salt: null, standIn: undefined })
    }
    for (const { body } of known) if (body?.kind === 'thread-opened') this.opened.add(body.thread)
    this.sharings += known.filter(({ body }) => body?.kind === 'files-shared').length
    if (mustReplay) this.remainders += 1
    this.state = mustReplay ? replay(this.known()) : reduce(this.state, known)
    if (known.length < events.length) this.outdated.set(true)
  }
}
