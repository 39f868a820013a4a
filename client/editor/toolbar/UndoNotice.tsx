import type { Editor } from '@tiptap/core'
import { editorWords } from '../messages/editor.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { useEditorEvent } from '../commands/useEditorEvent.ts'

const NAMED_ROWS = 3

/** Says why undo or redo changed nothing, or which rows it left. */
export function UndoNotice({ editor }: { editor: Editor }) {
  const words = useMessages(editorWords)
  const [text, setText] = useToast()
  useEditorEvent(editor, 'undoSkipped', (rows) =>
    setText(rows.length > 0 ? words.undoLeft(rows.slice(0, NAMED_ROWS), rows.length) : words.undoSkipped),
  )
  return <Toast urgent className="toast-top" text={text} />
}
