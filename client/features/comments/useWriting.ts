import { useMemo, useState, useSyncExternalStore } from 'react'
import type { EventId } from '#shared/plan/ids.ts'
import type { Thread } from '#shared/record/threads.ts'
import type { ResolvedAnchor } from '#shared/text/anchors.ts'
import { threadAt } from '../../editor/comments/commentDecorations.ts'
import type { Journal } from '../../sync/record/journal.ts'
import { answerKey, editKey } from '../../sync/record/recordStore.ts'
import { holdInPlace, type SortedThreads, sortThreads } from './sortThreads.ts'

export type Writing = {
  /** The threads with unsent words, erased ones included. They stay listed whatever the filter. */
  unsent: readonly Thread[]
  /** The thread in which the user is writing. Its card does not move. */
  current: EventId | null
  /** For the panel's element. */
  onFocus: (event: { target: EventTarget }) => void
}

/** Where the user has a reply, an edit or a reason that is not sent yet. */
export function useWriting(journal: Journal): Writing {
  const [last, setLast] = useState<{ thread: EventId; hasFocus: boolean } | null>(null)
  const { byId } = useSyncExternalStore(journal.state.subscribe, () => journal.state.get().threads)
  // Only the keys, so that a letter does not render the list.
  const keys = useSyncExternalStore(journal.drafts.subscribe, () => [...journal.drafts.get().keys()].join())
  const unsent = useMemo(() => {
    const drafts = new Set(keys.split(','))
    return [...byId.values()].filter(
      ({ id, replies }) =>
        (last?.hasFocus === true && last.thread === id) ||
        [id, answerKey(id), editKey(id), ...replies.map((reply) => editKey(reply.id))].some((key) =>
          drafts.has(key),
        ),
    )
  }, [byId, keys, last])
  return {
    unsent,
    current: unsent.find(({ id }) => id === last?.thread)?.id ?? null,
    onFocus: ({ target }) => {
      const thread = target instanceof HTMLTextAreaElement ? threadAt(target) : null
      if (thread !== null) setLast({ thread, hasFocus: true })
      else if (last?.hasFocus) setLast({ ...last, hasFocus: false })
    },
  }
}

/** The threads in text order, except that `held` stays where it was: in another list it would lose the focus. */
export function useSortedThreads(
  threads: readonly Thread[],
  places: ReadonlyMap<string, ResolvedAnchor>,
  held: EventId | null,
): SortedThreads {
  const sorted = useMemo(() => sortThreads(threads, places), [threads, places])
  const [last, setLast] = useState({ sorted, held, shown: sorted })
  if (last.sorted === sorted && last.held === held) return last.shown
  const shown = holdInPlace(sorted, last.shown, held)
  setLast({ sorted, held, shown })
  return shown
}
