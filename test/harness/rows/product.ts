/** The product's entries that the oracle tests, each called as the client calls it. */
import * as Y from 'yjs'
import { draftEvents } from '#shared/documents/review/draft.ts'
import { INITIAL_STATE } from '#shared/record/reduce.ts'
import { applySuggestion, type SuggestionResult } from '#shared/writing/merge/accept.ts'
import { applyChoice, type ChoiceResult } from '#shared/writing/merge/resolve.ts'
import { Conflict } from '#shared/text/merge/merging/conflict.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { mergeBacklog, type MergedBacklog } from '../../../client/sync/merge/backlog.ts'
import { fork } from '../merge/replicas.ts'

export type Merged = { doc: Y.Doc; conflicts: Conflict[] }

/** Consumes `base`. */
export const mergeUpdate = (base: Y.Doc, ours: Y.Doc, missed: Uint8Array): MergedBacklog =>
  mergeBacklog(base, ours, [missed], 100 + ours.clientID)

/** The device with `ours` returns to a server that has `theirs`. No argument is changed. */
export function mergeOnReturn(base: Y.Doc, ours: Y.Doc, theirs: Y.Doc): Merged {
  const missed = Y.encodeStateAsUpdate(theirs, Y.encodeStateVector(base))
  const { repair, conflicts } = mergeUpdate(fork(99, base), ours, missed)
  const doc = fork(200 + ours.clientID, ours, theirs)
  if (repair !== null) Y.applyUpdate(doc, repair)
  return {
    doc,
    // A conflict reaches its card through the record, as JSON.
    conflicts: conflicts.flatMap((event) =>
      event.kind === 'conflict-opened' ? Conflict.parse(JSON.parse(JSON.stringify(event.conflict))) : [],
    ),
  }
}

export const chooseMine = (doc: Y.Doc, conflict: Conflict, force = false): ChoiceResult =>
  applyChoice(doc, conflict, 'ours', { force })

/** `draft` is submitted while the text is `base`. Each of its suggestions is then accepted on `current`. */
export function acceptLate(base: Y.Doc, draft: Y.Doc, current: Y.Doc): SuggestionResult[] {
  const events = draftEvents(
    { id: 'draft', base: readTree(base).body, doc: draft },
    base,
    INITIAL_STATE,
    'author',
  )
  return events.map(({ body }) => applySuggestion(current, body))
}
