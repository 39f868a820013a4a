import { useEffect } from 'react'
import { anchorOnSection } from '#shared/text/anchors.ts'
import { passagesOfDoc } from '#shared/text/passages.ts'
import { type Commenting, NEW } from './commenting.ts'

/** 提意见: opens the form on the selected words, or on the unsent comment's place, or else on the whole text. */
export function beginComment(commenting: Commenting): void {
  const [first] = passagesOfDoc(commenting.doc).passages
  const anchor =
    commenting.selection.get()() ??
    commenting.journal.drafts.get().get(NEW)?.anchor ??
    (first && anchorOnSection(first))
  if (anchor) commenting.begin(anchor)
}

/** Ctrl+Alt+M does the same. It listens on the page, because a text that one cannot edit gets no keys. */
export function useCommentShortcut(commenting: Commenting, isEnabled: boolean): void {
  useEffect(() => {
    if (!isEnabled) return undefined
    const onKey = (event: KeyboardEvent): void => {
      // Windows reports AltGr as Ctrl+Alt, and some keyboards type µ with it.
      const isShortcut = event.metaKey ? event.code === 'KeyM' : event.ctrlKey && /^m$/iu.test(event.key)
      if (!isShortcut || !event.altKey || document.activeElement?.closest('[role="dialog"]')) return
      event.preventDefault()
      beginComment(commenting)
    }
    document.addEventListener('keydown', onKey)
    return () => document.removeEventListener('keydown', onKey)
  }, [commenting, isEnabled])
}
