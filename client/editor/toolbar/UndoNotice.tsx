import type { Editor } from '@tiptap/core'
import { useEffect } from 'react'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'

const NAMED_ROWS = 3

/** Says why undo or redo changed nothing, or which rows it left. */
export function UndoNotice({ editor }: { editor: Editor }) {
  const words = useMessages(editorWords)
  const [text, setText] = useToast()
  useEffect(() => {
    const show = (rows: readonly string[]): void =>
      setText(rows.length > 0 ? words.undoLeft(rows.slice(0, NAMED_ROWS), rows.length) : words.undoSkipped)
    editor.on('undoSkipped', show)
    return () => void editor.off('undoSkipped', show)
  }, [editor, words, setText])
  return <Toast urgent className="toast-top" text={text} />
}
