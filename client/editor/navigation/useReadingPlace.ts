import type { Editor } from '@tiptap/core'
import { type EditorState, type Selection, TextSelection } from '@tiptap/pm/state'
import { createContext, type RefObject, useContext, useEffect, useLayoutEffect } from 'react'
import type * as Y from 'yjs'
import { repeatScroll } from '../layout/chunks.ts'
import { type BlockInView, blocksInView } from '../layout/scrollAnchor.ts'
import { PositionMap } from '../yjs/positionMap.ts'

/** Where the user was in an editor that has closed. */
export type ReadingPlace = {
  /** The `guid` of its Yjs document. */
  guid: string
  isCopy: boolean
  inView: BlockInView[]
  selection: Selection
  hadFocus: boolean
}

/** Holds the place of an open plan's last editor. */
export const LastPlace = createContext<RefObject<ReadingPlace | null>>({ current: null })

const scrollerOf = (block: Element): Element => block.closest('.plan-main') ?? block
const topOf = (block: Element): number =>
  block.getBoundingClientRect().top - scrollerOf(block).getBoundingClientRect().top

/** Puts the first of the blocks that still exists where it was. False if there is none. */
function scrollBack(text: Element, inView: readonly BlockInView[]): boolean {
  for (const { id, top } of inView) {
    const block = text.querySelector(`[data-id="${CSS.escape(id)}"]`)
    if (block === null) continue
    // A long text lays out only what is near the screen, and the notices above a new editor come a moment after it.
    block.scrollIntoView()
    repeatScroll(() => scrollerOf(block).scrollBy(0, topOf(block) - top))
    return true
  }
  return false
}

/** The selection among the same words of another version. A range whose words differ shrinks to its cursor. */
function selectionIn({ doc }: EditorState, { anchor, head, $head, from, to }: Selection): Selection {
  const map = new PositionMap($head.doc, doc)
  const find = (position: number): number => map.find(position) ?? map.nearest(position)
  const range = TextSelection.between(doc.resolve(find(anchor)), doc.resolve(find(head)))
  const isSame = doc.textBetween(range.from, range.to, '\n') === $head.doc.textBetween(from, to, '\n')
  return isSame ? range : TextSelection.between(range.$head, range.$head)
}

/**
 * Opens an editor where the one before it was. The text and its private copy share the scroll position. A text that the
 * session has replaced also keeps the selection and the focus.
 */
export function useReadingPlace(editor: Editor, { guid }: Y.Doc, isCopy: boolean): void {
  const last = useContext(LastPlace)
  useEffect(() => {
    const left = last.current
    if (left === null || left.guid === guid || editor.isDestroyed) return
    const { view } = editor
    const isScrolled = scrollBack(view.dom, left.inView)
    if (isCopy || left.isCopy) return
    view.dispatch(view.state.tr.setSelection(selectionIn(view.state, left.selection)))
    if (left.hadFocus && document.activeElement === document.body) {
      view.dom.focus({ preventScroll: true })
      view.focus()
    }
    if (!isScrolled && left.inView.length > 0) view.dispatch(view.state.tr.scrollIntoView())
  }, [editor, guid, isCopy, last])
  // A layout effect is cleaned up while the editor is still in the page.
  useLayoutEffect(
    () => () => {
      if (editor.isDestroyed) return
      const { dom, state } = editor.view
      const hadFocus = document.activeElement === dom
      last.current = { guid, isCopy, inView: blocksInView(editor.view), selection: state.selection, hadFocus }
    },
    [editor, guid, isCopy, last],
  )
}
