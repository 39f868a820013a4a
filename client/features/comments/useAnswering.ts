import type { Editor } from '@tiptap/core'
import { useEffect, useEffectEvent, useRef, useSyncExternalStore } from 'react'
import type { EventId } from '#shared/plan/ids.ts'
import { unanswered } from '#shared/record/consultation/progress.ts'
import type { Thread } from '#shared/record/threads.ts'
import { scrollToThread } from '../../editor/comments/commentExtension.ts'
import type { Commenting } from '../../editor/comments/commenting.ts'
import { sortThreads } from './sortThreads.ts'

/** Opens the unanswered thread that follows this one in the text, or else the first. */
export function openNextUnanswered(commenting: Commenting, after: EventId | null): void {
  const { anchored, gone } = sortThreads(commenting.journal.threads.get(), commenting.places.get())
  const threads = [...anchored, ...gone]
  const index = threads.findIndex(({ id }) => id === after)
  const next = unanswered([...threads.slice(index + 1), ...threads]).find(({ id }) => id !== after)
  if (next !== undefined) commenting.open(next.id)
}

/** 答复意见: starts at the first open comment, and keeps the active one's passage in view. */
export function useAnswering(
  commenting: Commenting,
  editor: Editor | null,
  threads: readonly Thread[],
): void {
  const { answering, active, places } = commenting
  const request = useSyncExternalStore(answering.subscribe, answering.get)
  const isPlaced = useSyncExternalStore(places.subscribe, () =>
    threads.every(({ id, anchor }) => anchor === null || places.get().has(id)),
  )
  const started = useRef(0)
  const start = useEffectEvent((): void => {
    started.current = request
    if (request > 0 && active.get() === null) openNextUnanswered(commenting, null)
  })
  useEffect(() => {
    if (isPlaced && started.current !== request) start()
  }, [request, isPlaced])
  useEffect(() => {
    if (request === 0 || editor === null) return undefined
    const follow = (): void => {
      const thread = active.get()
      if (thread !== null) scrollToThread(editor, commenting, thread)
    }
    follow()
    return active.subscribe(follow)
  }, [request, editor, commenting, active])
}
