import { createHash } from 'node:crypto'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { BlockId, EventId, UserId } from '#shared/plan/ids.ts'
import { decide } from '#shared/record/decide.ts'
import { PlanEventBody, StampedPlanEvent } from '#shared/record/events.ts'
import { canonical, firstBroken, stamp, type Stamped, firstInvalidEvent } from '#shared/record/journal.ts'
import { INITIAL_STATE, reduce, replay } from '#shared/record/reduce.ts'
import { keptByErasure } from '#shared/record/threadOutcomes.ts'
import { threadOfRemark } from '#shared/record/threads.ts'
import { sampled } from '../harness/cases.ts'
import { threadsOf } from '../harness/record.ts'

const SCOPE = 'plan:test'
const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')
const id22 = (prefix: string, n: number): string => `${prefix}${n}`.padEnd(22, '_')
const user = (n: number): UserId => UserId.parse(id22('u', n))
const eventId = (n: number): EventId => EventId.parse(id22('e', n))

/** An attempted event. `about` picks its target, as a fraction of the existing events. */
type Attempt = {
  author: number
  kind: 'comment' | 'reply' | 'resolve' | 'reopen' | 'erase'
  about: number
  text: string
}
const attempt: fc.Arbitrary<Attempt> = fc.record({
  author: fc.nat(2),
  kind: fc.constantFrom(
    ...(['comment', 'comment', 'reply', 'reply', 'reply', 'resolve', 'reopen', 'erase', 'erase'] as const),
  ),
  about: fc.double({ min: 0, max: 0.999, noNaN: true }),
  text: fc.string({ minLength: 1, maxLength: 6, unit: 'grapheme' }).map((text) => `说${text}`),
})
const attempts = fc.array(attempt, { minLength: 1, maxLength: 30 })

function bodyOf({ kind, about, text }: Attempt, count: number): PlanEventBody {
  const anchor = { block: BlockId.parse('b'), from: null, to: null, quote: text, before: '', after: '' }
  const thread = eventId(Math.floor(about * count))
  const bodies = {
    comment: { kind: 'comment', anchor, text },
    reply: { kind: 'reply', thread, text },
    resolve: { kind: 'resolve', thread },
    reopen: { kind: 'reopen', thread },
    erase: { kind: 'erase', event: thread },
  }
  return PlanEventBody.parse(bodies[kind])
}

/** A model of the server's journal: it appends the attempts that the rules allow. */
class Journal {
  readonly events: StampedPlanEvent[] = []
  /** Every event as first broadcast, before any erasure. */
  readonly asSent: StampedPlanEvent[] = []

  private state = INITIAL_STATE

  add(attempted: Attempt): boolean {
    const proposed = bodyOf(attempted, this.events.length)
    const keeps =
      proposed.kind === 'erase' && keptByErasure(threadOfRemark(this.state.threads, proposed.event), false)
    const body = keeps ? { ...proposed, keeps } : proposed
    const author = user(attempted.author)
    const proposal = { author, role: 'member', at: 0, body } as const
    const refusal = decide(this.state, proposal)
    // A restarted server, which never saw the erased bodies, must decide alike.
    expect(decide(replay(this.events), proposal)).toBe(refusal)
    if (refusal !== null) return false
    const seq = this.events.length + 1
    const event = { id: eventId(seq - 1), author, at: 1000 * seq, body }
    const sent = StampedPlanEvent.parse(stamp(SCOPE, this.events.at(-1) ?? null, event, `salt${seq}`, sha256))
    if (body.kind === 'erase') {
      const index = this.events.findIndex((one) => one.id === body.event)
      const erased = this.events[index]
      if (erased !== undefined) this.events[index] = { ...erased, body: null, salt: null }
    }
    this.events.push(sent)
    this.asSent.push(sent)
    this.state = reduce(this.state, [sent])
    return true
  }
}

function journalOf(all: readonly Attempt[]): Journal {
  const record = new Journal()
  for (const attempted of all) record.add(attempted)
  return record
}

describe('threads', () => {
  it('do not depend on event order, duplicates or copies from before an erasure', async () => {
    await fc.assert(
      fc.property(attempts, fc.iterator(fc.nat(1000), { minLength: Infinity }), (all, random) => {
        const { events, asSent } = journalOf(all)
        const next = (): number => Number(random.next().value)
        const delivered = [
          ...events,
          ...asSent.filter(() => next() % 2 === 0),
          ...events.filter(() => next() % 3 === 0),
        ]
        const shuffled = delivered
          .map((event) => ({ event, place: next() }))
          .toSorted((a, b) => a.place - b.place)
          .map(({ event }) => event)
        expect(threadsOf(shuffled)).toEqual(threadsOf(events))
        expect(threadsOf(asSent)).toEqual(threadsOf(events))
      }),
    )
  })

  it('show pending events as they will appear once accepted', async () => {
    await fc.assert(
      fc.property(attempts, attempts, (all, own) => {
        const record = journalOf(all)
        const stamped = [...record.events]
        for (const attempted of own) record.add({ ...attempted, author: 0 })
        const waiting = record.asSent.slice(stamped.length)
        const events = waiting.flatMap(({ id, body }) => (body === null ? [] : [{ id, body }]))
        const isWaiting = new Set(waiting.map(({ id }) => id))
        const accepted = threadsOf(record.events).map((thread) => ({
          ...thread,
          at: isWaiting.has(thread.id) ? null : thread.at,
          replies: thread.replies.map((reply) => ({
            ...reply,
            at: isWaiting.has(reply.id) ? null : reply.at,
          })),
        }))
        expect(threadsOf(stamped, { author: user(0), events })).toEqual(accepted)
        // A lost response leaves an event both accepted and pending.
        expect(threadsOf(record.events, { author: user(0), events })).toEqual(threadsOf(record.events))
      }),
    )
  })
})

describe('the hash chain', () => {
  it('[J1] verifies whole and page by page, whatever was erased', async () => {
    await fc.assert(
      fc.property(attempts, fc.nat(30), async (all, cut) => {
        const { events } = journalOf(all)
        events.forEach((event, index) => expect(event.seq).toBe(index + 1))
        expect(await firstInvalidEvent(SCOPE, events, sha256)).toBeNull()
        expect(await firstBroken(SCOPE, events.slice(0, cut), sha256)).toBeNull()
        const last = events[cut - 1]
        expect(await firstBroken(SCOPE, events.slice(cut), sha256, last)).toBeNull()
        if (events.length > 0) expect(await firstInvalidEvent('plan:other', events, sha256)).toBe(1)
      }),
    )
  })

  it('[J2] identifies the event in which one character changed', async () => {
    await fc.assert(
      fc.property(
        attempts,
        fc.nat(),
        fc.nat(),
        fc.integer({ min: 1, max: 127 }),
        async (all, which, where, flip) => {
          const { events } = journalOf(all)
          fc.pre(events.length > 0)
          const index = which % events.length
          const json = JSON.stringify(events[index])
          const place = where % json.length
          const text = `${json.slice(0, place)}${String.fromCodePoint(json.charCodeAt(place) ^ flip)}${json.slice(place + 1)}`
          let tampered: Stamped
          try {
            tampered = JSON.parse(text)
          } catch {
            // Invalid JSON is detected without the hash.
            return fc.pre(false)
          }
          fc.pre(canonical(tampered) !== canonical(events[index]))
          const journal: Stamped[] = events.with(index, StampedPlanEvent.parse(events[index]))
          journal[index] = tampered
          expect(await firstInvalidEvent(SCOPE, journal, sha256)).toBe(index + 1)
        },
      ),
      { numRuns: sampled(150, 300) },
    )
  })

  it('[J2] identifies where an event was dropped, duplicated, swapped or emptied', async () => {
    await fc.assert(
      fc.property(attempts, fc.nat(), async (all, which) => {
        const { events } = journalOf(all)
        fc.pre(events.length > 1)
        const index = which % (events.length - 1)
        const [one, two] = [events[index], events[index + 1]]
        if (one === undefined || two === undefined) throw new Error('unreachable: index is below length - 1')
        const journals = {
          dropped: events.toSpliced(index, 1),
          swapped: events.toSpliced(index, 2, two, one),
        }
        for (const journal of Object.values(journals)) {
          expect(await firstInvalidEvent(SCOPE, journal, sha256)).toBe(index + 1)
        }
        expect(await firstInvalidEvent(SCOPE, events.toSpliced(index, 0, one), sha256)).toBe(index + 2)
        if (one.body !== null) {
          const emptied = events.with(index, { ...one, body: null, salt: null })
          const expected = one.body.kind === 'erase' ? erasedBy(one.body.event, events, index + 1) : index + 1
          expect(await firstInvalidEvent(SCOPE, emptied, sha256)).toBe(expected)
        }
      }),
    )
  })

  it('uses canonical JSON, which is independent of key order', async () => {
    await fc.assert(
      fc.property(fc.jsonValue(), (drawn) => {
        // JSON has no -0.
        const value: unknown = JSON.parse(JSON.stringify(drawn))
        const text = canonical(value)
        expect(JSON.parse(text)).toEqual(value)
        const reverseKeys = (one: unknown): unknown => {
          if (Array.isArray(one)) return one.map(reverseKeys)
          if (typeof one !== 'object' || one === null) return one
          return Object.fromEntries(
            Object.entries(one)
              .toReversed()
              .map(([key, inner]) => [key, reverseKeys(inner)]),
          )
        }
        expect(canonical(reverseKeys(value))).toBe(text)
      }),
    )
  })
})

/** Emptying an erase event leaves two unexplained empty events. Returns the first one's position. */
const erasedBy = (id: EventId, events: readonly StampedPlanEvent[], own: number): number =>
  Math.min(own, events.find((event) => event.id === id)?.seq ?? own)
