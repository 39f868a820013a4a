import type { Editor } from '@tiptap/core'
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import type { Transaction } from '@tiptap/pm/state'
import { type RefObject, useEffect, useState } from 'react'
import { isShortcut } from '../../lib/shortcuts.ts'
import { blockAt, blockOfCursor, type BlockRect, idAt, indexById, rectOf } from './blockRects.ts'

type HandleTarget = { block: number | null; id: string | null; top: number }

const NO_TARGET: HandleTarget = { block: null, id: null, top: 0 }

/**
 * The block that the handle is beside: the one under the pointer, or else the one with the cursor. `top` is
 * relative to the sheet. Local typing hides the handle, and it follows its block through remote edits. Alt+Enter
 * calls `onMenu` for the cursor's block.
 */
export function useHandleTarget(
  editor: Editor,
  box: RefObject<HTMLElement | null>,
  isPinned: boolean,
  onMenu: () => void,
): HandleTarget {
  const [target, setTarget] = useState(NO_TARGET)
  const { id } = target

  useEffect(() => {
    const sheet = box.current?.offsetParent
    if (editor.isDestroyed || !(sheet instanceof HTMLElement)) return undefined
    let frame = 0
    const show = (rect: BlockRect | null): void => {
      if (rect === null) return
      const top = rect.top - sheet.getBoundingClientRect().top
      const id = idAt(editor, rect.index)
      setTarget((old) =>
        old.block === rect.index && old.id === id && old.top === top ? old : { block: rect.index, id, top },
      )
    }
    const showNextFrame = (find: () => BlockRect | null): void => {
      cancelAnimationFrame(frame)
      frame = requestAnimationFrame(() => {
        if (!editor.isDestroyed) show(find())
      })
    }
    const onPointer = (event: PointerEvent): void => {
      const over = event.target
      if (isPinned || event.buttons !== 0 || (over instanceof Node && box.current?.contains(over) === true))
        return
      // The cards are children of the sheet, and may stand beside another block than their own.
      if (over instanceof Element && over.closest('.comment-margin')) return
      showNextFrame(() => blockAt(editor, event.clientY))
    }
    const onTransaction = ({ transaction }: { transaction: Transaction }): void => {
      const { docChanged, selectionSet } = transaction
      // Opening the menu leaves a typed line, which is then read and may change.
      if (docChanged && (isPinned || isChangeOrigin(transaction)) && id !== null) {
        const index = indexById(editor, id)
        if (index === null) setTarget(NO_TARGET)
        else showNextFrame(() => rectOf(editor, index))
      } else if (docChanged) setTarget(NO_TARGET)
      else if (selectionSet && !isPinned && editor.isFocused) showNextFrame(() => blockOfCursor(editor))
    }
    const onKey = (event: KeyboardEvent): void => {
      if (!isShortcut(event, 'blockMenu')) return
      event.preventDefault()
      show(blockOfCursor(editor))
      onMenu()
    }
    // Listen on the sheet, because the buttons are in the text's margin.
    sheet.addEventListener('pointermove', onPointer)
    editor.on('transaction', onTransaction)
    // Runs after the editor's listener, which updates the selection (localCursor.ts).
    editor.view.dom.addEventListener('keydown', onKey)
    return () => {
      cancelAnimationFrame(frame)
      sheet.removeEventListener('pointermove', onPointer)
      editor.off('transaction', onTransaction)
      editor.view.dom.removeEventListener('keydown', onKey)
    }
  }, [editor, box, isPinned, id, onMenu])

  return target.block !== null && rectOf(editor, target.block) === null ? NO_TARGET : target
}
