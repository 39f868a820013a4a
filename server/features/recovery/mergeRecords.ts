/** Makes one record from the devices' copies of it. */
import { EventId, type PlanId, type UserId } from '#shared/plan/ids.ts'
import { erasureIn } from '#shared/record/entries.ts'
import { RawEvent } from '#shared/record/events.ts'
import { stamp } from '#shared/record/journal.ts'
import { remainderIn } from '#shared/record/remainders.ts'
import { planScope, sha256 } from '../../store/record/journal.ts'
import { randomId } from '../../store/secrets.ts'
import type { Copy } from './readRecoveryFile.ts'

export type Stamper = { author: UserId; at: number }

export function append(
  scope: string,
  events: RawEvent[],
  by: Stamper,
  body: unknown,
  id = EventId.parse(randomId()),
): void {
  const event = { id, ...by, body }
  events.push(RawEvent.parse(stamp(scope, events.at(-1) ?? null, event, randomId(), sha256)))
}

/**
 * The longest record, up to the first event on which two copies disagree; `diverging` then has the copies that go on.
 * A body that was withheld from one device is taken from another.
 */
export function commonRecord(copies: readonly Copy[]): { events: RawEvent[]; diverging: Copy[] } {
  const events: RawEvent[] = []
  for (let index = 0; ; index++) {
    const versions = copies.flatMap((copy) => copy.events[index] ?? [])
    const [first] = versions
    if (first === undefined) return { events, diverging: [] }
    if (versions.some(({ hash }) => hash !== first.hash))
      return { events, diverging: copies.filter((copy) => copy.events.length > index) }
    events.push(versions.find(({ body }) => body !== null) ?? first)
  }
}

/**
 * Applies every copy's erasures. One that lies beyond `kept` is recorded anew, with its remainder. `lost` numbers the
 * events that lack a body although nobody erased them.
 */
export function withErasures(
  plan: PlanId,
  kept: readonly RawEvent[],
  copies: readonly Copy[],
  by: Stamper,
): { events: RawEvent[]; lost: number[] } {
  const events: RawEvent[] = kept.map(({ withheld: _circle, standIn: _standIn, ...event }) => event)
  const authors = new Map(kept.map(({ id, author }) => [id, author]))
  const erased = new Set(kept.map((event) => erasureIn(event)?.event))
  const later = copies.flatMap((copy) => copy.events.slice(kept.length))
  const erasedLater = new Set(later.map((event) => erasureIn(event)?.event))
  const seen = new Set<EventId>()
  for (const event of later) {
    const parts = remainderIn(event)?.events.filter(({ id }) => authors.has(id)) ?? []
    if (parts.length > 0 && !seen.has(event.id) && !erasedLater.has(event.id)) {
      seen.add(event.id)
      append(planScope(plan), events, by, { kind: 'remainder', events: parts })
    }
    const erasure = erasureIn(event)
    if (erasure === undefined || !authors.has(erasure.event) || erased.has(erasure.event)) continue
    erased.add(erasure.event)
    append(planScope(plan), events, by, { ...erasure, author: authors.get(erasure.event) })
  }
  return {
    events: events.map((event) => (erased.has(event.id) ? { ...event, body: null, salt: null } : event)),
    lost: kept.filter(({ id, body }) => body === null && !erased.has(id)).map(({ seq }) => seq),
  }
}
