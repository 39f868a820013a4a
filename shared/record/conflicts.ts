import { castDraft } from 'immer'
import { z } from 'zod'
import { EventId, UserId } from '#shared/plan/ids.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { Conflict, MAX_CLIENTS } from '#shared/text/merge/merging/conflict.ts'
import { mayWrite } from './permissions.ts'
import { checkPermission, type KindRules, type Subject } from './subject.ts'

/** Which version of a conflict wins: the later one (`ours`), or the one in the text. */
export const ConflictChoice = z.enum(['ours', 'theirs'])
export type ConflictChoice = z.infer<typeof ConflictChoice>

const ConflictEvent = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('conflict-opened'),
    conflict: Conflict,
    /** The owners of `conflict.clients`. Set by the server, whatever the client sent. */
    theirsBy: z.array(UserId).max(MAX_CLIENTS),
  }),
  z.object({ kind: z.literal('conflict-decided'), event: EventId, choice: ConflictChoice }),
])

/** Two edits that cannot both hold (同时修改), until a writer decides. The text has the version `theirs`. */
export type OpenConflict = Conflict & {
  id: EventId
  /** Server time; null while the event is in the outbox. */
  at: number | null
  oursBy: UserId
  /** Who typed `theirs`. The author of a deletion is in the log (server/features/plans/changeAuthors.ts). */
  theirsBy: readonly UserId[]
}

/** For an event that follows an edit of the text about a conflict. A repeat is accepted, since its edit is in the text. */
export const ABOUT_CONFLICT: KindRules<{ event: EventId }> = {
  decide: (state, { role, body }) =>
    state.entries.get(body.event)?.kind === 'conflict-opened'
      ? checkPermission(state.stage, (stage) => mayWrite(role, stage))
      : 'not-found',
  waitsForText: true,
}

/** The undecided conflicts, oldest first. A decision moves one to `decidedConflicts`. */
export const conflicts: Subject<ReadonlyMap<EventId, OpenConflict>, typeof ConflictEvent> = {
  schema: ConflictEvent,
  initial: new Map(),
  kinds: {
    'conflict-opened': {
      decide: (state, { role }) => checkPermission(state.stage, (stage) => mayWrite(role, stage)),
      keepIfRefused: true,
    },
    'conflict-decided': ABOUT_CONFLICT,
  },
  reduce(state, { id, author, at, body }) {
    if (body?.kind === 'conflict-opened')
      state.conflicts.set(
        id,
        castDraft({ ...body.conflict, id, at, oursBy: author, theirsBy: body.theirsBy }),
      )
  },
}

/** The typed plan with the blocks in conflict marked. */
export function withConflicts(plan: Plan, open: readonly OpenConflict[]): Plan {
  if (open.length === 0) return plan
  const conflicts = open.map(({ id, block, field, base, theirs, ours }) => ({
    id,
    block,
    field,
    original: base,
    current: theirs,
    other: ours,
  }))
  return { ...plan, conflicts }
}
