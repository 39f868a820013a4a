import type { EventId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { findThread } from '#shared/record/threads.ts'
import { loadEngine } from '../../sync/merge/loadEngine.ts'
import { asChoice } from '../../sync/merge/origins.ts'
import type { AcceptTarget } from './acceptSuggestion.ts'

/**
 * Takes a wording that was accepted earlier out of the text, before the caller proposes its `refusal`. False if a later
 * edit is in the way. Undoing the edit accepts the suggestion again.
 */
export async function takeBackWording(
  { doc, journal }: AcceptTarget,
  id: EventId,
  refusal: PlanEventBody,
): Promise<boolean> {
  const thread = findThread(journal.state.get().threads, id)
  if (!thread?.applied || thread.text === null) return true
  const { takeBackSuggestion } = await loadEngine()
  const reopening = { kind: 'reopen', thread: id, tookBack: true } as const
  const record = {
    redo: () => [reopening, refusal].map((body) => journal.propose(body)),
    undo: () => journal.propose({ kind: 'suggestion-accepted', thread: id }),
  }
  const isOut = asChoice(doc, () => takeBackSuggestion(doc, thread), record)
  if (isOut) journal.propose(reopening)
  return isOut
}
