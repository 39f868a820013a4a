import type { Editor } from '@tiptap/core'
import { useEffect } from 'react'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'
import './toolbar.css'

/** Says why undo or redo changed nothing. */
export function UndoNotice({ editor }: { editor: Editor }) {
  const words = useMessages(editorWords)
  const [text, setText] = useToast()
  useEffect(() => {
    const show = (): void => setText(words.undoSkipped)
    editor.on('undoSkipped', show)
    return () => void editor.off('undoSkipped', show)
  }, [editor, words, setText])
  return <Toast urgent className="undo-notice" text={text} />
}
