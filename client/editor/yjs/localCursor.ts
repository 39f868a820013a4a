/** Private API: depends on `Doc._transaction`, the binding's `mapping` and the order of listeners. */
import { Extension } from '@tiptap/core'
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import { type EditorState, Plugin, TextSelection, type Transaction } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { isImeKey } from '../../lib/ime.ts'
import { restoreSelection, type SavedSelection, saveSelection } from './savedSelection.ts'

type Place = Pick<Selection, 'anchorNode' | 'anchorOffset' | 'focusNode' | 'focusOffset'>

function placeOf(view: EditorView): Place | null {
  const selection = view.dom.ownerDocument.getSelection()
  if (selection === null) return null
  const { anchorNode, anchorOffset, focusNode, focusOffset } = selection
  return { anchorNode, anchorOffset, focusNode, focusOffset }
}

const same = (a: Place, b: Place): boolean =>
  a.anchorNode === b.anchorNode &&
  a.anchorOffset === b.anchorOffset &&
  a.focusNode === b.focusNode &&
  a.focusOffset === b.focusOffset

/**
 * Keeps the local cursor in place during remote edits (RULES T8).
 *
 * The browser reports a cursor move one task late. A remote change, a key or a clipboard event in between would use
 * the old selection, so the selection is read from the DOM in those cases.
 *
 * y-tiptap can take a change around the cursor for a block move and restore the cursor by offset, which scrambles
 * concurrent typing in one line. savedSelection.ts overrides its result.
 */
export const LocalCursor = Extension.create<{ doc: Y.Doc | null }>({
  name: 'ownCursor',
  // Must run before the collaboration plugin saves the selection.
  priority: 2000,
  addOptions: () => ({ doc: null }),

  addProseMirrorPlugins() {
    const { doc } = this.options
    let view: EditorView | null = null
    let heard: Place | null = null
    let kept: SavedSelection | null = null
    let isPressed = false
    const hear = () => {
      heard = view === null ? null : placeOf(view)
    }
    const unheard = (state: EditorState): TextSelection | null => {
      if (view === null || heard === null || view.composing || !view.hasFocus()) return null
      if (!(state.selection instanceof TextSelection)) return null
      const place = placeOf(view)
      if (place === null || same(place, heard)) return null
      const { anchorNode, focusNode } = place
      if (anchorNode === null || focusNode === null) return null
      if (!view.dom.contains(anchorNode) || !view.dom.contains(focusNode)) return null
      const anchor = view.posAtDOM(anchorNode, place.anchorOffset)
      const head = view.posAtDOM(focusNode, place.focusOffset)
      const selection = TextSelection.between(state.doc.resolve(anchor), state.doc.resolve(head))
      return selection instanceof TextSelection && !selection.eq(state.selection) ? selection : null
    }
    const catchUp = (asked: EditorView): void => {
      const selection = unheard(asked.state)
      if (selection !== null) asked.dispatch(asked.state.tr.setSelection(selection))
    }
    const beforeChange = () => {
      kept = null
      const origin: unknown = doc?._transaction?.origin
      if (view === null || origin === ySyncPluginKey || origin instanceof Y.UndoManager) return
      if (doc?._transaction?.local === false) catchUp(view)
      kept = saveSelection(view.state)
    }
    const afterChange = () => {
      kept = null
    }
    const putBack = (after: EditorState): Transaction | null => {
      const selection = kept === null ? null : restoreSelection(kept, after)
      return selection === null || selection.eq(after.selection) ? null : after.tr.setSelection(selection)
    }
    return [
      new Plugin({
        props: {
          handleDOMEvents: {
            mousedown: ({ dom }) => {
              isPressed = true
              dom.ownerDocument.addEventListener('mouseup', () => (isPressed = false), { once: true })
            },
            // On focus the browser picks a cursor position, and ProseMirror restores the selection too late for a fast
            // key. A click sets its own position afterwards, and would drag restored words instead of selecting.
            // One on a selected image sets none, so a selection that the editor draws itself is always restored.
            focus: (asked) => {
              if (!isPressed || !asked.state.selection.visible) asked.focus()
              hear()
            },
            keydown: (asked, event) => {
              if (!isImeKey(event)) catchUp(asked)
            },
            copy: catchUp,
            cut: catchUp,
            paste: catchUp,
            beforeinput: (asked) => {
              // A virtual keyboard's keys are IME keys. A range may be its own, around what it will delete.
              const selection = unheard(asked.state)
              if (selection?.empty === true) asked.dispatch(asked.state.tr.setSelection(selection))
              // Until ProseMirror has read the browser's edit, DOM positions do not match the state.
              heard = null
            },
          },
        },
        view: (opened) => {
          view = opened
          const page = opened.dom.ownerDocument
          doc?.on('beforeAllTransactions', beforeChange)
          doc?.on('afterAllTransactions', afterChange)
          page.addEventListener('selectionchange', hear)
          return {
            update: (drawn, before) => {
              const { doc: text, selection } = drawn.state
              if (text !== before.doc || !selection.eq(before.selection)) hear()
            },
            destroy: () => {
              view = null
              doc?.off('beforeAllTransactions', beforeChange)
              doc?.off('afterAllTransactions', afterChange)
              page.removeEventListener('selectionchange', hear)
            },
          }
        },
        appendTransaction: (transactions, before, after) => {
          if (transactions.some((one) => one.docChanged && isChangeOrigin(one))) return putBack(after)
          if (transactions.some((one) => one.docChanged || one.selectionSet)) return null
          // After another plugin has appended to an edit, `before` has that edit, and the DOM does not yet.
          const selection = before === view?.state ? unheard(before) : null
          return selection === null ? null : after.tr.setSelection(selection)
        },
      }),
    ]
  },
})
