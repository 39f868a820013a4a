import type { Editor } from '@tiptap/core'
import { type PointerEvent, useRef } from 'react'
import { moveSpan, sectionAt } from '../commands/move.ts'
import { blockAt, idAt, indexById } from './blockRects.ts'

/** A press that moves less than this, in pixels, is a click. */
const DRAG_THRESHOLD = 4
/** Dragging within this many pixels of the scroller's edge scrolls it. */
const AUTOSCROLL_MARGIN = 48
const SCROLL_STEP = 14

/** Drags a block by its handle. A heading takes its whole section along. Esc cancels. */
export function useBlockDrag(
  editor: Editor,
  block: number | null,
): { onPointerDown: (event: PointerEvent<HTMLElement>) => void; wasDragged: () => boolean } {
  const hasMoved = useRef(false)

  const onPointerDown = (down: PointerEvent<HTMLElement>): void => {
    hasMoved.current = false
    if (block === null || down.button !== 0) return
    const grip = down.currentTarget
    const id = idAt(editor, block)
    const indicator = document.createElement('div')
    indicator.className = 'handle-drop'
    /** The block to drop beside. `index` is the fallback for blocks without an id. */
    let target: { id: string | null; index: number; isBelow: boolean } | null = null
    const dragging = new AbortController()
    grip.setPointerCapture(down.pointerId)

    const onMove = (event: globalThis.PointerEvent): void => {
      if (!hasMoved.current && Math.abs(event.clientY - down.clientY) < DRAG_THRESHOLD) return
      hasMoved.current = true
      grip.classList.add('handle-dragging')
      const scroller = grip.closest('.plan-main') ?? document.documentElement
      const { top, bottom } = scroller.getBoundingClientRect()
      if (event.clientY < top + AUTOSCROLL_MARGIN) scroller.scrollBy(0, -SCROLL_STEP)
      if (event.clientY > bottom - AUTOSCROLL_MARGIN) scroller.scrollBy(0, SCROLL_STEP)
      const over = blockAt(editor, event.clientY)
      if (over === null) return
      const isBelow = event.clientY > (over.top + over.bottom) / 2
      target = { id: idAt(editor, over.index), index: over.index, isBelow }
      const { left, width } = editor.view.dom.getBoundingClientRect()
      const y = isBelow ? over.bottom : over.top
      Object.assign(indicator.style, { left: `${left}px`, width: `${width}px`, top: `${y - 1}px` })
      if (!indicator.isConnected) document.body.append(indicator)
    }
    const end = (): void => {
      indicator.remove()
      grip.classList.remove('handle-dragging')
      dragging.abort()
    }
    const drop = (): void => {
      end()
      if (target === null) return
      // Remote edits may have moved either block, so look both up by id.
      const first = id === null ? block : indexById(editor, id)
      const targetIndex = target.id === null ? target.index : indexById(editor, target.id)
      if (first === null || targetIndex === null) return
      const span = sectionAt(editor.state.doc, first)
      if (target.isBelow) moveSpan(editor, span, targetIndex + 1, 'above')
      else moveSpan(editor, span, targetIndex, 'below')
      editor.commands.focus(undefined, { scrollIntoView: false })
    }
    const cancelOnEscape = (event: KeyboardEvent): void => {
      if (event.key !== 'Escape') return
      event.preventDefault()
      event.stopPropagation()
      end()
    }
    const { signal } = dragging
    grip.addEventListener('pointermove', onMove, { signal })
    grip.addEventListener('pointerup', drop, { signal })
    grip.addEventListener('pointercancel', end, { signal })
    addEventListener('keydown', cancelOnEscape, { signal, capture: true })
  }

  return { onPointerDown, wasDragged: () => hasMoved.current }
}
