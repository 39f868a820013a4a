/** What is kept for an author beside the text: her side of a conflict, an edit that was set aside, or her comment. */
import type { PlanSession } from '../../../client/sync/planSession.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { type Conflict, describe } from '#shared/text/merge/merging/conflict.ts'

/** `ours` is what the card shows. `from` and `to` also have the whole blocks, without and with the edit. */
export type Offer = Record<'ours' | 'from' | 'to', string>

export const offerOf = ({ base, ours, theirs, patch }: Conflict): Offer => ({
  ours,
  from: [base, theirs, describe(patch.from)].join('\n'),
  to: [ours, describe(patch.to)].join('\n'),
})

export const keptIn = (bodies: readonly PlanEventBody[]): Offer[] =>
  bodies.flatMap((body) => {
    if (body.kind === 'conflict-opened') return offerOf(body.conflict)
    return body.kind === 'comment' ? { ours: body.text, from: '', to: '' } : []
  })

/** What a page offers: in conflicts, in work that was set aside, and in refused events. */
export const offersOf = ({ conflicts, setAsideEdits, journal }: PlanSession): Offer[] => [
  ...[...conflicts.get(), ...setAsideEdits.get().flatMap(({ edits }) => edits)].map(offerOf),
  ...keptIn(journal.waiting.get().flatMap(({ refused, body }) => (refused === null ? [] : body))),
]
