import type { Editor } from '@tiptap/core'
import { useEffect, useState } from 'react'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import './undoNotice.css'

const SHOWN_MS = 6000

/** Says why undo or redo changed nothing. */
export function UndoNotice({ editor }: { editor: Editor }) {
  const words = useMessages(editorWords)
  const [isShown, setShown] = useState(false)
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const show = (): void => {
      setShown(true)
      clearTimeout(timer)
      timer = setTimeout(() => setShown(false), SHOWN_MS)
    }
    editor.on('undoSkipped', show)
    return () => {
      clearTimeout(timer)
      editor.off('undoSkipped', show)
    }
  }, [editor])
  return (
    isShown && (
      <div role="alert" className="undo-notice">
        {words.undoSkipped}
      </div>
    )
  )
}
