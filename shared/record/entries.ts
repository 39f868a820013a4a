import { z } from 'zod'
import { EventId, UserId } from '#shared/plan/ids.ts'
import type { Subject } from './subject.ts'
import { ThreadOutcome } from './threadOutcomes.ts'

/** Erases the body of an event. The chain still verifies, over the body's salted hash. */
export const Erase = z.object({
  kind: z.literal('erase'),
  event: EventId,
  /** Set by the server: the erased event's kind. */
  of: z.string().max(100).optional(),
  /** Set by the server if somebody else wrote the erased event. */
  author: UserId.optional(),
  /** Set by the server for an internal comment, so that its replies stay internal. */
  internal: z.literal(true).optional(),
  /** Set by the server for a comment that guests did not get, so that they get none of its replies. */
  guests: z.literal(false).optional(),
  /** Set by the server for a remark of an answered thread, so that the papers keep the thread's row. */
  keeps: z.object({ thread: EventId, outcome: ThreadOutcome }).optional(),
})

export const hasKind = (body: unknown, kind: string): boolean =>
  typeof body === 'object' && body !== null && 'kind' in body && body.kind === kind

/** The event's body if it is an erasure. Accepts bodies of unknown kinds. */
export const erasureIn = ({ body }: { body: unknown }): z.infer<typeof Erase> | undefined =>
  hasKind(body, 'erase') ? Erase.safeParse(body).data : undefined

/** `kind` is null once erased. */
export type RecordEntry = { author: UserId; kind: string | null }

/** An index of all events, for rules that refer to an earlier one. */
export const entries: Subject<ReadonlyMap<EventId, RecordEntry>, typeof Erase> = {
  schema: Erase,
  initial: new Map(),
  kinds: {
    erase: {
      decide(state, { author, role, body, byServer }, rulesOf) {
        const target = state.entries.get(body.event)
        if (target === undefined) return 'not-found'
        if (target.author !== author && role !== 'chair' && byServer !== true) return 'not-allowed'
        if (target.kind === null) return 'closed'
        const erasable = rulesOf(target.kind)?.erasable
        return erasable === true || (erasable !== undefined && byServer === true) ? null : 'not-allowed'
      },
    },
  },
  reduce(state, { id, author, body }, rulesOf) {
    state.entries.set(id, { author, kind: body?.kind ?? null })
    const target = body?.kind === 'erase' ? state.entries.get(body.event) : undefined
    // An event that loses only some fields lives on as its remainder.
    if (target?.kind && typeof rulesOf(target.kind)?.erasable !== 'object') target.kind = null
  },
}
