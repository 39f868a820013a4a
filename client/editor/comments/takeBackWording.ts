import type { EventId } from '#shared/plan/ids.ts'
import type { PlanEventBody } from '#shared/record/events.ts'
import { appliedAmong, reopeningOf, takeBackAll } from '#shared/record/takingBack.ts'
import { loadEngine } from '../../sync/merge/loadEngine.ts'
import { asChoice } from '../../sync/merge/origins.ts'
import type { AcceptTarget } from './acceptSuggestion.ts'

/**
 * Takes wordings that were accepted earlier out of the text, before the caller proposes their refusal. False if a later
 * edit is in the way of one. Undoing the edit accepts the suggestion again.
 */
export async function takeBackWordings(
  { doc, journal }: AcceptTarget,
  ids: readonly EventId[],
  refusalOf: (thread: EventId) => PlanEventBody,
): Promise<boolean> {
  const threads = appliedAmong(journal.state.get().threads, ids)
  if (threads.length === 0) return true
  const { takeBackSuggestion } = await loadEngine()
  const out = takeBackAll(threads, (thread) => {
    const { id } = thread
    const record = {
      redo: () => [reopeningOf(id), refusalOf(id)].map((body) => journal.propose(body)),
      undo: () => journal.propose({ kind: 'suggestion-accepted', thread: id }),
    }
    return asChoice(doc, () => takeBackSuggestion(doc, thread), record)
  })
  for (const { id } of out) journal.propose(reopeningOf(id))
  return out.length === threads.length
}
