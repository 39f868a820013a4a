import type { Editor } from '@tiptap/core'
import { useEffect } from 'react'
import { unanswered } from '#shared/record/consultation/progress.ts'
import type { Commenting } from '../../../editor/comments/commenting.ts'
import { scrollToPlace } from '../../../editor/comments/placeOnScreen.ts'
import { repeatScroll } from '../../../editor/layout/chunks.ts'
import { useObservable } from '../../../lib/useObservable.ts'
import { sortThreads } from '../sortThreads.ts'

/** Below a card that is scrolled into view, in pixels. */
const BELOW = 16

function focusCard(card: Element): void {
  const field = [...card.querySelectorAll<HTMLTextAreaElement>('.comments-new textarea')].at(-1)
  const target = field ?? card.querySelector('article')
  target?.focus({ preventScroll: true })
  field?.setSelectionRange(field.value.length, field.value.length)
}

/** Carries out `commenting.reveal`, once the editor has found the places. A link may ask before its thread arrives. */
export function useReveal(editor: Editor, commenting: Commenting, isReady: boolean): void {
  const reveal = useObservable(commenting.reveal)
  const threads = useObservable(commenting.journal.threads)
  const conflicts = useObservable(commenting.journal.conflicts)
  const places = useObservable(commenting.places)
  const id = useObservable(commenting.chosen)
  useEffect(() => {
    if (reveal === null || !isReady || editor.isDestroyed) return
    if (threads.some((thread) => thread.anchor !== null && !places.has(thread.id))) return
    if (reveal === 'unanswered') {
      const { anchored, gone } = sortThreads(threads, places)
      const open = [...anchored, ...gone].filter(({ resolved }) => !resolved)
      const first = unanswered(open)[0] ?? open[0]
      if (first === undefined) commenting.reveal.set(null)
      else commenting.open(first.id)
      return
    }
    if (id === null || (!places.has(id) && ![...threads, ...conflicts].some((one) => one.id === id))) return
    commenting.reveal.set(null)
    const card = document.querySelector<HTMLElement>('.comments-beside [data-chosen="true"]')
    const isInMargin = card?.matches('.comment-margin *') === true
    const { view } = editor
    if (reveal !== 'focus')
      repeatScroll(() => {
        if (commenting.chosen.get() !== id) return
        scrollToPlace(view, places.get(id), isInMargin ? card.offsetHeight + BELOW : undefined)
      })
    if (reveal !== 'scroll' && card !== null) focusCard(card)
  }, [editor, commenting, reveal, isReady, threads, conflicts, places, id])
}
