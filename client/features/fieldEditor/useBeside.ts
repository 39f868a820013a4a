import type { Editor, EditorEvents } from '@tiptap/core'
import { type RefObject, useEffect, useRef } from 'react'
import { typedBlock } from '../../editor/readings/typedPlan.ts'

/** Gives an element on the sheet the place of a block, as CSS variables. */
export function useBeside(
  editor: Editor,
  blockOf: (editor: Editor) => Node | null,
): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const [element, sheet] = [ref.current, editor.view.dom.closest('.sheet')]
    if (element === null || sheet === null) return undefined
    let frame = 0
    const later = (): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(measure)
    }
    const sizes = new ResizeObserver(later)
    let measured: Element | undefined
    const measure = (): void => {
      const block = editor.isDestroyed ? null : blockOf(editor)
      if (!(block instanceof Element)) return
      if (block !== measured) {
        if (measured !== undefined) sizes.unobserve(measured)
        sizes.observe(block)
        measured = block
      }
      const [own, page] = [block.getBoundingClientRect(), sheet.getBoundingClientRect()]
      element.style.setProperty('--top', `${own.top - page.top}px`)
      element.style.setProperty('--bottom', `${own.bottom - page.top}px`)
    }
    measure()
    // The sheet's size misses a short text, which has a minimum height. For typing in the block, its own size is enough.
    const onUpdate = ({ transaction }: EditorEvents['update']): void => {
      const typed = typedBlock(transaction)
      if (typed === null || editor.view.nodeDOM(typed.position) !== measured) later()
    }
    sizes.observe(sheet)
    editor.on('update', onUpdate)
    return () => {
      cancelAnimationFrame(frame)
      sizes.disconnect()
      editor.off('update', onUpdate)
    }
  }, [editor, blockOf])
  return ref
}
