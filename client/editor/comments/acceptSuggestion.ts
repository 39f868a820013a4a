import type { EventId } from '#shared/plan/ids.ts'
import { findThread } from '#shared/record/threads.ts'
import type { SuggestionObstacle } from '#shared/writing/merge/accept.ts'
import type { WritableObservable } from '../../lib/observable.ts'
import { loadEngine } from '../../sync/merge/loadEngine.ts'
import { asChoice } from '../../sync/merge/origins.ts'
import type { PlanSession } from '../../sync/planSession.ts'

/** `obstacles` has what was in the way of each suggestion when it was last tried, for its card to show. */
export type AcceptTarget = Pick<PlanSession, 'doc' | 'journal'> & {
  obstacles?: WritableObservable<ReadonlyMap<EventId, SuggestionObstacle | null>>
}

/**
 * Applies a suggestion and records that, also offline. False if something is in the way that is not `confirmed`.
 * The edit is exclusive: if two members accept at once, the later one merges, and it takes effect once.
 */
export async function acceptSuggestion(
  { doc, journal, obstacles }: AcceptTarget,
  id: EventId,
  confirmed?: SuggestionObstacle,
): Promise<boolean> {
  const { applySuggestion } = await loadEngine()
  const { threads, consultation } = journal.state.get()
  const thread = findThread(threads, id)
  if (thread === null) return false
  if (thread.accepted && consultation.answers.get(id)?.decision === 'accepted') return true
  const record = {
    redo: () => journal.propose({ kind: 'suggestion-accepted', thread: id }),
    undo: () => journal.propose({ kind: 'reopen', thread: id, tookBack: true }),
  }
  const result = asChoice(doc, () => applySuggestion(doc, thread, confirmed), record)
  const obstacle = result.outcome === 'applied' || result.outcome === 'unchanged' ? null : result
  obstacles?.set(new Map(obstacles.get()).set(id, obstacle))
  if (obstacle === null) record.redo()
  return obstacle === null
}
