import { useEffect, useState } from 'react'
import type * as Y from 'yjs'
import type { Disagreement } from '#shared/documents/lastLook/disagreements.ts'
import type { CommentDecision } from '#shared/record/consultation.ts'
import { isSuggestion } from '#shared/record/threadOutcomes.ts'
import type { Thread } from '#shared/record/threads.ts'
import { watchDoc } from '../../lib/watchDoc.ts'
import { loadEngine } from '../../sync/merge/loadEngine.ts'

/** The text is compared again once typing has paused for this long. */
const PAUSE_MS = 500

/** How the text disagrees with the decision on a suggestion. Nothing is compared while `decision` is null. */
export function useDisagreement(
  doc: Y.Doc,
  thread: Thread,
  decision: CommentDecision | null,
): Disagreement | undefined {
  const [found, setFound] = useState<Disagreement>()
  useEffect(() => {
    if (decision === null || !isSuggestion(thread)) return undefined
    let isCurrent = true
    const compare = (): void =>
      void loadEngine().then(
        ({ disagreements }) => {
          if (isCurrent) setFound(disagreements(doc, [thread], new Map([[thread.id, { decision }]]))[0])
        },
        // Offline, the comparison may not be on this device yet. The next edit tries again.
        () => undefined,
      )
    compare()
    const stop = watchDoc(doc, PAUSE_MS, compare, 'debounce')
    return () => {
      isCurrent = false
      stop()
    }
  }, [doc, thread, decision])
  return found?.decision === decision ? found : undefined
}
