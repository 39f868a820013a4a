import { z } from 'zod'
import { EventId } from '#shared/plan/ids.ts'
import { ABOUT_CONFLICT, type OpenConflict } from './conflicts.ts'
import type { Subject } from './subject.ts'

const Reopened = z.object({ kind: z.literal('conflict-reopened'), event: EventId })

/** Decided conflicts, kept so that undoing a choice can open one again. */
export const decidedConflicts: Subject<ReadonlyMap<EventId, OpenConflict>, typeof Reopened> = {
  schema: Reopened,
  initial: new Map(),
  kinds: { 'conflict-reopened': ABOUT_CONFLICT },
  reduce({ conflicts, decidedConflicts: decided }, { body }) {
    if (body?.kind !== 'conflict-decided' && body?.kind !== 'conflict-reopened') return
    const [from, to] = body.kind === 'conflict-decided' ? [conflicts, decided] : [decided, conflicts]
    const conflict = from.get(body.event)
    if (conflict !== undefined) to.set(body.event, conflict)
    from.delete(body.event)
  },
}
