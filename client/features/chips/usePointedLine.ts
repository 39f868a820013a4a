import type { Editor } from '@tiptap/core'
import { useEffect } from 'react'

/**
 * Marks the chips of the line that the mouse was last moved onto. `:hover` would paint the sheet again for each line
 * that scrolls under a resting mouse. The mark is on the widget, because ProseMirror redraws a changed paragraph.
 */
export function usePointedLine(editor: Editor): void {
  useEffect(() => {
    if (editor.isDestroyed) return undefined
    const { dom } = editor.view
    const listening = new AbortController()
    const { signal } = listening
    let pointed: Element | null = null
    const point = (line: Element | null): void => {
      const chips = line?.querySelector(':scope > .row-chips') ?? null
      if (chips === pointed) return
      pointed?.removeAttribute('data-pointed')
      chips?.setAttribute('data-pointed', '')
      pointed = chips
    }
    const onMove = ({ target }: PointerEvent): void =>
      point(target instanceof Element ? target.closest('[data-chips]') : null)
    dom.addEventListener('pointermove', onMove, { signal, passive: true })
    dom.addEventListener('pointerleave', () => point(null), { signal })
    return () => {
      listening.abort()
      point(null)
    }
  }, [editor])
}
