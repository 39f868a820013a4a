/** Suggestions whose answer, as the papers print it, disagrees with the text (RULES J15). */
import type * as Y from 'yjs'
import type { EventId } from '#shared/plan/ids.ts'
import { type ConsultationAnswer, type CommentDecision, threadDecision } from '#shared/record/consultation.ts'
import { isOpinion, isSuggestion } from '#shared/record/threadOutcomes.ts'
import type { Thread } from '#shared/record/threads.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { wordingIn } from '#shared/writing/merge/takeBack.ts'

/** The text `lacks` an accepted wording, `has` all of one that was not accepted, or was `not-restored` after a decline. */
export type Disagreement = {
  thread: Thread
  decision: CommentDecision
  text: 'lacks' | 'has' | 'not-restored'
}

function faultOf(
  wording: ReturnType<typeof wordingIn>,
  decision: CommentDecision,
  { applied }: Thread,
): Disagreement['text'] | null {
  if (wording === 'suggested') return decision === 'accepted' ? null : 'has'
  if (decision === 'accepted') return 'lacks'
  return decision === 'rejected' && applied && wording === 'other' ? 'not-restored' : null
}

export function disagreements(
  doc: Y.Doc,
  threads: readonly Thread[],
  answers: ReadonlyMap<EventId, Pick<ConsultationAnswer, 'decision'>>,
): Disagreement[] {
  let tree: Tree | undefined
  return threads.flatMap((thread) => {
    const decision = threadDecision(thread, answers.get(thread.id))
    if (decision === null || !isSuggestion(thread) || !isOpinion(thread)) return []
    const text = faultOf(wordingIn(doc, (tree ??= readTree(doc)), thread), decision, thread)
    return text === null ? [] : [{ thread, decision, text }]
  })
}
