import type { Editor } from '@tiptap/core'
import { useEffect, useLayoutEffect } from 'react'

/** The first block in view of the editor that was closed last. */
let left: { id: string; top: number; isCopy: boolean } | null = null

const scrollerOf = (block: Element): Element => block.closest('.plan-main') ?? block
const topOf = (block: Element): number =>
  block.getBoundingClientRect().top - scrollerOf(block).getBoundingClientRect().top

/** The text and its private copy are two editors. The one that takes the other's place opens where that was. */
export function useReadingPlace(editor: Editor, isCopy: boolean): void {
  useEffect(() => {
    if (left === null || left.isCopy === isCopy || editor.isDestroyed) return
    const block = editor.view.dom.querySelector(`[data-id="${CSS.escape(left.id)}"]`)
    if (block === null) return
    // First into view, because a long text lays out only what is near the screen.
    block.scrollIntoView()
    scrollerOf(block).scrollBy(0, topOf(block) - left.top)
  }, [editor, isCopy])
  // A layout effect is cleaned up while the editor is still in the page.
  useLayoutEffect(
    () => () => {
      const blocks = editor.isDestroyed ? [] : [...editor.view.dom.querySelectorAll('[data-id]')]
      const block = blocks.find((one) => scrollerOf(one).scrollTop > 0 && topOf(one) + one.clientHeight > 0)
      left = block ? { id: block.getAttribute('data-id') ?? '', top: topOf(block), isCopy } : null
    },
    [editor, isCopy],
  )
}
