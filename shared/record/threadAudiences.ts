import { z } from 'zod'
import { EventId } from '#shared/plan/ids.ts'
import { wasConsulted } from './consultation.ts'
import { mayWrite } from './permissions.ts'
import { checkPermission, type Subject } from './subject.ts'

const ThreadOpened = z.object({ kind: z.literal('thread-opened'), thread: EventId })

export type ThreadAudiences = {
  /** Not for guests: begun before a consultation, or by an author who was told so. */
  early: ReadonlySet<EventId>
  /** Begun since the last consultation ended. The next one makes them early. */
  late: ReadonlySet<EventId>
}

/** Which threads guests get, and opening an internal thread to everybody. `seesThread` applies it (RULES J11). */
export const threadAudiences: Subject<ThreadAudiences, typeof ThreadOpened> = {
  schema: ThreadOpened,
  initial: { early: new Set(), late: new Set() },
  kinds: {
    'thread-opened': {
      // Not after the freeze, because it would change the papers. A repeat is accepted.
      decide(state, { author, role, body }) {
        const thread = state.threads.byId.get(body.thread)
        if (thread === undefined) return 'not-found'
        if (thread.text === null) return 'closed'
        return checkPermission(state.stage, (stage) => thread.author === author && mayWrite(role, stage))
      },
    },
  },
  reduce(state, { id, at, body }) {
    const { early, late } = state.threadAudiences
    if (state.stage === 'consultation') {
      for (const thread of late) early.add(thread)
      late.clear()
    }
    if (body?.kind === 'erase' && body.guests === false) early.add(body.event)
    const guests = body?.kind === 'comment' ? body.guests : undefined
    if (guests === false) early.add(id)
    // An erased event may have been a comment whose replies follow.
    if (guests === undefined && state.stage === 'draft' && (body === null || body.kind === 'comment'))
      (wasConsulted(state.consultation) ? late : early).add(id)
    if (body?.kind !== 'thread-opened') return
    early.delete(body.thread)
    late.delete(body.thread)
    const thread = state.threads.byId.get(body.thread)
    if (thread === undefined) return
    delete thread.internal
    thread.opened ??= { at }
  },
}
